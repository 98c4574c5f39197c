using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Substitution;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Counting.Amounts;
using Qingjian.Tests.Judgement;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Counting.Amounts;

/// <summary>The amounts of single hours: how they are kept, filled in (HJ 75-2017, HJ 356-2019) and brought to the dry standard state (HJ 212-2017).</summary>
public sealed class HourAmountTests
{
    private static IEnumerable<(int Hour, decimal? Amount)> Fill(Medium medium, string factor, string hours, string flow) =>
        Substitute
            .CalculateStandIns(medium, factor, [(Law.Day, HourItem.Parse(hours))], [(Law.Day, HourItem.Parse(flow))], Law.Book.SubstitutionOn(medium, Law.Day)!)
            .Select(each => (each.Start.Hour, each.Amount));

    [Fact]
    public void Hours_are_kept_as_figures_with_six_decimals_and_as_letters()
    {
        HourItem[] hours =
        [
            new(AmountState.Valid, 1.5m, 40m),
            new(AmountState.Valid, 7m),
            .. Enum.GetValues<AmountState>()[1..].Select(state => new HourItem(state)),
        ];
        HourItem.Format(hours).ShouldBe("1.5@40,7,x,i,o,c,s");
        HourItem.Parse("1.5@40,7,x,i,o,c,s").ShouldBe(hours);
        HourItem.Format([new(AmountState.Valid, 0.12345678m), new(AmountState.Valid)]).ShouldBe("0.123457,0");
        DayAmount.ToScaled(1.2345675m).ShouldBe(1_234_568);
    }

    [Fact]
    public void A_missing_hour_of_water_is_the_earlier_concentration_times_its_own_or_the_earlier_volume()
    {
        Fill(Medium.Water, "w01018", "4@40,x,6@60,i,s", "100,50,200,x,s").ShouldBe([(1, 2m), (3, 12m)]);
        Fill(Medium.Water, MeasureAmounts.WaterFlow, "100,50,200,x,s", "100,50,200,x,s").ShouldBe([(3, 200m)]);
        Fill(Medium.Water, "w01018", "x,4@40", "100,100").ShouldBe([(0, null)]);
        Fill(Medium.Water, "w01018", "4@40,x", "x,x").ShouldBe([(1, null)]);
    }

    [Fact]
    public void A_missing_hour_of_gas_is_the_highest_earlier_amount_and_its_flow_is_never_filled_in()
    {
        Fill(Medium.Air, "a21026", "1,3,2,x", "9,9,9,9").ShouldBe([(3, 3m)]);
        Fill(Medium.Air, MeasureAmounts.GasFlow, "1,3,2,x", "1,3,2,x").ShouldBeEmpty();
    }

    // At 273 °C a volume is twice that at 0 °C; 100,000 and 1,325 Pa are one atmosphere; a tenth is steam.
    [Theory]
    [InlineData("Pa", 1_325, 'N', 450)]
    [InlineData("hPa", 13.25, 'T', 450)]
    [InlineData("kPa", 1.325, 'N', 450)]
    [InlineData("MPa", 0.001325, 'N', 450)]
    [InlineData("bar", 0.01325, 'N', null)]
    [InlineData("Pa", 1_325, 'D', null)]
    public void A_flow_becomes_a_dry_standard_volume_only_with_valid_readings_in_known_units(string unit, double gauge, char flag, int? volume)
    {
        var basis = new FlowBasis
        {
            Id = "",
            OutletId = "",
            EnterpriseId = null,
            Division = "",
            SetBy = "",
            State = FlowState.Actual,
            AtmosphericPa = 100_000,
        };
        var values = new Dictionary<string, decimal>
        {
            ["a01012"] = 273,
            ["a01013"] = gauge.ToDecimal(),
            ["a01014"] = 10,
        };
        FactorReading? Read(string code) => values.TryGetValue(code, out var value) ? new(code, flag) { Value = value } : null;
        var volumes = new FlowVolumes(basis, new Dictionary<string, string> { ["a01013"] = unit });
        volumes.ToDryStandard(1_000, Read).ShouldBe(volume);
        (volumes with { Basis = null }).ToDryStandard(1_000, Read).ShouldBeNull();
    }
}
