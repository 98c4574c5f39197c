namespace Qingjian.Registry.Vehicles;

/// <summary>Enters or removes one vehicle by hand; an entry gets the same checks as a row of an import.</summary>
internal static class VehicleActions
{
    internal sealed record Request(
        [FormField("号牌号码", MaxLength = 30, Hint = "非道路移动机械填写环保登记号码；如已经登记，将按所填内容更正")] string Plate,
        [FormField("车辆类型", MaxLength = 30, Optional = true)] string? Kind = null,
        [FormField("燃料种类", MaxLength = 30, Optional = true)] string? Fuel = null,
        [FormField("排放阶段", MaxLength = 30, Optional = true)] string? Stage = null,
        [FormField("所有人", MaxLength = 100, Optional = true)] string? Owner = null,
        [FormField("所在区县", Optional = true)] string? Division = null,
        [FormField("登记日期", Optional = true)] DateOnly? RegisteredOn = null,
        [FormField("检验日期", Optional = true)] DateOnly? CheckedOn = null,
        [FormField("检验结论", MaxLength = 10, Optional = true, Example = "合格或不合格")] string? Result = null,
        [FormField("检验机构", Picker = Picker.Body, MaxLength = 100, Optional = true)] string? Station = null,
        [FormField("检验数据", MaxLength = 200, Optional = true)] string? Values = null,
        [FormField("号牌种类", MaxLength = 20, Optional = true, Example = "大型汽车")] string? PlateKind = null
    );

    internal sealed record Removal([FormField("删除的理由", MaxLength = 500, Hint = "仅在登记有误时删除；检验记录一并删除")] string Reason);

    public static void Map(RouteGroupBuilder vehicles)
    {
        vehicles.MapPost("/", EnterVehicle).Requires(Permission.EditSources).WithSummary("登记移动源");
        vehicles.MapPost("/{plate}/remove", Remove).Requires(Permission.EditSources).WithSummary("删除移动源");
    }

    private static async Task<Refusal?> EnterVehicle([Validated] Request request, VehicleImport import, RegistryDb db, CancellationToken ct)
    {
        string?[] cells =
        [
            request.Plate,
            request.Kind,
            request.Fuel,
            request.Stage,
            request.Owner,
            request.Division,
            $"{request.RegisteredOn:O}",
            $"{request.CheckedOn:O}",
            request.Result,
            request.Station,
            request.Values,
            request.PlateKind,
        ];
        var check = await import.Begin(await import.Columns(ct), changes: true, ct);
        var row = await check(new(1, [.. cells.Select(UserInput.Text)]));
        if (!row.IsGood)
            return Refusal.Of("vehicle-fault", string.Concat(row.Faults.Select(each => each.Message)));
        await row.Take!();
        var plate = row.Stored.FirstOrDefault(cell => cell.Column == 0)?.Value ?? UserInput.Text(request.Plate);
        await db.Commit(new AuditRecord("vehicle.enter", "vehicle", plate, $"登记移动源{plate}"), ct);
        await import.OnCompleted(ct);
        return null;
    }

    [Signals("vehicles")]
    private static async Task<Refusal?> Remove(string plate, Removal request, RegistryDb db, CancellationToken ct)
    {
        if (await db.Vehicles.SingleOrDefaultAsync(v => v.Plate == plate, ct) is not { } vehicle)
            return Refusal.NotFound;
        if (FormFields.Validate(request) is { } fault)
            return fault;
        db.RemoveRange(await db.VehicleChecks.Where(check => check.Plate == plate).ToListAsync(ct));
        db.Remove(vehicle);
        await db.Commit(new AuditRecord("vehicle.remove", "vehicle", plate, $"删除移动源{plate}") { Reason = request.Reason.Trim() }, ct);
        return null;
    }
}
