using System.Text;
using System.Text.Json;
using Qingjian.Evidence.Bundles;
using Qingjian.Evidence.Entries;

namespace Qingjian.Evidence.Verification;

/// <summary>An entry of a bundle after its check.</summary>
/// <param name="Listed">What the manifest says of it.</param>
/// <param name="Entry">The entry; null when it is missing or malformed.</param>
/// <param name="Proven">Its proof leads to a checkpoint that can be believed.</param>
/// <param name="Content">What became of its content; null when none is handed out.</param>
internal sealed record CheckedEntry(BundleManifestEntry Listed, EvidenceEntry? Entry, bool Proven, ItemState? Content);

/// <summary>Holds a bundle against the record of its handing-out, and says of each item whether it is whole, since when and in whose custody.</summary>
internal static class BundleItems
{
    private const int LongestHandout = 4096;

    /// <summary>True when a handing-out record vouches for the bundle; bundles from earlier versions of the program have none.</summary>
    public static bool Check(BundleMembers members, string subject, IReadOnlyList<CheckedEntry> entries, VerificationReport report)
    {
        var handout = Newest(members, subject, entries);
        if (handout is not null)
            report.Description = Vouched(members, subject, handout, report);
        else if (report.FaultCount == 0 && members.Names.Contains(BundleDescription.FileName))
            report.Add(new Fault(FaultCode.FileUnproven, subject, BundleDescription.FileName, null, null, null));
        if (report.Description is { } description)
            NothingTakenOut(description, entries, report);
        report.Items = Items(report.Description, entries);
        return handout is not null;
    }

    private static Handout? Newest(BundleMembers members, string subject, IReadOnlyList<CheckedEntry> entries) =>
        entries
            .Where(each =>
                each is { Proven: true, Content: ItemState.Whole, Entry: { Salt: not null, Size: <= LongestHandout } } && each.Entry.Subject == subject
            )
            .OrderByDescending(static each => each.Listed.Index)
            .Select(each => Encoding.UTF8.GetString(members.Small(each.Listed.Content!)!))
            .Where(static text => text.StartsWith(Handout.Beginning, StringComparison.Ordinal))
            .Select(static text => JsonSerializer.Deserialize(text, DescriptionJson.Default.Handout))
            .FirstOrDefault();

    private static BundleDescription? Vouched(BundleMembers members, string subject, Handout handout, VerificationReport report)
    {
        BundleDescription? description = null;
        foreach (var (name, expected) in handout.Members)
        {
            var bytes = members.Small(name);
            var found = bytes is null ? null : SaltedDigest.Of(bytes).ToHex();
            if (found == expected && name == BundleDescription.FileName)
                description = JsonSerializer.Deserialize(bytes, DescriptionJson.Default.BundleDescription);
            else if (found != expected && report.Faults.All(fault => fault.File != name))
                report.Add(new Fault(bytes is null ? FaultCode.FileMissing : FaultCode.FileChanged, subject, name, null, expected, found));
        }
        return description;
    }

    private static void NothingTakenOut(BundleDescription description, IReadOnlyList<CheckedEntry> entries, VerificationReport report)
    {
        var listed = entries.ToLookup(static each => each.Listed.Index, static each => each.Listed);
        foreach (var step in description.Custody.Where(step => listed[step.Index].All(each => each.Content != step.File)))
            report.Add(new Fault(FaultCode.FileMissing, null, step.File ?? BundleManifest.EntryPath(step.Index), null, null, null));
    }

    private static List<ItemReport> Items(BundleDescription? description, IReadOnlyList<CheckedEntry> entries)
    {
        var byFile = entries
            .Where(static each => each.Listed.Content is not (null or BundleDescription.FileName or BundleIndex.FileName) && each.Entry?.Salt is null)
            .OrderBy(static each => each.Listed.Index)
            .ToLookup(static each => each.Listed.Content!);
        if (description is null)
            return [.. byFile.Select(file => Item(file.Key.Split('/')[^1], file.Key, [.. file], [.. file.Where(static each => each.Proven).Select(Bare)], []))];
        var own = description.Custody.Where(static step => !step.OfAll).ToLookup(static step => step.File);
        var ofAll = description.Custody.Where(static step => step.OfAll).ToList();
        return
        [
            .. description.Items.Select(item =>
                Item(item.Name, item.File, [.. byFile[item.File].Where(each => Speaks(each, item))], [.. own[item.File]], ofAll)
            ),
        ];

        // Another entry of the log, with its own content under this name, is not the item.
        static bool Speaks(CheckedEntry each, DescribedItem item) => !each.Proven || each.Entry!.Sha256.ToHex() == item.Sha256;

        static CustodyStep Bare(CheckedEntry each) => new(each.Listed.Index, each.Entry!.At, each.Entry.Actor, each.Entry.Subject, each.Listed.Content, false);
    }

    private static ItemReport Item(string name, string file, List<CheckedEntry> entries, List<CustodyStep> entered, List<CustodyStep> ofAll)
    {
        var first = entries.Find(static each => each.Proven);
        var state = entries.Count == 0 ? ItemState.Missing : first?.Content ?? ItemState.Unproven;
        var from = entered.Count == 0 ? long.MaxValue : entered[0].Index;
        return new ItemReport(name, file, state, first?.Entry!.At, entered, ofAll.FindAll(step => step.Index > from));
    }
}
