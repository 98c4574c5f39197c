using System.Text.Json.Nodes;
using Qingjian.Evidence.Entries;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog.Checks;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Each line of a time line says what its entry's record says, and no line whose record stands in the log is gone.</summary>
internal sealed class KeptSteps(PlatformDb db) : IKeptEvidence
{
    // Lines from before time lines had records of their own point at the entry of their act, which says other things.
    public const string OfLine = "\"enteredLate\":";

    public async Task Check(RowCheck check, CancellationToken ct)
    {
        var lines = db.Set<Step>()
            .LeftJoin(db.Evidence, step => step.EntryId, entry => entry.Id, (step, entry) => new { Step = step, Entry = entry })
            .OrderBy(line => line.Step.Position);
        await check.Each("platform_step", lines, line => line.Step.Position, (line, place) => Look(check, line.Step, line.Entry, place), ct);

        var lost = db.Evidence.Where(row =>
            row.Type == EntryTypes.CaseStep
            && row.Content!.Contains(OfLine)
            && !db.Set<Step>().Any(step => step.ObjectId == row.ObjectId && step.EntryId == row.Id)
        );
        await check.Each(
            "platform_evidence",
            lost.OrderBy(row => row.Position),
            row => row.Position,
            (row, place) =>
            {
                check.Add(new IntegrityFault(place, $"{row.ObjectType}/{row.ObjectId}", "这一条记下的办理步骤已不在办理记录里"));
                return Task.CompletedTask;
            },
            ct
        );
    }

    private static Task Look(RowCheck check, Step step, EvidenceRow? entry, string place)
    {
        if (Fault(step, entry) is { } fault)
            check.Add(new IntegrityFault(place, $"{step.ObjectType}/{step.ObjectId}", fault));
        return Task.CompletedTask;
    }

    /// <summary>How a line differs from the record of its entry; null where it does not.</summary>
    public static string? Fault(Step step, EvidenceRow? entry)
    {
        if (entry is null || entry.ObjectId != step.ObjectId)
            return "办理步骤没有存证条目";
        if (RecordOf(entry) is not { } entered)
            return null;
        var today = JsonSerializer.SerializeToNode(WorkflowRecords.RecordOf(step), StoredJson.Options)!.AsObject();
        today.Remove("detail");
        today.Remove("enteredLate");
        var fields = string.Join('、', RowCheck.Differences(entered, JsonNode.Parse(today.ToJsonString())));
        return fields.Length > 0 ? $"办理步骤与存证时不同：{fields}" : null;
    }

    // A record that was damaged itself is named where its digest is checked.
    private static JsonNode? RecordOf(EvidenceRow entry)
    {
        try
        {
            return entry.Content?.Contains(OfLine, StringComparison.Ordinal) == true
                ? JsonNode.Parse(entry.Content, documentOptions: new JsonDocumentOptions { AllowDuplicateProperties = false })
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
