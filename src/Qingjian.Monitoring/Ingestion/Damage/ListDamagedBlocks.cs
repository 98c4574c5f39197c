namespace Qingjian.Monitoring.Ingestion.Damage;

internal static class ListDamagedBlocks
{
    internal sealed record Row(
        string Id,
        string Name,
        DamagedBlockKind Kind,
        string Month,
        DateTimeOffset FromAt,
        DateTimeOffset ToAt,
        int? Packets,
        DateTimeOffset FoundAt,
        DamagedBlockState State
    );

    public static readonly ListDefinition<DamagedBlock, Row> Definition = new("数据损坏", Permission.ManageSettings, block => block.FoundAt)
    {
        ["name"] = new("损坏的数据", 36),
        ["state"] = new("状态"),
        ["kind"] = new("种类", 16),
        ["month"] = new("月份", 12),
        ["fromAt"] = new("时段起"),
        ["toAt"] = new("时段止"),
        ["packets"] = new("报文条数", 14) { EmptyText = "不详" },
        ["foundAt"] = new("发现"),
    };
}
