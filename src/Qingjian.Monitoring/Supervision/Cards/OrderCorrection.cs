using Qingjian.Judgement;
using Qingjian.Judgement.Electricity;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Supervision.Cards;

/// <summary>责令限期整改, where need be with a stop or limit of production until that day.</summary>
internal sealed class OrderCorrection(Rulebook book) : EntityAction<Card, CardStateMachine.Request>
{
    public override Task<Refusal?> Execute(Card entity, CardStateMachine.Request request, UnitOfWork work) =>
        Task.FromResult(ApplyOrder(entity, request, work));

    private Refusal? ApplyOrder(Card card, CardStateMachine.Request request, UnitOfWork work)
    {
        if ((request.Due ?? (book.CardsOn(work.Today) is { } rule ? work.Today.AddDays(rule.CorrectionDays) : null)) is not { } due)
            return Refusal.OfField("due-missing", "due", "当日没有施行中的黄红牌规则，请填写整改期限。");
        if (due <= work.Today)
            return Refusal.OfField("due-passed", "due", "整改期限须晚于今天。");
        if (request.Restrict is { } measure && ApplyRestriction(card, measure, request.LimitShare, due, work) is { } refused)
            return refused;
        (card.Measure, card.CorrectionDue) = (work.Audit.Reason, due);
        work.AddEvidenceDetail(
            new
            {
                card.Measure,
                card.CorrectionDue,
                request.Restrict,
                request.LimitShare,
            }
        );
        return null;
    }

    private Refusal? ApplyRestriction(Card card, ControlMeasure measure, decimal? share, DateOnly due, UnitOfWork work)
    {
        if (card.Restricted)
            return Refusal.OfField("card-restricted", "restrict", "已经随该黄红牌下达停限产指令；如需调整，请先解除原指令，再在停限产页面另行下达。");
        if (!Enum.IsDefined(measure) || (measure == ControlMeasure.Limit && share is not (> 0 and < 1)))
            return Refusal.OfField("control-limit", "limitShare", "限制生产须填写允许的生产负荷，大于0、小于100%。");
        if (book.ElectricityOn(work.Today)?.LongestOrderDays is { } max && due >= work.Today.AddDays(max))
            return Refusal.OfField("due-passed", "due", $"停限产最长{max}天，请缩短整改期限。");
        card.Restricted = true;
        work.Publish(
            new CardRestricted(
                card.Id,
                card.EnterpriseId!,
                card.EnterpriseName,
                card.Division,
                measure,
                measure == ControlMeasure.Limit ? share : null,
                work.Now,
                BeijingTime.StartOf(due.AddDays(1)),
                $"{card.Period}{card.Colour.InChinese()}，责令整改：{work.Audit.Reason}",
                work.Caller.Name,
                work.Caller.Division
            )
        );
        return null;
    }
}
