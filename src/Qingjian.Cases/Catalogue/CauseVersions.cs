using System.Text.Json.Nodes;
using Qingjian.Judgement.Causes;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Cases.Catalogue;

/// <summary>Compares a version of a cause with the shipped cause, and writes the law file that records the difference.</summary>
internal static class CauseVersions
{
    // The first day of the catalogue as a whole. Each basis has its own dates.
    private const string FirstDay = "2015-01-01";

    public static string Write(CauseEntry entry) => JsonSerializer.Serialize(entry, OwnLaw.Json);

    public static CauseEntry? Read(string? text) => text is null ? null : JsonSerializer.Deserialize<CauseEntry>(text, OwnLaw.Json);

    public static bool AreEqual<T>(T one, T other) =>
        JsonNode.DeepEquals(JsonSerializer.SerializeToNode(one, OwnLaw.Json), JsonSerializer.SerializeToNode(other, OwnLaw.Json));

    /// <summary>Finds what a version adds to the shipped cause. Returns null if it changes shipped content and therefore replaces the shipped cause.</summary>
    public static CauseAddition? FindAddition(CauseEntry? shipped, CauseEntry entry)
    {
        if (shipped is null)
            return null;
        var basesByIsNew = entry.Bases.ToLookup(basis => shipped.Bases.All(each => each.Key() != basis.Key()));
        return AreEqual(shipped, entry with { Words = shipped.Words, Told = shipped.Told, Assignments = shipped.Assignments, Bases = [.. basesByIsNew[false]] })
            ? new(entry.Code)
            {
                Words = [.. entry.Words.Except(shipped.Words)],
                Told = [.. entry.Told.Except(shipped.Told)],
                Dropped = [.. shipped.Words.Except(entry.Words), .. shipped.Told.Except(entry.Told)],
                Bases = [.. basesByIsNew[true]],
                Assignments = entry.Assignments,
            }
            : null;
    }

    /// <summary>Lists what releases have corrected in a shipped cause since a local version replaced it.</summary>
    public static List<CauseChange> ListReleaseChanges(CauseDraft? inForce, CauseEntry? shipped) =>
        shipped is not null && Read(inForce?.ShippedText) is { } formerShipped && FindAddition(formerShipped, inForce!.ReadEntry()) is null
            ? CauseChanges.Compare(formerShipped, shipped with { Words = formerShipped.Words, Told = formerShipped.Told })
            : [];

    /// <summary>Restores an earlier version as a starting point. A version that only made additions is applied to the currently shipped cause.</summary>
    public static CauseEntry RestoreVersion(CauseDraft earlier, CauseEntry? shipped) =>
        shipped is not null && FindAddition(Read(earlier.ShippedText), earlier.ReadEntry()) is { } addition ? addition.ApplyTo(shipped) : earlier.ReadEntry();

    /// <summary>Writes the law file of a version. It corrects the previous version's file, and is empty if the version goes back to the shipped
    /// cause.</summary>
    public static string WriteLawFile(CauseDraft draft, string issuer, string confirmedBy, DateOnly today)
    {
        var (entry, shipped) = (draft.ReadEntry(), Read(draft.ShippedText));
        var addition = FindAddition(shipped, entry);
        var laws = entry.Bases.SelectMany(basis => Citation.Parse(basis.Penalty) ?? []).Select(place => place.Law).Distinct();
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
                Additions = addition is null || AreEqual(shipped, entry) ? null : new[] { addition },
                Examples = Array.Empty<string>(),
            },
            OwnLaw.Json
        );
    }
}
