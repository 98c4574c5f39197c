using Qingjian.Judgement;
using Qingjian.Judgement.Incineration;
using Qingjian.Judgement.Marks;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Judging.Incineration;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>What marking needs to know of an outlet on a day.</summary>
/// <param name="Duties">The outlet, its factors and standards.</param>
/// <param name="Catalogue">The kinds of marks of its industry.</param>
internal sealed record MarkedOutlet(OutletDuties Duties, MarkCatalogue Catalogue)
{
    public SourceOutlet Outlet => Duties.Outlet;
    public string OutletName => $"{Outlet.Code} {Outlet.Name}";
    public IReadOnlyList<string> Factors => [.. Duties.Factors.Select(factor => factor.Code)];
}

/// <summary>Finds outlets and their marks for the present caller.</summary>
internal sealed class OutletMarks(MonitoringDb db, Rulebook book, ISources sources, VisibleStations stations, MarkSamples samples, FurnaceYears furnaces)
{
    /// <summary>Finds an outlet by id, or by the MN of the logger that reports for it; null when it is missing or the caller may not see it.</summary>
    public async Task<MarkedOutlet?> Find(string? outletId, string? mn, DateOnly day, CancellationToken ct)
    {
        if (string.IsNullOrEmpty(outletId) && !string.IsNullOrEmpty(mn))
            outletId = stations.FindByMn(mn)?.Bindings.FirstOrDefault(binding => binding.IsValidOn(day))?.OutletId;
        if (string.IsNullOrEmpty(outletId) || await sources.DutiesOf(outletId, day, ct) is not { } duties)
            return null;
        return FindCatalogue(duties) is { } catalogue ? new(duties, catalogue) : null;
    }

    /// <summary>The catalogue of marks that an outlet may be given on the day of the given monitoring duties.</summary>
    public MarkCatalogue? FindCatalogue(OutletDuties duties) => book.MarksOn([.. duties.Standards.Select(standard => standard.StandardNo)], duties.Day);

    /// <summary>The marks in effect that overlap a stretch of time.</summary>
    public Task<List<Mark>> ListStanding(string outletId, DateTimeOffset from, DateTimeOffset to, CancellationToken ct) =>
        db
            .Marks.Where(mark => mark.OutletId == outletId && mark.State == MarkState.Standing && mark.FromAt < to && mark.ToAt > from)
            .OrderBy(mark => mark.FromAt)
            .ThenBy(mark => mark.Id)
            .ToListAsync(ct);

    /// <summary>Standing marks of the same kind that lie within its longest duration of a mark, and so may be of the same start or stop.</summary>
    public async Task<List<Mark>> ListOfSameEvent(Mark mark, int longest, CancellationToken ct) =>
        (await ListStanding(mark.OutletId, mark.FromAt.AddHours(-longest), mark.ToAt.AddHours(longest), ct)).FindAll(each =>
            each.Kind == mark.Kind && each.Id != mark.Replaces
        );

    /// <summary>Finds the doubts about a mark by comparing it with the other marks and with the data received.</summary>
    public async Task<IReadOnlyList<MarkDoubt>> FindDoubts(Mark mark, MarkedOutlet outlet, CancellationToken ct)
    {
        if (book.MarkChecksOn(BeijingTime.DayOf(mark.FromAt)) is not { } checks || outlet.Catalogue.Find(mark.Kind) is not { } kind)
            return [];
        var nearbyMarks = (await ListStanding(mark.OutletId, mark.FromAt.AddDays(-10), mark.ToAt.AddDays(10), ct))
            .Where(other => other.Id != mark.Replaces)
            .Select(other => other.Placed);
        return
        [
            .. MarkOrder.FindDoubts(mark.Placed, nearbyMarks, outlet.Catalogue, checks, BeijingTime.ClockOf(db.Now)),
            .. samples.FindDoubts(mark, kind, outlet.Duties, checks),
            .. await FindQuotaDoubts(mark, outlet, checks, ct),
        ];
    }

    private async Task<IReadOnlyList<MarkDoubt>> FindQuotaDoubts(Mark mark, MarkedOutlet outlet, MarkChecks checks, CancellationToken ct)
    {
        var day = BeijingTime.DayOf(mark.ToAt.AddTicks(-1));
        if (
            outlet.Catalogue.Incineration is not { } kind
            || book.IncinerationOn(kind, day) is not { } rule
            || FurnaceYears.CodeOf(outlet.Catalogue, mark.Kind) is not { } code
            || rule.FindKind(code)?.Account is null
        )
            return [];
        var others = (await ListStanding(mark.OutletId, BeijingTime.StartOf(new(day.Year, 1, 1)), BeijingTime.StartOf(day.AddDays(1)), ct))
            .Where(other => other.Id != mark.Id && other.Id != mark.Replaces)
            .ToList();
        FurnaceYear CalculateYear(IEnumerable<Mark> marks) => furnaces.CalculateYear(mark.OutletId, marks, outlet.Catalogue, rule, day);
        return FullQuota.FindDoubt(mark.Placed, CalculateYear(others), CalculateYear([.. others, mark]), checks) is { } doubt ? [doubt] : [];
    }

    /// <summary>Publishes the supervision events for a mark that was just made or changed.</summary>
    public AuditRecord Events(AuditRecord audit, Mark mark, MarkedOutlet outlet)
    {
        var kind = outlet.Catalogue.Find(mark.Kind);
        var longest = kind?.EventHours
            ?? (mark.Kind == "device-fault" ? book.MarkChecksOn(BeijingTime.DayOf(mark.FromAt))?.Find("device-long")?.Threshold : null);
        var shares = outlet.Catalogue.Incineration is { } rule ? book.IncinerationOn(rule, BeijingTime.DayOf(mark.FromAt))?.QuotaWarn : null;
        return audit
            .PublishDoubts(mark, mark.Doubts, db.Now, outlet.Catalogue.Rule.Trust, book.TriggersOn(db.Today))
            .PublishLongFault(mark, longest, shares?.Where(share => share < 1).DefaultIfEmpty(1).Max() ?? 1, db.Now, outlet.Catalogue.Rule.Trust);
    }
}
