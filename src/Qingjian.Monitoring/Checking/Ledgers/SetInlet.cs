using Qingjian.Registry.Contract;
using Medium = Qingjian.Vocabulary.Medium;

namespace Qingjian.Monitoring.Checking.Ledgers;

/// <summary>登记进水口: which logger of the enterprise measures what flows into the works, from a day on. Balances from that day are made anew; earlier results are
/// kept.</summary>
internal sealed class SetInlet(MonitoringDb db, ISources sources, IStations stations, LiveSignals live)
{
    private static readonly DateOnly Earliest = new(2017, 1, 1);

    /// <param name="OutletId">Water outlet.</param>
    internal sealed record Request(
        string OutletId,
        [FormField("起始日期")] DateOnly FromOn,
        [FormField("监测进水的数采仪", Optional = true, Hint = "不选择即自起始日期起不再有进水口监测。")] string? Mn = null,
        [FormField("依据", Optional = true, Code = "inlet-note", Example = "位置、验收报告")] string? Note = null
    );

    internal sealed record Line(
        string Id,
        DateOnly FromOn,
        string? Mn,
        string? Name,
        string Note,
        string SetBy,
        DateTimeOffset SetAt,
        DateTimeOffset? SupersededAt
    );

    internal sealed record Logger(string Mn, string Name);

    /// <param name="Lines">Newest first, including superseded settings.</param>
    /// <param name="Loggers">Loggers of water of the enterprise that may be named.</param>
    internal sealed record OutletInlets(IReadOnlyList<Line> Lines, IReadOnlyList<Logger> Loggers);

    public static void Map(RouteGroupBuilder ledgers)
    {
        ledgers.MapGet("/inlets", List).Requires(Permission.ReadReadings).WithSummary("排放口对应的进水口");
        ledgers
            .MapPost("/inlets", (Request request, SetInlet act, CancellationToken ct) => act.Set(request, ct))
            .Requires(Permission.EditSources)
            .WithSummary("登记进水口");
    }

    private static async Task<Outcome<OutletInlets>> List(string outletId, MonitoringDb db, ISources sources, IStations stations, CancellationToken ct)
    {
        if (await sources.FindOutlet(outletId, ct) is not { } outlet)
            return Refusal.NotFound;
        var lines = await db.Set<Inlet>()
            .AsNoTracking()
            .Where(each => each.OutletId == outletId)
            .OrderByDescending(each => each.FromOn)
            .ThenByDescending(each => each.SetAt)
            .ToListAsync(ct);
        return new OutletInlets(
            [
                .. lines.Select(each => new Line(
                    each.Id,
                    each.FromOn,
                    each.Mn,
                    each.Mn is { } mn ? stations.Find(mn)?.Name : null,
                    each.Note,
                    each.SetBy,
                    each.SetAt,
                    each.SupersededAt
                )),
            ],
            [
                .. stations
                    .All.Where(each => CanBeInlet(each, outlet))
                    .OrderBy(each => each.Mn, StringComparer.Ordinal)
                    .Select(each => new Logger(each.Mn, each.Name)),
            ]
        );
    }

    public async Task<Refusal?> Set(Request request, CancellationToken ct)
    {
        if (await sources.FindOutlet(request.OutletId, ct) is not { } outlet)
            return Refusal.NotFound;
        if (Validate(request, outlet, request.Mn is { } mn ? stations.Find(mn) : null, db.Today) is { } fault)
            return fault;
        if (
            await db.Set<Inlet>().FirstOrDefaultAsync(each => each.OutletId == outlet.Id && each.FromOn == request.FromOn && each.SupersededAt == null, ct) is
            { } before
        )
            before.SupersededAt = db.Now;
        var inlet = new Inlet
        {
            Id = NewId.Make(),
            OutletId = outlet.Id,
            EnterpriseId = outlet.EnterpriseId,
            Division = outlet.Division,
            FromOn = request.FromOn,
            Mn = request.Mn?.ToUpperInvariant(),
            Note = request.Note?.Trim() ?? "",
            SetBy = db.Caller.Name,
            SetAt = db.Now,
        };
        db.Add(inlet);
        await db.Commit(
            new AuditRecord(
                "inlet.set",
                "outlet",
                outlet.Id,
                $"登记进水口：{outlet.EnterpriseName} {outlet.Code} 自{request.FromOn:yyyy-MM-dd}起为{(inlet.Mn is { } named ? $"数采仪{named}" : "无")}"
            ).AddEvidence(
                "config",
                new
                {
                    inlet.Id,
                    inlet.OutletId,
                    inlet.FromOn,
                    inlet.Mn,
                    inlet.Note,
                }
            ),
            ct
        );
        live.Raise("ledgers");
        return null;
    }

    // The outlet's own logger measures the outflow, so it cannot serve as the inlet.
    private static bool CanBeInlet(Station station, SourceOutlet outlet) =>
        station.EnterpriseId == outlet.EnterpriseId && station.Medium == Medium.Water && station.Bindings.All(binding => binding.OutletId != outlet.Id);

    /// <summary>Validates the request without side effects. Returns null when it is valid.</summary>
    internal static Refusal? Validate(Request request, SourceOutlet outlet, Station? station, DateOnly today)
    {
        if (outlet.Medium != Medium.Water)
            return Refusal.OfField("inlet-medium", "outletId", "只有废水排放口有进水口。");
        if (request.FromOn < Earliest || request.FromOn > today.AddDays(366))
            return Refusal.OfField("inlet-day", "fromOn", "起始日期应在2017年以后、一年之内。");
        if (request.Mn is not null && (station is null || station.EnterpriseId != outlet.EnterpriseId))
            return Refusal.OfField("inlet-logger", "mn", "该企业未登记该MN的数采仪，请先在“一源一档”中登记进水口数采仪。");
        if (station is not null && !CanBeInlet(station, outlet))
            return Refusal.OfField("inlet-own", "mn", "该数采仪监测的是本排放口的出水或不是废水，请选择监测进水的数采仪。");
        return FormFields.Validate(request);
    }
}
