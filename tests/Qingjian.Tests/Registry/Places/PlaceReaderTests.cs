using Microsoft.Extensions.Options;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Places;

public sealed class PlaceReaderTests
{
    private static readonly Divisions All = new(Options.Create(new RegistryOptions()), new Borders());

    [Theory]
    [InlineData("陕西省商洛市商州区", "6110", "611002")]
    [InlineData("陕西 商洛 商州", "6110", "611002")]
    [InlineData("中国/陕西省/商洛市/市辖区/商州区", "6110", "611002")]
    [InlineData("陕西省洛南县", "6110", "611021")]
    [InlineData("商洛市商州区北新街1号", "6110", "611002")]
    [InlineData("商州区（611002）", "6110", "611002")]
    [InlineData("611002000000", "6110", "611002")]
    [InlineData("611002.0", "6110", "611002")]
    [InlineData("611002001005", "6110", "611002001")]
    [InlineData("611002 商洛市商州区", "6110", "611002")]
    [InlineData("陕西省商洛市商州区城关街道办事处", "6110", "611002001")]
    [InlineData("商州区城关镇", "611002", "611002001")]
    [InlineData("大荆镇", "6110", "611002112")]
    [InlineData("商州市", "6110", "611002")]
    [InlineData("西安市长安县", "61", "610116")]
    [InlineData("610125 户县", "6101", "610118")]
    [InlineData("宁夏银川西夏区", "", "640105")]
    [InlineData("北京市北京市朝阳区", "", "110105")]
    [InlineData("朝阳区", "2201", "220104")]
    [InlineData("延边州延吉", "22", "222401")]
    [InlineData("海南省白沙县", "46", "469025")]
    [InlineData("广东省东莞市长安镇", "4419", "441900119")]
    [InlineData("商洛市本级", "6110", "611000")]
    public void Every_way_to_write_a_place_is_that_place(string typed, string scope, string code) =>
        All.Read(typed, scope).Fitting.ShouldHaveSingleItem().Code.ShouldBe(code);

    [Theory]
    [InlineData("内蒙古呼和浩特市新城区", "6101", "呼和浩特市新城区不在您的管辖范围内")]
    [InlineData("石家庄长安区", "6101", "石家庄市长安区不在")]
    [InlineData("朝阳县", "11", "朝阳市朝阳县不在")]
    [InlineData("西安市商州区", "61", "西安市没有“商州区”")]
    [InlineData("商洛市商周区", "6110", "商洛市没有“商周区”")]
    [InlineData("商州大道", "6110", "未找到行政区划“商州大道”")]
    [InlineData("洛南县", "611002", "不在您的管辖范围内")]
    public void A_namesake_and_a_slip_are_never_taken(string typed, string scope, string words)
    {
        var read = All.Read(typed, scope);
        read.Fitting.ShouldBeEmpty();
        read.Why.ShouldNotBeNull().ShouldContain(words);
    }

    [Theory]
    [InlineData("鼓楼区", "32", "320106 320302")]
    [InlineData("商州区、洛南县", "6110", "611002 611021")]
    [InlineData("611002 洛南县", "6110", "611002 611021")]
    public void Where_several_fit_none_is_chosen(string typed, string scope, string codes) =>
        All.Read(typed, scope).Fitting.Select(one => one.Code).ShouldBe(codes.Split(' '), ignoreOrder: true);

    [Fact]
    public void Every_county_of_the_country_is_found_by_its_whole_name()
    {
        var counties = All.ListChildren(null).SelectMany(province => All.Counties(province.Code)).ToList();
        counties.Count.ShouldBeGreaterThan(2900);
        counties
            .Select(one => (one.Code, Name: string.Concat(All.WalkUp(one.Code).Reverse().Where(above => !above.IsHeading()).Select(above => above.Name))))
            .Where(one => All.CodeOf(one.Name, "") != one.Code)
            .ShouldBeEmpty();
    }

    [Fact]
    public void Every_former_name_leads_to_one_of_today() =>
        FormerNames.ByName.Where(pair => All.Read(pair.Value, "").Fitting.All(one => one.Name != pair.Key)).ShouldBeEmpty();
}
