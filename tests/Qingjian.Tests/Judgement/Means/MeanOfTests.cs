using System.Globalization;
using System.Text.Json;
using FsCheck;
using FsCheck.Fluent;
using Qingjian.Judgement.Means;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>Means worked out from shorter values: HJ 212-2017 D.1 and D2.2, HJ 356-2019.</summary>
public class MeanOfTests
{
    private static readonly MeanRule Air = Law.Book.MeansOn(Medium.Air, Law.Day)!,
        Water = Law.Book.MeansOn(Medium.Water, Law.Day)!;

    private static List<ShortValue> Flags(string flags, decimal value = 10m) => [.. flags.Select(flag => new ShortValue(value, flag))];

    [Theory]
    [InlineData(5, "NNNNNNNNNCCC", 45, 'N', 'C', true)]
    [InlineData(5, "NNNNNNNNCCCC", 40, 'D', 'C', false)]
    [InlineData(10, "NNNNN", 50, 'N', 'N', true)]
    [InlineData(10, "NNNN", 40, 'D', 'N', false)]
    [InlineData(10, "FFFFFF", 0, 'F', 'F', false)]
    [InlineData(10, "NNNFFF", 30, 'N', 'F', false)]
    [InlineData(10, "TTTTTN", 60, 'T', 'N', true)]
    [InlineData(5, "NNNNNFFFFFDD", 25, 'D', 'D', false)]
    public void Check_values_of_a_gas_hour_M20(int interval, string flags, int minutes, char flag, char shown, bool valid)
    {
        var mean = MeanOf.Hour(Flags(flags), interval, Air);
        (mean.Count, mean.Flag, mean.Shown, mean.Valid).ShouldBe((minutes, flag, shown, valid));
    }

    [Theory]
    [InlineData("NNNNNM", 'M', false)]
    [InlineData("N", 'N', true)]
    [InlineData("NNNNNN", 'N', true)]
    public void Check_values_of_a_water_hour_M21(string flags, char flag, bool valid)
    {
        var mean = MeanOf.Hour(Flags(flags), 10, Water);
        (mean.Flag, mean.Valid).ShouldBe((flag, valid));
    }

    [Fact]
    public void Water_is_weighted_by_discharge_and_gas_is_not()
    {
        ShortValue[] values = [new(40m, Discharge: 100m), new(60m, Discharge: 50m), new(30m, Discharge: 150m)];
        Math.Round(MeanOf.Hour(values, 10, Water).Value!.Value, 4).ShouldBe(38.3333m);
        Math.Round(MeanOf.Hour(values, 10, Air).Value!.Value, 4).ShouldBe(43.3333m);
        Math.Round(MeanOf.Hour([.. values, new(30m)], 10, Water).Value!.Value, 4).ShouldBe(40m, "one discharge is unknown: plain mean");
        MeanOf.Hour([new(40m, Discharge: 0m), new(60m, Discharge: 0m)], 10, Water).Value.ShouldBe(50m);
    }

    [Theory]
    [InlineData(0, 0, false)]
    [InlineData(0, 1, true)]
    [InlineData(null, 0, true)]
    public void A_water_day_without_discharge_has_no_mean(int? first, int rest, bool has)
    {
        var day = MeanOf.Day([new(40m, Discharge: first), .. Enumerable.Repeat(new ShortValue(40m, Discharge: rest), 11)], 12, Water);
        (day.Value, day.Count, day.Valid).ShouldBe((has ? 40m : null, 12, has));
    }

    [Theory]
    [InlineData(12, 11, false)]
    [InlineData(12, 12, true)]
    [InlineData(60, 11, false)]
    [InlineData(4, 3, true)]
    [InlineData(4, 2, false)]
    public void A_minute_needs_twelve_instants_and_three_quarters_of_those_due_where_fewer_are_uploaded(int due, int came, bool valid) =>
        MeanOf.Minute([.. Enumerable.Repeat(new ShortValue(10m), came)], 1, due, Air).Valid.ShouldBe(valid);

    [Fact]
    public void Converted_values_are_meant_one_by_one_and_only_when_all_have_one()
    {
        MeanOf.Day([new(20m, Converted: 30m), new(10m, Converted: 12m)], 24, Air).Converted.ShouldBe(21m);
        MeanOf.Day([new(20m, Converted: 30m), new(10m)], 24, Air).Converted.ShouldBeNull();
    }

    [Theory]
    [InlineData(100, 105.3, true)]
    [InlineData(100, 105.2, false)]
    [InlineData(100, 95.3, false)]
    [InlineData(100, 95.2, true)]
    [InlineData(52.6, 50.0, true)]
    [InlineData(5, 0, true)]
    public void A_sent_mean_differs_by_more_than_five_percent_of_itself(double made, double sent, bool differs) =>
        new ComputedMean(made.ToDecimal(), null, 60, 45, 'N', 'N').DiffersFrom(sent.ToDecimal(), 0.1m, Air).ShouldBe(differs);

    [Fact]
    public void A_difference_of_one_last_decimal_is_none() => new ComputedMean(0.2m, null, 60, 45, 'N', 'N').DiffersFrom(0.3m, 0.1m, Air).ShouldBeFalse();

    /// <summary>Order independence: sums of decimals are exact, the quotient comes last.</summary>
    [Fact]
    public void Any_order_of_arrival_gives_the_same_mean() =>
        Prop.ForAll<Tuple<short, byte, byte>[], int>(
                (given, seed) =>
                {
                    List<ShortValue> values =
                    [
                        .. given.Select(each => new ShortValue(each.Item1 / 100m, "NNNTMCF"[each.Item2 % 7], each.Item1 / 50m, each.Item3 / 10m)),
                    ];
                    var shuffled = values.ToArray();
                    new Random(seed).Shuffle(shuffled);
                    foreach (var rule in new[] { Air, Water })
                    {
                        MeanOf.Hour(shuffled, 10, rule).ShouldBe(MeanOf.Hour(values, 10, rule));
                        MeanOf.Day(shuffled, 24, rule).ShouldBe(MeanOf.Day(values, 24, rule));
                        MeanOf.Minute(shuffled, 10, 20, rule).ShouldBe(MeanOf.Minute(values, 10, 20, rule));
                    }
                }
            )
            .QuickCheckThrowOnFailure();

    /// <summary>A mean lies between the least and the greatest value that counts, and what does not count moves nothing.</summary>
    [Fact]
    public void A_mean_lies_among_its_values() =>
        Prop.ForAll<Tuple<short, byte>[], short>(
                (given, other) =>
                {
                    List<ShortValue> values = [.. given.Select(each => new ShortValue(each.Item1, 'N', null, each.Item2))];
                    var mean = MeanOf.Day(values, 24, Water);
                    MeanOf.Day([.. values, new(other, 'M', null, 9m)], 24, Water).ShouldBe(mean);
                    if (mean.Value is { } value)
                        value.ShouldBeInRange(values.Min(each => each.Value!.Value) - 0.0001m, values.Max(each => each.Value!.Value) + 0.0001m);
                    else
                        values.ShouldAllBe(each => each.Discharge == 0m);
                }
            )
            .QuickCheckThrowOnFailure();

    [Theory]
    [InlineData(10, 120, 120)]
    [InlineData(10, 119, 90)]
    [InlineData(1, 6, 5)]
    [InlineData(1, 1, 1)]
    [InlineData(1, 0, 1)]
    public void The_instants_needed_are_twelve_for_each_minute_or_three_quarters_rounded_up(int minutes, int due, int needed) =>
        MeanOf.Minute([], minutes, due, Air).Needed.ShouldBe(needed);

    [Theory]
    [InlineData(24, 18)]
    [InlineData(7, 6)]
    [InlineData(1, 1)]
    [InlineData(0, 1)]
    public void A_water_day_needs_three_quarters_of_the_hours_due_rounded_up(int due, int needed) => MeanOf.Day([], due, Water).Needed.ShouldBe(needed);

    [Fact]
    public void The_share_of_normal_records_is_taken_of_those_due_or_of_those_that_came_if_they_are_more()
    {
        MeanOf.Hour(Flags(new string('N', 45)), 1, Air).Flag.ShouldBe('N');
        MeanOf.Hour(Flags(new string('N', 44)), 1, Air).Flag.ShouldBe('D');
        MeanOf.Minute(Flags("NNNDDD"), 1, 4, Air).Flag.ShouldBe('D');
        MeanOf.Minute(Flags("NN"), 1, 4, Air).Flag.ShouldBe('D');
        MeanOf.Minute([], 1, 0, Air).Flag.ShouldBe('N');
        MeanOf.Hour(Flags("F"), 60, Air).Flag.ShouldBe('F');
    }

    [Fact]
    public void A_value_above_the_range_does_not_hide_a_fault_and_water_shows_its_most_frequent_flag()
    {
        MeanOf.Hour(Flags("TDDDDD"), 10, Air).Flag.ShouldBe('D');
        MeanOf.Hour(Flags("NNNFFM"), 10, Water).Flag.ShouldBe('F');
    }

    [Fact]
    public void Only_the_discharge_of_valid_water_hours_says_whether_a_day_was_dry()
    {
        MeanOf.Day([new(40m, Discharge: 0m), new(90m, 'M', Discharge: 5m)], 2, Water).Value.ShouldBeNull();
        MeanOf.Day([new(40m, Discharge: 0m)], 24, Air).Value.ShouldBe(40m);
        MeanOf.Hour([new(40m, Discharge: 0.3m), new(80m, Discharge: 0.1m), new(null)], 10, Water).Value.ShouldBe(50m);
    }

    [Fact]
    public void A_difference_of_exactly_five_percent_is_none() => new ComputedMean(105m, null, 60, 45, 'N', 'N').DiffersFrom(100m, 0.1m, Air).ShouldBeFalse();

    internal static void Example(string medium, JsonElement example)
    {
        var rule = medium == "air" ? Air : Water;
        List<ShortValue> Values() => [.. Enumerable.Repeat(new ShortValue(10m), example.GetProperty("values").GetInt32())];
        switch (example.GetProperty("of").GetString())
        {
            case "minute":
                var due = example.GetProperty("due").GetInt32();
                MeanOf
                    .Minute(
                        Values(),
                        due == 120 ? 10
                            : due == 20 ? 10
                            : 1,
                        due,
                        rule
                    )
                    .Valid.ShouldBe(example.GetProperty("valid").GetBoolean());
                break;
            case "hour":
                var hour = MeanOf.Hour(
                    Flags(example.GetProperty("flags").GetString()!),
                    medium == "air" ? example.GetProperty("interval").GetInt32() : 10,
                    rule
                );
                (hour.Flag, hour.Valid).ShouldBe((example.GetProperty("flag").GetString()![0], example.GetProperty("valid").GetBoolean()));
                break;
            case "day":
                MeanOf.Day(Values(), example.GetProperty("due").GetInt32(), rule).Valid.ShouldBe(example.GetProperty("valid").GetBoolean());
                break;
            case "weighted":
                decimal[] Numbers(string name) =>
                    [.. example.GetProperty(name).EnumerateArray().Select(each => decimal.Parse(each.GetString()!, CultureInfo.InvariantCulture))];
                Math.Round(
                        MeanOf
                            .Day([.. Numbers("values").Zip(Numbers("flows"), (value, flow) => new ShortValue(value, Discharge: flow))], 24, rule)
                            .Value!.Value,
                        4
                    )
                    .ShouldBe(decimal.Parse(example.GetProperty("mean").GetString()!, CultureInfo.InvariantCulture));
                break;
            default:
                throw new NotSupportedException();
        }
    }
}
