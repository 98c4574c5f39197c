using Qingjian.Judgement.Exceedance;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>Flow in the three states a logger may give it, by worked figures for HJ 212-2017 (30), (31), (33).</summary>
public class FlowStateTests
{
    private static readonly GasState Gas = new(52.3m, 100_800m, -152m, 0.112m);

    [Fact]
    public void Actual_flow_becomes_dry_standard_by_formula_31_and_the_amount_follows()
    {
        var volume = DryStandard.ConvertVolume(290160m, FlowState.Actual, Gas)!.Value;
        Math.Round(volume, 1).ShouldBe(214791.8m);
        Math.Round(Conversion.HourAmount(35.1m, volume), 4).ShouldBe(7.5392m);
    }

    [Fact]
    public void Wet_standard_flow_loses_its_moisture_and_dry_standard_flow_stays()
    {
        DryStandard.ConvertVolume(1000m, FlowState.StandardWet, Gas).ShouldBe(888m);
        DryStandard.ConvertVolume(1000m, FlowState.StandardDry, new(null, null, null, null)).ShouldBe(1000m);
    }

    [Fact]
    public void Without_a_parameter_there_is_no_volume_rather_than_a_wrong_one()
    {
        DryStandard.ConvertVolume(1000m, FlowState.Actual, Gas with { Celsius = null }).ShouldBeNull();
        DryStandard.ConvertVolume(1000m, FlowState.Actual, Gas with { Atmospheric = null }).ShouldBeNull();
        DryStandard.ConvertVolume(1000m, FlowState.Actual, Gas with { Gauge = null }).ShouldBeNull();
        DryStandard.ConvertVolume(1000m, FlowState.StandardWet, Gas with { Moisture = null }).ShouldBeNull();
        DryStandard.ConvertVolume(1000m, FlowState.StandardWet, Gas with { Moisture = 1m }).ShouldBeNull();
    }

    [Fact]
    public void Gas_of_pure_steam_or_at_absolute_zero_has_no_volume()
    {
        DryStandard.ConvertVolume(1000m, FlowState.Actual, Gas with { Moisture = 1m }).ShouldBeNull();
        DryStandard.ConvertVolume(1000m, FlowState.Actual, Gas with { Celsius = -273m }).ShouldBeNull();
    }
}
