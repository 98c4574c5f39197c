using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Quality;

namespace Qingjian.Ambient.Ranking;

/// <summary>设定目标. A field that is left empty means that there is no target.</summary>
internal static class SetTarget
{
    private const int MaxParticles = 500;

    /// <param name="Version">The version that the page showed; 0 if there was no target.</param>
    internal sealed record OfAir(
        string Area,
        int Year,
        long Version,
        [FormField("PM2.5年均浓度不高于（μg/m³）", Optional = true)] decimal? FineParticles = null,
        [FormField("优良天数不少于（天）", Optional = true)] int? GoodDays = null
    );

    /// <param name="Level">1 for Ⅰ类.</param>
    internal sealed record OfWater(string SiteId, int Year, long Version, int? Level = null);

    [Signals("quality-targets")]
    public static async Task<Refusal?> SetAirTarget(OfAir request, AmbientDb db, QualityAreas areas, CancellationToken ct)
    {
        if (!QualityPeriod.ReadYear(request.Year, db.Now).Try(out var year, out var why))
            return why;
        if (!(await areas.ResolveArea(request.Area, ct)).Try(out var area, out _) || area.Code != request.Area)
            return Refusal.NotFound;
        if (request.FineParticles is < 1 or > MaxParticles)
            return Refusal.OfField("target-particles", "fineParticles", $"浓度应在1至{MaxParticles}之间，请改正。");
        if (request.GoodDays < 1 || request.GoodDays > year.Length)
            return Refusal.OfField("target-days", "goodDays", $"优良天数应在1至{year.Length}之间，请改正。");
        var description =
            $"{area.Name}{year.Name}的空气质量目标：PM2.5 {request.FineParticles?.ToString(CultureInfo.InvariantCulture) ?? "不设"}，优良天数 {request.GoodDays?.ToString(CultureInfo.InvariantCulture) ?? "不设"}";
        return await SaveTarget(
            new(area.Code, area.Code, request.Year, request.Version, description),
            target => (target.FineParticles, target.GoodDays) = (request.FineParticles, request.GoodDays),
            db,
            ct
        );
    }

    [Signals("quality-targets")]
    public static async Task<Refusal?> SetWaterTarget(OfWater request, AmbientDb db, ISites sites, WaterEvaluation water, CancellationToken ct)
    {
        if (!QualityPeriod.ReadYear(request.Year, db.Now).Try(out var year, out var why))
            return why;
        if (await sites.Find(request.SiteId, ct) is not { Kind: SiteKind.Water } section || !section.Purposes.EverCounts)
            return Refusal.NotFound;
        var grade = water.Grades(year.LawDay).SkipLast(1).FirstOrDefault(each => each.Level == request.Level);
        if (request.Level is not null && grade is null)
            return Refusal.OfField("target-class", "level", "请在Ⅰ类至Ⅴ类中选择。");
        var description = $"{section.Name}{year.Name}的水质目标：{grade?.Name ?? "不设"}";
        return await SaveTarget(
            new(section.Id, section.Division, request.Year, request.Version, description),
            target => target.WaterLevel = request.Level,
            db,
            ct
        );
    }

    private sealed record Change(string Subject, string Division, int Year, long Version, string Said);

    private static async Task<Refusal?> SaveTarget(Change change, Action<QualityTarget> set, AmbientDb db, CancellationToken ct)
    {
        var target = await db.Set<QualityTarget>().FirstOrDefaultAsync(row => row.Year == change.Year && row.Subject == change.Subject, ct);
        if (target is not null && !target.SetFrom.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.Of("target-from-above", "该项目标是上级下达的，请由上级调整。");
        if ((target?.Version ?? 0) != change.Version)
            return Refusal.ChangedByOther;
        if (target is null)
            db.Add(
                target = new()
                {
                    Id = NewId.Make(),
                    Division = change.Division,
                    Year = change.Year,
                    Subject = change.Subject,
                    SetFrom = "",
                }
            );
        set(target);
        // A target that has been cleared no longer restricts lower areas.
        target.SetFrom = target is { FineParticles: null, GoodDays: null, WaterLevel: null } ? target.Division : db.Caller.Division;
        await db.Commit(new AuditRecord("quality-target.set", "quality-target", target.Id, $"设定{change.Said}"), ct);
        return null;
    }
}
