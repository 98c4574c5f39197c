using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Measurements;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement.Measurements;

public sealed class JudgeMeasurementTests
{
    private const string Chromium = "w20116",
        Demand = "w01018",
        Ammonia = "w21003",
        Acidity = "w01001",
        Dust = "a34013";

    private static readonly DateOnly Day = new(2027, 1, 5);
    private static readonly LimitRequest Plating = new(Medium.Water, [new("GB 21900-2008", "电镀(新建)")]);
    private static readonly LimitRequest Sewage = new(Medium.Water, [new("GB 18918-2002", "城镇污水处理厂-一级A")]);
    private static readonly LimitRequest Kiln = new(Medium.Air, [new("GB 4915-2013", "水泥窑及窑尾余热利用系统")]);
    private static readonly NoiseConditions Valid = new("GB 12348-2008", "2类", Background: 45, CalibratedBefore: 93.8m, CalibratedAfter: 94.0m, WindSpeed: 2);

    [Theory]
    [InlineData(Chromium, "3.40", "mg/L", MeasurementOutcome.Exceeded, "2.4")]
    [InlineData(Chromium, "1.0", "mg/L", MeasurementOutcome.Compliant, null)]
    [InlineData(Chromium, "1200", "ug/L", MeasurementOutcome.Exceeded, "0.2")]
    [InlineData(Chromium, "900", "ug/L", MeasurementOutcome.Compliant, null)]
    [InlineData(Chromium, "3", "mg/m3", MeasurementOutcome.Undecided, null)]
    [InlineData(Chromium, "0.03L", "mg/L", MeasurementOutcome.Compliant, null)]
    [InlineData(Chromium, "ND", "mg/L", MeasurementOutcome.Compliant, null)]
    [InlineData(Chromium, "2L", "mg/L", MeasurementOutcome.Undecided, null)]
    [InlineData(Chromium, ">5", "mg/L", MeasurementOutcome.Exceeded, "4")]
    [InlineData(Chromium, ">0.5", "mg/L", MeasurementOutcome.Undecided, null)]
    [InlineData(Acidity, "5.9", "", MeasurementOutcome.Exceeded, null)]
    [InlineData(Acidity, "6", "", MeasurementOutcome.Compliant, null)]
    [InlineData(Acidity, "9.1", "", MeasurementOutcome.Exceeded, null)]
    [InlineData("其他:某物", "1", "mg/L", MeasurementOutcome.NoLimit, null)]
    public void A_result_is_compared_in_the_unit_of_its_limit(string factor, string value, string unit, MeasurementOutcome outcome, string? multiple)
    {
        var verdict = Judge(Plating, Sample(factor, value, unit));
        (verdict.Outcome, verdict.Multiple?.ToString(CultureInfo.InvariantCulture)).ShouldBe((outcome, multiple), verdict.Explanation);
    }

    [Fact]
    public void An_instrument_without_a_valid_calibration_proves_no_exceedance()
    {
        Judge(Plating, Sample(Acidity, "3", "")).Proof.ShouldBe(SamplingProof.Sufficient);
        var verdict = Judge(Plating, Sample(Acidity, "3", "") with { InstrumentFault = "仪器检定已到期" });
        (verdict.Outcome, verdict.Proof).ShouldBe((MeasurementOutcome.Exceeded, SamplingProof.Insufficient));
        verdict.ProofNote.ShouldBe("仪器检定已到期，不能据此认定超标。");
    }

    [Fact]
    public void The_limit_of_the_report_is_compared_and_never_decides()
    {
        var verdict = Judge(Sewage, Sample(Demand, "88") with { ReportedLimit = new(Lower: null, 100, ""), ReportedExceeded = false });
        (verdict.Outcome, verdict.Limit!.Text, verdict.Limit.Document).ShouldBe((MeasurementOutcome.Exceeded, "50", "GB 18918-2002"));
        verdict.ReportDiffers.ShouldNotBeNull().ShouldStartWith("报告所列的限值是100，报告的结论是达标");
        Judge(Sewage, Sample(Demand, "88") with { ReportedLimit = new(Lower: null, 50.0m, ""), ReportedExceeded = true }).ReportDiffers.ShouldBeNull();
        Judge(new(Medium.Water, []), Sample(Demand, "88") with { ReportedLimit = new(Lower: null, 50, "") }).Outcome.ShouldBe(MeasurementOutcome.NoLimit);
    }

    [Theory]
    [InlineData("60", -30, "排污许可证 P1", "60")]
    [InlineData("100", -30, "GB 21900-2008", "80")]
    [InlineData("60", 1, "GB 21900-2008", "80")]
    public void The_stricter_of_permit_and_standard_on_the_day_of_sampling_decides(string permitted, int beginsInDays, string document, string limit)
    {
        var place = Plating with { Permit = [new("P1", Demand, LimitPeriod.Day, permitted, "mg/L", Day.AddDays(beginsInDays), Until: null)] };
        var verdict = Judge(place, Sample(Demand, "90"));
        (verdict.Limit!.Document, verdict.Limit.Text, verdict.Proof).ShouldBe((document, limit, SamplingProof.Sufficient));
        verdict.ProofNote.ShouldNotBeNull().ShouldStartWith("GB 21900-2008");
    }

    [Fact]
    public void A_commitment_is_no_limit_and_a_permit_alone_leaves_the_way_of_sampling_open()
    {
        var permit = new PermitLimit("P1", Demand, LimitPeriod.Day, "60", "mg/L", Day, Until: null);
        Judge(new(Medium.Water, []) { Permit = [permit] }, Sample(Demand, "90")).Proof.ShouldBe(SamplingProof.Unknown);
        var promised = new LimitRequest(Medium.Water, []) { Permit = [permit with { Authority = LimitAuthority.Policy }] };
        Judge(promised, Sample(Demand, "90")).Outcome.ShouldBe(MeasurementOutcome.NoLimit);
    }

    [Fact]
    public void Where_the_standard_demands_a_daily_mean_one_grab_sample_proves_nothing_and_the_samples_of_the_day_are_averaged()
    {
        var high = Sample(Demand, "88");
        Judge(Sewage, high).Proof.ShouldBe(SamplingProof.Insufficient);
        Judge(Sewage, high with { Mode = SamplingMode.DailyMean }).Proof.ShouldBe(SamplingProof.Sufficient);
        var mean = Judge(Sewage, high, Sample(Demand, "30", minutes: 120), Sample(Demand, "4L", minutes: 240), Sample(Ammonia, "900"));
        (mean.Outcome, mean.Compared, mean.Samples).ShouldBe((MeasurementOutcome.Compliant, 40m, 3));
        // A standard that accepts a grab sample is not excused by the other samples of the day.
        Judge(Plating, high, Sample(Demand, "30", minutes: 120)).Outcome.ShouldBe(MeasurementOutcome.Exceeded);
    }

    [Fact]
    public void An_hourly_mean_takes_the_samples_of_its_own_hour()
    {
        var standard = Law.Book.StandardsOn(Day).Single(each => each.Rule.Id == "GB 16297-1996");
        var category = standard.Categories.First(each => !each.IsShared && each.Pollutants.Contains(Dust));
        var place = new LimitRequest(Medium.Air, [new(standard.Rule.Id, category.Name)]);
        MeasuredSample[] samples = [.. new[] { 0, 15, 30, 45, 200 }.Select(minutes => Sample(Dust, $"{1000 + minutes}", "mg/m3", minutes))];
        var first = Judge(place, samples[0], samples[1..]);
        (first.Compared, first.Samples, first.Proof).ShouldBe((1022.5m, 4, SamplingProof.Sufficient));
        var late = Judge(place, samples[4], samples[..4]);
        (late.Samples, late.Proof).ShouldBe((1, SamplingProof.Insufficient));
        Judge(place, samples[0], samples[0], samples[0], samples[0]).Proof.ShouldBe(SamplingProof.Insufficient, "parallel samples are one sampling");
    }

    [Fact]
    public void A_limit_at_a_reference_oxygen_needs_the_converted_concentration()
    {
        var dust = Sample(Dust, "20", "mg/m3");
        Judge(Kiln, dust).Outcome.ShouldBe(MeasurementOutcome.Undecided);
        var computed = Judge(Kiln, dust with { Oxygen = 15.5m });
        (computed.Outcome, computed.Compared).ShouldBe((MeasurementOutcome.Exceeded, 40m));
        Judge(Kiln, Sample(Dust, "35", "mg/m3") with { Converted = new(28, "", Bound.Exact) }).Outcome.ShouldBe(MeasurementOutcome.Compliant);
    }

    [Theory]
    [InlineData("7", null, MeasurementOutcome.Undecided)]
    [InlineData("7", "10", MeasurementOutcome.Compliant)]
    [InlineData("7", "15", MeasurementOutcome.Exceeded)]
    [InlineData("9", null, MeasurementOutcome.Exceeded)]
    public void The_limit_for_cold_water_follows_the_measured_temperature(string ammonia, string? celsius, MeasurementOutcome outcome) =>
        Judge(Sewage, Sample(Ammonia, ammonia), celsius is null ? [] : [Sample("w01010", celsius, "℃")]).Outcome.ShouldBe(outcome);

    [Fact]
    public void The_temperature_nearest_in_time_counts_and_twelve_degrees_are_cold() =>
        Judge(Sewage, Sample(Ammonia, "7"), Sample("w01010", "12", "℃", 10), Sample("w01010", "18", "℃", 300)).Outcome.ShouldBe(MeasurementOutcome.Compliant);

    [Fact]
    public void A_mean_of_undetected_results_is_undetected_and_one_with_a_result_above_the_range_is_a_lower_bound()
    {
        var undetected = Judge(Sewage, Sample(Demand, "4L"), Sample(Demand, "60L", minutes: 120));
        undetected.Outcome.ShouldBe(MeasurementOutcome.Undecided, "the higher detection limit is above the limit");
        Judge(Sewage, Sample(Demand, ">40"), Sample(Demand, "20", minutes: 120)).Outcome.ShouldBe(MeasurementOutcome.Undecided);
        Judge(Sewage, Sample(Demand, "ND"), Sample(Demand, "20", minutes: 120)).Compared.ShouldBe(10);
        Judge(Sewage, Sample(Demand, "4L")).Compared.ShouldBeNull();
    }

    [Fact]
    public void The_multiple_and_the_limit_of_the_report_are_taken_in_the_unit_of_the_limit()
    {
        var verdict = Judge(Plating, Sample(Demand, "100000", "ug/L") with { ReportedLimit = new(Lower: null, 80_000, "") });
        (verdict.Multiple, verdict.ReportDiffers).ShouldBe((0.25m, null));
        Judge(Plating, Sample(Acidity, "7", "") with { InstrumentFault = "仪器检定已到期" }).ProofNote.ShouldBeNull();
    }

    [Fact]
    public void A_limit_of_nought_is_kept_by_what_is_not_detected()
    {
        var place = new LimitRequest(Medium.Water, []) { Permit = [new("P1", Chromium, LimitPeriod.Instant, "0", "mg/L", Day, Until: null)] };
        Judge(place, Sample(Chromium, "0.03L")).Outcome.ShouldBe(MeasurementOutcome.Compliant);
        var found = Judge(place, Sample(Chromium, "0.03"));
        (found.Outcome, found.Proof).ShouldBe((MeasurementOutcome.Exceeded, SamplingProof.Sufficient));
    }

    // The permit allows 100 mg/m³ in an hour and 50 in a day.
    [Theory]
    [InlineData(SamplingMode.HourlyMean, "60", MeasurementOutcome.Compliant, "100")]
    [InlineData(SamplingMode.HourlyMean, "120", MeasurementOutcome.Exceeded, "100")]
    [InlineData(SamplingMode.DailyMean, "60", MeasurementOutcome.Exceeded, "50")]
    [InlineData(SamplingMode.DailyMean, "120", MeasurementOutcome.Exceeded, "50")]
    public void A_mean_is_held_against_the_limit_of_its_own_period_and_never_of_a_longer_one(
        SamplingMode mode,
        string value,
        MeasurementOutcome outcome,
        string limit
    )
    {
        var hour = new PermitLimit("P1", Dust, LimitPeriod.Hour, "100", "mg/m3", Day, Until: null);
        var place = new LimitRequest(Medium.Air, []) { Permit = [hour, hour with { Period = LimitPeriod.Day, Limit = "50" }] };
        var verdict = Judge(place, Sample(Dust, value, "mg/m3") with { Mode = mode });
        (verdict.Outcome, verdict.Limit!.Text).ShouldBe((outcome, limit));
        if (outcome == MeasurementOutcome.Exceeded)
            verdict.Proof.ShouldBe(SamplingProof.Sufficient);
    }

    [Theory]
    [InlineData(5, 59, "50")]
    [InlineData(6, 0, "60")]
    [InlineData(21, 59, "60")]
    [InlineData(22, 0, "50")]
    public void The_hour_decides_between_the_limits_of_day_and_night(int hour, int minute, string limit) =>
        JudgeNoise("58", Valid, hour, minute).Limit!.Text.ShouldBe(limit);

    [Fact]
    public void Noise_exceeds_only_under_valid_conditions()
    {
        var verdict = JudgeNoise("68.4", Valid with { Background = 60 });
        (verdict.Outcome, verdict.Compared, verdict.Limit!.Source).ShouldBe((MeasurementOutcome.Exceeded, 67m, "GB 12348-2008 2类 夜间"));
        JudgeNoise("68.4", Valid with { CalibratedAfter = 94.3m }).Outcome.ShouldBe(MeasurementOutcome.Exceeded);
        (NoiseConditions Conditions, string Why)[] invalid =
        [
            (Valid with { Precipitation = true }, "雨雪"),
            (Valid with { WindSpeed = 5 }, "风速不低于"),
            (Valid with { WindSpeed = null }, "没有记录风速"),
            (Valid with { CalibratedAfter = 94.4m }, "校准值相差"),
            (Valid with { CalibratedBefore = null }, "没有记录测量前后的校准值"),
            (Valid with { Background = null }, "背景噪声"),
        ];
        foreach (var (conditions, why) in invalid)
        {
            JudgeNoise("68.4", conditions).Outcome.ShouldBe(MeasurementOutcome.Undecided, why);
            JudgeNoise("68.4", conditions).Explanation.ShouldContain(why);
        }
        JudgeNoise("68.4", Valid with { Zone = null }).Outcome.ShouldBe(MeasurementOutcome.NoLimit);
        JudgeNoise("68.4", Valid with { Standard = "GB 12523-2011" }).Outcome.ShouldBe(MeasurementOutcome.NoLimit, "that standard has ended");
    }

    // The phone's calculator, which works offline, is tested with the same examples.
    [Fact]
    public void The_background_correction_gives_the_examples_of_its_law_file()
    {
        var rule = Law.Book.FindBackgroundCorrection(Day)!.Rule;
        using var file = JsonDocument.Parse(File.ReadAllBytes(Path.Combine(HostFixture.Repository, "law", rule.Path)));
        var examples = file.RootElement.GetProperty("examples").EnumerateArray().ToList();
        examples.ShouldNotBeEmpty();
        foreach (var example in examples)
        {
            decimal? background = example.Text("background") is { Length: > 0 } text ? decimal.Parse(text, CultureInfo.InvariantCulture) : null;
            var verdict = JudgeNoise(example.Text("measured"), Valid with { Background = background }, hour: 10);
            $"{verdict.Limit!.Text} {NameOutcome(verdict)} {verdict.Compared}".ShouldBe(
                $"{example.GetProperty("limit")} {example.Text("outcome")} {example.GetProperty("level")}",
                example.Text("say")
            );
        }
    }

    // The phone is tested with the same examples.
    [Fact]
    public void Hours_conditions_and_night_peaks_are_judged_as_on_the_phone()
    {
        var file = JsonNode.Parse(File.ReadAllBytes(Path.Combine(HostFixture.Repository, "web/src/field/law/noiseReading.examples.json")))!;
        file["examples"]!.AsArray().ShouldNotBeEmpty();
        foreach (var example in file["examples"]!.AsArray())
        {
            var entered = file["conditions"]!.DeepClone();
            foreach (var (name, value) in example!["changes"]!.AsObject())
                entered[name] = value?.DeepClone();
            var conditions = entered.Deserialize<NoiseConditions>(JsonSerializerOptions.Web)! with
            {
                Standard = $"{file["standard"]}",
                Zone = $"{file["zone"]}",
            };
            NameOutcome(JudgeNoise($"{example["measured"]}", conditions, (int)example["hour"]!)).ShouldBe($"{example["outcome"]}", $"{example["say"]}");
        }
        var peak = JudgeNoise("48", Valid with { Peak = 72.4m });
        (peak.OfPeak, peak.Compared, peak.Limit!.Source, peak.Limit.Upper).ShouldBe((true, 72, "GB 12348-2008 2类 夜间最大声级", 65));
    }

    [Theory]
    [InlineData("GB 18485-2014", "生活垃圾焚烧", "0.04", 16, 0.08)]
    [InlineData("GB 13223-2011", "火电-燃煤锅炉(新建)", "0.02", 13.5, 0.04)]
    public void Mercury_is_converted_like_the_other_factors_of_its_stack(string standard, string category, string measured, double oxygen, double converted)
    {
        var (stack, mercury) = (new LimitRequest(Medium.Air, [new(standard, category)]), Sample("a20057", measured, "mg/m3"));
        Judge(stack, mercury).Outcome.ShouldBe(MeasurementOutcome.Undecided);
        var verdict = Judge(stack, mercury with { Oxygen = (decimal)oxygen });
        (verdict.Outcome, (double?)verdict.Compared).ShouldBe((MeasurementOutcome.Exceeded, converted));
    }

    private static string NameOutcome(MeasurementVerdict verdict) =>
        verdict.Outcome switch
        {
            MeasurementOutcome.Compliant => "kept",
            MeasurementOutcome.Exceeded => "passed",
            _ => "open",
        };

    private static MeasuredSample Sample(string factor, string value, string unit = "mg/L", int minutes = 0) =>
        new(factor, UserInput.ReadMeasuredValue(value).Result() with { Unit = unit }, BeijingTime.StartOf(Day).AddHours(8).AddMinutes(minutes));

    private static MeasurementVerdict Judge(LimitRequest place, MeasuredSample sample, params MeasuredSample[] others) =>
        JudgeMeasurement.Judge(Law.Book, Law.Book.LimitsFor(place, Day), sample, [sample, .. others]);

    private static MeasurementVerdict JudgeNoise(string level, NoiseConditions conditions, int hour = 23, int minute = 0) =>
        Judge(new(Medium.Air, []), Sample("noise", level, "dB(A)", ((hour - 8) * 60) + minute) with { Noise = conditions });
}
