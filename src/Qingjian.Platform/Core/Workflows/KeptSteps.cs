using System.Text.Json.Nodes;
using Qingjian.Evidence.Entries;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog.Checks;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Checks that each history entry matches the record of its evidence entry, and that no history entry recorded in the evidence log is
/// missing.</summary>
internal sealed class KeptSteps(PlatformDb db) : IKeptEvidence
{
    // History entries from before they had evidence records of their own point at their action's evidence entry, whose content is different.
    public const string StepRecordMarker = "\"enteredLate\":";

    public async Task Check(RowCheck check, CancellationToken ct)
    {
        var lines = db.Set<Step>()
            .LeftJoin(db.Evidence, step => step.EntryId, entry => entry.Id, (step, entry) => new { Step = step, Entry = entry })
            .OrderBy(line => line.Step.Position);
        await check.CheckEachRow("platform_step", lines, line => line.Step.Position, (line, place) => CheckStep(check, line.Step, line.Entry, place), ct);

        var orphanedEntries = db.Evidence.Where(row =>
            row.Type == EntryTypes.CaseStep
            && row.Content!.Contains(StepRecordMarker)
            && !db.Set<Step>().Any(step => step.ObjectId == row.ObjectId && step.EntryId == row.Id)
        );
        await check.CheckEachRow(
            "platform_evidence",
            orphanedEntries.OrderBy(row => row.Position),
            row => row.Position,
            (row, place) =>
            {
                check.Add(new IntegrityFault(place, $"{row.ObjectType}/{row.ObjectId}", "该条存证记录的办理步骤已不在办理记录中"));
                return Task.CompletedTask;
            },
            ct
        );
    }

    private static Task CheckStep(RowCheck check, Step step, EvidenceRow? entry, string place)
    {
        if (FindFault(step, entry) is { } fault)
            check.Add(new IntegrityFault(place, $"{step.ObjectType}/{step.ObjectId}", fault));
        return Task.CompletedTask;
    }

    /// <summary>How a history entry differs from the record in its evidence entry; null if it does not.</summary>
    public static string? FindFault(Step step, EvidenceRow? entry)
    {
        if (entry is null || entry.ObjectId != step.ObjectId)
            return "办理步骤没有存证条目";
        if (ParseRecord(entry) is not { } storedRecord)
            return null;
        var currentRecord = JsonSerializer.SerializeToNode(WorkflowRecords.RecordOf(step), StoredJson.Options)!.AsObject();
        currentRecord.Remove("detail");
        currentRecord.Remove("enteredLate");
        var fields = string.Join('、', RowCheck.FindDifferences(storedRecord, JsonNode.Parse(currentRecord.ToJsonString())));
        return fields.Length > 0 ? $"办理步骤与存证时不同：{fields}" : null;
    }

    // A record that is itself damaged is reported where its digest is checked.
    private static JsonNode? ParseRecord(EvidenceRow entry)
    {
        try
        {
            return entry.Content?.Contains(StepRecordMarker, StringComparison.Ordinal) == true
                ? JsonNode.Parse(entry.Content, documentOptions: new JsonDocumentOptions { AllowDuplicateProperties = false })
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
