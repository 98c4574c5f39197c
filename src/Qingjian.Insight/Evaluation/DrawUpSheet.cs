using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Insight.Evaluation;

/// <summary>Counts an evaluation. What the caller may not read is left out.</summary>
internal sealed class DrawUpSheet(MeasureCalculator calculator, EvaluationLaw law, IDivisions divisions, IWorkplaces workplaces, Counter counter, InsightDb db)
{
    public async Task<Outcome<EvaluationSheet>> BuildSheet(Extent extent, CancellationToken ct)
    {
        var (offeredGauges, before) = (Gauges.All.Where(each => calculator.CanRead(each.Key)).ToList(), extent.GetPrevious());
        var keys = offeredGauges.ConvertAll(each => each.Key);
        foreach (var table in Gauges.Tables.Concat(Gauges.BlindSpotTables))
        foreach (var key in table.Measures)
            calculator.Expect(key, extent, Gauges.DimensionOf(table, key));
        calculator.Expect("cases.count", extent, "source,level");
        foreach (var key in keys)
        foreach (var period in new[] { extent, before })
            calculator.Expect(key, period, by: null);
        await counter.ReadExpected(ct);
        if ((await calculator.LoadDatasets(keys, extent, ct) ?? await calculator.LoadDatasets(keys, before, ct)) is { } tooMany)
            return tooMany;

        var (thresholds, reference) = (law.Thresholds.On(extent.To), law.Sources.On(extent.To));
        var hasReference = LawPlaces.AppliesIn(extent.Division)(reference.Path);
        List<RuleUsed> rules = [new(thresholds.Title, thresholds.From, thresholds.Sha256)];
        if (hasReference)
            rules.Add(new(reference.Title, reference.From, reference.Sha256));
        var breakdowns = new List<Breakdown>();
        foreach (var table in Gauges.Tables.Where(table => table.Measures.Any(calculator.CanRead)))
            breakdowns.Add(await BuildBreakdown(table, extent, ct));
        foreach (var table in Gauges.BlindSpotTables)
            breakdowns.Add(BlindSpots.Mark(await BuildBreakdown(table, extent, ct), thresholds.Body));
        var gauges = new List<Gauge>();
        foreach (var (group, key, better) in offeredGauges)
        {
            var (current, previous) = (
                await calculator.Calculate(key, extent, by: null, where: null, ct),
                await calculator.Calculate(key, before, by: null, where: null, ct, baseline: true)
            );
            gauges.Add(
                new(
                    group,
                    current.Head,
                    better,
                    current.Total,
                    previous.Total,
                    Gauge.DescribeFormula(current.Head, current.Total),
                    current.Known,
                    !current.IsCovered
                )
            );
        }
        return new EvaluationSheet(
            extent.AreaName(divisions),
            extent,
            before,
            db.Now,
            gauges,
            breakdowns,
            hasReference ? reference.Body.Name : "",
            [
                await BuildSourceLevel("合计", where: null, source => source.CityCases + source.CountyCases),
                await BuildSourceLevel("市级", "level:city", source => source.CityCases),
                await BuildSourceLevel("区县级", "level:county", source => source.CountyCases),
            ],
            rules,
            gauges.Exists(gauge => gauge.Known is not null)
                ? $"{FirstDays.DescribeOpening(await db.FindFirstDay(ct) ?? db.Today)}，此前只有导入和补登的记录。没有数据的时间不按0计，数据缺失较多的指标不与上期比较。"
                : null
        );

        async Task<SourceLevel> BuildSourceLevel(string level, string? where, Func<ReferenceSource, int> cases)
        {
            var (ownCases, referenceSources) = (await calculator.Calculate("cases.count", extent, "source", where, ct), reference.Body.Sources);
            var shares =
                from source in referenceSources.Select(each => new Member(each.Code, each.Name)).UnionBy(ownCases.Members, member => member.Key)
                let cell = ownCases.Of(source)
                select new SourceShare(
                    source.Name,
                    cell,
                    cell.Value is null ? null : Percent(cell.Rows, ownCases.Total.Rows),
                    hasReference ? Percent(referenceSources.Where(each => each.Code == source.Key).Sum(cases), referenceSources.Sum(cases)) : null
                );
            return new(level, ownCases.Total, [.. shares]);
        }
    }

    private async Task<Breakdown> BuildBreakdown(Gauges.Table table, Extent extent, CancellationToken ct)
    {
        var columns = new List<MeasureResult>();
        foreach (var key in table.Measures.Where(calculator.CanRead))
            columns.Add(await calculator.Calculate(key, extent, Gauges.DimensionOf(table, key), where: null, ct));
        var workplaceByPerson = table.By == "officer" ? await workplaces.LoadByPerson(ct) : null;
        var lines = columns
            .SelectMany(column => column.Members)
            .DistinctBy(member => member.Key)
            .Select(member => new BreakdownLine(
                member.Key,
                member.Name,
                columns.ConvertAll(column => column.Of(member)),
                workplaceByPerson?.GetValueOrDefault(member.Key)?.Name
            ))
            .OrderByDescending(line => Periods.IsPeriod(table.By) ? 0 : line.Cells[0].Value)
            .ThenBy(line => line.Key, StringComparer.Ordinal);
        return new(table.Key, table.Title, table.Heading, columns.ConvertAll(column => column.Head), [.. lines], columns.ConvertAll(column => column.Total));
    }

    private static decimal? Percent(int part, int whole) => whole == 0 ? null : Math.Round(100m * part / whole, 2, MidpointRounding.AwayFromZero);
}
