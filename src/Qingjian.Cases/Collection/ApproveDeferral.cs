using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;

namespace Qingjian.Cases.Collection;

/// <summary>同意延期（分期）缴纳 (DOC38, 处罚法 art 66): each instalment gets a clock, and a late fee, of its own. A deferral is a single instalment.</summary>
[Issues(PaperCode.DeferralNotice)]
internal sealed class ApproveDeferral(CaseServices services, Debts debts, CourtWindow window) : CaseAction<ApproveDeferral.Request>(services)
{
    /// <summary>Maximum number of instalments in one plan; a limit set by this program.</summary>
    public const int MaxInstalments = 60;

    /// <param name="Version">Version of the case shown.</param>
    /// <param name="Instalments">Earliest first. They must add up to the unpaid fine.</param>
    /// <param name="Reason">Why the hardship is accepted.</param>
    /// <param name="Items">The checklist items that were ticked.</param>
    internal sealed record Request(long Version, IReadOnlyList<Step> Instalments, string Reason, IReadOnlyList<ReviewItem>? Items = null)
        : IHasApprovalItems,
            IHasReason;

    /// <param name="On">Last Beijing day.</param>
    /// <param name="Amount">Yuan.</param>
    internal sealed record Step(DateOnly On, Money Amount);

    private sealed record ProposedPlan(IReadOnlyList<Step> Steps, Debt Debt, Deferral Asked);

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Rule<CaseWork>[] Rules => [RefuseDeferral.PendingApplicationRule];

    protected override IEnumerable<RuleHeading> ResultRules => PlanRules;

    private static readonly Rule<ProposedPlan>[] PlanRules =
    [
        PlanRule("分期不超过六十期", "", it =>
            it.Steps.Count is 0 or > MaxInstalments || it.Steps.Any(step => step is null) ? $"请填写各期的日期和金额，最多{MaxInstalments}期。" : null
        ),
        PlanRule("每期金额大于零，精确到分", "", it =>
            it.Steps.Any(step => step.Amount <= Money.Zero || step.Amount > it.Debt.Principal || !step.Amount.IsWholeFen)
                ? "每期金额须大于零、不超过尚欠罚款，最多两位小数。"
                : null
        ),
        PlanRule("各期合计等于尚欠罚款", "行政处罚法第六十六条", it =>
            it.Steps.Sum(step => step.Amount) is var sum && sum != it.Debt.Principal
                ? $"各期合计 {sum} 元，应等于尚欠罚款 {it.Debt.Principal} 元；延期、分期不减免罚款。"
                : null
        ),
        PlanRule("各期缴款日期不早于申请日期，且按先后排列", "", it =>
            it.Steps[0].On < it.Asked.AppliedOn || it.Steps.Zip(it.Steps.Skip(1)).Any(pair => pair.Second.On <= pair.First.On)
                ? "各期缴款日期不得早于申请日期，且须按先后排列。"
                : null
        ),
        PlanRule("各期都不早于决定书确定的缴纳期限", "行政处罚法第六十七条、第七十二条", it =>
            it.Steps[0].On < it.Debt.DueOn ? "各期都不能早于决定书确定的缴纳期限，否则法定期限内即会加处罚款。" : null
        ),
        PlanRule("最后一期晚于决定书确定的缴纳期限", "", it => it.Steps[^1].On <= it.Debt.DueOn ? "最后一期应晚于决定书确定的缴纳期限，否则无须延期。" : null),
        PlanRule("最后一期不超过五年", "", it => it.Steps[^1].On.Year - it.Asked.AppliedOn.Year > MaxInstalments / 12 ? "最后一期的年份过远，请核对。" : null),
    ];

    private static Rule<ProposedPlan> PlanRule(string condition, string article, Func<ProposedPlan, string?> why) =>
        new("deferral-plan", condition, article, why) { Field = "instalments" };

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, steps) = (work.Case, request.Instalments);
        var (deferral, debt) = (caseFile.Execution!.Deferral!, (await debts.LoadDebt(caseFile, work.Today, work.Cancellation))!);
        if (await PlanRules.Check(new(steps, debt, deferral)) is { } why)
            return why;
        var plan = steps
            .Select(
                (step, at) =>
                    new Instalment(
                        step.Amount,
                        step.On,
                        window.OpenClock(work, "instalment", steps.Count == 1 ? "延期缴纳罚款" : $"缴纳第{at + 1}期罚款", step.On, []).Id
                    )
            )
            .ToList();
        caseFile.Execution = caseFile.Execution with { Deferral = deferral with { Plan = plan, AnsweredOn = work.Today, Answer = request.Reason.Trim() } };
        var paper = await work.Issue(
            PaperCode.DeferralNotice,
            _ => DeferralNotice.Blocks(caseFile, debt, work.Limits, work.Today),
            title: DeferralNotice.ChooseTitle(caseFile)
        );
        await debts.Settle(work);
        work.AddHistory($"同意{(plan.Count == 1 ? "延期" : $"分{plan.Count}期")}缴纳 {paper.Number}，至{BeijingTime.InChinese(plan[^1].On)}");
        return null;
    }
}
