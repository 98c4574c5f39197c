using Qingjian.Ambient.Laboratories.Stations;

namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>撤销一项: the analysis stays in the record but is no longer reported.</summary>
internal sealed class StrikeAnalysis : EntityAction<LabSample, StrikeAnalysis.Request>
{
    internal sealed record Request(long Version, [FormField("项目", MaxLength = 40)] string Item, [FormField("理由", MaxLength = 300)] string Reason)
        : IRequest,
            IHasReason;

    public override Task<bool> IsOffered(LabSample entity, UnitOfWork work) => Task.FromResult(entity.ListValidAnalyses().Count > 0);

    public override Task<Refusal?> Execute(LabSample entity, Request request, UnitOfWork work)
    {
        if (entity.ListValidAnalyses().Find(each => ItemName.IsSame(each.Item, request.Item)) is not { } analysis)
            return Task.FromResult<Refusal?>(Refusal.OfField("lab-no-analysis", "item", "该项目没有结果，请从已录入的项目中选择。"));
        var missing = entity.DescribeMissingItems();
        entity.Strike(analysis.Item, request.Reason, work);
        // The existing explanation of the missing items does not cover this item.
        if (entity.DescribeMissingItems() != missing)
            entity.Omission = null;
        work.AddHistory($"撤销{analysis.Item}的结果{analysis.FormatResult()}");
        return Task.FromResult<Refusal?>(null);
    }
}
