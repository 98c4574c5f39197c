using Qingjian.Judgement;
using Qingjian.Judgement.Rules;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Monitoring.Judging.Rules;

/// <summary>How a law file stands on a day.</summary>
internal enum LawStanding
{
    [Label("现行", Tone.Good)]
    InForce,

    [Label("未施行", Tone.Blue)]
    Coming,

    /// <summary>It still applies to what happened while it was in force.</summary>
    [Label("已有新版", Tone.Paused)]
    Replaced,

    [Label("已失效", Tone.Paused)]
    Lapsed,

    /// <summary>Another file takes its place for every day.</summary>
    [Label("已更正", Tone.Paused)]
    Corrected,
}

/// <summary>The files of a rulebook as editions of their rules.</summary>
internal sealed class LawEditions(Rulebook book, DateOnly today)
{
    private readonly HashSet<string?> correctedPaths = [.. book.Rules.Select(rule => rule.Corrects)];
    private readonly ILookup<(string Kind, string Id), Rule> editions = book
        .Rules.OrderBy(rule => rule.InForceFrom)
        .ThenBy(rule => rule.Path, StringComparer.Ordinal)
        .ToLookup(rule => (rule.Kind, rule.Id));

    /// <summary>Its place among the files of its rule, from 1.</summary>
    public int NumberOf(Rule rule) => editions[(rule.Kind, rule.Id)].TakeWhile(each => each != rule).Count() + 1;

    public LawStanding StandingOf(Rule rule) =>
        correctedPaths.Contains(rule.Path) ? LawStanding.Corrected
        : rule.InForceFrom > today ? LawStanding.Coming
        : !rule.HoldsOn(today) ? LawStanding.Lapsed
        : !OwnLaw.IsUploaded(rule.Path) && book.Rules.Any(own => own.Kind == rule.Kind && own.Id == IRuleSheet.OnlyId && IsInEffect(own)) ? LawStanding.Replaced
        // A file of papers adds to those before it.
        : rule.Kind != "documents" && editions[(rule.Kind, rule.Id)].Any(later => later.InForceFrom > rule.InForceFrom && IsInEffect(later))
            ? LawStanding.Replaced
        : LawStanding.InForce;

    /// <summary>The files of a kind that are in force, oldest first.</summary>
    public IEnumerable<Rule> ListInForce(string kind) =>
        book.Rules.Where(rule => rule.Kind == kind && StandingOf(rule) == LawStanding.InForce).OrderBy(rule => rule.InForceFrom);

    private bool IsInEffect(Rule rule) => rule.HoldsOn(today) && !correctedPaths.Contains(rule.Path);
}
