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
    private const int MaxMouthsWeighed = 300;

    /// <summary>The number of suspects kept for each county, so that each county's officers see their own.</summary>
    public const int MaxSuspectsPerCounty = 15;

    /// <summary>Wind and water cross borders, so the query runs as the system user, whoever the caller is.</summary>
    public static async Task<Outcome<TraceReport>> AsSystem(IServiceScopeFactory scopes, TraceQuestion question, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        return await scope.ServiceProvider.GetRequiredService<TraceSources>().BuildReport(question, ct);
    }

    private async Task<Outcome<TraceReport>> BuildReport(TraceQuestion question, CancellationToken ct)
    {
        var version = law.At(question.From);
        var (rules, code) = (version.Body, question.Factor.Code);
        var (carrier, factor) = (rules.CarrierOf(question.Medium), rules.FactorOf(code)!);
        var (since, until) = (question.From.AddHours(-carrier.AroundHours), question.Until.AddHours(carrier.AroundHours));
        var bySite = await LoadSiteHours(question, rules, until, ct);
        var curve = bySite[question.Site.Id].ToCurve(code);
        if (curve.Within(question.From, question.Until).Count == 0)
            return Refusal.OfField("tracing-no-values", "from", $"该时段{question.Site.Name}没有{question.Factor.Name}的小时值，请另选时段。");
        List<List<TracePoint>> others = [.. bySite.Where(site => site.Key != question.Site.Id).Select(site => site.ToCurve(code))];
        var rise = Rises.AssessRise(question, curve, others, factor.LeastRise, rules);
        var siteCurve = curve.Within(since, until);

        var wind = question.Medium is Medium.Air ? ListWinds(bySite[question.Site.Id], question, rise, rules) : [];
        var weighedWinds = wind.FindAll(hour => hour.Weighed);
        var water = question.Medium is Medium.Water ? await rivers.FindUpstream(question.Place, carrier.Kilometres * 1000, ct) : null;
        var nearbyMouths =
            question.Medium is Medium.Water && water is null
                ? []
                : await mouths.ListAround(question.Place, carrier.Kilometres * 1000 + (water?.FarthestOff ?? 0), question.Medium, rules, ct);
        var approaches = nearbyMouths
            .Select(mouth =>
                (
                    Mouth: mouth,
                    Approach: water is null
                        ? Approach.ByWind(question.Place, mouth.Place, weighedWinds, rules)
                        : Approach.ByRiver(question.Place, mouth.Place, water.MetresFrom(mouth.Place), question.Speed ?? carrier.UsualSpeed, rules)
                )
            )
            .Where(each => each.Approach.Share > 0 || IsMonitored(each.Mouth))
            .OrderByDescending(each => each.Approach.Share > 0)
            .ThenByDescending(each => IsMonitored(each.Mouth))
            .ThenBy(each => each.Approach.Metres)
            .ToList();
        var candidates = await BuildCandidates([.. approaches.Take(MaxMouthsWeighed)], question, rise, siteCurve, rules, ct);
        var complaints = await ListComplaints(question, candidates, rules, ct);
        var ranked = candidates
            .Select(candidate => candidate.Weigh(question, rise, complaints, rules))
            .Where(suspect => suspect.Level is not SuspectLevel.Cleared || suspect.Outfall is { Rose: true })
            .OrderBy(suspect => suspect.Level is SuspectLevel.Cleared)
            .ThenByDescending(suspect => suspect.Score)
            .ThenBy(suspect => suspect.Metres)
            .DistinctBy(suspect => suspect.EnterpriseId)
            .ToList();
        var topPerCounty = ranked
            .GroupBy(suspect => (suspect.Division[..6], suspect.Level is SuspectLevel.Cleared))
            .SelectMany(county => county.Take(MaxSuspectsPerCounty));
        var byCleared = ranked.Intersect(topPerCounty).ToLookup(suspect => suspect.Level is SuspectLevel.Cleared);
        return new TraceReport(
            question.Medium,
            question.Site.Longitude,
            question.Site.Latitude,
            carrier.Kilometres,
            rules.Wind.HalfSector,
            rules.Wind.CalmKilometres,
            rise,
            siteCurve,
            [
                .. others
                    .SelectMany(other => other.Within(since, until))
                    .GroupBy(point => point.At)
                    .OrderBy(hour => hour.Key)
                    .Select(hour => new TracePoint(hour.Key, hour.Select(point => point.Value).Median())),
            ],
            wind,
            [.. (water?.Lines ?? []).Select(line => line.Select(at => new[] { at.Longitude.RoundTo(5), at.Latitude.RoundTo(5) }).ToList())],
            [.. byCleared[false]],
            [.. byCleared[true]],
            complaints.ConvertAll(each => new TraceComplaint(
                each.Id,
                each.Number,
                each.Kind,
                each.At,
                each.Division,
                each.Place?.Longitude,
                each.Place?.Latitude
            )),
            [.. ListNotes(question, weighedWinds, water, approaches.Count(each => each.Approach.Share > 0), rules)],
            version.Sha256
        );
    }

    private bool IsMonitored(Mouth mouth) => mouth.Outlet is { } outlet && outfalls.IsMonitored(outlet.Id);

    private async Task<ILookup<string, SiteReading>> LoadSiteHours(TraceQuestion question, TracingRules rules, DateTimeOffset until, CancellationToken ct)
    {
        var region = (await sites.All(ct))
            .Where(site => site.Kind == question.Site.Kind && question.Place.MetresTo(new(site.Longitude, site.Latitude)) <= rules.Regional.Kilometres * 1000)
            .Select(site => site.Id);
        var read = await sites.Readings([.. region], SitePeriod.Hour, question.From.AddHours(-rules.SiteRise.PastHours), until, ct);
        return read.ToLookup(reading => reading.SiteId);
    }

    private static List<TraceWind> ListWinds(IEnumerable<SiteReading> readings, TraceQuestion question, TraceRise rise, TracingRules rules)
    {
        var byHour = readings.ToDictionary(reading => reading.At);
        return
        [
            .. Enumerable
                .Range(0, (int)(question.Until - question.From).TotalHours)
                .Select(later => question.From.AddHours(later))
                .Select(at => Winds.Of(at, byHour.GetValueOrDefault(at), rules) with { Weighed = rise.Hours.Contains(at) }),
        ];
    }

    private async Task<List<Candidate>> BuildCandidates(
        List<(Mouth Mouth, Approach Approach)> approaches,
        TraceQuestion question,
        TraceRise rise,
        List<TracePoint> siteCurve,
        TracingRules rules,
        CancellationToken ct
    )
    {
        var outlets = await sources.DutiesOf(
            [.. approaches.Where(each => IsMonitored(each.Mouth)).Select(each => each.Mouth.Outlet!.Id)],
            BeijingTime.DayOf(question.From),
            ct
        );
        var power = await electricity.LoadPowerUse(
            approaches
                .Where(each => each.Approach.Share > 0)
                .DistinctBy(each => each.Mouth.Source.Id)
                .ToDictionary(each => each.Mouth.Source.Id, each => EmissionWindow(each.Approach.LagRange(question.Medium, rules))),
            ct
        );
        return approaches.ConvertAll(each =>
        {
            var outlet = outlets.GetValueOrDefault(each.Mouth.Outlet?.Id ?? "");
            return new Candidate(
                each.Mouth,
                each.Approach,
                outlet is not null,
                outlet is null ? null : FindBestMatch(outlet, each.Approach),
                power.GetValueOrDefault(each.Mouth.Source.Id)
            );
        });

        (DateTimeOffset From, DateTimeOffset Until) EmissionWindow((int Least, int Most) lags) =>
            (rise.Hours[0].AddHours(-lags.Most), rise.Hours[^1].AddHours(1 - lags.Least));

        OutfallMatch? FindBestMatch(OutletDuties outlet, Approach approach)
        {
            var lags = approach.LagRange(question.Medium, rules);
            var (since, until) = (
                question.From.AddHours(-lags.Most - rules.OutfallRise.PastHours),
                question.Until.AddHours(rules.CarrierOf(question.Medium).AroundHours)
            );
            return outfalls
                .ReadCurves(outlet, rules.FactorOf(question.Factor.Code)!.CausedBy, since, until)
                .Select(each => OutfallMatch.FindBest(each.Cause, each.Curve, siteCurve, rise.Hours, lags, approach.Hours, rules))
                .OfType<OutfallMatch>()
                .MaxBy(match => match.Strength(rules) * rules.Scoring.RoseBefore + match.Likeness * rules.Scoring.SameShape);
        }
    }

    // Lists the complaints located near the site, and those about or near a source whose emissions reached the site.
    private async Task<List<ReportedNuisance>> ListComplaints(TraceQuestion question, List<Candidate> candidates, TracingRules rules, CancellationToken ct)
    {
        var received = await nuisances.ListReceived(
            question.Medium,
            question.From.AddHours(-rules.ComplaintHours),
            question.Until.AddHours(rules.ComplaintHours),
            ct
        );
        var reached = candidates.FindAll(candidate => candidate.Approach.Share > 0).ConvertAll(candidate => candidate.Mouth);
        return
        [
            .. received.Where(complaint =>
                complaint.Place?.MetresTo(question.Place) <= rules.ComplaintMetres || reached.Exists(mouth => mouth.IsMeantBy(complaint, rules))
            ),
        ];
    }

    private static IEnumerable<string> ListNotes(TraceQuestion question, List<TraceWind> wind, WaterAbove? water, int reachedCount, TracingRules rules)
    {
        if (wind.Count(hour => hour.Calm) is > 0 and var calm)
            yield return $"有{calm}个小时为静风（风速低于{rules.Wind.CalmBelow}米/秒），风向不可用，仅分析{rules.Wind.CalmKilometres}公里以内的来源。";
        if (wind.Count(hour => hour is { Calm: false, From: null }) is > 0 and var unknown)
            yield return $"有{unknown}个小时站点没有风向数据，各方向按同等可能处理。";
        if (question.Medium is Medium.Water && water is null)
            yield return "断面附近没有登记的河段，无法沿河上溯。请先导入河段，再重新溯源。";
        else if (question.Medium is Medium.Water && question.Speed is null)
            yield return $"没有实测流速，按{rules.ByWater.UsualSpeed}米/秒估算，实际流速可能相差{rules.SpeedSpread}倍。";
        if (reachedCount > MaxMouthsWeighed)
            yield return $"来向上的排放口较多，仅比对其中{MaxMouthsWeighed}个：优先选取有自动监控的，其次为距离较近的。";
    }
}
