namespace Qingjian.Cases.Archiving;

/// <summary>Applies the effects of correcting a volume's description: the case is updated to match, and the package becomes out of date.</summary>
internal sealed partial class CorrectVolume(Volumes volumes)
{
    [GeneratedRegex("^SA[0-9]")]
    private static partial Regex ClassCodePattern { get; }

    public async Task<Refusal?> Correct(CorrectionContext<CaseVolume> correction)
    {
        var (volume, ct) = (correction.Entity, correction.Work.Cancellation);
        correction.Set(x => x.Number, Volumes.NormaliseCode(volume.Number));
        if (correction.Changed(nameof(CaseVolume.ClassCode)) && !ClassCodePattern.IsMatch(volume.ClassCode))
            return Refusal.OfField("correction-value", "classCode", "分类号以 SA 和数字开头，例如 SA151，请查 HJ 7—2022。");
        if (correction.Changed(nameof(CaseVolume.Number)) && await volumes.ClaimNumber(volume, ct) is { } refusal)
            return refusal;
        if (
            correction.Changed(nameof(CaseVolume.Number), nameof(CaseVolume.Term))
            && await volumes.FindCase(volume.CaseId, ct) is { Closing.Archived: { } archived } caseFile
        )
            correction
                .IncludeEntity(caseFile)
                .Set(x => x.Closing, caseFile.Closing with { Archived = archived with { Number = volume.Number, Term = volume.Term } })
                .AddHistory("档号和保管期限", $"{archived.Number}，{archived.Term.InChinese()}", $"{volume.Number}，{volume.Term.InChinese()}");
        if (!volume.HasPackage())
            return null;
        correction.NoteConsequence("档案包", "需要重新制作；如已经移交，请重新移交新版本。");
        return await correction.Work.RunAction<CaseVolume, MoveVolume, MoveVolume.To>(
            volume,
            new(VolumeState.Outdated, "档案包需要重新制作", "著录内容已经更正。")
        );
    }
}
