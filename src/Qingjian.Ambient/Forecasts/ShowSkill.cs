using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Forecasts.Method;

namespace Qingjian.Ambient.Forecasts;

/// <summary>预报检验: what the forecasts of a list come to, by factor and day ahead. It takes the filters of that list.</summary>
internal static class ShowSkill
{
    /// <param name="Days">Days on which forecast and measurement both have a class.</param>
    /// <param name="Hit">Percent of them in which it was the same.</param>
    /// <param name="PersistenceHit">Percent in which the class of the day before the forecast would have been right.</param>
    internal sealed record Classes(int Days, double? Hit, double? PersistenceHit, HeavyDays Heavy);

    internal sealed record Factor(SiteFactor Of, IReadOnlyList<ForecastScore?> Scores);

    /// <param name="Leads">By day ahead, as the scores of each factor.</param>
    internal sealed record Skill(int Forecasts, int Reforecasts, int BandPercent, IReadOnlyList<Classes> Leads, IReadOnlyList<Factor> Factors);

    public static async Task<Ok<Skill>> Handle(
        [AsParameters] ListQuery query,
        [AsParameters] ListForecasts.Filter filter,
        AmbientDb db,
        ISites sites,
        Grading grading,
        CancellationToken stop
    )
    {
        var rows = await ListForecasts
            .Found(db, query, filter)
            .Select(each => new
            {
                each.Kind,
                each.Reforecast,
                each.Days,
                each.Checks,
            })
            .ToListAsync(stop);
        var checks = rows.SelectMany(row => row.Checks).ToLookup(check => check.Lead);
        var leads = Enumerable.Range(1, Forecaster.Days).Select(lead => checks[lead].ToList()).ToList();
        var tallies = leads.ConvertAll(lead => lead.SelectMany(check => check.Tallies).ToLookup(tally => tally.Code));
        var heavy = (
            from row in rows
            from check in row.Checks
            let said = row.Days[check.Lead - 1]
            select (check.Lead, Both: (grading.IsHeavy(said.Likely?.Index, said.Day), grading.IsHeavy(check.Came?.Index, said.Day)))
        ).ToLookup(each => each.Lead, each => each.Both);
        return TypedResults.Ok(
            new Skill(
                rows.Count,
                rows.Count(row => row.Reforecast),
                Forecaster.BandPercent,
                [
                    .. leads.Select(
                        (lead, at) =>
                            new Classes(
                                lead.Count(check => check.Hit is not null),
                                Percent(lead.Select(check => check.Hit)),
                                Percent(lead.Select(check => check.PersistenceHit)),
                                HeavyDays.Of(heavy[at + 1])
                            )
                    ),
                ],
                [
                    .. rows.Select(row => row.Kind)
                        .Distinct()
                        .SelectMany(sites.FactorsOf)
                        .Select(factor => new Factor(factor, tallies.ConvertAll(lead => ForecastScore.Of([.. lead[factor.Code]]))))
                        .Where(factor => factor.Scores.Any(score => score is not null)),
                ]
            )
        );
    }

    private static double? Percent(IEnumerable<bool?> hits) =>
        hits.Average(hit => hit is { } known ? (known ? 100.0 : 0) : (double?)null) is { } percent ? percent.RoundTo(1) : null;
}
