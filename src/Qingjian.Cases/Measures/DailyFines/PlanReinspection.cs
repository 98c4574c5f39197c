using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Measures.DailyFines;

/// <summary>安排暗查 (按日办法 art 10): the day lies before the two officers, and nothing that the party reads tells it.</summary>
internal sealed class PlanReinspection(CaseOffice office) : ActOnCase<PlanReinspection.Request>(office)
{
    internal sealed record Request([Asks("暗查日期", Hint = "不通知当事人，企业账号看不到")] DateOnly On, long Version) : IAsk;

    protected override Task<bool> Useful(CaseWork work) => Task.FromResult(work.Case.Rectification is { ServedOn: not null, ReinspectedOn: null });

    protected override async Task<Refusal?> Not(CaseWork work) =>
        await work.Uncertified()
        ?? (await Useful(work) ? null : Refusal.Of("order-not-served", "复查在责令改正决定书送达之后进行（按日连续处罚办法第十条），请先责令改正并登记送达。"));

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var clock = await work.Clocks.Running(work.Case.Id, "daily_reinspection", work.Stop);
        if (request.On < work.Today || request.On > (clock?.DueOn ?? clock?.NotBefore))
            return Refusal.OfField(
                "reinspection-late",
                "on",
                $"暗查应安排在今天至复查期限（{clock?.Shown}）之间，逾期复查的不能按日计罚（按日连续处罚办法第十条）。"
            );
        work.Case.Rectification = work.Case.Rectification! with { PlannedOn = request.On };
        work.Say($"安排于{BeijingTime.InChinese(request.On)}暗查");
        return null;
    }
}
