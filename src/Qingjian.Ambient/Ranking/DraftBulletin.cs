using Qingjian.Ambient.Quality;

namespace Qingjian.Ambient.Ranking;

/// <summary>起草通报 of the caller's own area, for a period that has ended.</summary>
internal static class DraftBulletin
{
    /// <param name="Period">2026 or 2026-11.</param>
    internal sealed record Request(string Period);

    internal sealed record Drafted(string Id);

    public static async Task<Outcome<Drafted>> Handle(
        Request request,
        AmbientDb db,
        Workflow<QualityBulletin> workflow,
        RankCounties ranks,
        CancellationToken ct
    )
    {
        if (!QualityPeriod.Read(request.Period, db.Now).Try(out var period, out var why))
            return why;
        if (!period.Ended)
            return Refusal.OfField("bulletin-early", "period", $"{period.Name}尚未结束，请在结束后起草通报。");
        var (division, key) = (db.Caller.DivisionCode, period.Key);
        var activeBulletins = db.Set<QualityBulletin>().Where(row => row.State != QualityBulletinState.Dropped && row.State != QualityBulletinState.Withdrawn);
        if (await activeBulletins.AnyAsync(row => row.Division == division && row.Period == key, ct))
            return Refusal.OfField("bulletin-known", "period", $"{period.Name}已经有通报，请在“环境质量通报”中打开；如需重新起草，请先作废或撤回。");
        if (!(await ranks.BuildSheet(division, key, ct)).Try(out var figures, out why))
            return why;
        if (!figures.HasAir() && figures.Sections.Count == 0)
            return Refusal.OfField("bulletin-empty", "period", $"{period.Name}没有可评价的空气和地表水数据，请先补齐数据，或核实可疑数据。");
        var bulletin = new QualityBulletin
        {
            Id = NewId.Make(),
            Division = division,
            Period = key,
            Title = $"{figures.Area}{period.Name}环境质量通报",
            Figures = figures,
            CountedAt = db.Now,
            DraftedAt = db.Now,
            DraftedByName = db.Caller.Name,
            StandsSince = db.Now,
        };
        bulletin.AddWriter(db.Caller);
        await workflow.Commit(bulletin, workflow.BeginCreate(bulletin, "draft", "起草通报", ct));
        return new Drafted(bulletin.Id);
    }
}
