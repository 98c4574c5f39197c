using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>登记听证笔录 (DOC21, 处罚法 art 64): by the chair, once the hearing was held.</summary>
[Issues("DOC21")]
internal sealed class RecordHearing(CaseOffice office) : ActOnCase<RecordHearing.Request>(office)
{
    /// <param name="Course">听证经过.</param>
    /// <param name="Opinion">主持人意见.</param>
    /// <param name="PartyAbsent">The party stayed away without good reason.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(string Course, string Opinion, bool PartyAbsent, long Version) : IAsk;

    protected override Task<bool> Useful(CaseWork work) => Task.FromResult(work.Case.Hearing is { RecordedAt: null });

    protected override async Task<Refusal?> Not(CaseWork work)
    {
        if (work.Case.Hearing is not { RecordedAt: null } hearing)
            return Refusal.Of("no-hearing", "没有待举行的听证，请先通知听证（行政处罚法第六十四条）。");
        if (work.Now < hearing.At)
            return Refusal.Of("hearing-ahead", "听证尚未举行（行政处罚法第六十四条）。");
        if (!work.Caller.Is(hearing.ChairId))
            return Refusal.Of("not-chair", $"听证笔录由主持人 {hearing.ChairName} 登记。");
        var notice = await work.Db.Set<Paper>().AsNoTracking().SingleAsync(paper => paper.Id == hearing.NoticePaperId, work.Stop);
        return notice.Service is null
            ? Refusal.Of(
                "hearing-not-served",
                $"听证通知书（{notice.Number}）没有送达记录，不能登记笔录（行政处罚法第六十四条第二项）。已经按期送达的，请承办人先登记送达；没有的，须另定日期重新通知。"
            )
            : CaseGuards.Recusal(work.Case);
    }

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var (file, hearing) = (work.Case, work.Case.Hearing!);
        if ((CaseGuards.Blank(request.Course, "course", "听证经过") ?? CaseGuards.Blank(request.Opinion, "opinion", "主持人意见")) is { } blank)
            return blank;
        var held = hearing with { Course = request.Course.Trim(), Opinion = request.Opinion.Trim(), PartyAbsent = request.PartyAbsent, RecordedAt = work.Now };
        file.Hearing = held with { RecordPaperId = (await work.Issue("DOC21", _ => HearingPapers.Minutes(file, held))).Id };
        work.Say(request.PartyAbsent ? "登记听证笔录（当事人无正当理由未到场，视为放弃，听证终止）" : "登记听证笔录");
        return await work.Clocks.Resume(file.Id, "decision", work.Today.AddDays(1), "hearing", work.Stop);
    }
}
