using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Readings;

namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>标记台: what may be marked on an outlet and day, until when, and what is marked already. The values come from the readings' own series.</summary>
internal static class ShowDesk
{
    public static void Map(RouteGroupBuilder marks)
    {
        marks.MapGet("/desk", Handle).Requires(Permission.ReadReadings).WithSummary("标记填报：一个排放口一天可标记和已标记的时段");
        marks.MapGet("/outlets", ListOutlets).Requires(Permission.ReadReadings).WithSummary("可以标记的排放口");
    }

    private static Ok<List<StableMarkableOutlet>> ListOutlets(VisibleStations stations, TimeProvider clock, string? q = null)
    {
        var day = BeijingTime.DayOf(clock.GetUtcNow());
        var words = q?.Trim() ?? "";
        return TypedResults.Ok(
            stations
                .All.SelectMany(station =>
                    station
                        .Bindings.Where(binding => binding.IsValidOn(day))
                        .Select(binding => new StableMarkableOutlet(
                            binding.OutletId,
                            $"{binding.OutletCode} {binding.OutletName}",
                            station.EnterpriseId,
                            station.EnterpriseName,
                            station.Mn
                        ))
                )
                .Where(each =>
                    words.Length == 0
                    || each.Enterprise.Contains(words, StringComparison.OrdinalIgnoreCase)
                    || each.Outlet.Contains(words, StringComparison.OrdinalIgnoreCase)
                    || each.Mn.Contains(words, StringComparison.OrdinalIgnoreCase)
                )
                .OrderBy(each => each.Enterprise, StringComparer.Ordinal)
                .ThenBy(each => each.Outlet, StringComparer.Ordinal)
                .DistinctBy(each => each.OutletId)
                .Take(200)
                .ToList()
        );
    }

    private static async Task<Outcome<StableMarkingDay>> Handle(
        string outletId,
        MonitoringDb db,
        OutletMarks outlets,
        Workflow<Mark> workflow,
        CancellationToken ct,
        DateOnly? day = null
    )
    {
        var wanted = day ?? db.Today;
        if (await outlets.Find(outletId, mn: null, wanted, ct) is not { } found)
            return Refusal.NotFound;
        var (from, to) = (BeijingTime.StartOf(wanted), BeijingTime.StartOf(wanted.AddDays(1)));
        var marks = await db
            .Marks.AsNoTracking()
            .Where(mark => mark.OutletId == outletId && mark.FromAt < to && mark.ToAt > from)
            .OrderBy(mark => mark.FromAt)
            .ThenBy(mark => mark.MadeAt)
            .ToListAsync(ct);
        var (catalogue, due) = (found.Catalogue, BeijingTime.InstantOf(found.Catalogue.DueFor(wanted)));
        return new StableMarkingDay(
            outletId,
            found.OutletName,
            found.Outlet.EnterpriseId,
            found.Outlet.EnterpriseName,
            wanted,
            catalogue.Industry,
            catalogue.Name,
            catalogue.Rule.Title,
            catalogue.Rule.Document,
            catalogue.Rule.Trust,
            due,
            db.Now > due,
            db.Now.AddMinutes(catalogue.FutureMinutes),
            [.. found.Factors.Select(code => new StableMarkableFactor(code, ReadSource.NameOf(code)))],
            [
                .. catalogue.Marks.Select(mark => new StableMarkKind(
                    mark.Code,
                    mark.Name,
                    mark.Level,
                    mark.Effect,
                    mark.Quota?.Hours,
                    mark.Quota?.Period,
                    mark.EventHours,
                    mark.ProofNeeded,
                    mark.ReviewNeeded,
                    mark.Factors,
                    [.. mark.After.Select(code => catalogue.Find(code)?.Name ?? "正常运行")],
                    mark.Meaning
                )),
            ],
            await StableMark.Of(marks, workflow, ct),
            db.Caller.May(Permission.MarkData)
        );
    }
}
