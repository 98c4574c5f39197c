using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Incineration;
using Qingjian.Monitoring.Judging.Spans;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;

namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>Judges a past day twice, by the rules in force and with a draft added, from the same values, marks and reviews, gathered once. Both use the rules
/// of the draft's first day, so that only the draft makes the difference.</summary>
internal sealed class CompareDraft(MonitoringDb db, ISources sources, GatherHours gather, JudgeDays days, JudgeFurnace furnaces)
{
    private static readonly (string, string, string) NoLimitTexts = (
        "无适用限值",
        "现行规则对该因子没有适用的限值，不作判定。",
        "按草案，该因子没有适用的限值，不作判定。"
    );

    /// <summary>The result of judging an outlet and day by one rulebook.</summary>
    /// <param name="Law">Null where nothing of the outlet is judged by it.</param>
    /// <param name="Hours">Values by factor, with the marks as that rulebook applies them.</param>
    /// <param name="Furnace">The verdicts on the furnace; empty where the draft does not touch furnaces.</param>
    private sealed record Side(OutletLaw? Law, IReadOnlyDictionary<string, List<HourValue>> Hours, IReadOnlyList<Verdict> Furnace)
    {
        public Dictionary<(LimitPeriod Period, DateTime Start, string Factor), Brief> Briefs { get; } = BuildBriefs(Law, Hours, Furnace);

        private static Dictionary<(LimitPeriod, DateTime, string), Brief> BuildBriefs(
            OutletLaw? law,
            IReadOnlyDictionary<string, List<HourValue>> hours,
            IReadOnlyList<Verdict> furnace
        )
        {
            var briefs = law is null ? [] : JudgeOutlet.JudgeBriefly(law, hours);
            foreach (var verdict in furnace)
                briefs[(verdict.Period, verdict.Start, verdict.Pollutant)] = new(verdict.Outcome, verdict.Reason);
            return briefs;
        }
    }

    /// <summary>A day judged twice.</summary>
    /// <param name="Count">How many verdicts there are on the day.</param>
    /// <param name="Differing">Those that differ.</param>
    /// <param name="Was">Exceedances by the rules in force, from which the spans of days are judged.</param>
    /// <param name="Would">Exceedances with the draft.</param>
    /// <param name="Over">The outlets that exceeded on either side.</param>
    public sealed record DayComparison(
        int Count,
        List<DraftDifference> Differing,
        List<SpanExceedance> Was,
        List<SpanExceedance> Would,
        List<OutletDuties> Over
    );

    /// <summary>How many verdicts there are on the day, and those that differ.</summary>
    /// <param name="trial">Which draft, and whose outlets.</param>
    /// <param name="present">The rules in force.</param>
    /// <param name="drafted">Exceedances with the draft.</param>
    /// <param name="rulesOf">The draft's first day.</param>
    /// <param name="day">Beijing day of the data.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<DayComparison> CompareDay(DraftTrial trial, Rulebook present, Rulebook drafted, DateOnly rulesOf, DateOnly day, CancellationToken ct)
    {
        var prefix = DivisionScope.Prefix(trial.Division);
        var duties = (await sources.MonitoredDuties(day, ct)).Values.Where(duty => duty.Outlet.Division.StartsWith(prefix, StringComparison.Ordinal)).ToList();
        var outlets = duties.ConvertAll(duty => duty.Outlet.Id);
        // Only an incineration rule changes how marks are applied.
        var presentDigests = present.Rules.Select(rule => rule.Digest).ToHashSet();
        var changed = drafted.Rules.Where(rule => !presentDigests.Contains(rule.Digest)).ToList();
        var changesFurnaces = changed.Exists(rule => rule.Kind == "incineration");
        var presentDecisions = await days.LoadDecisions(outlets, day, present, rulesOf, ct);
        var draftDecisions = changesFurnaces ? await days.LoadDecisions(outlets, day, drafted, rulesOf, ct) : presentDecisions;
        var first = JudgedRow.SlotOf(LimitPeriod.Hour, day.ToDateTime(TimeOnly.MinValue));
        var rows = (await new JudgedRows(db).Read(LimitPeriod.Hour, outlets, first, first + 23, ct)).Values.ToLookup(row => row.OutletId);

        // A draft that concerns only spans leaves the verdict on every hour and day unchanged.
        var changesDays = !changed.TrueForAll(rule => CompareSpans.SpanRuleKinds.Contains(rule.Kind));
        var (compared, differing, wasOver, wouldOver) = (0, new List<DraftDifference>(), new List<SpanExceedance>(), new List<SpanExceedance>());
        foreach (var duty in duties)
        {
            var (presentSide, draftSide) = await JudgeBothSides(
                duty,
                present,
                drafted,
                rulesOf,
                rows[duty.Outlet.Id].ToDictionary(row => row.Start),
                presentDecisions(duty.Outlet.Id),
                draftDecisions(duty.Outlet.Id),
                changesFurnaces,
                ct
            );
            wasOver.AddRange(ListExceedances(presentSide, duty.Outlet));
            if (!changesDays)
                continue;
            wouldOver.AddRange(ListExceedances(draftSide, duty.Outlet));
            foreach (
                var key in presentSide.Briefs.Keys.Union(draftSide.Briefs.Keys).OrderBy(key => key.Start).ThenBy(key => key.Factor, StringComparer.Ordinal)
            )
            {
                compared++;
                var (before, after) = (FindBrief(presentSide.Briefs, key), FindBrief(draftSide.Briefs, key));
                if (before != after)
                    differing.Add(BuildDifference(trial.Id, duty.Outlet, BuildFullVerdict(presentSide, key), BuildFullVerdict(draftSide, key), drafted, day));
            }
        }
        var exceededOutlets = wasOver.Concat(wouldOver).Select(each => each.OutletId).ToHashSet();
        return new(compared, differing, wasOver, changesDays ? wouldOver : wasOver, duties.FindAll(duty => exceededOutlets.Contains(duty.Outlet.Id)));
    }

    private static IEnumerable<SpanExceedance> ListExceedances(Side side, SourceOutlet outlet)
    {
        foreach (var key in side.Briefs.Where(each => each.Value == new Brief(VerdictOutcome.Exceeded, "exceeded")).Select(each => each.Key))
            if (BuildFullVerdict(side, key) is { } verdict)
                yield return new(
                    outlet.EnterpriseId,
                    outlet.Id,
                    key.Period,
                    new(
                        $"{outlet.Code} {outlet.Name}",
                        key.Factor,
                        side.Law!.NameOf(key.Factor),
                        key.Start,
                        verdict.Multiple,
                        verdict.Value,
                        verdict.Unit,
                        verdict.ComputeDigest()
                    )
                );
    }

    private async Task<(Side Was, Side Would)> JudgeBothSides(
        OutletDuties duty,
        Rulebook present,
        Rulebook drafted,
        DateOnly rulesOf,
        Dictionary<DateTime, JudgedRow> storedRows,
        Decisions presentDecisions,
        Decisions draftDecisions,
        bool changesFurnaces,
        CancellationToken ct
    )
    {
        var (presentLaw, draftLaw) = (OutletLaw.Of(present, duty, rulesOf), OutletLaw.Of(drafted, duty, rulesOf));
        // A value comes out the same for both as long as the same rule says which flags and minutes count.
        var sameValidity = presentLaw is not null && draftLaw is not null && presentLaw.Rules.Validity.Rule.Digest == draftLaw.Rules.Validity.Rule.Digest;
        var values = sameValidity
            ? GatherValues(presentLaw! with { Factors = [.. presentLaw.Factors.UnionBy(draftLaw!.Factors, factor => factor.Code)] })
            : null;
        return (
            new(presentLaw, ValuesForSide(presentLaw, presentDecisions), await JudgeFurnaceOf(presentLaw, present)),
            new(draftLaw, ValuesForSide(draftLaw, draftDecisions), await JudgeFurnaceOf(draftLaw, drafted))
        );

        IReadOnlyDictionary<string, List<HourValue>> GatherValues(OutletLaw law) =>
            gather.GatherByFactor(law, 0, 24, presentDecisions, (factor, hour) => JudgeDays.FindValidMinutes(storedRows, factor, hour));

        IReadOnlyDictionary<string, List<HourValue>> ValuesForSide(OutletLaw? law, Decisions marks)
        {
            if (law is null)
                return new Dictionary<string, List<HourValue>>();
            var all = values ?? GatherValues(law);
            return law.Factors.ToDictionary(
                factor => factor.Code,
                factor =>
                    ReferenceEquals(marks, presentDecisions) || ReferenceEquals(marks.Marks, presentDecisions.Marks)
                        ? all[factor.Code]
                        : all[factor.Code].ConvertAll(hour => hour with { Marks = marks.Marks.ListHourMarks(hour.Pollutant, hour.Start) }),
                StringComparer.Ordinal
            );
        }

        async Task<IReadOnlyList<Verdict>> JudgeFurnaceOf(OutletLaw? law, Rulebook by) =>
            law is null || !changesFurnaces ? [] : await furnaces.JudgeDay(law, JudgeFurnace.FindRule(duty, by, rulesOf), ct);
    }

    private static Brief? FindBrief(Dictionary<(LimitPeriod, DateTime, string), Brief> briefs, (LimitPeriod, DateTime, string) key) =>
        briefs.TryGetValue(key, out var brief) ? brief : null;

    // The full verdict with its sentence is built only for results that are reported.
    private static Verdict? BuildFullVerdict(Side side, (LimitPeriod Period, DateTime Start, string Factor) key)
    {
        if (side.Law is not { } law || !side.Briefs.ContainsKey(key))
            return null;
        if (side.Furnace.FirstOrDefault(verdict => (verdict.Period, verdict.Start, verdict.Pollutant) == key) is { } furnace)
            return furnace;
        var hours = side.Hours.GetValueOrDefault(key.Factor) ?? [];
        return key.Period == LimitPeriod.Day
            ? Judge.Day(law.Duties.Outlet.Id, new DayValue(key.Factor, law.Duties.Day, hours), law.Rules)
            : Judge.Hour(law.Duties.Outlet.Id, hours.First(hour => hour.Start == key.Start), law.Rules);
    }

    private static DraftDifference BuildDifference(string trial, SourceOutlet outlet, Verdict? before, Verdict? after, Rulebook book, DateOnly day)
    {
        var code = (after ?? before)!.Pollutant;
        return BuildDifference(trial, outlet, DayFinding.NameOf(code) ?? book.FactorOn(code, day)?.Name ?? code, before, after, NoLimitTexts);
    }

    /// <summary>A difference in words.</summary>
    /// <param name="trial">The trial.</param>
    /// <param name="outlet">The outlet.</param>
    /// <param name="name">What is judged, Chinese.</param>
    /// <param name="before">By the rules in force; null for none.</param>
    /// <param name="after">With the draft; null for none.</param>
    /// <param name="none">The texts to use where there is no verdict: the word, and the sentence for each side.</param>
    internal static DraftDifference BuildDifference(
        string trial,
        SourceOutlet outlet,
        string name,
        Verdict? before,
        Verdict? after,
        (string Word, string Before, string After) none
    )
    {
        var either = (after ?? before)!;
        return new DraftDifference
        {
            TrialId = trial,
            EnterpriseId = outlet.EnterpriseId,
            EnterpriseName = outlet.EnterpriseName,
            Division = outlet.Division,
            OutletId = outlet.Id,
            OutletName = $"{outlet.Code} {outlet.Name}",
            FactorName = name,
            Period = either.Period,
            StartAt = BeijingTime.InstantOf(either.Start),
            Change = (before?.Outcome, after?.Outcome) switch
            {
                (not VerdictOutcome.Exceeded, VerdictOutcome.Exceeded) => "newly",
                (VerdictOutcome.Exceeded, not VerdictOutcome.Exceeded) => "no-longer",
                _ => "other",
            },
            Before = before is null ? none.Word : JudgedReason.Of(before).Word,
            After = after is null ? none.Word : JudgedReason.Of(after).Word,
            BeforeSentence = before?.Sentence ?? none.Before,
            AfterSentence = after?.Sentence ?? none.After,
        };
    }
}
