namespace Qingjian.Ambient.Laboratories.Stations;

/// <summary>Maintains the items of a station's certificate. Entering an item again renews it; existing analyses keep the details that applied when they were
/// made.</summary>
internal static class KeepAccreditation
{
    // Longer than any certificate is valid, so only a mistyped year exceeds it.
    private const int LongestYears = 10;

    // A year.
    private const int MaxHoldingHours = 366 * 24;

    internal sealed record Request(
        [FormField("类别")] SampleMatrix Matrix,
        [FormField("项目", MaxLength = 40, Example = "例如：氨氮")] string Name,
        [FormField("方法", MaxLength = 120, Example = "例如：纳氏试剂分光光度法 HJ 535-2009")] string Method,
        [FormField("有效期至")] DateOnly ValidUntil,
        [FormField("批准日期", Optional = true, Hint = "此前的分析不在资质范围内。")] DateOnly? ValidFrom = null,
        [FormField("单位", Optional = true, MaxLength = 20, Example = "例如：mg/L")] string? Unit = null,
        [FormField("检出限", Optional = true, Hint = "没有检出限的项目不填。")] decimal? DetectionLimit = null,
        [FormField("保存期（小时）", Optional = true, Hint = "按方法标准和本站的保存方式填写；不填时按通用的保存期判定。")] int? HoldingHours = null
    );

    public static async Task<Refusal?> Enter(string id, Request request, AmbientDb db, LiveSignals live, CancellationToken ct)
    {
        if (await db.Set<Laboratory>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } station)
            return Refusal.NotFound;
        if (Validate(request, db.Today) is { } fault)
            return fault;
        var item = CreateItem(station, request);
        var existing = (await db.Set<AccreditedItem>().Where(each => each.LaboratoryId == id).ToListAsync(ct)).Find(each => each.Key() == item.Key());
        await db.Commit(AddOrRenew(db, item, existing), ct);
        live.Raise(Laboratory.Topic);
        return null;
    }

    public static async Task<Refusal?> Remove(string id, string itemId, AmbientDb db, LiveSignals live, CancellationToken ct)
    {
        if (await db.Set<AccreditedItem>().FirstOrDefaultAsync(each => each.Id == itemId && each.LaboratoryId == id, ct) is not { } item)
            return Refusal.NotFound;
        db.Remove(item);
        await db.Commit(new AuditRecord("laboratory.remove-item", Laboratory.Type, id, $"删除认定项目{item.Name}（{item.Method}）"), ct);
        live.Raise(Laboratory.Topic);
        return null;
    }

    public static Refusal? Validate(Request request, DateOnly today) =>
        FormFields.Validate(request)
        ?? (
            !request.Name.Any(char.IsLetter) ? Refusal.OfField("accredited-name", "name", "请填写项目的名称，不能填写序号。")
            : request.ValidUntil < request.ValidFrom || Math.Abs(request.ValidUntil.Year - today.Year) > LongestYears
                ? Refusal.OfField("accredited-until", "validUntil", "有效期早于批准日期，或年份不正确，请按证书填写。")
            : request.DetectionLimit is <= 0 or > Concentration.Max
                ? Refusal.OfField("accredited-limit", "detectionLimit", "检出限应为方法给出的正数；如无检出限，请留空。")
            : request.DetectionLimit is not null && UserInput.TextOrEmpty(request.Unit).Length == 0
                ? Refusal.OfField("accredited-unit", "unit", "请填写检出限的单位。")
            : request.HoldingHours is < 1 or > MaxHoldingHours
                ? Refusal.OfField("accredited-holding", "holdingHours", $"保存期应在1到{MaxHoldingHours}小时之间；如方法未规定，请留空。")
            : null
        );

    public static AccreditedItem CreateItem(Laboratory station, Request request) =>
        new()
        {
            Id = NewId.Make(),
            Division = station.Division,
            LaboratoryId = station.Id,
            Matrix = request.Matrix,
            Name = UserInput.Line(request.Name),
            Method = UserInput.Line(request.Method),
            Unit = NormaliseUnit(UserInput.TextOrEmpty(request.Unit)),
            DetectionLimit = request.DetectionLimit,
            HoldingHours = request.HoldingHours,
            ValidFrom = request.ValidFrom,
            ValidUntil = request.ValidUntil,
        };

    /// <summary>Adds the item, or renews the matching tracked item.</summary>
    public static AuditRecord AddOrRenew(AmbientDb db, AccreditedItem item, AccreditedItem? existing)
    {
        if (existing is null)
            db.Add(item);
        else
        {
            (existing.Unit, existing.DetectionLimit, existing.HoldingHours) = (item.Unit, item.DetectionLimit, item.HoldingHours);
            (existing.ValidFrom, existing.ValidUntil) = (item.ValidFrom, item.ValidUntil);
        }
        var auditTitle = $"登记认定项目{item.Name}（{item.Method}），有效期至{BeijingTime.InChinese(item.ValidUntil)}";
        return new AuditRecord("laboratory.enter-item", Laboratory.Type, item.LaboratoryId, auditTitle);
    }

    // The colour units 度 and 倍 come from different methods, so a report must distinguish them.
    private static string NormaliseUnit(string typed) =>
        UnitText.Normalise(typed) switch
        {
            // An empty cell does not mean 无量纲.
            _ when typed.Length == 0 => "",
            "degree" => typed,
            ['u', .. var rest] => UnitText.Format($"μ{rest}"),
            var unit => UnitText.Format(unit),
        };
}
