using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Rules;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

public class JudgeHourTests
{
    private static HourValue Gas(string pollutant, decimal converted) =>
        new(pollutant, Law.At(8))
        {
            Avg = converted,
            ZsAvg = converted,
            Oxygen = 10m,
            ValidMinutes = 60,
        };

    private static Verdict Kiln(HourValue hour) => Judge.Hour("DA001", hour, Law.Kiln());

    [Fact]
    public void A_kiln_above_its_hourly_limit_exceeds_and_the_sentence_says_by_how_much()
    {
        var verdict = Kiln(Gas("a34013", 35.2m));
        verdict.Outcome.ShouldBe(VerdictOutcome.Exceeded);
        verdict.Multiple.ShouldBe(0.173m);
        verdict.Limit!.Name.ShouldBe("GB 4915-2013 水泥窑及窑尾余热利用系统 表1");
        verdict.Sentence.ShouldBe(
            "2026年7月1日8时，烟尘小时均值（折算）35.2 mg/m³，超过限值30 mg/m³（GB 4915-2013 水泥窑及窑尾余热利用系统 表1），超出0.173倍。"
        );
        verdict.Trust.ShouldBe(Trust.Text);
        verdict.Rules.Select(rule => rule.Path).ShouldContain("limits/GB-4915-2013/2014-03-01.json");
        verdict.Rulings.ShouldContain("M42");
    }

    [Theory]
    [InlineData("30", VerdictOutcome.Compliant)]
    [InlineData("30.0000001", VerdictOutcome.Exceeded)]
    public void Equal_is_compliant_and_the_full_value_is_compared(string value, VerdictOutcome outcome) =>
        Kiln(Gas("a34013", decimal.Parse(value))).Outcome.ShouldBe(outcome);

    [Theory]
    [InlineData('M')]
    [InlineData('F')]
    [InlineData('S')]
    [InlineData('D')]
    [InlineData('C')]
    [InlineData('B')]
    [InlineData('?')]
    public void A_value_with_an_abnormal_flag_is_not_judged(char flag)
    {
        var verdict = Kiln(Gas("a34013", 500m) with { Flag = flag });
        verdict.Outcome.ShouldBe(VerdictOutcome.NotJudged);
        verdict.Validity.ShouldBe(Validity.Invalid);
        verdict.Reason.ShouldBe($"flag-{flag}");
    }

    [Theory]
    [InlineData(45, true)]
    [InlineData(44, false)]
    public void An_hour_of_gas_needs_forty_five_valid_minutes(int minutes, bool judged) =>
        (Kiln(Gas("a34013", 500m) with { ValidMinutes = minutes }).Outcome == VerdictOutcome.Exceeded).ShouldBe(judged);

    [Fact]
    public void What_did_not_come_is_missing_never_compliant()
    {
        Kiln(new HourValue("a34013", Law.At(8)) { Received = false }).Validity.ShouldBe(Validity.Missing);
        Kiln(new HourValue("a34013", Law.At(8))).Validity.ShouldBe(Validity.Missing);
    }

    [Fact]
    public void A_value_outside_its_physical_range_is_suspect_and_not_judged() =>
        Kiln(Gas("a34013", 99999m) with { Suspect = "数值超出物理范围" }).Validity.ShouldBe(Validity.Suspect);

    [Theory]
    [InlineData(MarkEffect.Stopped, 16, Validity.Stopped)]
    [InlineData(MarkEffect.Exempt, 16, Validity.Exempt)]
    [InlineData(MarkEffect.Invalid, 16, Validity.Invalid)]
    [InlineData(MarkEffect.Exempt, 15, Validity.Valid)]
    public void A_mark_takes_the_hour_out_when_it_covers_more_than_fifteen_minutes(MarkEffect effect, int minutes, Validity validity) =>
        Kiln(Gas("a34013", 500m) with { Marks = [new("停运", effect, minutes)] }).Validity.ShouldBe(validity);

    [Fact]
    public void Marks_of_one_effect_add_up() =>
        Kiln(Gas("a34013", 500m) with { Marks = [new("启炉", MarkEffect.Exempt, 8), new("故障", MarkEffect.Exempt, 8)] }).Validity.ShouldBe(Validity.Exempt);

    [Fact]
    public void The_authority_overrides_flag_and_mark_and_its_reason_is_kept()
    {
        var verdict = Kiln(Gas("a34013", 35m) with { Flag = 'M', Manual = new(true, "王某", "维护标记不实") });
        verdict.Outcome.ShouldBe(VerdictOutcome.Exceeded);
        verdict.Working.ShouldContain(line => line.Contains("维护标记不实", StringComparison.Ordinal) && line.Contains("审核前", StringComparison.Ordinal));
    }

    [Fact]
    public void A_converted_value_is_worked_out_when_the_logger_sends_none()
    {
        var verdict = Judge.Hour(
            "o",
            new HourValue("a21002", Law.At(8))
            {
                Avg = 35.1m,
                Oxygen = 9.8m,
                ValidMinutes = 60,
            },
            Law.Incinerator()
        );
        Math.Round(verdict.Value!.Value, 4).ShouldBe(31.3393m);
        verdict.ValueKind.ShouldBe("converted");
        verdict.Working.ShouldContain(line => line.Contains("× (21 − 11) ÷ (21 − 9.8)", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(20.9, "o2-invalid")]
    [InlineData(21.0, "o2-invalid")]
    [InlineData(null, "oxygen-missing")]
    public void Without_usable_oxygen_the_converted_value_is_invalid(double? oxygen, string reason)
    {
        var verdict = Kiln(Gas("a34013", 500m) with { Oxygen = oxygen?.ToDecimal() });
        verdict.Outcome.ShouldBe(VerdictOutcome.NotJudged);
        verdict.Reason.ShouldBe(reason);
        verdict.Validity.ShouldBe(Validity.Invalid);
    }

    [Fact]
    public void Measured_outlets_are_judged_by_the_measured_value()
    {
        var rules = Law.On(Medium.Air, "GB 4915-2013", "水泥-破碎机/磨机/包装机", "2026-07-01");
        Judge
            .Hour(
                "o",
                new HourValue("a34013", Law.At(8))
                {
                    Avg = 19m,
                    ZsAvg = 90m,
                    ValidMinutes = 60,
                },
                rules
            )
            .Outcome.ShouldBe(VerdictOutcome.Compliant);
    }

    [Fact]
    public void Water_hours_only_warn_against_the_day_limit()
    {
        var verdict = Judge.Hour("o", new HourValue("w01018", Law.At(8)) { Avg = 62m }, Law.Sewage());
        verdict.Outcome.ShouldBe(VerdictOutcome.Warning);
        verdict.Reason.ShouldBe("water-hour");
        verdict.Rulings.ShouldContain("M44");
        Law.Book.SupervisionOn(Law.Day)!.TriggerOf(verdict).ShouldBe("hour_warning");
    }

    [Fact]
    public void An_hour_of_an_incinerator_calls_for_action_but_is_no_evidence()
    {
        var verdict = Judge.Hour("o", Gas("a34013", 35.2m), Law.Incinerator());
        verdict.Outcome.ShouldBe(VerdictOutcome.Warning);
        verdict.Reason.ShouldBe("incinerator-hour");
        verdict.Trust.ShouldBe(Trust.Memory);
        Law.Book.SupervisionOn(Law.Day)!.TriggerOf(verdict).ShouldBe("hour_dispatch");
    }

    [Theory]
    [InlineData("300", VerdictOutcome.NotJudged, "over-range")]
    [InlineData("400", VerdictOutcome.Exceeded, "exceeded")]
    [InlineData("500", VerdictOutcome.Exceeded, "exceeded")]
    public void An_over_range_value_judges_only_at_or_above_the_limit_M43(string value, VerdictOutcome outcome, string reason)
    {
        var verdict = Kiln(Gas("a21002", decimal.Parse(value)) with { Flag = 'T' });
        (verdict.Outcome, verdict.Reason).ShouldBe((outcome, reason));
    }

    [Theory]
    [InlineData(6.0, 6.0, 9.0, VerdictOutcome.Compliant, "compliant")]
    [InlineData(9.0, 6.0, 9.0, VerdictOutcome.Compliant, "compliant")]
    [InlineData(9.01, 9.0, 9.1, VerdictOutcome.Exceeded, "exceeded")]
    [InlineData(5.99, 5.9, 6.2, VerdictOutcome.Exceeded, "exceeded")]
    [InlineData(7.5, 5.2, 8.0, VerdictOutcome.Warning, "ph-extreme")]
    public void Ph_is_judged_by_its_range_without_a_multiple(double mean, double min, double max, VerdictOutcome outcome, string reason)
    {
        var verdict = Judge.Hour(
            "o",
            new HourValue("w01001", Law.At(8))
            {
                Avg = mean.ToDecimal(),
                Min = min.ToDecimal(),
                Max = max.ToDecimal(),
            },
            Law.Sewage()
        );
        (verdict.Outcome, verdict.Reason).ShouldBe((outcome, reason));
        verdict.Multiple.ShouldBeNull();
    }

    [Fact]
    public void Passing_an_ultra_low_commitment_only_warns()
    {
        var rules = Law.Kiln(request => request with { Sets = [.. request.Sets, new("环大气〔2024〕5号", "水泥窑及窑尾(超低排放)")] });
        var warned = Judge.Hour("o", Gas("a34013", 12m), rules);
        (warned.Outcome, warned.Reason).ShouldBe((VerdictOutcome.Warning, "ultra-low"));
        var exceeded = Judge.Hour("o", Gas("a34013", 31m), rules);
        (exceeded.Outcome, exceeded.Limit!.Authority).ShouldBe((VerdictOutcome.Exceeded, LimitAuthority.National));
    }

    [Theory]
    [InlineData("25", "排污许可证 P1")]
    [InlineData("40", "GB 4915-2013")]
    public void The_permit_binds_unless_it_is_laxer_than_the_standard_M41(string permitted, string source)
    {
        var rules = Law.Kiln(request => request with { Permit = [new("P1", "a34013", LimitPeriod.Hour, permitted, "mg/m3", new(2026, 1, 1), null, 10m)] });
        var verdict = Judge.Hour("o", Gas("a34013", 35m), rules);
        verdict.Limit!.Source.ShouldBe(source);
        verdict.Rulings.ShouldContain("M41");
    }

    [Fact]
    public void Values_in_micrograms_are_converted_before_they_are_compared()
    {
        var rules = Law.On(Medium.Water, "GB 21900-2008", "电镀(新建)", "2026-07-01");
        var verdict = Judge.Hour("o", new HourValue("w20117", Law.At(8)) { Avg = 250m, Unit = "ug/L" }, rules);
        verdict.Value.ShouldBe(0.25m);
        verdict.Outcome.ShouldBe(VerdictOutcome.Warning);
    }

    [Fact]
    public void A_unit_that_cannot_be_compared_is_not_judged() =>
        Judge.Hour("o", new HourValue("w01018", Law.At(8)) { Avg = 62m, Unit = "mg/m3" }, Law.Sewage()).Reason.ShouldBe("unit");

    [Fact]
    public void A_factor_without_a_limit_is_not_judged_and_says_so() => Kiln(Gas("a24088", 100m)).Sentence.ShouldContain("没有适用的限值");

    [Fact]
    public void Manual_limits_never_judge_automatic_data() => Judge.Hour("o", Gas("a20057", 9m), Law.Incinerator()).Reason.ShouldBe("no-limit");

    [Fact]
    public void The_authority_may_declare_an_hour_invalid_but_cannot_make_one_that_never_came()
    {
        Kiln(Gas("a34013", 35m) with { Manual = new(false, "王某", "采样管脱落") }).Reason.ShouldBe("manual-invalid");
        Kiln(Gas("a34013", 35m) with { Received = false, Manual = new(true, "王某", "补录") }).Validity.ShouldBe(Validity.Missing);
    }

    [Fact]
    public void A_mark_whose_allowance_is_spent_exempts_nothing_and_the_working_says_so()
    {
        var verdict = Kiln(Gas("a34013", 35m) with { Marks = [new("启炉", MarkEffect.Spent, 60), new("故障", MarkEffect.Exempt, 5)] });
        verdict.Outcome.ShouldBe(VerdictOutcome.Exceeded);
        verdict.Working.Where(line => line.Contains("不予豁免", StringComparison.Ordinal)).ShouldHaveSingleItem().ShouldContain("启炉");
        Kiln(Gas("a34013", 35m) with { Marks = [new("启炉", MarkEffect.Exempt, 60)] }).Rulings.ShouldBe(["M31"]);
    }

    [Fact]
    public void A_longer_flag_counts_as_the_letter_that_it_stands_for_and_an_unknown_one_leaves_the_hour_suspect()
    {
        var source = RuleCitation.Of(Law.Book.FlagsOn(FlagTable.Edition2025, Law.Day)!.Rule);
        Verdict Flagged(FlagMeaning meaning) => Kiln(Gas("a34013", 35m) with { Flag = meaning.ReadAs, Meaning = meaning });
        Flagged(FlagMeaning.Unknown("Xy")).Validity.ShouldBe(Validity.Suspect);
        var faulty = Flagged(new("Cx", "校准", 'C') { Standard = "Cx", Source = source });
        faulty.Reason.ShouldBe("flag-Cx");
        faulty.Rules.ShouldContain(source);
        var starting = Flagged(new("St", "启动", 'N') { Standard = "St", StateMarks = ["启炉"] });
        starting.Outcome.ShouldBe(VerdictOutcome.Exceeded);
        starting.Working.ShouldContain(line => line.Contains("上报工况启动（St）", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("X", "X", 'X')]
    [InlineData("N", "N", '?')]
    [InlineData("Na", "Na", '?')]
    [InlineData("A\tB", "A…", '?')]
    [InlineData("A😀", "A…", '?')]
    public void An_unknown_flag_is_never_read_as_a_known_letter_and_keeps_only_what_can_be_stored(string sent, string kept, char readAs) =>
        FlagMeaning.Unknown(sent).ShouldBe(new(kept, "未知标记", readAs));

    [Theory]
    [InlineData(44, Validity.Suspect)]
    [InlineData(45, Validity.Valid)]
    public void Minutes_in_doubt_matter_only_where_the_others_are_too_few(int minutes, Validity validity) =>
        Kiln(Gas("a34013", 35m) with { ValidMinutes = minutes, MinutesInDoubt = true }).Validity.ShouldBe(validity);

    [Fact]
    public void A_verdict_names_each_ruling_and_rule_that_it_used_once()
    {
        var verdict = Kiln(Gas("a34013", 35m) with { ValidMinutes = null });
        verdict.Rulings.ShouldBe(["J8", "J1", "M42"]);
        verdict
            .Working.TakeLast(5)
            .Select(line => line.Split('（')[0])
            .ShouldBe(["35 > 30 mg/m3，超过限值", "超标倍数 = 35 ÷ 30 − 1 = 0.167", "适用处理规则J8", "适用处理规则J1", "适用处理规则M42"]);
        verdict.Rules.Select(rule => rule.Path.Split('/')[0]).ShouldBe(["validity", "limits", "rulings"]);
        Kiln(Gas("a34013", 35m) with { Flag = 'D' }).Rules.Select(rule => rule.Path.Split('/')[0]).ShouldBe(["validity"]);
    }

    [Theory]
    [InlineData("30.00001", "30.00001 > 30 mg/m3，超过限值")]
    [InlineData("31.23456", "31.2346 > 30 mg/m3，超过限值")]
    [InlineData("29.99999", "29.99999 ≤ 30 mg/m3，未超过限值")]
    public void The_working_rounds_a_value_unless_that_hides_its_side_of_the_limit(string value, string line) =>
        Kiln(Gas("a34013", decimal.Parse(value))).Working.ShouldContain(line);

    [Fact]
    public void The_sentence_tells_a_range_from_a_limit_and_says_why_nothing_was_judged()
    {
        Verdict Ph(decimal mean) => Judge.Hour("o", new HourValue("w01001", Law.At(8)) { Avg = mean }, Law.Sewage());
        Ph(7m).Sentence.ShouldEndWith("之内，达标。");
        Ph(5.99999m).Sentence.ShouldEndWith("之内，超标。");
        Ph(5.99999m).Working.ShouldContain("5.99999 不在 6～9 之内（含两端），超标");
        Kiln(Gas("a34013", 30m)).Sentence.ShouldContain("未超过限值30 mg/m³");
        Kiln(Gas("a34013", 35m) with { Oxygen = null }).Sentence.ShouldEndWith("不作超标判定：氧含量缺失或者无效，折算浓度无效。");
        Kiln(Gas("a34013", 35m) with { Flag = 'C' }).Sentence.ShouldEndWith("不作超标判定：数据标记为校准（C）。");
        Judge.Hour("o", Gas("a20057", 9m), Law.Incinerator()).Sentence.ShouldContain("只适用于手工监测");
        Judge.Hour("o", Gas("a24088", 9m), Law.Incinerator()).Sentence.ShouldContain("没有适用的限值");
    }

    [Fact]
    public void A_value_above_the_measuring_range_stays_valid_and_says_nothing_about_a_range_of_ph()
    {
        Kiln(Gas("a21002", 300m) with { Flag = 'T' }).Validity.ShouldBe(Validity.Valid);
        Judge.Hour("o", new HourValue("w01001", Law.At(8)) { Avg = 7m, Flag = 'T' }, Law.Sewage()).Outcome.ShouldBe(VerdictOutcome.Compliant);
    }

    private static DayRules Permitted(LimitPeriod period, string limit) =>
        Law.Kiln(request => request with { Sets = [], Permit = [new("P1", "a34013", period, limit, "mg/m3", new(2026, 1, 1), null)] });

    [Fact]
    public void A_permit_without_a_reference_oxygen_is_judged_by_the_converted_value_that_was_sent()
    {
        var verdict = Judge.Hour("o", Gas("a34013", 0.6m) with { Avg = 0.4m }, Permitted(LimitPeriod.Hour, "0.5"));
        (verdict.Outcome, verdict.Value, verdict.Multiple).ShouldBe((VerdictOutcome.Exceeded, 0.6m, 0.2m));
        verdict.Rulings.ShouldNotContain("M41");
    }

    [Fact]
    public void A_limit_of_nought_is_exceeded_without_a_multiple()
    {
        var verdict = Judge.Hour("o", Gas("a34013", 1m), Permitted(LimitPeriod.Hour, "0"));
        (verdict.Outcome, verdict.Multiple).ShouldBe((VerdictOutcome.Exceeded, null));
    }

    [Fact]
    public void An_hour_of_gas_is_not_compared_with_a_day_limit() =>
        Judge.Hour("o", Gas("a34013", 99m), Permitted(LimitPeriod.Day, "10")).Reason.ShouldBe("no-limit");

    [Fact]
    public void A_permit_that_is_laxer_than_the_standard_is_pointed_out_and_a_compliant_hour_has_no_multiple()
    {
        var rules = Law.Kiln(request => request with { Permit = [new("P1", "a34013", LimitPeriod.Hour, "40", "mg/m3", new(2026, 1, 1), null, 10m)] });
        var verdict = Judge.Hour("o", Gas("a34013", 20m), rules);
        verdict.Working.ShouldContain(line => line.EndsWith("许可证待核", StringComparison.Ordinal));
        verdict.Rulings.ShouldNotContain("M42");
    }
}
