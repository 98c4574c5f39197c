using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Beside;
using Qingjian.Platform.OfficialSeals;

namespace Qingjian.Cases.Archiving;

/// <summary>归档 (办法30 arts 78, 80). Nothing is added afterwards, so it waits for all that may still come: money, a suit, a side track.</summary>
internal sealed class ArchiveCase(CaseOffice office, MattersDb db, SideTracks tracks, Debts debts, Volumes volumes) : ActOnCase<ArchiveCase.Request>(office)
{
    public const string SuitOpen = "suit-open";

    private const string Because = "案卷归档后不得增加材料（生态环境行政处罚办法第八十条）";

    internal sealed record Request(
        long Version,
        [Asks("档号", Most = 60, Optional = true, Hint = "不填则按全宗号自动编号，自编的不宜超过 36 个字符。归档以后不能再增加、修改案卷材料")]
            string? Number = null,
        [Asks("保管期限", Optional = true, Hint = "按本单位的档案保管期限表；不选则取建议的期限")] ArchiveTerm? Term = null
    ) : IAsk;

    /// <summary>What the case still waits for; null when nothing.</summary>
    public async Task<Refusal?> Awaits(Case file, CancellationToken stop)
    {
        if ((await tracks.Of(file, stop)).Select(TrackLine.Of).FirstOrDefault(track => track.Step is not null) is { } open)
            return Refusal.Of("track-open", $"{open.Kind}尚未办完，{Because}，请办完后归档。");
        if (await db.AwaitsStampOrSignature(file.Owners(), stop) is { } waiting)
            return waiting;
        var clocks = await debts.ClocksOf(file, stop);
        if (debts.BookOf(file, clocks).On(db.Today) is { Outstanding.Yuan: > 0 } or { ToRefund.Yuan: > 0 })
            return Refusal.Of("unpaid", $"尚有款项没有缴清、核销或者退还，{Because}，请了结后归档。");
        return file.Decision is { NoPenalty: false } && CourtWindow.ContestedUntil(file, clocks) is { } last && db.Today <= last
            ? Refusal.Of(SuitOpen, $"当事人到{BeijingTime.InChinese(last)}仍可以起诉，{Because}，请在期满后归档。")
            : null;
    }

    protected override Task<Refusal?> Not(CaseWork work) => Awaits(work.Case, work.Stop);

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        // An act on the volume hands it in as the part, filled already.
        if (work.Part is not CaseVolume volume)
        {
            var known = await volumes.Find(work.Case.Id, work.Stop);
            volume = known ?? await volumes.New(work.Case, work.Stop);
            if (await volumes.Enter(volume, work.Case, request, work.Unit) is { } why)
                return why;
            // A bureau without a fonds number may keep its archive on paper: its packages are made when it asks for them.
            var next = await volumes.FondsOf(volume.Division, work.Stop) is null ? VolumeState.Archived : volume.Queue(work.Unit);
            if (known is null)
            {
                volume.State = next;
                work.Unit.Begins(volume, "archive", volume.Line());
            }
            else if (await work.Unit.Along<CaseVolume, MoveVolume, MoveVolume.To>(volume, new(next, volume.Line())) is { } stuck)
                return stuck;
        }
        await work.Clocks.Close(work.Case.Id, work.Today, "已届满", work.Stop);
        work.Case.Closing = work.Case.Closing! with { Archived = new(work.Today, volume.Number, volume.Term, work.Caller.Name) };
        work.Say(volume.Line());
        return null;
    }
}
