using Qingjian.Judgement;
using Qingjian.Judgement.Rules;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Rules;

/// <summary>本单位适用的规则: the rule files by which the outlets that the caller sees are judged today.</summary>
internal static class ListOwnRules
{
    // The kinds of rules that apply to every enterprise with automatic monitoring, whatever it produces.
    private static readonly string[] CommonKinds = ["validity", "transmission", "supervision", "credit-scoring", "disclosure-items"];
    private const int MaxOutlets = 200;

    /// <param name="Why">The outlets it holds for; null for all enterprises.</param>
    internal sealed record OwnRule(string Digest, string KindWord, string Title, string Document, string? Why);

    public static void Map(RouteGroupBuilder rules) => rules.MapGet("/own", Handle).Requires(Permission.ReadReadings).WithSummary("本单位适用的规则");

    private static async Task<Ok<List<OwnRule>>> Handle(ISources sources, Rulebook book, TimeProvider clock, CancellationToken ct)
    {
        var today = BeijingTime.DayOf(clock.GetUtcNow());
        var outlets = (await sources.AllOutlets(ct)).Take(MaxOutlets).Select(outlet => outlet.Id).ToList();
        var duties = (await sources.DutiesOf(outlets, today, ct)).Values.OrderBy(each => each.Outlet.Code, StringComparer.Ordinal).ToList();
        var outletsByRule = new Dictionary<string, List<string>>();
        foreach (var each in duties)
        {
            var standards = each.Standards.Select(standard => standard.StandardNo).ToList();
            var limitDigests = book
                .Rules.Where(rule => rule.Kind == "limits" && rule.HoldsOn(today) && standards.Contains(rule.Document))
                .Select(rule => rule.Digest);
            foreach (var digest in limitDigests.Concat(book.MarksOn(standards, today) is { } marks ? [marks.Rule.Digest] : []).Distinct())
                (outletsByRule.TryGetValue(digest, out var known) ? known : (outletsByRule[digest] = [])).Add(each.Outlet.Code);
        }
        return TypedResults.Ok(
            book.Rules.Where(rule => outletsByRule.ContainsKey(rule.Digest) || (CommonKinds.Contains(rule.Kind) && IsNewest(rule)))
                .Select(rule => new OwnRule(
                    rule.Digest,
                    RuleEndpoints.KindWord(rule.Kind),
                    rule.Title,
                    rule.Document,
                    outletsByRule.TryGetValue(rule.Digest, out var codes) ? string.Join('、', codes.Distinct()) : null
                ))
                .OrderBy(rule => rule.Why is null)
                .ToList()
        );

        bool IsNewest(Rule rule) =>
            rule.HoldsOn(today) && !book.Rules.Any(other => other.Kind == rule.Kind && other.Id == rule.Id && other.HoldsOn(today) && IsLater(other, rule));

        static bool IsLater(Rule other, Rule rule) => string.CompareOrdinal(other.Path, rule.Path) > 0;
    }
}
