using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>扣除事由结束: the limit to decide runs on from the next day.</summary>
internal sealed class ResumeDecision(CaseOffice office) : ActOnCase<ResumeDecision.Request>(office)
{
    internal sealed record Request(
        long Version,
        [Asks("事由")] TimeNotCounted Ground,
        [Asks("不计入的最后一天", Hint = "收到报告、公告期满或者送达的那一天。", Past = true, Code = "pause-day")] DateOnly Until
    ) : IAsk;

    protected override async Task<bool> Useful(CaseWork work) => (await Open(work)).Count > 0;

    protected override Task<Refusal?> Not(CaseWork work) => Task.FromResult(work.OnlyHandlers("您不是本案的承办人，不能登记扣除的时间。"));

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var (code, word) = (PauseDecision.CodeOf(request.Ground), request.Ground.InChinese());
        if ((await Open(work)).Find(each => each.ReasonCode == code) is not { } pause)
            return Refusal.OfField("no-pause", "ground", $"没有正在扣除的{word}，请核对事由。");
        if (request.Until < pause.From)
            return Refusal.OfField("pause-day", "until", $"最后一天应在{BeijingTime.InChinese(pause.From)}之后、今天之前。");
        work.Say($"{word}于{BeijingTime.InChinese(request.Until)}结束，办案期限继续计算");
        return await work.Clocks.Resume(work.Case.Id, "decision", request.Until.AddDays(1), code, work.Stop);
    }

    private static async Task<List<PausedDays>> Open(CaseWork work)
    {
        var codes = Enum.GetValues<TimeNotCounted>().Select(PauseDecision.CodeOf);
        return (await work.Clocks.Running(work.Case.Id, "decision", work.Stop))?.Pauses.FindAll(pause =>
            pause.Until is null && codes.Contains(pause.ReasonCode)
        )
            ?? [];
    }
}
