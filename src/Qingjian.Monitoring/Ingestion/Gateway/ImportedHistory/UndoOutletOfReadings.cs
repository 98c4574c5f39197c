using Qingjian.Platform.Core.Undo;

namespace Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;

/// <summary>Imported readings prevent the import of their outlet from being undone; the log of their changes does not.</summary>
internal sealed class UndoOutletOfReadings : UndoRule
{
    public override string Table => "registry_outlet";

    public override IReadOnlyList<Reference> References =>
        [
            new("monitoring_past_reading", "outlet_id", Why: "已经导入历史监测数据，请先撤销相应的导入。"),
            new("monitoring_imported_row", "outlet_id", Why: "已经导入监测数据，请先撤销相应的导入。"),
            new("monitoring_imported_span", "outlet_id", ReferenceWay.Logged),
            new("monitoring_past_change", "outlet_id", ReferenceWay.Logged),
        ];
}
