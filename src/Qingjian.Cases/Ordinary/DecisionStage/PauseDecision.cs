namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>Periods that do not count towards the time to decide, apart from suspension, hearing and transfer, which pause the clock automatically (办法30 art
/// 57).</summary>
internal enum TimeNotCounted
{
    [Label("监测（检测）")]
    Monitoring,

    [Label("评估")]
    Assessment,

    [Label("鉴定")]
    Appraisal,

    [Label("认定")]
    Determination,

    [Label("公告")]
    PublicNotice,

    [Label("送达")]
    Service,
}

/// <summary>扣除办案时间: excludes time from a given day onwards, or for a past period. Days covered by two grounds count once (ruling U5).</summary>
internal sealed class PauseDecision(CaseServices services) : CaseAction<PauseDecision.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("事由")] TimeNotCounted Ground,
        [FormField("不计入期间的起始日", NotFuture = true, Code = "pause-day")] DateOnly From,
        [FormField("凭据", Example = "例如：鉴定委托书 演环委〔2026〕3号")] string Proof,
        [FormField("不计入期间的截止日", Optional = true, Hint = "尚未结束时无需填写，结束时再登记。", NotFuture = true, Code = "pause-day")]
            DateOnly? Until = null
    ) : IRequest;

    /// <summary>The code of a ground in <c>law/deadlines</c>.</summary>
    public static string ToReasonCode(TimeNotCounted ground) => JsonNamingPolicy.SnakeCaseLower.ConvertName(ground.ToString());

    protected override Rule<CaseWork>[] Rules => [CaseRules.Handler];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("no-clock", "办案期限正在计算", "", async it => await ExtendDecision.FindDecisionClock(it.Work) is null, "没有正在计算的办案期限，无须扣除。"),
            new("pause-day", "第一天不早于立案", "", async it =>
                await ExtendDecision.FindDecisionClock(it.Work) is { } clock && it.Request.From < clock.StartOn
                    ? $"起始日不得早于立案日期（{BeijingTime.InChinese(clock.StartOn)}），不得晚于今天。"
                    : null
            )
            {
                Field = "from",
            },
            new("pause-day", "最后一天不早于第一天", "", it => it.Request.Until < it.Request.From, "截止日不能早于起始日，也不能晚于今天。")
            {
                Field = "until",
            },
            new("pause-late", "事由在办案期限届满以前开始", "生态环境行政处罚办法第五十七条", async it =>
                await ExtendDecision.FindDecisionClock(it.Work) is { UnshiftedOn: { } end } clock && it.Request.From > end
                    ? $"办案期限已于{BeijingTime.InChinese(end)}届满，此后才开始的{it.Request.Ground.InChinese()}不能扣除（{it.Work.Clocks.LimitOf(clock).Source}）。"
                    : null
            )
            {
                Field = "from",
            },
            new("pause-open", "同一事由的上一次扣除已经结束", "", async it =>
                (await ExtendDecision.FindDecisionClock(it.Work))!.Pauses.Exists(pause =>
                    pause.Until is null && pause.ReasonCode == ToReasonCode(it.Request.Ground)
                )
                    ? $"上一次{it.Request.Ground.InChinese()}尚未结束，请先登记其结束日期。"
                    : null
            )
            {
                Field = "ground",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, code, word) = (work.Case, ToReasonCode(request.Ground), request.Ground.InChinese());
        if (await work.Clocks.Pause(caseFile.Id, "decision", request.From, request.Until?.AddDays(1), code, word, work.Cancellation) is { } why)
            return why;
        work.AddHistory(
            $"{word}不计入办案期限：{BeijingTime.InChinese(request.From)}起{(request.Until is { } last ? $"至{BeijingTime.InChinese(last)}" : "")}",
            request.Proof
        );
        return null;
    }
}
