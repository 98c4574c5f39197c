using System.Security.Cryptography;
using System.Text.Json;
using Qingjian.Judgement.Cards;
using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Checks;
using Qingjian.Judgement.Deadlines;
using Qingjian.Judgement.Discretion;
using Qingjian.Judgement.Electricity;
using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Forms;
using Qingjian.Judgement.Hearing;
using Qingjian.Judgement.Incineration;
using Qingjian.Judgement.Instruments;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Marks;
using Qingjian.Judgement.Means;
using Qingjian.Judgement.Measurements;
using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Rules;
using Qingjian.Judgement.Sampling;
using Qingjian.Judgement.Spans;
using Qingjian.Judgement.Substitution;
using Qingjian.Judgement.Supervision;
using Qingjian.Judgement.Transmission;

namespace Qingjian.Judgement;

/// <summary>The result of loading: the book of all valid files, and the faults of the others by file and field.</summary>
/// <param name="Book">Rules of the sound files; a faulty file is left out as a whole.</param>
/// <param name="Faults">One refusal for each faulty field. A program that starts with faults would judge with rules missing and not know it: refuse to
/// start.</param>
public sealed record RulebookLoading(Rulebook Book, IReadOnlyList<Refusal> Faults)
{
    internal static RulebookLoading Load(IEnumerable<LawFile> files)
    {
        var shelves = new RuleShelves();
        var faults = new List<Refusal>();
        var parsedFiles = new List<(Rule Rule, Action Keep)>();
        var sorted = files.OrderBy(file => file.Path, StringComparer.Ordinal).ToList();
        shelves.Checks.AddRange(LawCheck.ReadAll(sorted));
        foreach (var file in sorted)
        {
            var fileFaults = new List<Refusal>();
            if (Read(file, shelves, fileFaults) is { } parsed && fileFaults.Count == 0)
            {
                shelves.All.Add(parsed.Rule);
                parsedFiles.Add(parsed);
            }
            else if (StrayCharacter.DescribeFirst(file.Bytes.Span) is { } stray)
                fileFaults.Insert(0, Refusal.OfField("law-file", "", $"规则文件 {file.Path} {stray}"));
            faults.AddRange(fileFaults);
        }
        // A corrected file can still be found by its digest for old verdicts, but is not used for new ones.
        var corrected = parsedFiles.Select(each => each.Rule.Corrects).OfType<string>().ToHashSet(StringComparer.Ordinal);
        foreach (var (_, keep) in parsedFiles.Where(each => !corrected.Contains(each.Rule.Path)))
            keep();
        foreach (var (id, supplement) in shelves.Supplements)
            for (var at = 0; at < shelves.Limits.Count; at++)
                if (shelves.Limits[at].Rule.Id == id)
                    shelves.Limits[at] = shelves.Limits[at].AddSupplement(supplement);
        foreach (var rulingSupplement in shelves.RulingSupplements)
            if (shelves.Rulings.FindIndex(each => each.Rule.Path == rulingSupplement.Rule.Supplements) is >= 0 and var place)
                shelves.Rulings[place] = shelves.Rulings[place].ApplySupplement(rulingSupplement);
        OwnSettings.ApplyTunings(shelves.Patterns);
        LeaveOutUnmeasurable(shelves, faults);
        return new(new Rulebook(shelves), faults);
    }

    // Factors are defined in other files, so checklists are validated against them after all files are read.
    private static void LeaveOutUnmeasurable(RuleShelves shelves, List<Refusal> faults)
    {
        var factors = shelves.Factors.OrderByDescending(each => each.Rule.InForceFrom).SelectMany(each => each.Factors).ToList();
        foreach (var (rule, form) in shelves.Checklists.ToList())
        foreach (var (at, question) in form.Items.Index())
            if (question.ValidateFactor(code => factors.Find(factor => factor.Code == code)) is { } flaw)
            {
                faults.Add(Refusal.OfField("law-file", $"items[{at}].factor", $"规则文件 {rule.Path} 的 items[{at}].factor：{flaw}"));
                shelves.Checklists.Remove((rule, form));
                shelves.All.Remove(rule);
            }
    }

    private static (Rule Rule, Action Keep)? Read(LawFile file, RuleShelves shelves, List<Refusal> faults)
    {
        JsonDocument document;
        try
        {
            document = JsonDocument.Parse(file.Bytes);
        }
        catch (JsonException fault)
        {
            faults.Add(Refusal.OfField("law-file", "", $"规则文件 {file.Path} 不是有效的JSON（第{fault.LineNumber + 1}行）"));
            return null;
        }
        using (document)
        {
            var node = new LawNode(document.RootElement, file.Path, "", faults);
            var rule = new Rule(
                node.Text("kind"),
                node.Text("id"),
                node.Text("title"),
                node.Text("issuer"),
                node.Text("document"),
                node.Text("clause"),
                node.Day("in_force_from"),
                node.DayOr("in_force_until"),
                node.Trust(),
                node.Text("origin"),
                node.TextOr("note"),
                file.Path,
                Convert.ToHexStringLower(SHA256.HashData(file.Bytes.Span))
            )
            {
                Corrects = node.TextOr("corrects"),
                Setting = node.TextOr("trust") == LawCheck.Setting,
                Supplements = node.TextOr("kind") == "rulings" ? node.TextOr("supplements") : null,
            };
            rule = shelves.Checks.Aggregate(rule, (head, check) => check.ApplyTo(head));
            if (rule.InForceUntil < rule.InForceFrom)
                node.AddFault("in_force_until", "早于in_force_from");
            if (shelves.All.FirstOrDefault(other => AreDuplicates(rule, other) && shelves.All.All(each => each.Corrects != other.Path)) is { } twin)
                node.AddFault("in_force_from", $"与{twin.Path}是同一规则的同一施行日期");
            node.Items("examples");
            return (rule, ReadBody(node, rule, shelves));
        }
    }

    private static bool AreDuplicates(Rule one, Rule other) =>
        one.Kind == other.Kind
        && one.Id == other.Id
        && one.InForceFrom == other.InForceFrom
        && one.Corrects != other.Path
        && other.Corrects != one.Path
        && OwnSettings.IsTuning(one) == OwnSettings.IsTuning(other);

    // Reads the whole body, so that every fault is noted, and returns the action that adds it to its list.
    private static Action ReadBody(LawNode node, Rule rule, RuleShelves shelves)
    {
        switch (rule.Kind)
        {
            // The phone's calculator reads the same two tables. A table of limits without the conditions of measuring serves only the calculator.
            case "noise-emission":
            case "calculators" when rule.Id == "noise-limits" && node.Has("wind_below"):
            {
                var read = NoiseStandard.Read(node, rule);
                return () => shelves.NoiseStandards.Add(read);
            }
            case "calculators" when rule.Id == "noise-correction":
            {
                var read = BackgroundCorrection.Read(node, rule);
                return () => shelves.BackgroundCorrections.Add(read);
            }
            case "grab-samples":
            {
                var read = GrabSampleRule.Read(node);
                return () => shelves.GrabSamples.Add((rule, read));
            }
            // These files are read by the modules that use them; here only their headers and digests are stored.
            case "clue-sources"
            or "plan-indicators"
            or "air-index"
            or "air-limits"
            or "quality-evaluation"
            or "water-classes"
            or "site-factors"
            or "noise-limits"
            or "groundwater-classes"
            or "soil-farmland"
            or "soil-building-land"
            or "ecology-classes"
            or "department-tolerance"
            or "station-review"
            or "dust-days"
            or "tracing"
            or "clue-priority"
            or "enforcement-matters"
            or "task-steps"
            or "pollution-warnings"
            or "forecast-evaluation"
            or "water-evaluation"
            or "source-entries"
            or "source-lists"
            or "credit-scoring"
            or "risk-scoring"
            or "equipment-standard"
            or "station-standard"
            or "laboratory-control"
            or "monitoring-appraisal"
            or "disclosure-items"
            or "showing-terms"
            or "credit-formats"
            or "upward-forms"
            or "yearly-report"
            or "cross-checks"
            or "field-work"
            or "draw-ratios"
            or "visit-caps"
            or "permit-duties"
            or "permit-classes"
            or "permit-checks"
            or "targeting"
            or "issuing-powers"
            or "post-training"
            or "uniforms"
            or "talent-goals"
            or "heads"
            or "model-unit"
            or "measures"
            or "seizure-grounds"
            or "summary-procedure"
            or "approval-items"
            or "recording-rules"
            or "file-review"
            or "curb-grounds"
            or "violation-elements"
            or "finding-links"
            or "texts"
            or "duties"
            or "calculators"
            or "track-rules"
            or "case-archive"
            or "evaluation"
            or "case-sources"
            or "complaint-rewards"
            or "problem-steps"
            or "transfers"
            or "recorded-steps"
            or "crime-triggers"
            or "emergency-steps"
            or "drinking-source-limits"
            or "question-banks"
            or "responsibility-lists":
                return () => { };
            case "checklist":
            {
                var read = FormDefinition.Read(node, rule);
                return () => shelves.Checklists.Add((rule, read));
            }
            case "limits":
            {
                var read = LimitStandard.Read(node, rule);
                return node.TextOr("supplements") is { } standard ? () => shelves.Supplements.Add((standard, read)) : () => shelves.Limits.Add(read);
            }
            case "standard-changes":
            {
                var read = StandardChange.Read(node);
                return () => shelves.StandardChanges.Add((rule, read));
            }
            case "standard-scopes":
            {
                var read = StandardScope.Read(node);
                return () => shelves.StandardScopes.Add((rule, read));
            }
            case "factors":
            {
                var read = Factor.Read(node);
                return () => shelves.Factors.Add((rule, read));
            }
            case "validity":
            {
                var read = ValidityRule.Read(node, rule);
                return () => shelves.Validity.Add(read);
            }
            case "data-flags":
            {
                var read = FlagTable.Read(node, rule);
                return () => shelves.Flags.Add(read);
            }
            case "rulings":
            {
                var read = Rulings.Read(node, rule);
                return () => (rule.Supplements is null ? shelves.Rulings : shelves.RulingSupplements).Add(read);
            }
            case "trust":
                LawCheck.Read(node);
                return () => { };
            case "calendar":
            {
                var read = CalendarYear.Read(node, rule);
                return () => shelves.Years.Add(read);
            }
            case "provisional-calendar":
            {
                var read = ProvisionalCalendar.Read(node, rule);
                return () => shelves.Provisional.Add(read);
            }
            case "deadlines":
            {
                var read = DeadlineTable.Read(node, rule);
                return () => shelves.Deadlines.Add(read);
            }
            case "supervision":
            {
                var read = SupervisionRule.Read(node, rule);
                return () => shelves.Supervision.Add(read);
            }
            case "triggers":
            {
                var read = TriggerRule.Read(node, rule);
                return () => shelves.Triggers.Add(read);
            }
            case "causes":
            {
                var read = CauseFile.Read(node, rule);
                shelves.CauseEditions.Add(read);
                return () => shelves.Causes.Add(read);
            }
            case "documents":
            {
                var read = PaperCatalogue.Read(node, rule);
                return () => shelves.Papers.Add(read);
            }
            case "hearing":
            {
                var read = HearingThresholds.Read(node, rule);
                return () => shelves.Hearing.Add(read);
            }
            case "discretion":
            {
                var read = DiscretionTable.Read(node, rule);
                return () => shelves.Discretion.Add(read);
            }
            case "leniency":
            {
                var read = LeniencyList.Read(node, rule);
                return () => shelves.Leniency.Add(read);
            }
            case "substitution":
            {
                var read = SubstitutionRule.Read(node, rule);
                return () => shelves.Substitution.Add(read);
            }
            case "transmission":
            {
                var read = TransmissionRule.Read(node, rule);
                return () => shelves.Transmission.Add(read);
            }
            case "incineration":
            {
                var read = IncinerationRule.Read(node, rule);
                return () => shelves.Incineration.Add(read);
            }
            case "marks":
            {
                var read = MarkCatalogue.Read(node, rule);
                return () => shelves.Marks.Add(read);
            }
            case "mark-checks":
            {
                var read = Marks.MarkChecks.Read(node, rule);
                return () => shelves.MarkChecks.Add(read);
            }
            case "patterns":
            {
                var read = PatternRule.Read(node, rule);
                return () => shelves.Patterns.Add(read);
            }
            case "cards":
            {
                var read = CardRule.Read(node, rule);
                return () => shelves.Cards.Add(read);
            }
            case "electricity":
            {
                var read = ElectricityRule.Read(node, rule);
                return () => shelves.Electricity.Add(read);
            }
            case "sampling":
            {
                var read = SamplingRule.Read(node, rule);
                return () => shelves.Sampling.Add(read);
            }
            case "persistence":
            {
                var read = PersistenceRow.Read(node, rule);
                return () => shelves.Persistence.Add((rule, read));
            }
            case "totals":
            {
                var read = TotalRule.Read(node, rule);
                return () => shelves.Totals.Add(read);
            }
            case "control":
            {
                var read = InstrumentRule.Read(node, rule);
                return () => shelves.Instruments.Add(read);
            }
            case "comparison":
            {
                var read = ComparisonRule.Read(node, rule);
                return () => shelves.Comparisons.Add(read);
            }
            case "means":
            {
                var read = MeanRule.Read(node, rule);
                return () => shelves.Means.Add(read);
            }
            case "trend":
            {
                var read = TrendRule.Read(node, rule);
                return () => shelves.Trends.Add(read);
            }
            default:
                node.AddFault("kind", $"没有“{rule.Kind}”该规则文件");
                return () => { };
        }
    }
}

internal sealed class RuleShelves
{
    internal List<Rule> All { get; } = [];
    internal List<LimitStandard> Limits { get; } = [];
    internal List<(string Standard, LimitStandard File)> Supplements { get; } = [];
    internal List<(Rule Rule, IReadOnlyList<StandardChange> Changes)> StandardChanges { get; } = [];
    internal List<(Rule Rule, IReadOnlyList<StandardScope> Scopes)> StandardScopes { get; } = [];
    internal List<(Rule Rule, IReadOnlyList<Factor> Factors)> Factors { get; } = [];
    internal List<ValidityRule> Validity { get; } = [];
    internal List<FlagTable> Flags { get; } = [];
    internal List<Rulings> Rulings { get; } = [];
    internal List<Rulings> RulingSupplements { get; } = [];
    internal List<LawCheck> Checks { get; } = [];
    internal List<CalendarYear> Years { get; } = [];
    internal List<ProvisionalCalendar> Provisional { get; } = [];
    internal List<DeadlineTable> Deadlines { get; } = [];
    internal List<SupervisionRule> Supervision { get; } = [];
    internal List<TriggerRule> Triggers { get; } = [];
    internal List<CauseFile> Causes { get; } = [];

    /// <summary>All cause files, including those that have been corrected.</summary>
    internal List<CauseFile> CauseEditions { get; } = [];
    internal List<PaperCatalogue> Papers { get; } = [];
    internal List<(Rule Rule, FormDefinition Form)> Checklists { get; } = [];
    internal List<DiscretionTable> Discretion { get; } = [];
    internal List<LeniencyList> Leniency { get; } = [];
    internal List<HearingThresholds> Hearing { get; } = [];
    internal List<SubstitutionRule> Substitution { get; } = [];
    internal List<TransmissionRule> Transmission { get; } = [];
    internal List<PatternRule> Patterns { get; } = [];
    internal List<TrendRule> Trends { get; } = [];
    internal List<IncinerationRule> Incineration { get; } = [];
    internal List<MarkCatalogue> Marks { get; } = [];
    internal List<MarkChecks> MarkChecks { get; } = [];
    internal List<CardRule> Cards { get; } = [];
    internal List<ElectricityRule> Electricity { get; } = [];
    internal List<SamplingRule> Sampling { get; } = [];
    internal List<(Rule Rule, IReadOnlyList<PersistenceRow> Rows)> Persistence { get; } = [];
    internal List<TotalRule> Totals { get; } = [];
    internal List<MeanRule> Means { get; } = [];
    internal List<InstrumentRule> Instruments { get; } = [];
    internal List<ComparisonRule> Comparisons { get; } = [];
    internal List<NoiseStandard> NoiseStandards { get; } = [];
    internal List<BackgroundCorrection> BackgroundCorrections { get; } = [];
    internal List<(Rule Rule, IReadOnlyList<GrabSampleRule> Entries)> GrabSamples { get; } = [];
}
