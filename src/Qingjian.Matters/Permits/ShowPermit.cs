namespace Qingjian.Matters.Permits;

/// <summary>The page of one source's permit. The enterprise reads its permit obligations too, but not the comparison.</summary>
internal static class ShowPermit
{
    internal sealed record Obligation(string Key, string Name, string Kind, string Origin, string Article, IReadOnlyList<ListPermitDues.Row> Dues);

    internal sealed record View(string Id, string Name, string? Number, string? Level, DateOnly? ValidTo, DateOnly Today, IReadOnlyList<Obligation> Duties);

    /// <param name="Stamp">Null while no report is entered.</param>
    /// <param name="Entered">The report as the form takes it.</param>
    internal sealed record Period(
        string Name,
        int Months,
        bool Over,
        string? Stamp,
        DateOnly? SubmittedOn,
        IReadOnlyList<ComparedAmount> Lines,
        IReadOnlyList<EnterPermitReport.Line> Entered
    );

    internal sealed record Comparison(IReadOnlyList<Period> Periods, decimal TolerancePercent, decimal LeastGapTonnes, decimal EnoughValidPercent);

    public static async Task<Outcome<View>> ShowDuties(
        string id,
        MattersDb db,
        ISources sources,
        PermitFiles files,
        PermitCalendar calendar,
        PermitLaw law,
        CancellationToken ct
    )
    {
        if (await sources.FindEnterprise(id, ct) is not { } firm || await files.LoadFiles(firm.Id, ct) is not [var file])
            return Refusal.NotFound;
        var rules = law.Duties.On(db.Today).Body;
        var duties = (await calendar.ListByDuty(firm.Id, ct)).ConvertAll(each => new Obligation(
            each.Duty.Key,
            each.Duty.Name,
            each.Duty.Kind,
            each.Duty.Origin,
            rules.ArticleOf(each.Duty.Kind),
            each.Dues.ConvertAll(due => ListPermitDues.ToRow(due, db.Today))
        ));
        return new View(firm.Id, firm.Name, file.Number, file.Level, file.ValidTo, db.Today, duties);
    }

    /// <summary>The quarters of a year that have begun, and each other period that has a report.</summary>
    public static async Task<Outcome<Comparison>> ShowReports(
        string id,
        int? year,
        MattersDb db,
        ISources sources,
        CompareReports compare,
        PermitLaw law,
        CancellationToken ct
    )
    {
        if (await sources.FindEnterprise(id, ct) is not { } firm)
            return Refusal.NotFound;
        var shownYear = Math.Clamp(year ?? db.Today.Year, 2000, db.Today.Year);
        var reported = (await db.Set<ReportedAmount>().AsNoTracking().Where(line => line.EnterpriseId == firm.Id && line.Year == shownYear).ToListAsync(ct))
            .OrderBy(line => line.Place + line.Factor, StringComparer.Ordinal)
            .ToLookup(line => PermitPeriod.Read(line.Period)!.Value);
        List<Period> periods = [];
        foreach (
            var period in PermitPeriod
                .OfYear(shownYear, 3)
                .Where(each => each.First <= db.Today)
                .Union(reported.Select(same => same.Key))
                .OrderBy(each => (each.Last, each.Months))
        )
        {
            var lines = reported[period].ToList();
            periods.Add(
                new(
                    period.Name,
                    period.Months,
                    period.Last < db.Today,
                    lines.Count == 0 ? null : ReportedAmount.ComputeStamp(lines),
                    lines.Min(line => line.SubmittedOn),
                    (await compare.ComparePeriod(period, [firm.Id], lines, ct))[firm.Id],
                    lines.ConvertAll(line => new EnterPermitReport.Line(line.Place, line.FactorName, line.FormatTonnes()))
                )
            );
        }
        var rule = law.Checks.On(new(shownYear, 12, 31)).Body;
        return new Comparison(periods, rule.TolerancePercent, rule.LeastGapTonnes, rule.EnoughValidPercent);
    }
}
