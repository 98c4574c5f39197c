using Qingjian.Platform.Core.Undo;

namespace Qingjian.Ambient.Sites;

/// <summary>An imported site cannot be undone once it has values or a target.</summary>
internal sealed class UndoSites : UndoRule
{
    public override string Table => "ambient_site";

    public override IReadOnlyList<Reference> References =>
        [
            new("ambient_site_values", "site_id", Why: "该点位已经有数据；如数据也是导入的，请先撤销相应的导入。"),
            new("ambient_quality_target", "subject", Why: "已经为其设定目标。"),
            new("ambient_site_day", "site_id", ReferenceWay.GoesAlong),
            new("ambient_site_change", "site_id", ReferenceWay.Logged),
            new(Table: null, "subject_id"),
        ];

    public override string PathOf(ImportedRecord record) => $"/sites/{record.As<Site>().Id}";
}

/// <summary>An imported enterprise cannot be undone once it is in the emission cut plan, whose rows use the enterprise's id.</summary>
internal sealed class UndoEnterpriseOfCuts : UndoRule
{
    public override string Table => "registry_enterprise";

    public override IReadOnlyList<Reference> References => [new("ambient_emission_cut", "id", Why: "已经列入应急减排清单。")];
}
