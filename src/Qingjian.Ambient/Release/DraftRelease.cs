using Qingjian.Ambient.Sites;

namespace Qingjian.Ambient.Release;

/// <summary>Begins the release of a month that has ended, for the caller's area.</summary>
internal static class DraftRelease
{
    /// <param name="Month">Any day of the month.</param>
    internal sealed record Request([FormField("月份")] DateOnly Month);

    internal sealed record Drafted(string Id);

    public static async Task<Outcome<Drafted>> Handle(Request request, AmbientDb db, IDivisions divisions, Workflow<DataRelease> workflow, CancellationToken ct)
    {
        var (month, today, division) = (request.Month.AddDays(1 - request.Month.Day), db.Today, db.Caller.DivisionCode);
        if (month.Year < DaySpan.FirstYear || month >= today.AddDays(1 - today.Day))
            return Refusal.OfField("release-month", "month", "请选择已经结束的月份。");
        if (await db.Set<DataRelease>().AnyAsync(other => other.Division == division && other.Month == month && other.State != DataReleaseState.Withdrawn, ct))
            return Refusal.OfField("release-known", "month", "该月已经有统一发布；如需更正，请先撤销。");
        var (since, until) = (BeijingTime.StartOf(month), BeijingTime.StartOf(month.AddMonths(1)));
        if (!await db.Values.AnyAsync(row => row.At >= since && row.At < until, ct))
            return Refusal.OfField("release-empty", "month", "该月没有监测数据，请先导入数据，或另选月份。");
        var release = new DataRelease
        {
            Id = NewId.Make(),
            Division = division,
            Month = month,
            Title = $"{divisions.NameOf(division)}{month.Year}年{month.Month}月环境质量数据",
            DraftedBy = db.Caller.Name,
            DraftedAt = db.Now,
        };
        await workflow.Commit(release, workflow.BeginCreate(release, "draft", "开始核对", ct));
        return new Drafted(release.Id);
    }
}
