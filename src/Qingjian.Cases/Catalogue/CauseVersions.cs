using System.Text.Json.Nodes;
using Qingjian.Judgement.Causes;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Cases.Catalogue;

/// <summary>How a version of a cause stands to the shipped one, and the law file that says so.</summary>
internal static class CauseVersions
{
    // The catalogue as a whole begins then; each basis has its own days.
    private const string FirstDay = "2015-01-01";

    public static string Write(CauseEntry entry) => JsonSerializer.Serialize(entry, OwnLaw.Json);

    public static CauseEntry? Read(string? text) => text is null ? null : JsonSerializer.Deserialize<CauseEntry>(text, OwnLaw.Json);

    public static bool Same<T>(T one, T other) =>
        JsonNode.DeepEquals(JsonSerializer.SerializeToNode(one, OwnLaw.Json), JsonSerializer.SerializeToNode(other, OwnLaw.Json));

    /// <summary>What a version adds to the shipped cause; null where it changes something that was shipped, and so takes its place.</summary>
    public static CauseAddition? Addition(CauseEntry? shipped, CauseEntry entry)
    {
        if (shipped is null)
            return null;
        var added = entry.Bases.ToLookup(basis => shipped.Bases.All(each => each.Key() != basis.Key()));
        return Same(shipped, entry with { Words = shipped.Words, Told = shipped.Told, Assignments = shipped.Assignments, Bases = [.. added[false]] })
            ? new(entry.Code)
            {
                Words = [.. entry.Words.Except(shipped.Words)],
                Told = [.. entry.Told.Except(shipped.Told)],
                Dropped = [.. shipped.Words.Except(entry.Words), .. shipped.Told.Except(entry.Told)],
                Bases = [.. added[true]],
                Assignments = entry.Assignments,
            }
            : null;
    }

    /// <summary>What releases have corrected in a shipped cause since a version took its place.</summary>
    public static List<CauseChange> Released(CauseDraft? inForce, CauseEntry? shipped) =>
        shipped is not null && Read(inForce?.ShippedText) is { } was && Addition(was, inForce!.Entry()) is null
            ? CauseChanges.Between(was, shipped with { Words = was.Words, Told = was.Told })
            : [];

    /// <summary>An earlier version to begin from. One that only added is laid on what is shipped now.</summary>
    public static CauseEntry Again(CauseDraft earlier, CauseEntry? shipped) =>
        shipped is not null && Addition(Read(earlier.ShippedText), earlier.Entry()) is { } addition ? addition.On(shipped) : earlier.Entry();

    /// <summary>The law file of a version. It corrects that of the version before; going back to the shipped cause leaves it empty.</summary>
    public static string LawFile(CauseDraft draft, string issuer, string confirmedBy, DateOnly today)
    {
        var (entry, shipped) = (draft.Entry(), Read(draft.ShippedText));
        var addition = Addition(shipped, entry);
        var laws = entry.Bases.SelectMany(basis => Citation.Read(basis.Penalty) ?? []).Select(place => place.Law).Distinct();
        return JsonSerializer.Serialize(
            new
            {
                Kind = "causes",
                Id = $"own-cause-{draft.Code}",
                Title = $"案由：{entry.Name}（本局第{draft.Number}版）",
                Issuer = issuer,
                Document = string.Join('、', laws),
                Clause = "见各条依据",
                InForceFrom = FirstDay,
                Corrects = draft.Number > 1 ? CauseDraft.PathOf(draft.Code, draft.Number - 1) : null,
                Trust = Trust.Text.Word(),
                Origin = $"{draft.DraftedByName}在案由库起草，{confirmedBy}于{BeijingTime.InChinese(today)}确认",
                Entries = addition is null ? new[] { entry } : [],
                Additions = addition is null || Same(shipped, entry) ? null : new[] { addition },
                Examples = Array.Empty<string>(),
            },
            OwnLaw.Json
        );
    }
}
