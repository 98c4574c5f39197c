namespace Qingjian.Cases.Discretion.Tables;

/// <summary>更正适用范围: corrects the dates of a table and the tiers to which it applies. The table applies again once another person has confirmed it.</summary>
internal sealed class AmendTable(Rulebook book) : EntityAction<OwnTable, AmendTable.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="FirstDay">The first day on which the table applies.</param>
    /// <param name="LastDay">The last day on which the table applies; null while no end is known.</param>
    /// <param name="Tiers">Keys as <c>GET /{id}/tiers</c> gives them; null leaves them as they are.</param>
    internal sealed record Request(long Version, DateOnly FirstDay, DateOnly? LastDay = null, IReadOnlyList<string>? Tiers = null) : IRequest;

    /// <summary>Why the caller may not load or correct tables, or null.</summary>
    public static Refusal? CheckMayEdit(Caller caller) =>
        caller.May(Permission.ConfirmRules) || caller.May(Permission.DispatchTasks)
            ? null
            : Refusal.OfCaller("no-duty", "裁量表由法制审核人员或执法负责人导入和更正。");

    /// <summary>Returns a refusal if the first or last day is invalid, otherwise null.</summary>
    public static Refusal? ValidateDates(DateOnly first, DateOnly? last) =>
        first.Year < 1980 ? Refusal.OfField("table-days", "firstDay", "请填写施行日期。")
        : last < first ? Refusal.OfField("table-days", "lastDay", "有效期的最后一天不能早于施行日期。")
        : null;

    public override Task<bool> IsOffered(OwnTable entity, UnitOfWork work) => Task.FromResult(CheckMayEdit(work.Caller) is null);

    public override Task<Refusal?> Guard(OwnTable entity, UnitOfWork work) => Task.FromResult(CheckMayEdit(work.Caller));

    public override Task<Refusal?> Execute(OwnTable entity, Request request, UnitOfWork work) => Task.FromResult(Amend(entity, request, work));

    private Refusal? Amend(OwnTable entity, Request request, UnitOfWork work)
    {
        if (ValidateDates(request.FirstDay, request.LastDay) is { } wrong)
            return wrong;
        if (request.Tiers is { } keys)
        {
            var (all, table) = (TierChoice.All(book, work.Today, entity.Division), entity.IsItem ? null : entity.Read());
            var tiers = all.FindAll(tier => keys.Contains(tier.Key));
            if (keys.Count == 0 || tiers.Count != keys.Distinct().Count())
                return Refusal.OfField("table-tiers", "tiers", "请从案由库中选择至少一个档次。");
            if (tiers.Find(tier => table is not null && !tier.AcceptsTable(table)) is { } unfitTier)
                return Refusal.OfField("table-tiers", "tiers", $"表中的罚款数额不是按“{unfitTier.Said}”的法定幅度确定的，不能用于该档。");
            entity.BindToTiers(tiers);
        }
        (entity.FirstDay, entity.LastDay, entity.AmendedBy) = (request.FirstDay, request.LastDay, work.Caller.PersonId);
        var until = request.LastDay is { } last ? $"至{BeijingTime.InChinese(last)}" : "";
        work.AddHistory($"更正适用范围：{BeijingTime.InChinese(request.FirstDay)}起{until}{(request.Tiers is null ? "" : $"，适用于{entity.Applies}")}");
        return null;
    }
}
