using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Cases.Archiving;

/// <summary>The class and retention terms that <c>law/case-archive</c> proposes for a case file. Terms are stored as their Chinese labels.</summary>
internal sealed record ArchiveRules(string ArchiveClass, string UsualRetention, string ContestedRetention)
{
    /// <summary>The longer term is for a case that was reviewed, sued over, handed to the police or corrected.</summary>
    public ArchiveTerm TermOf(Case caseFile, ArchiveFonds? fonds) =>
        caseFile.Undone.Count > 0 || caseFile.Tracks.Exists(track => track.Type is "remedy" or "crime-transfer" or "detention-transfer")
            ? ParseTerm(ContestedRetention)
            : fonds?.UsualTerm ?? ParseTerm(UsualRetention);

    private static ArchiveTerm ParseTerm(string label) => Enum.GetValues<ArchiveTerm>().Single(term => term.InChinese() == label);
}

internal sealed class ArchiveLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<ArchiveRules> rules = new(storage.Value, "case-archive");

    public ArchiveRules On(DateOnly day) => rules.On(day).Body;
}
