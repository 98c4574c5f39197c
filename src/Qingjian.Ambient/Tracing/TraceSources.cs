using MathNet.Numerics.Statistics;
using Qingjian.Ambient.Contract;
using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>Builds the report of a tracing: gathers the sources within reach of the site and scores them.</summary>
internal sealed class TraceSources(
    ISites sites,
    ISources sources,
    IRivers rivers,
    IElectricity electricity,
    INuisances nuisances,
    Mouths mouths,
    OutfallHours outfalls,
    TracingLaw law
)
{
    /// <summary>The most mouths whose hours are read. Those whose emissions could reach the site come first, then the monitored, then the nearest.</summary>
    private const int MaxWeighed = 300;

    /// <summary>The number of suspects kept for each county, so that each county's officers see their own.</summary>
    public const int MaxKept = 15;

    /// <summary>Wind and water cross borders, so the query runs as the system user, whoever the caller is.</summary>
    public static async Task<Outcome<TraceReport>> AsSystem(IServiceScopeFactory scopes, TraceQuestion asked, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        return await scope.ServiceProvider.GetRequiredService<TraceSources>().Report(asked, ct);
    }

    private async Task<Outcome<TraceReport>> Report(TraceQuestion asked, CancellationToken ct)
    {
        var version = law.At(asked.From);
        var (rules, code) = (version.Body, asked.Factor.Code);
        var (by, factor) = (rules.By(asked.Medium), rules.FactorOf(code)!);
        var (since, until) = (asked.From.AddHours(-by.AroundHours), asked.Until.AddHours(by.AroundHours));
        var bySite = await SiteHours(asked, rules, until, ct);
        var curve = bySite[asked.Site.Id].Curve(code);
        if (curve.Within(asked.From, asked.Until).Count == 0)
            return Refusal.OfField("tracing-no-values", "from", $"这段时间{asked.Site.Name}没有{asked.Factor.Name}的小时值，请另选时段。");
        List<List<TracePoint>> others = [.. bySite.Where(site => site.Key != asked.Site.Id).Select(site => site.Curve(code))];
        var rise = Rises.Of(asked, curve, others, factor.LeastRise, rules);
        var around = curve.Within(since, until);

        var wind = asked.Medium is Medium.Air ? WindOf(bySite[asked.Site.Id], asked, rise, rules) : [];
        var weighed = wind.FindAll(hour => hour.Weighed);
        var water = asked.Medium is Medium.Water ? await rivers.Above(asked.Place, by.Kilometres * 1000, ct) : null;
        var found =
            asked.Medium is Medium.Water && water is null
                ? []
                : await mouths.Around(asked.Place, by.Kilometres * 1000 + (water?.FarthestOff ?? 0), asked.Medium, rules, ct);
        var near = found
            .Select(mouth =>
                (
                    Mouth: mouth,
                    Approach: water is null
                        ? Approach.ByWind(asked.Place, mouth.Place, weighed, rules)
                        : Approach.ByRiver(asked.Place, mouth.Place, water.MetresFrom(mouth.Place), asked.Speed ?? by.UsualSpeed, rules)
                )
            )
            .Where(each => each.Approach.Share > 0 || IsMonitored(each.Mouth))
            .OrderByDescending(each => each.Approach.Share > 0)
            .ThenByDescending(each => IsMonitored(each.Mouth))
            .ThenBy(each => each.Approach.Metres)
            .ToList();
        var candidates = await Candidates([.. near.Take(MaxWeighed)], asked, rise, around, rules, ct);
        var complaints = await Complaints(asked, candidates, rules, ct);
        var ranked = candidates
            .Select(candidate => candidate.Weigh(asked, rise, complaints, rules))
            .Where(suspect => suspect.Level is not SuspectLevel.Cleared || suspect.Outfall is { Rose: true })
            .OrderBy(suspect => suspect.Level is SuspectLevel.Cleared)
            .ThenByDescending(suspect => suspect.Score)
            .ThenBy(suspect => suspect.Metres)
            .DistinctBy(suspect => suspect.EnterpriseId)
            .ToList();
        var kept = ranked.GroupBy(suspect => (suspect.Division[..6], suspect.Level is SuspectLevel.Cleared)).SelectMany(county => county.Take(MaxKept));
        var shown = ranked.Intersect(kept).ToLookup(suspect => suspect.Level is SuspectLevel.Cleared);
        return new TraceReport(
            asked.Medium,
            asked.Site.Longitude,
            asked.Site.Latitude,
            by.Kilometres,
            rules.Wind.HalfSector,
            rules.Wind.CalmKilometres,
            rise,
            around,
            [
                .. others
                    .SelectMany(other => other.Within(since, until))
                    .GroupBy(point => point.At)
                    .OrderBy(hour => hour.Key)
                    .Select(hour => new TracePoint(hour.Key, hour.Select(point => point.Value).Median())),
            ],
            wind,
            [.. (water?.Lines ?? []).Select(line => line.Select(at => new[] { at.Longitude.RoundTo(5), at.Latitude.RoundTo(5) }).ToList())],
            [.. shown[false]],
            [.. shown[true]],
            complaints.ConvertAll(each => new TraceComplaint(
                each.Id,
                each.Number,
                each.Kind,
                each.At,
                each.Division,
                each.Place?.Longitude,
                each.Place?.Latitude
            )),
            [.. Notes(asked, weighed, water, near.Count(each => each.Approach.Share > 0), rules)],
            version.Sha256
        );
    }

    private bool IsMonitored(Mouth mouth) => mouth.Outlet is { } outlet && outfalls.IsMonitored(outlet.Id);

    private async Task<ILookup<string, SiteReading>> SiteHours(TraceQuestion asked, TracingRules rules, DateTimeOffset until, CancellationToken ct)
    {
        var region = (await sites.All(ct))
            .Where(site => site.Kind == asked.Site.Kind && asked.Place.MetresTo(new(site.Longitude, site.Latitude)) <= rules.Regional.Kilometres * 1000)
            .Select(site => site.Id);
        var read = await sites.Readings([.. region], SitePeriod.Hour, asked.From.AddHours(-rules.SiteRise.PastHours), until, ct);
        return read.ToLookup(reading => reading.SiteId);
    }

    private static List<TraceWind> WindOf(IEnumerable<SiteReading> readings, TraceQuestion asked, TraceRise rise, TracingRules rules)
    {
        var byHour = readings.ToDictionary(reading => reading.At);
        return
        [
            .. Enumerable
                .Range(0, (int)(asked.Until - asked.From).TotalHours)
                .Select(later => asked.From.AddHours(later))
                .Select(at => Winds.Of(at, byHour.GetValueOrDefault(at), rules) with { Weighed = rise.Hours.Contains(at) }),
        ];
    }

    private async Task<List<Candidate>> Candidates(
        List<(Mouth Mouth, Approach Approach)> near,
        TraceQuestion asked,
        TraceRise rise,
        List<TracePoint> around,
        TracingRules rules,
        CancellationToken ct
    )
    {
        var outlets = await sources.DutiesOf(
            [.. near.Where(each => IsMonitored(each.Mouth)).Select(each => each.Mouth.Outlet!.Id)],
            BeijingTime.DayOf(asked.From),
            ct
        );
        var power = await electricity.During(
            near.Where(each => each.Approach.Share > 0)
                .DistinctBy(each => each.Mouth.Source.Id)
                .ToDictionary(each => each.Mouth.Source.Id, each => Emitted(each.Approach.Lags(asked.Medium, rules))),
            ct
        );
        return near.ConvertAll(each =>
        {
            var outlet = outlets.GetValueOrDefault(each.Mouth.Outlet?.Id ?? "");
            return new Candidate(
                each.Mouth,
                each.Approach,
                outlet is not null,
                outlet is null ? null : Matched(outlet, each.Approach),
                power.GetValueOrDefault(each.Mouth.Source.Id)
            );
        });

        (DateTimeOffset From, DateTimeOffset Until) Emitted((int Least, int Most) lags) =>
            (rise.Hours[0].AddHours(-lags.Most), rise.Hours[^1].AddHours(1 - lags.Least));

        OutfallMatch? Matched(OutletDuties outlet, Approach approach)
        {
            var lags = approach.Lags(asked.Medium, rules);
            var (since, until) = (asked.From.AddHours(-lags.Most - rules.OutfallRise.PastHours), asked.Until.AddHours(rules.By(asked.Medium).AroundHours));
            return outfalls
                .Of(outlet, rules.FactorOf(asked.Factor.Code)!.CausedBy, since, until)
                .Select(each => OutfallMatch.Of(each.Cause, each.Curve, around, rise.Hours, lags, approach.Hours, rules))
                .OfType<OutfallMatch>()
                .MaxBy(match => match.Strength(rules) * rules.Scoring.RoseBefore + match.Likeness * rules.Scoring.SameShape);
        }
    }

    // Lists the complaints located near the site, and those about or near a source whose emissions reached the site.
    private async Task<List<ReportedNuisance>> Complaints(TraceQuestion asked, List<Candidate> candidates, TracingRules rules, CancellationToken ct)
    {
        var received = await nuisances.Received(asked.Medium, asked.From.AddHours(-rules.ComplaintHours), asked.Until.AddHours(rules.ComplaintHours), ct);
        var reached = candidates.FindAll(candidate => candidate.Approach.Share > 0).ConvertAll(candidate => candidate.Mouth);
        return
        [
            .. received.Where(complaint =>
                complaint.Place?.MetresTo(asked.Place) <= rules.ComplaintMetres || reached.Exists(mouth => mouth.IsMeantBy(complaint, rules))
            ),
        ];
    }

    private static IEnumerable<string> Notes(TraceQuestion asked, List<TraceWind> wind, WaterAbove? water, int reached, TracingRules rules)
    {
        if (wind.Count(hour => hour.Calm) is > 0 and var calm)
            yield return $"有{calm}个小时为静风（风速低于{rules.Wind.CalmBelow}米/秒），风向不可用，只看{rules.Wind.CalmKilometres}公里以内的来源。";
        if (wind.Count(hour => hour is { Calm: false, From: null }) is > 0 and var unknown)
            yield return $"有{unknown}个小时站点没有风向数据，各个方向同等看待。";
        if (asked.Medium is Medium.Water && water is null)
            yield return "断面附近没有登记的河段，无法沿河上溯。请先导入河段，再重新溯源。";
        else if (asked.Medium is Medium.Water && asked.Speed is null)
            yield return $"没有实测流速，按{rules.ByWater.UsualSpeed}米/秒估算，实际快慢可以差到{rules.SpeedSpread}倍。";
        if (reached > MaxWeighed)
            yield return $"来向上的排放口很多，只比对了其中{MaxWeighed}个：先看有自动监控的，再看近的。";
    }
}
