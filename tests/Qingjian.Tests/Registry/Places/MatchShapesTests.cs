using Qingjian.Platform.Files.Shapes;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Home;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Places;

public sealed class MatchShapesTests
{
    private static readonly MatchShapes Match = new([
        new Division("640100", "银川市", "640000", "city"),
        new("640121", "永宁县", "640100", "county"),
        new("640122", "贺兰县", "640100", "county"),
        new("640121100", "城关镇", "640121", "township"),
        new("640122100", "城关镇", "640122", "township"),
    ]);

    [Theory]
    [InlineData("adcode=640121", "640121")]
    [InlineData("gb=156640121", "640121")]
    [InlineData("PAC=640121000000", "640121")]
    [InlineData("市代码=640100,县=永宁", "640121")]
    [InlineData("name=银川市", "640100")]
    [InlineData("县=贺兰县,乡=城关镇", "640122100")]
    [InlineData("name=城关镇", null)]
    [InlineData("name=永宁,adcode=530724", null)]
    public void A_shape_is_matched_by_any_column_and_never_by_a_name_that_is_in_doubt(string columns, string? code)
    {
        var shape = new Shape(columns.Split(',').Select(column => column.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]), null);
        (Match.MatchAll([shape]).ShouldHaveSingleItem()?.Code).ShouldBe(code);
    }
}
