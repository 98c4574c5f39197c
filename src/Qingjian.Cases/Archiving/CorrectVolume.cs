namespace Qingjian.Cases.Archiving;

/// <summary>What follows from a corrected description: the case says the same, and the package is out of date.</summary>
internal sealed partial class CorrectVolume(Volumes volumes)
{
    [GeneratedRegex("^SA[0-9]")]
    private static partial Regex ClassCode { get; }

    public async Task<Refusal?> Correct(Correcting<CaseVolume> slip)
    {
        var (volume, ct) = (slip.Entity, slip.Work.Cancellation);
        slip.Set(x => x.Number, Volumes.Plain(volume.Number));
        if (slip.Changed(nameof(CaseVolume.ClassCode)) && !ClassCode.IsMatch(volume.ClassCode))
            return Refusal.OfField("correction-value", "classCode", "分类号以 SA 和数字开头，例如 SA151，请查 HJ 7—2022。");
        if (slip.Changed(nameof(CaseVolume.Number)) && await volumes.Claim(volume, ct) is { } taken)
            return taken;
        if (slip.Changed(nameof(CaseVolume.Number), nameof(CaseVolume.Term)) && await volumes.CaseOf(volume.CaseId, ct) is { Closing.Archived: { } was } file)
            slip.With(file)
                .Set(x => x.Closing, file.Closing with { Archived = was with { Number = volume.Number, Term = volume.Term } })
                .Tell("档号和保管期限", $"{was.Number}，{was.Term.InChinese()}", $"{volume.Number}，{volume.Term.InChinese()}");
        if (!volume.HasPackage())
            return null;
        slip.Follows("档案包", "需要重新制作；已经移交的，请把新的一版再移交一次。");
        return await slip.Work.Along<CaseVolume, MoveVolume, MoveVolume.To>(volume, new(VolumeState.Outdated, "档案包需要重新制作", "著录内容已经更正。"));
    }
}
