using System.Globalization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Judgement;
using Qingjian.Matters.Contract;
using Qingjian.Platform.Access;
using Qingjian.Platform.Edge;
using Qingjian.Registry.Contract;
using Qingjian.Vocabulary;

namespace Qingjian.Insight.Publicity;

/// <summary>事前公示 (处罚法 art 39): who may enforce, with what powers, in which steps, and how to object. All of it is read from the registry and from the law
/// that the cases run on, so it cannot say otherwise.</summary>
internal static class PublicPowers
{
    internal sealed record Body(string Name, string Area, string Address, string Phone, string? ReviewBody, string? Court, string? Hearing);

    internal sealed record Power(string Cause, string Violates, string Basis, string Fine, string Further, bool Confirmed);

    internal sealed record Limit(string Name, string From, string Time, string Source);

    internal sealed record Grading(string Factor, IReadOnlyList<string> Grades);

    internal sealed record Benchmark(string Title, string Document, DateOnly From, IReadOnlyList<Grading> Factors);

    internal sealed record Plan(string By, string Area, int Enterprises, IReadOnlyList<int> Quarters);

    /// <summary>As things stand on one Beijing day.</summary>
    internal sealed record Charter(
        DateOnly Day,
        IReadOnlyList<Body> Agencies,
        IReadOnlyList<Power> Powers,
        IReadOnlyList<Limit> Procedure,
        IReadOnlyList<Limit> Remedies,
        IReadOnlyList<Benchmark> Benchmarks,
        IReadOnlyList<Plan> Plans
    );

    /// <summary>An officer as he shows himself at the gate (ruling U14).</summary>
    internal sealed record Holder(string Name, string Organisation, string Certificate, DateOnly ValidTo);

    private static readonly string[] Procedure = ["case_filing", "statement", "hearing_notify", "decision", "service", "disclosure", "pay_fine"];
    private static readonly string[] Remedies = ["statement", "hearing_request", "review_apply", "litigation"];

    public static void Map(RouteGroupBuilder enforcement)
    {
        enforcement.MapGet("/", Read).Open();
        enforcement.MapGet("/officers", Officers).Open();
    }

    private static async Task<Ok<Charter>> Read(IServiceScopeFactory scopes, Rulebook book, IDivisions divisions, TimeProvider clock, CancellationToken stop)
    {
        await using var house = scopes.AsHouse();
        var today = BeijingTime.DayOf(clock.GetUtcNow());
        var agencies = await house.ServiceProvider.GetRequiredService<IOfficers>().Agencies(stop);
        var plans = await house.ServiceProvider.GetRequiredService<IVisitPlans>().Of(today.Year, stop);
        var causes = book.Causes(today).For(today);
        // An example is nobody's benchmark.
        var tables = causes.SelectMany(cause => book.DiscretionFor(cause.Code, today)).Where(table => !table.ExampleOnly);
        return TypedResults.Ok(
            new Charter(
                today,
                [.. agencies.Select(a => new Body(a.Name, divisions.NameOf(a.Division), a.Address, a.Phone, a.ReviewBody, a.Court, Hearing(a.Division)))],
                [.. causes.Select(PowerOf)],
                Limits(Procedure),
                Limits(Remedies),
                [.. tables.GroupBy(table => table.Rule.Id).Select(versions => BenchmarkOf(versions.MaxBy(table => table.Rule.InForceFrom)!))],
                [.. plans.Select(plan => new Plan(divisions.NameOf(plan.PlannedBy), plan.Area, plan.Enterprises, plan.Quarters))]
            )
        );

        string? Hearing(string division) =>
            book.HearingOn(division, today) is { } area ? $"公民{Yuan(area.Person)}，法人或者其他组织{Yuan(area.Organisation)}" : null;

        List<Limit> Limits(string[] keys) =>
            [
                .. from rule in keys.Select(key => book.DeadlinesOn(today)?.Find(key)).OfType<DeadlineRule>()
                let longest = rule.Extensions.Any(each => each.Kind == "extend") ? $"，经批准最长{rule.LongestInChinese}" : ""
                select new Limit(rule.Name, rule.EventFrom, $"{rule.LimitInChinese}{(rule.Backwards ? "前" : "内")}{longest}", rule.Source),
            ];
    }

    private static async Task<Ok<Page<Holder>>> Officers(
        [AsParameters] ListQuery query,
        IServiceScopeFactory scopes,
        TimeProvider clock,
        CancellationToken stop
    )
    {
        await using var house = scopes.AsHouse();
        var roll = await house.ServiceProvider.GetRequiredService<IOfficerRoll>().On(BeijingTime.DayOf(clock.GetUtcNow()), stop);
        List<Officer> found = [.. roll.Where(each => query.Says(each.Name, each.CertificateNumber, each.OrganisationName))];
        return TypedResults.Ok(found.ToPage(query, null, each => new Holder(each.Name, each.OrganisationName, each.CertificateNumber, each.CertificateTo)));
    }

    private static Power PowerOf(Cause cause) =>
        new(
            cause.ItemName is { } item ? $"{cause.Name}（{item}）" : cause.Name,
            cause.LawArticle,
            cause.PenaltyArticle,
            cause.FineBasis switch
            {
                "percent_of_total_investment" => Range(cause, "总投资额的", figure => Figure(figure) + "%"),
                "times_of_disposal_cost" => Range(cause, "处置费用的", figure => Figure(figure) + "倍"),
                "yuan_per_time" => Range(cause, "每次", Yuan),
                _ => Range(cause, "", Yuan),
            },
            cause.Aggravated,
            cause.Trust != Trust.Memory
        );

    private static string Range(Cause cause, string of, Func<decimal, string> said) =>
        cause is { FineMin: null or 0, FineMax: null }
            ? "见条文"
            : of + (cause.FineMin is > 0 and { } min ? $"{said(min)}以上" : "") + (cause.FineMax is { } max ? $"{said(max)}以下" : "");

    private static Benchmark BenchmarkOf(DiscretionTable table) =>
        new(
            table.Rule.Title,
            table.Rule.Document,
            table.Rule.InForceFrom,
            [.. table.Factors.Select(factor => new Grading(factor.Name, [.. factor.Options.Select(option => $"{option.Text}：{Figure(option.Percent)}%")]))]
        );

    private static string Yuan(decimal yuan) => yuan >= 10_000 ? $"{Figure(yuan / 10_000)}万元" : $"{Figure(yuan)}元";

    private static string Figure(decimal figure) => figure.ToString("0.######", CultureInfo.InvariantCulture);
}
