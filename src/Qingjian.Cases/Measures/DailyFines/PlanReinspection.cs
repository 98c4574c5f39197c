using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Measures.DailyFines;

/// <summary>安排暗查 (按日办法 art 10): the planned day is shown to the two officers, and appears in nothing that the party can read.</summary>
internal sealed class PlanReinspection(CaseServices services) : CaseAction<PlanReinspection.Request>(services)
{
    internal sealed record Request([FormField("暗查日期", Hint = "不通知当事人，企业账号不可见")] DateOnly On, long Version) : IRequest;

    protected override Rule<CaseWork>[] Rules =>
        [
            .. CaseRules.Officers,
            new(
                "order-not-served",
                "责令改正决定书已经送达，尚未复查",
                "按日连续处罚办法第十条",
                it => it.Case.Rectification is not { ServedOn: not null, ReinspectedOn: null },
                "复查在责令改正决定书送达之后进行，请先责令改正并登记送达。"
            )
            {
                Hides = true,
            },
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("reinspection-late", "暗查安排在今天至复查期限之间", "按日连续处罚办法第十条", async it =>
                await it.Work.Clocks.FindRunning(it.Case.Id, "daily_reinspection", it.Work.Cancellation) is var clock
                && (it.Request.On < it.Today || it.Request.On > (clock?.DueOn ?? clock?.NotBefore))
                    ? $"暗查应安排在今天至复查期限（{clock?.Shown}）之间，逾期复查的不能按日计罚。"
                    : null
            )
            {
                Field = "on",
            },
        ];

    protected override Task<Refusal?> Execute(CaseWork work, Request request)
    {
        work.Case.Rectification = work.Case.Rectification! with { PlannedOn = request.On };
        work.AddHistory($"安排于{BeijingTime.InChinese(request.On)}暗查");
        return Task.FromResult<Refusal?>(null);
    }
}
