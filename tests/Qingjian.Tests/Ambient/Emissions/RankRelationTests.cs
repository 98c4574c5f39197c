using Qingjian.Ambient.Emissions;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Ambient.Emissions;

public sealed class RankRelationTests
{
    // Both follow the third, and have nothing else in common.
    private static readonly double[][] Points =
    [
        .. from at in Enumerable.Range(1, 40) let cause = at * at % 83 select new double[] { cause + at * at * at % 19, cause + at * at * at % 23, cause },
    ];

    [Fact]
    public void What_two_series_owe_to_a_third_is_taken_out()
    {
        var (plain, partial) = (RankRelation.Of("", [.. Points.Select(point => point[..2])]), RankRelation.Of("", Points));
        (plain.Coefficient, plain.Say).ShouldBe((0.95, "该项数值较高时，浓度通常也较高"));
        (partial.Coefficient, partial.Say).ShouldBe((0.03, "未发现明显关系，但不能排除"));
    }

    [Fact]
    public void Few_points_and_a_flat_series_give_no_coefficient()
    {
        RankRelation.Of("", Points[..7]).Coefficient.ShouldBeNull();
        RankRelation.Of("", [.. Points.Select(point => new[] { point[0], 5 })]).Coefficient.ShouldBeNull();
    }
}
