using Qingjian.Registry.Contract;
using Qingjian.Registry.Sources.Checks;

namespace Qingjian.Registry.Sources;

/// <summary>指定执行标准: puts several outlets under one standard. Where the standard already applies from a later day, its start is moved earlier.</summary>
internal static class ApplyStandard
{
    private const int MaxOutlets = 500;

    /// <param name="OutletIds">Outlets of one medium.</param>
    internal sealed record Request(
        IReadOnlyList<string> OutletIds,
        [FormField("执行标准", Hint = "列表中没有的标准，请法制审核人员先导入。")] string StandardNo,
        [FormField("标准类别")] string Category,
        [FormField("新建或现有")] UnitAge Units,
        [FormField("起始日期", Hint = "已填为最早收到数据的日期，请按排污许可证核对。")] DateOnly From
    );

    /// <param name="Outlets">Outlets that changed.</param>
    internal sealed record Applied(int Outlets);

    [Signals("sources")]
    public static async Task<Outcome<Applied>> Handle(Request request, RegistryDb db, DutiesCheck checks, CancellationToken ct)
    {
        var ids = request.OutletIds.Distinct().ToList();
        if (ids.Count is 0 or > MaxOutlets)
            return Refusal.OfField("standard-outlets", "outletIds", $"请选择1至{MaxOutlets}个排放口。");
        var outlets = await db.Outlets.Where(o => ids.Contains(o.Id)).OrderBy(o => o.Id).ToListAsync(ct);
        if (outlets.Count < ids.Count)
            return Refusal.NotFound;
        if (outlets.Exists(o => o.Medium != outlets[0].Medium))
            return Refusal.OfField("standard-media", "outletIds", "废水和废气排放口执行不同的标准，请分开指定。");
        List<Refusal> faults = [];
        var requested = new AppliedStandard(request.StandardNo, request.Category, request.Units, request.From, Until: null);
        var standard = checks.Check(new DutiesForm([], [requested], [], 0), outlets[0].Medium, faults, []).Standards[0];
        if (faults.GroupByField().FirstOrDefault() is { Key: { } field, Value: [var fault, ..] })
            return Refusal.OfField("standard-unfit", field[(field.IndexOf('.', StringComparison.Ordinal) + 1)..], fault);

        var registered = await db.Standards.Where(s => ids.Contains(s.OutletId)).ToListAsync(ct);
        var others = registered.ToLookup(s => s.OutletId, s => new AppliedStandard(s.StandardNo, s.Category, s.Units, s.From, s.Until));
        if (outlets.Select(o => BoundaryLimits.Check(o.Medium, o.Name, standard, others[o.Id], "category")).OfType<Refusal>().FirstOrDefault() is { } mixed)
            return mixed;
        var existing = registered.Where(s => s.StandardNo == standard.StandardNo && (s.Until is null || s.Until >= standard.From)).ToLookup(s => s.OutletId);
        if (outlets.Find(o => existing[o.Id].Any(s => s.Category != standard.Category || s.Units != standard.Units || s.Until is not null)) is { } conflicting)
            return Refusal.OfField(
                "standard-overlaps",
                "category",
                $"排放口{conflicting.Code} {conflicting.Name}在该时段已经登记了{standard.StandardNo}，类别、新建或现有、终止日期与此处不同；请在其档案中修改。"
            );
        List<AuditRecord> audits = [];
        foreach (var outlet in outlets.Where(o => !existing[o.Id].Any(s => s.From <= standard.From)))
        {
            db.Standards.RemoveRange(existing[outlet.Id]);
            db.Standards.Add(OutletActions.CreateStandard(standard, outlet.Id));
            db.Entry(outlet).State = EntityState.Modified;
            audits.Add(
                new AuditRecord(
                    "outlet.standard",
                    "outlet",
                    outlet.Id,
                    $"{outlet.Code}自{BeijingTime.InChinese(standard.From)}起执行{standard.StandardNo} {standard.Category}"
                )
                    .AddEvidence("config", standard)
                    .Publish(new SourceChanged(outlet.EnterpriseId!, outlet.Id, MonitorId: null))
            );
        }
        if (audits.Count == 0)
            return Refusal.OfField("standard-held", "from", "所选排放口在该日已经执行该标准；其中没有限值的因子，请在档案中登记许可限值。");
        await db.CommitAll(audits, ct);
        return new Applied(audits.Count);
    }
}
