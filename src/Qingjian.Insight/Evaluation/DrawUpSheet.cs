using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Insight.Evaluation;

/// <summary>Counts an evaluation. What the caller may not read is left out.</summary>
internal sealed class DrawUpSheet(Reckoner reckoner, EvaluationLaw law, IDivisions divisions, IWorkplaces workplaces, Counter counter, InsightDb db)
{
    public async Task<Outcome<EvaluationSheet>> Of(Extent extent, CancellationToken ct)
    {
        var (listed, before) = (Gauges.All.Where(each => reckoner.Offers(each.Key)).ToList(), extent.Before());
        var keys = listed.ConvertAll(each => each.Key);
        foreach (var table in Gauges.Tables.Concat(Gauges.Blind))
        foreach (var key in table.Measures)
            reckoner.Expect(key, extent, Gauges.DimensionOf(table, key));
        reckoner.Expect("cases.count", extent, "source,level");
        foreach (var key in keys)
        foreach (var period in new[] { extent, before })
            reckoner.Expect(key, period, null);
        await counter.ReadExpected(ct);
        if ((await reckoner.Read(keys, extent, ct) ?? await reckoner.Read(keys, before, ct)) is { } tooMany)
            return tooMany;

        var (thresholds, reference) = (law.Thresholds.On(extent.To), law.Sources.On(extent.To));
        var compared = LawPlaces.HoldsIn(extent.Division)(reference.Path);
        List<RuleUsed> rules = [new(thresholds.Title, thresholds.From, thresholds.Sha256)];
        if (compared)
            rules.Add(new(reference.Title, reference.From, reference.Sha256));
        var breakdowns = new List<Breakdown>();
        foreach (var table in Gauges.Tables.Where(table => table.Measures.Any(reckoner.Offers)))
            breakdowns.Add(await Break(table, extent, ct));
        foreach (var table in Gauges.Blind)
            breakdowns.Add(BlindSpots.Mark(await Break(table, extent, ct), thresholds.Body));
        var gauges = new List<Gauge>();
        foreach (var (group, key, better) in listed)
        {
            var (now, then) = (await reckoner.Of(key, extent, null, null, ct), await reckoner.Of(key, before, null, null, ct, baseline: true));
            gauges.Add(new(group, now.Head, better, now.Total, then.Total, Gauge.WorkingOf(now.Head, now.Total), now.Known, !now.IsCovered));
        }
        return new EvaluationSheet(
            extent.AreaName(divisions),
            extent,
            before,
            db.Now,
            gauges,
            breakdowns,
            compared ? reference.Body.Name : "",
            [
                await Sources("合计", null, source => source.CityCases + source.CountyCases),
                await Sources("市级", "level:city", source => source.CityCases),
                await Sources("区县级", "level:county", source => source.CountyCases),
            ],
            rules,
            gauges.Exists(gauge => gauge.Known is not null)
                ? $"{FirstDays.InWords(await db.FirstDay(ct) ?? db.Today)}，此前只有导入和补登的记录。没有数据的时间不算作0，缺得多的指标不与上期比较。"
                : null
        );

        async Task<SourceLevel> Sources(string level, string? where, Func<ReferenceSource, int> cases)
        {
            var (own, theirs) = (await reckoner.Of("cases.count", extent, "source", where, ct), reference.Body.Sources);
            var shares =
                from source in theirs.Select(each => new Member(each.Code, each.Name)).UnionBy(own.Members, member => member.Key)
                let cell = own.Of(source)
                select new SourceShare(
                    source.Name,
                    cell,
                    cell.Value is null ? null : Percent(cell.Rows, own.Total.Rows),
                    compared ? Percent(theirs.Where(each => each.Code == source.Key).Sum(cases), theirs.Sum(cases)) : null
                );
            return new(level, own.Total, [.. shares]);
        }
    }

    private async Task<Breakdown> Break(Gauges.Table table, Extent extent, CancellationToken ct)
    {
        var columns = new List<Reckoned>();
        foreach (var key in table.Measures.Where(reckoner.Offers))
            columns.Add(await reckoner.Of(key, extent, Gauges.DimensionOf(table, key), null, ct));
        var places = table.By == "officer" ? await workplaces.OfPeople(ct) : null;
        var lines = columns
            .SelectMany(column => column.Members)
            .DistinctBy(member => member.Key)
            .Select(member => new BreakdownLine(
                member.Key,
                member.Name,
                columns.ConvertAll(column => column.Of(member)),
                places?.GetValueOrDefault(member.Key)?.Name
            ))
            .OrderByDescending(line => Periods.Has(table.By) ? 0 : line.Cells[0].Value)
            .ThenBy(line => line.Key, StringComparer.Ordinal);
        return new(table.Key, table.Title, table.Heading, columns.ConvertAll(column => column.Head), [.. lines], columns.ConvertAll(column => column.Total));
    }

    private static decimal? Percent(int part, int whole) => whole == 0 ? null : Math.Round(100m * part / whole, 2, MidpointRounding.AwayFromZero);
}
