using Qingjian.Insight.Evaluation.Improving;

namespace Qingjian.Insight.Evaluation.Concluding;

/// <summary>Assigns a weak spot to an owner. An owner in a county is measured by that county's figure.</summary>
internal sealed class AssignImprovement(InsightDb db, IPersonnel personnel, IPostHolders holders, IDivisions divisions, ImprovementFigures figures)
    : EntityAction<ConcludedEvaluation, AssignImprovement.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("薄弱环节", MaxLength = 100, Example = "例如：立案审查超期较多")] string Title,
        [FormField("改进要求", MaxLength = 2000)] string Demand,
        [FormField("衡量的指标", Hint = "如责任人在区县，按该区县的数据衡量")] string Gauge,
        [FormField("责任人")] string OwnerId,
        [FormField("完成期限")] DateOnly DueOn,
        [FormField("目标值", Optional = true)] decimal? Target = null
    ) : IRequest;

    public override Task<Refusal?> Guard(ConcludedEvaluation entity, UnitOfWork work) => Task.FromResult(entity.CheckMayChange(work.Caller));

    public override async Task<Refusal?> Execute(ConcludedEvaluation entity, Request request, UnitOfWork work)
    {
        var sheet = (await db.Set<KeptSheet>().AsNoTracking().SingleAsync(kept => kept.Id == entity.Id, work.Cancellation)).Sheet;
        if (sheet.Gauges.FirstOrDefault(each => each.Head.Key == request.Gauge) is not { } gauge)
            return Refusal.OfField("improvement-gauge", "gauge", "请从本次评估的指标中选择一项。");
        var owner = await personnel.Find(request.OwnerId, work.Cancellation);
        var division = owner?.Division.StartsWith(DivisionScope.Prefix(entity.Division), StringComparison.Ordinal) == true ? owner.Division : entity.Division;
        if (await Improvement.ValidateAssignment(owner, division, request.DueOn, holders, work) is { } unfit)
            return unfit;
        var extent = sheet.Extent with { Division = division };
        var evaluated = new TakenFigure(extent, gauge.Now);
        if (division != entity.Division && !(await figures.CountFigure(request.Gauge, extent, work.Cancellation)).Try(out evaluated, out var why))
            return why;
        var item = new Improvement
        {
            Id = NewId.Make(),
            Division = division,
            Area = extent.AreaName(divisions),
            EvaluationId = entity.Id,
            EvaluationTitle = entity.Title,
            Title = UserInput.Line(request.Title),
            Demand = UserInput.Text(request.Demand),
            Gauge = request.Gauge,
            GaugeTitle = gauge.Head.Title,
            Unit = gauge.Head.Unit,
            Target = request.Target,
            Evaluated = evaluated,
            OwnerId = owner!.Id,
            OwnerName = owner.Name,
            AssignedBy = work.Caller.PersonId,
            ByDivision = work.Caller.DivisionCode,
            AssignedAt = work.Now,
            DueAt = BeijingTime.EndOf(request.DueOn),
        };
        work.AddHistory($"交办改进事项：{item.Title}")
            .LinkTo($"/improvements/{item.Id}")
            .Create(item, "assign", $"交给{owner.Name}，{BeijingTime.InChinese(request.DueOn)}前完成");
        return null;
    }
}
