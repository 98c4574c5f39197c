using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Imports;

/// <summary>Places, units and sides of a treatment as the sheets of bureaus write them.</summary>
public sealed class CellWordTests
{
    [Theory]
    [InlineData("109.94,33.87|", "109.94|33.87")]
    [InlineData("|（33.87，109.94）", "109.94|33.87")]
    [InlineData("东经109.94北纬33.87|", "东经109.94|北纬33.87")]
    [InlineData("109.94|", "109.94|")]
    [InlineData("109.94,不详|", "109.94,不详|")]
    [InlineData("109.94,33.87|34.1", "109.94,33.87|34.1")]
    public void A_pair_of_degrees_in_one_cell_is_split_only_into_an_empty_column(string row, string split)
    {
        var cells = row.Split('|');
        PlaceCells.SplitPair(cells, east: 0, north: 1);
        string.Join('|', cells).ShouldBe(split);
    }

    [Theory]
    [InlineData("排放口经纬度坐标（度）", true, false)]
    [InlineData("经度/纬度", true, false)]
    [InlineData("经度", false, false)]
    [InlineData("坐标系", false, false)]
    [InlineData("计量单位", false, true)]
    [InlineData("单位", false, true)]
    [InlineData("建设单位", false, false)]
    [InlineData("单位名称", false, false)]
    public void A_heading_names_a_pair_of_degrees_or_a_unit_only_as_a_whole(string heading, bool pair, bool unit) =>
        (PlaceCells.IsPairHeading(heading), UnitColumns.IsUnitHeading(heading)).ShouldBe((pair, unit));

    [Theory]
    [InlineData("污水站进水口", true, "进水")]
    [InlineData("脱硫前烟道", true, "脱硫前")]
    [InlineData("除尘后", true, null)]
    [InlineData("进水和出水", true, null)]
    [InlineData("进出口公司总排口", false, null)]
    public void Only_a_text_that_names_the_side_before_a_treatment_alone_is_of_untreated_values(string text, bool side, string? untreated) =>
        (TreatmentWords.NamesSide(text), TreatmentWords.FindUntreated(text)).ShouldBe((side, untreated));
}
