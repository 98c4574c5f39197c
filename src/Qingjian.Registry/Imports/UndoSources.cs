using Qingjian.Platform.Core.Undo;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Imports;

/// <summary>Labels and the risk score are removed with an enterprise. An enterprise that an imported list moved to another area moves back with its
/// entities.</summary>
internal sealed class UndoEnterprises(MoveSource move) : UndoRule
{
    public override string Table => "registry_enterprise";

    public override IReadOnlyList<Reference> References =>
        [
            new("registry_labelled", "enterprise_id", ReferenceWay.GoesAlong),
            new("registry_risk_score", "id", ReferenceWay.GoesAlong),
            new("registry_outlet", "enterprise_id", Why: "档案中已经有排放口；如排放口也是导入的，请先撤销相应的导入。"),
            new("registry_monitor", "enterprise_id", Why: "档案中已经有数采仪；如数采仪也是导入的，请先撤销相应的导入。"),
        ];

    public override string PathOf(ImportedRecord record) => $"/sources/{record.As<Enterprise>().Id}";

    public override async Task OnUndoing(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        foreach (var record in records.Where(each => !each.WasCreated))
        {
            await move.ApplyRename((string)record.Entry.OriginalValues[nameof(Enterprise.Name)]!, record.As<Enterprise>(), ct);
            await move.ApplyDivisionChange((string)record.Entry.OriginalValues[nameof(Enterprise.Division)]!, record.As<Enterprise>(), ct);
        }
    }
}

/// <summary>An outlet is not removed while a logger is bound to it.</summary>
internal sealed class UndoOutlets : UndoRule
{
    public override string Table => "registry_outlet";

    public override IReadOnlyList<Reference> References =>
        [
            new("registry_binding", "outlet_id", Why: "已经绑定数采仪；如数采仪也是导入的，请先撤销相应的导入。"),
            new("registry_outlet_limit", "outlet_id", Why: "已经登记限值；如限值也是导入的，请先撤销相应的导入。"),
        ];
}

/// <summary>A logger is not removed once its MN appears in the connection tables or the measurement tables.</summary>
internal sealed class UndoMonitors : UndoRule
{
    public override string Table => "registry_monitor";

    public override IReadOnlyList<Reference> References =>
        [
            new(Table: null, "mn", Why: "该数采仪已经联网，或已经计入统计；如不再使用，请在档案中停用。", Property: "Mn"),
            new(Table, "successor_id", Why: "已经接替另一台数采仪。"),
        ];
}

/// <summary>A factor that was imported with one limit is not removed while other limits use it.</summary>
internal sealed class UndoFactors(RegistryDb db) : UndoRule
{
    public override string Table => "registry_factor";

    public override async Task OnUndoing(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        var outlets = records.Select(record => record.As<Factor>().OutletId).Distinct().ToList();
        var limits = await db.Limits.Where(limit => outlets.Contains(limit.OutletId)).ToListAsync(ct);
        var needed = limits.Where(limit => db.Entry(limit).State != EntityState.Deleted).Select(limit => (limit.OutletId, limit.Code)).ToHashSet();
        foreach (var record in records.Where(each => each.WasCreated && needed.Contains((each.As<Factor>().OutletId, each.As<Factor>().Code))))
            record.Entry.State = EntityState.Unchanged;
    }
}
