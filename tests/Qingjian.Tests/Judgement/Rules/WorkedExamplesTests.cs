using System.Globalization;
using System.Text.Json;
using Qingjian.Judgement;
using Qingjian.Judgement.Deadlines;
using Qingjian.Judgement.Discretion;
using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Rules;
using Qingjian.Judgement.Supervision;
using Qingjian.Tests.Cases.Discretion;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>Every law file brings worked examples; each runs here.</summary>
public class WorkedExamplesTests
{
    private static readonly IReadOnlyList<LawFile> Files = [.. LawFolder.Read(LawFolder.Shipped)];

    public static TheoryData<string, int> Examples()
    {
        var data = new TheoryData<string, int>();
        var corrected = Law.Book.Rules.Select(rule => rule.Corrects).ToHashSet();
        foreach (var file in Files.Where(file => !corrected.Contains(file.Path)))
        {
            using var json = JsonDocument.Parse(file.Bytes);
            for (var index = 0; index < json.RootElement.GetProperty("examples").GetArrayLength(); index++)
                data.Add(file.Path, index);
        }
        return data;
    }

    [Theory]
    [MemberData(nameof(Examples))]
    public void The_example_holds(string path, int index)
    {
        var file = Files.Single(each => each.Path == path);
        using var json = JsonDocument.Parse(file.Bytes);
        var root = json.RootElement;
        var example = root.GetProperty("examples")[index];
        switch (root.GetProperty("kind").GetString())
        {
            case "limits":
                Limits(root, example);
                break;
            case "noise-emission":
                var zone = Law.Book.NoiseStandards.Single(each => each.Rule.Path == path).Zones.Single(each => each.Name == Text(example, "zone"));
                (example.GetProperty("at_night").GetBoolean() ? zone.Night : zone.Daytime).ShouldBe(example.GetProperty("limit").GetInt32());
                break;
            case "deadlines":
                Deadlines(example);
                break;
            case "calendar":
                Calendar(root, example);
                break;
            case "provisional-calendar":
                Provisional(example);
                break;
            case "data-flags":
                var flags = Law.Book.FlagsOn(root.GetProperty("id").GetString()!, Law.Day)!.Flags;
                (flags.GetValueOrDefault(example.GetProperty("flag").GetString()!)?.ReadAs.ToString()).ShouldBe(example.GetProperty("read_as").GetString());
                break;
            case "validity":
                ValidityOf(root, example);
                break;
            case "factors":
                Law.Book.FactorOn(Text(example, "code"), Law.Day)!.Name.ShouldBe(Text(example, "name"));
                break;
            case "causes":
                Law.Book.Causes(Law.Day)
                    .ListInForce(DateOnly.Parse(Text(example, "act_day")))
                    .Where(cause => cause.Code == Text(example, "code"))
                    .Select(cause => cause.Regime)
                    .Distinct()
                    .ShouldBe(example.GetProperty("regimes").EnumerateArray().Select(each => each.GetString()!));
                break;
            case "documents":
                var paper = Law.Book.PapersOn(Law.Day).Single(each => each.Code == Text(example, "code"));
                paper.Served.ShouldBe(example.GetProperty("served").GetBoolean());
                paper.RequiredFields.ShouldContain(Text(example, "requires"));
                if (example.TryGetProperty("number", out var number))
                    paper.FormatNumber("演环", "611000", 2026, 1).ShouldBe(number.GetString());
                break;
            case "rulings":
                Law.Book.RulingsOn(Law.Day)!.Setting(Text(example, "code")).ShouldBe(Text(example, "setting"));
                break;
            case "discretion":
                Discretionary(root, example, index);
                break;
            case "leniency":
                WeighingPartTests.Example(example);
                break;
            case "supervision":
                LinkSilence
                    .Assess(
                        DateTimeOffset.UnixEpoch,
                        DateTimeOffset.UnixEpoch,
                        TimeSpan.FromSeconds(example.GetProperty("rtd_interval_seconds").GetInt32()),
                        Law.Book.SupervisionOn(Law.Day)!
                    )
                    .SilentAfter.TotalSeconds.ShouldBe(example.GetProperty("silent_after_seconds").GetInt32());
                break;
            case "triggers":
                SupervisionRuleTests.Pull(example);
                break;
            case "substitution":
                SubstituteAmountsTests.Example(example);
                break;
            case "transmission":
                TransmissionRateTests.Example(example);
                break;
            case "patterns":
                FindPatternsTests.Example(root, example);
                break;
            case "persistence":
                SpanVerdictTests.Persistence(root, example);
                break;
            case "totals":
                SpanVerdictTests.Total(example);
                break;
            case "control":
                OutOfControlPeriodTests.Example(Text(root, "medium"), DateOnly.Parse(Text(root, "in_force_from")), example);
                break;
            case "comparison":
                ComparisonTests.Example(root.GetProperty("medium").GetString()!, example);
                break;
            case "means":
                MeanOfTests.Example(root.GetProperty("medium").GetString()!, example);
                break;
            case "trend":
                TrendTests.Example(example);
                break;
            case "marks":
                MarkCatalogueTests.Example(Text(root, "id"), Text(root, "in_force_from"), example);
                break;
            case "mark-checks":
                MarkDoubtTests.Example(example);
                break;
            case "incineration":
                FurnaceTests.Example(root.GetProperty("id").GetString()!, example);
                break;
            case "cards":
                JudgeCardTests.Example(example);
                break;
            case "electricity":
                ControlTests.Example(example);
                break;
            case "sampling":
                SamplingTests.Example(example);
                break;
            case "hearing"
            or "clue-sources"
            or "task-steps"
            or "draw-ratios"
            or "calculators"
            or "complaint-rewards"
            or "crime-triggers"
            or "model-unit"
            or "source-entries"
            or "source-lists"
            or "credit-scoring"
            or "risk-scoring"
            or "pollution-warnings"
            or "forecast-evaluation"
            or "water-evaluation"
            or "equipment-standard"
            or "disclosure-items"
            or "clue-priority"
            or "air-index"
            or "air-limits"
            or "quality-evaluation"
            or "water-classes"
            or "noise-limits"
            or "groundwater-classes"
            or "soil-farmland"
            or "soil-building-land"
            or "ecology-classes"
            or "tracing"
            or "laboratory-control"
            or "monitoring-appraisal"
            or "file-review"
            or "station-review"
            or "cross-checks"
            or "checklist":
                break; // run by the tests of the rooms that read them
            default:
                throw new NotSupportedException($"{path}: no runner for this kind of example.");
        }
    }

    [Fact]
    public void Every_law_file_that_is_judged_by_brings_examples() => Files.ShouldAllBe(file => HasExamples(file));

    private static bool HasExamples(LawFile file)
    {
        using var json = JsonDocument.Parse(file.Bytes);
        // Nothing is judged by limits that are only for reading.
        if (
            json.RootElement.GetProperty("kind").GetString() == "limits"
            && json.RootElement.GetProperty("categories").EnumerateArray().All(each => each.GetProperty("limits").GetArrayLength() == 0)
        )
            return true;
        // The causes of a topic are held against the texts of the statutes instead.
        if (file.Path.StartsWith("causes/", StringComparison.Ordinal) && file.Path.Count(sign => sign == '/') > 1)
            return true;
        // Lists of codes, questions and papers compute nothing.
        if (
            json.RootElement.GetProperty("kind").GetString()
            is "clue-sources"
                or "plan-indicators"
                or "standard-changes"
                or "standard-scopes"
                or "grab-samples"
                or "trust"
                or "site-factors"
                or "department-tolerance"
                or "dust-days"
                or "field-work"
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
                or "measures"
                or "curb-grounds"
                or "seizure-grounds"
                or "summary-procedure"
                or "approval-items"
                or "recording-rules"
                or "violation-elements"
                or "finding-links"
                or "texts"
                or "duties"
                or "track-rules"
                or "case-archive"
                or "evaluation"
                or "case-sources"
                or "problem-steps"
                or "transfers"
                or "recorded-steps"
                or "emergency-steps"
                or "drinking-source-limits"
                or "responsibility-lists"
                or "task-steps"
                or "source-entries"
                or "source-lists"
                or "credit-scoring"
                or "risk-scoring"
                or "equipment-standard"
                or "station-standard"
                or "disclosure-items"
                or "showing-terms"
                or "credit-formats"
                or "upward-forms"
                or "yearly-report"
                or "enforcement-matters"
                or "checklist"
                or "question-banks"
                or "documents"
        )
            return true;
        return json.RootElement.GetProperty("examples").GetArrayLength() > 0;
    }

    private static void Limits(JsonElement root, JsonElement example)
    {
        var pollutant = Text(example, "pollutant");
        var day = new DateOnly(2026, 7, 1);
        var medium = Law.Book.FactorOn(pollutant, day)!.Medium;
        Law.Book.RulesOn(
                new LimitRequest(medium, [new(Text(root, root.TryGetProperty("supplements", out _) ? "supplements" : "id"), Text(example, "category"))]),
                day
            )
            .Try(out var rules, out _)
            .ShouldBeTrue();
        var value = decimal.Parse(Text(example, "value"), CultureInfo.InvariantCulture);
        var limit = rules.Limits.Limits.First(each => each.Pollutant == pollutant);
        if (limit.ManualOnly)
        {
            limit.Range.IsExceededBy(value).ShouldBe(Text(example, "outcome") == "exceeded");
            return;
        }
        var hours = Enumerable
            .Range(0, 24)
            .Select(clock => new HourValue(pollutant, day.ToDateTime(new TimeOnly(clock, 0)))
            {
                Avg = value,
                ZsAvg = limit.ReferenceOxygen is null ? null : value,
                Oxygen = limit.ReferenceOxygen,
                Unit = limit.Unit,
                ValidMinutes = 60,
            })
            .ToList();
        var verdict = Text(example, "period") == "day" ? Judge.Day("o", new DayValue(pollutant, day, hours), rules) : Judge.Hour("o", hours[0], rules);
        // The table's bound is what is tested: a policy bound warns and an incinerator's hour only calls for action.
        var passed = verdict.Outcome is VerdictOutcome.Exceeded || verdict.Reason is "ultra-low" or "incinerator-hour";
        passed.ShouldBe(Text(example, "outcome") == "exceeded", verdict.Sentence);
        if (example.TryGetProperty("multiple", out var multiple))
            verdict.Multiple.ShouldBe(decimal.Parse(multiple.GetString()!, CultureInfo.InvariantCulture));
    }

    private static void Deadlines(JsonElement example)
    {
        var key = Text(example, "key");
        var pauses = example
            .GetProperty("pauses")
            .EnumerateArray()
            .Select(pause => new PauseInterval(DateOnly.Parse(Text(pause, "from")), DateOnly.Parse(Text(pause, "to")), "monitoring"))
            .ToList();
        var answer = Law.Book.Deadlines.Compute(new DeadlineRequest(key, DateOnly.Parse(Text(example, "start"))) { Pauses = pauses });
        answer.ShouldBeOfType<DeadlineAnswer.Known>().Deadline.End.ShouldBe(DateOnly.Parse(Text(example, "last_day")));
    }

    private static void Calendar(JsonElement root, JsonElement example)
    {
        var first = new DateOnly(int.Parse(Text(root, "id"), CultureInfo.InvariantCulture), 1, 1);
        var days = Enumerable
            .Range(0, first.AddYears(1).DayNumber - first.DayNumber)
            .Select(offset => Law.Book.Calendar.FindDay(first.AddDays(offset))!.Value)
            .ToList();
        days.Count.ShouldBe(example.GetProperty("days").GetInt32());
        days.Count(day => !day.IsWorkday).ShouldBe(example.GetProperty("days_off").GetInt32());
    }

    private static void Provisional(JsonElement example)
    {
        var day = DateOnly.Parse(Text(example, "date"));
        var unannounced = Files.Where(file => file.Path != $"calendar/{day.Year}.json");
        var found = Rulebook.Load(unannounced).Book.WithProvisionalYears(day.Year, day.Year).Calendar.FindDay(day)!.Value;
        found.IsWorkday.ShouldBe(example.GetProperty("workday").GetBoolean());
        found.Provisional.ShouldBeTrue();
    }

    private static void ValidityOf(JsonElement root, JsonElement example)
    {
        var rules = Text(root, "medium") == "air" ? Law.Kiln() : Law.Sewage();
        if (example.TryGetProperty("valid_records", out var records))
        {
            var hour = new HourValue("a34013", Law.At(8))
            {
                ZsAvg = 10,
                Oxygen = 10,
                ValidMinutes = records.GetInt32() * example.GetProperty("minute_interval").GetInt32(),
            };
            (Judge.Hour("o", hour, rules).Validity == Validity.Valid).ShouldBe(example.GetProperty("valid").GetBoolean());
        }
        else if (example.TryGetProperty("valid_hours", out var hours))
            (hours.GetInt32() >= rules.Validity.HoursNeeded(24)).ShouldBe(example.GetProperty("valid").GetBoolean());
        else
        {
            var pairs = example
                .GetProperty("values")
                .EnumerateArray()
                .Zip(example.GetProperty("flows").EnumerateArray(), (value, flow) => (Number(value), Number(flow)));
            Conversion.Round(Conversion.FlowWeightedMean(pairs)!.Value, 4).ShouldBe(Number(example.GetProperty("mean")));
        }
    }

    private static void Discretionary(JsonElement root, JsonElement example, int index)
    {
        var firstDay = DateOnly.Parse(Text(root, "in_force_from"), CultureInfo.InvariantCulture);
        var table = Law.Book.Discretion(Text(root, "id"), firstDay > Law.Day ? firstDay : Law.Day)!;
        TableTrial.Run(table, table.Vectors[index]).Try(out var tried, out var refused).ShouldBeTrue(refused?.Message);
        tried.Final.Yuan.ShouldBe(example.GetProperty(example.TryGetProperty("final_fine", out _) ? "final_fine" : "base_fine").GetDecimal());
        if (!example.TryGetProperty("sum_percent", out _))
            return;
        var choices = example
            .GetProperty("choices")
            .EnumerateObject()
            .ToDictionary(each => each.Name, each => (IReadOnlyList<string>)[each.Value.GetString()!]);
        var adjustment = example.TryGetProperty("adjust", out var adjust)
            ? new Adjustment(AdjustmentKind.Lighter, adjust.GetProperty("percent_of_max").GetDecimal(), "主动消除危害后果")
            : null;
        Discretion.Suggest(table, choices, adjustment).Try(out var result, out var why).ShouldBeTrue(why?.Message);
        table.Start.ShouldBe(example.GetProperty("start_percent").GetDecimal());
        result.SumPercent.ShouldBe(example.GetProperty("sum_percent").GetDecimal());
        result.Base.Yuan.ShouldBe(example.GetProperty("base_fine").GetDecimal());
        if (example.TryGetProperty("final_fine", out var final))
            result.Final.Yuan.ShouldBe(final.GetDecimal());
    }

    private static string Text(JsonElement element, string name) => element.GetProperty(name).GetString()!;

    private static decimal Number(JsonElement element) => decimal.Parse(element.GetString()!, CultureInfo.InvariantCulture);
}
