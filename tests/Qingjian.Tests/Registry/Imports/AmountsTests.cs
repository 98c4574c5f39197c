using System.Globalization;
using Qingjian.Registry.Contract;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Imports;

/// <summary>Units beside headings and figures: read however they are written, converted, or refused.</summary>
public sealed class AmountsTests
{
    [Theory]
    [InlineData("氨氮（μg/L）", "μg/L")]
    [InlineData("氨氮μg/L", "μg/L")]
    [InlineData("氨氮/μg/L", "μg/L")]
    [InlineData("氨氮[μg/L]", "μg/L")]
    [InlineData("氨氮（单位：μg/L）", "μg/L")]
    [InlineData("氨氮-μg/L", "μg/L")]
    [InlineData("颗粒物（毫克/立方米）", "毫克/立方米")]
    [InlineData("占地面积（亩）", "亩")]
    [InlineData("燃煤量/吨", "吨")]
    [InlineData("设计年用量（万吨）", "万吨")]
    [InlineData("总磷（以P计，μg/L）", "μg/L")]
    [InlineData("SO2(MG/M3)", "MG/M3")]
    [InlineData("NO2(mg/m^3)", "mg/m^3")]
    [InlineData("电导率(ms/m)", "ms/m")]
    [InlineData("总磷（以P计）", "")]
    [InlineData("叶绿素a", "")]
    [InlineData("化学需氧量COD", "")]
    [InlineData("工艺提升", "")]
    [InlineData("pH", "")]
    public void The_unit_of_a_heading(string heading, string unit) => Amounts.ExtractUnit(heading).ShouldBe(unit);

    [Theory]
    [InlineData("500", "t", "500")]
    [InlineData("500 kg", "t", "0.5")]
    [InlineData("150 万吨", "t", "1500000")]
    [InlineData("120 亩", "m²", "80000")]
    [InlineData("35t/h", "t/h", "35")]
    [InlineData("1,234.0", "t", "1234")]
    [InlineData("24 t/d", "t/h", "1")]
    [InlineData("18 km/h", "m/s", "5")]
    [InlineData("35.2 mS/m", "μS/cm", "352")]
    [InlineData("2 μmol/mol", "ppb", "2000")]
    [InlineData("12 亩", "t", "不能换算")]
    [InlineData("若干", "t", "不是数字")]
    public void An_amount_in_the_unit_of_its_field(string typed, string unit, string right) =>
        (Amounts.Read(typed, unit).Try(out var read, out var why) ? read.ToString(CultureInfo.InvariantCulture) : why.Message).ShouldContain(right);
}
