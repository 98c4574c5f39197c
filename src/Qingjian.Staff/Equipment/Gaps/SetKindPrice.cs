using Qingjian.Staff.Standard;

namespace Qingjian.Staff.Equipment.Gaps;

/// <summary>参考单价 of a kind, for an area and those below it.</summary>
internal sealed class KindPrice
{
    public required string Id { get; init; }

    /// <summary>Leading digits of the divisions to which the price applies.</summary>
    public required string Area { get; init; }
    public required string KindCode { get; init; }

    /// <summary>Null once the price has been withdrawn.</summary>
    public Money? Price { get; set; }
}

internal static class SetKindPrice
{
    internal sealed record Request(
        [FormField("参考单价（元）", Optional = true, Hint = "用于您管辖范围内的各单位。留空则用上级的参考单价，上级未设定时使用本市的购置均价。")]
            Money? Price = null
    );

    public static async Task<Refusal?> Handle(string kind, Request request, StaffDb db, EquipmentLaw law, LiveSignals live, CancellationToken ct)
    {
        if (law.Now.Find(kind) is not { } equipmentKind)
            return Refusal.NotFound;
        if (Purchase.Validate(request.Price) is { } fault)
            return fault;
        var id = $"{db.Caller.DivisionCode}-{kind}";
        var price = await db.FindAsync<KindPrice>([id], ct)
            ?? db.Add(
                new KindPrice
                {
                    Id = id,
                    Area = db.Caller.Division,
                    KindCode = kind,
                }
            ).Entity;
        price.Price = request.Price;
        var changeText = request.Price is { } yuan ? $"定为{yuan}元" : "取消";
        await db.Commit(new AuditRecord("equipment-gap.price", ListGaps.Type, id, $"{equipmentKind.Name}的参考单价{changeText}"), ct);
        live.Raise(DeviceStateMachine.Table.Topic);
        return null;
    }
}
