using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>扣除事由结束: the limit to decide runs on from the next day.</summary>
internal sealed class ResumeDecision(CaseServices services) : CaseAction<ResumeDecision.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("事由")] TimeNotCounted Ground,
        [FormField("不计入期间的截止日", Hint = "收到报告、公告期满或送达的日期。", NotFuture = true, Code = "pause-day")] DateOnly Until
    ) : IRequest;

    protected override async Task<bool> IsOffered(CaseWork work) => (await ListOpenPauses(work)).Count > 0;

    protected override Rule<CaseWork>[] Rules => [CaseRules.Handler];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("no-pause", "这一事由正在扣除", "", async it =>
                await FindOpenPause(it) is null ? $"没有正在扣除的{it.Request.Ground.InChinese()}，请核对事由。" : null
            )
            {
                Field = "ground",
            },
            new("pause-day", "最后一天不早于第一天", "", async it =>
                await FindOpenPause(it) is { } pause && it.Request.Until < pause.From
                    ? $"截止日不得早于{BeijingTime.InChinese(pause.From)}，不得晚于今天。"
                    : null
            )
            {
                Field = "until",
            },
        ];

    private static async Task<PausedDays?> FindOpenPause(CaseRequest<Request> it) =>
        (await ListOpenPauses(it.Work)).Find(each => each.ReasonCode == PauseDecision.ToReasonCode(it.Request.Ground));

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (code, word) = (PauseDecision.ToReasonCode(request.Ground), request.Ground.InChinese());
        work.AddHistory($"{word}于{BeijingTime.InChinese(request.Until)}结束，办案期限继续计算");
        return await work.Clocks.Resume(work.Case.Id, "decision", request.Until.AddDays(1), code, work.Cancellation);
    }

    private static async Task<List<PausedDays>> ListOpenPauses(CaseWork work)
    {
        var codes = Enum.GetValues<TimeNotCounted>().Select(PauseDecision.ToReasonCode);
        return (await work.Clocks.FindRunning(work.Case.Id, "decision", work.Cancellation))?.Pauses.FindAll(pause =>
            pause.Until is null && codes.Contains(pause.ReasonCode)
        )
            ?? [];
    }
}
