namespace Qingjian.Matters.Permits;

/// <summary>Compares permit reports with the totals of automatic monitoring. Nothing is stored, so late data and corrections take effect at once.</summary>
internal sealed class CompareReports(MattersDb db, ISources sources, IEmittedAmounts amounts, ReportLines names, PermitLaw law)
{
    // Reports on waste water give the total of the plant in two parts.
    private static readonly string[] PartsOfPlant = ["全厂直接排放合计", "全厂间接排放合计", "全厂直接排放", "全厂间接排放"];

    /// <summary>The reports of this year and the two before that understate something, the largest gap first.</summary>
    public async Task<List<ReportGap>> Gaps(SomeSources which, CancellationToken ct)
    {
        var since = db.Today.Year - 2;
        var reported = await db.Set<ReportedAmount>()
            .AsNoTracking()
            .About(line => line.EnterpriseId, which)
            .Where(line => line.Year >= since)
            .ToListAsync(ct);
        var firms = await sources.Enterprises([.. reported.Select(line => line.EnterpriseId).Distinct()], ct);
        List<ReportGap> gaps = [];
        foreach (var same in reported.Where(line => firms.ContainsKey(line.EnterpriseId)).GroupBy(line => line.Period))
        foreach (var (firm, lines) in await Of(PermitPeriod.Read(same.Key)!.Value, [.. same.Select(line => line.EnterpriseId).Distinct()], same, ct))
            if (lines.FindAll(line => line.Match == AmountMatch.Understated) is [_, ..] understated)
                gaps.Add(new(firms[firm], same.Key, understated));
        return
        [
            .. gaps.OrderByDescending(gap => gap.Lines[0].Measured - gap.Lines[0].Reported).ThenBy(gap => gap.Firm.Id + gap.Period, StringComparer.Ordinal),
        ];
    }

    /// <summary>All that was reported or measured in a period, by enterprise. A period that still runs counts up to yesterday.</summary>
    public async Task<Dictionary<string, List<ComparedAmount>>> Of(
        PermitPeriod period,
        IReadOnlyList<string> firms,
        IEnumerable<ReportedAmount> reported,
        CancellationToken ct
    )
    {
        var last = period.Last < db.Today ? period.Last : db.Today.AddDays(-1);
        var hours = (last.DayNumber - period.First.DayNumber + 1) * 24;
        var sums = await amounts.ByOutlet(firms, period.First, last, ct);
        var outlets = await sources.Outlets([.. sums.Select(sum => sum.OutletId).Distinct()], ct);
        var measured = sums.Where(sum => outlets.ContainsKey(sum.OutletId))
            .ToLookup(sum => outlets[sum.OutletId].EnterpriseId, sum => (outlets[sum.OutletId].Code, Sum: sum));
        // Two merged files may both have had the report.
        var stated = reported
            .OrderByDescending(line => line.EnteredAt)
            .DistinctBy(line => (line.EnterpriseId, line.Place, line.Factor))
            .ToLookup(line => line.EnterpriseId);
        var duties = stated.Count > 0 && period.First.AddYears(1) == period.Last.AddDays(1) ? await sources.DutiesOf([.. outlets.Keys], last, ct) : null;
        var rule = law.Checks.On(period.Last).Body;
        return firms.ToDictionary(
            firm => firm,
            firm =>
                Lines(firm)
                    .OrderBy(line => line.Match)
                    .ThenByDescending(line => line.Measured - (line.Reported ?? 0))
                    .ThenBy(line => line.Place + line.Factor, StringComparer.Ordinal)
                    .ToList()
        );

        IEnumerable<ComparedAmount> Lines(string firm)
        {
            var said = stated[firm].ToLookup(line => (Place: PartsOfPlant.Contains(line.Place) ? ReportedAmount.Plant : line.Place, line.Factor));
            foreach (var (place, factor) in said.Select(same => same.Key).Union(measured[firm].Select(each => (each.Code, each.Sum.Factor))))
            {
                var own = said[(place, factor)].ToList();
                var tonnes = own.Find(line => line.Place == place)?.Tonnes
                    ?? (own.Exists(line => line.Tonnes is not null) ? own.Sum(line => line.Tonnes) : null);
                var parts = measured[firm]
                    .Where(each => each.Sum.Factor == factor && (place == ReportedAmount.Plant || each.Code == place))
                    .Select(each => each.Sum)
                    .ToList();
                var (valid, running) = (parts.Sum(part => part.ValidHours), parts.Sum(part => hours - part.StoppedHours));
                var permitted = parts.ConvertAll(part =>
                    duties?.GetValueOrDefault(part.OutletId)?.Factors.FirstOrDefault(each => each.Code == factor)?.YearlyTonnes
                );
                var compared = new ComparedAmount(
                    place,
                    factor,
                    own.FirstOrDefault()?.FactorName ?? names.NameOf(factor),
                    tonnes,
                    valid > 0 ? parts.Sum(part => part.Measured) / 1000 : null,
                    valid > 0 ? parts.Sum(part => part.Substituted) / 1000 : null,
                    running > 0 ? Math.Round(100m * valid / running, 1, MidpointRounding.ToZero) : null
                )
                {
                    Match = AmountMatch.NotEntered,
                    Permitted = permitted.TrueForAll(each => each > 0) ? permitted.Sum() : null,
                };
                yield return own.Count == 0 ? compared : compared with { Match = compared.Judge(rule) };
            }
        }
    }
}

/// <summary>A report with its understated lines, the largest gap first.</summary>
internal sealed record ReportGap(SourceEnterprise Firm, string Period, IReadOnlyList<ComparedAmount> Lines) : PermitQuestion(Firm, $"gap-{Period}")
{
    private const int MaxNamed = 6;

    public override string Basis =>
        PermitKey.Of(Lines.Select(line => $"{line.Place} {line.Factor} {ComparedAmount.Shown(line.Reported)}").Order(StringComparer.Ordinal));

    public override string Facts =>
        $"{Period}排污许可证执行报告的排放量低于自动监测累计值：{string.Join('；', Lines.Take(MaxNamed).Select(line => line.InWords()))}"
        + (Lines.Count > MaxNamed ? $"；另有{Lines.Count - MaxNamed}项。" : "。");

    public override string Request => "请说明核算方法，并提供计算过程和相关台账。";

    public override string Element =>
        Lines[0].Factor switch
        {
            ['a', ..] => "air",
            ['w', ..] => "water",
            _ => "other",
        };
}
