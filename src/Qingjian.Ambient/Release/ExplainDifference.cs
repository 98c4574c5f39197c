namespace Qingjian.Ambient.Release;

/// <summary>说明差异: records why the departments differ and whose figure is authoritative. A new explanation replaces the previous one.</summary>
internal sealed class ExplainDifference(ComparePlaces compare) : EntityAction<DataRelease, ExplainDifference.Request>
{
    /// <param name="Key">The key of the place and factor.</param>
    /// <param name="Holds">The id of the site whose figure is authoritative.</param>
    internal sealed record Request(
        long Version,
        string Key,
        [FormField("采信部门", Code = "release-holds")] string Holds,
        [FormField("差异原因", MaxLength = 500, Hint = "方法、采样时间、位置的差异，以及与对方部门的核实情况。")] string Reason
    ) : IRequest, IHasReason;

    public override async Task<Refusal?> Execute(DataRelease entity, Request request, UnitOfWork work)
    {
        if (
            (await compare.ListShared(entity.Division, entity.Days(), work.Cancellation)).Find(each => each.Key == request.Key && each.Differs())
            is not { } place
        )
            return Refusal.Of("release-no-difference", "该项目前没有超出允许范围的差异，请刷新页面。");
        if (place.Figures.FirstOrDefault(figure => figure.SiteId == request.Holds) is not { } chosenFigure)
            return Refusal.OfField("release-holds", "holds", "请选择采信数据的部门。");
        entity.Explanations =
        [
            .. entity.Explanations.Where(each => each.Key != place.Key),
            new(place.Key, place.Fingerprint(), chosenFigure.SiteId, UserInput.Text(request.Reason), work.Caller.Name, work.Now),
        ];
        work.AddHistory($"{place.Place}的{place.Factor}以{chosenFigure.Department}部门为准");
        return null;
    }
}
