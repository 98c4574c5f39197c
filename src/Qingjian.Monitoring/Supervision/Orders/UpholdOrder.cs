using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>核实为超标: the exceedance stands and becomes a clue.</summary>
internal sealed class UpholdOrder(MonitoringDb db) : EntityAction<SupervisionOrder, CheckOrder.Request>
{
    public override async Task<Refusal?> Guard(SupervisionOrder entity, UnitOfWork work)
    {
        if (CheckOrderState(entity, work.Now) is { } why)
            return why;
        // A furnace is ordered to act before its day is over and judged.
        var standing = entity.Standing.Select(each => each.VerdictId).ToList();
        return await db.Verdicts.AnyAsync(verdict => standing.Contains(verdict.Id), work.Cancellation)
            ? null
            : Refusal.Of("no-exceedance", "本单所依据的判定尚未作出（日终后判定），现在不能核实为超标；请待判定后再核实，如急需查处，请登记线索。");
    }

    public override async Task<Refusal?> Execute(SupervisionOrder entity, CheckOrder.Request request, UnitOfWork work)
    {
        await db.RecordCheck(entity, "upheld", work);
        var standing = entity.Standing;
        work.AddHistory("核实为超标，转为线索")
            .Publish(
                new ExceedanceUpheld(
                    entity.Id,
                    entity.Number,
                    entity.OutletId,
                    entity.EnterpriseId!,
                    entity.Division,
                    entity.Factor,
                    Exceedances.JoinSentences(standing.OrderBy(each => each.From).Select(each => each.Sentence)),
                    standing.Min(each => each.From),
                    standing.Max(each => each.To),
                    entity.Value ?? 0,
                    entity.Limit ?? 0,
                    [.. standing.Select(each => each.VerdictId)]
                )
            );
        return null;
    }

    /// <summary>Pure: the refusal that follows from the order alone, or null.</summary>
    internal static Refusal? CheckOrderState(SupervisionOrder order, DateTimeOffset now) =>
        !order.OfVerdicts
            ? Refusal.Of(
                order.Trigger is "silence" ? "silence-not-upheld" : "no-exceedance",
                "本单没有超标数值，不能核实为超标；如需查处，请登记线索，核查后采纳或退回。"
            )
        : order.Standing.Count == 0 ? Refusal.Of("verdicts-gone", "重新判定后原判定均已变更，没有可核实的超标，请撤销本单。")
        : OrderStateMachine.WaitingStates.Contains(order.State) && now <= order.DueAt
            ? Refusal.Of("answer-still-open", $"企业反馈期限至{BeijingTime.ClockOf(order.DueAt):M月d日HH:mm}，期限届满前或收到反馈前不能核实。")
        : null;
}
