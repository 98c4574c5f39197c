using System.Globalization;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Vocabulary;

/// <summary>Values as people type them: read as they mean them, or refused with the cause.</summary>
public sealed class UserInputTests
{
    [Theory]
    [InlineData("０．７５", "0.75")]
    [InlineData("1,234.5", "1234.5")]
    [InlineData("11%", "11")]
    [InlineData(" －5 ", "-5")]
    [InlineData("1.2×10³", "1200")]
    [InlineData("1.2 x 10^-2", "0.012")]
    [InlineData("1.2×103", "指数不是上标")]
    [InlineData("0,5", "逗号")]
    [InlineData("0，75", "逗号")]
    [InlineData("6月9日", "转换为日期")]
    [InlineData("2026-06-09", "转换为日期")]
    [InlineData("约50", "不是数字")]
    public void Numbers(string typed, string right) => Said(UserInput.ReadNumber(typed), n => n.ToString(CultureInfo.InvariantCulture)).ShouldContain(right);

    [Theory]
    [InlineData("１３９００００００５２", "13900000052")]
    [InlineData("0914-2312345转8001", "0914-2312345转8001")]
    [InlineData("+86 139 0000 0052", "+86 139 0000 0052")]
    [InlineData("12369", "12369")]
    [InlineData("13900000052.0", "13900000052")]
    [InlineData("400-123-4567", "400-123-4567")]
    [InlineData("9142312345", "缺少区号开头的0")]
    [InlineData("1012345678", "缺少区号开头的0")]
    [InlineData("\u202D13912345678\u202C", "13912345678")]
    [InlineData("\u206813912345678\u2069", "13912345678")]
    [InlineData("1390000005", "位数不正确")]
    [InlineData("+86 139 0000 005", "位数不正确")]
    [InlineData("139000000521", "位数不正确")]
    [InlineData("0914-231234", "位数不正确")]
    [InlineData("打听中", "格式不正确")]
    public void Telephones(string typed, string right) => Said(UserInput.ReadPhone(typed), phone => phone).ShouldContain(right);

    [Theory]
    [InlineData("演示商州\r\n水泥有限公司", "演示商州水泥有限公司")]
    [InlineData("样例路1号 \n A座", "样例路1号 A座")]
    [InlineData("ABC\nLtd.", "ABC Ltd.")]
    public void Lines_broken_to_fit_a_column(string typed, string right) => UserInput.Line(typed).ShouldBe(right);

    [Theory]
    [InlineData("6-9", "6~9 ")]
    [InlineData("6～9", "6~9 ")]
    [InlineData("6 至 9", "6~9 ")]
    [InlineData("≤50", "~50 ")]
    [InlineData("不超过 50 mg/L", "~50 mg/L")]
    [InlineData("0.5mg/L", "~0.5 mg/L")]
    [InlineData("≥850℃", "850~ ℃")]
    [InlineData("50", "~50 ")]
    public void Limits(string typed, string right) =>
        Said(UserInput.ReadBounds(typed), b => string.Create(CultureInfo.InvariantCulture, $"{b.Lower}~{b.Upper} {b.Unit}")).ShouldBe(right);

    [Theory]
    [InlineData("2016年5月3号", "2016-05-03")]
    [InlineData("２０１６年５月３日", "2016-05-03")]
    [InlineData("2016-05-03T00:00:00", "2016-05-03")]
    [InlineData("2016.5.3 00:00:00", "2016-05-03")]
    [InlineData("20160503", "2016-05-03")]
    [InlineData("42493", "2016-05-03")]
    [InlineData("2016年5月", "缺少日")]
    [InlineData("5月3日", "缺少年份")]
    [InlineData("5/3", "缺少年份")]
    [InlineData("2016-02-30", "不是日期")]
    public void Days(string typed, string right) =>
        Said(UserInput.ReadDay(typed), d => d.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)).ShouldContain(right);

    [Theory]
    [InlineData("2026-01-31 13:05", "2026-01-31 13:05:00")]
    [InlineData("2026/1/31 0:00", "2026-01-31 00:00:00")]
    [InlineData("2026-01-31T13:05:07", "2026-01-31 13:05:07")]
    [InlineData("2026年1月31日13时", "2026-01-31 13:00:00")]
    [InlineData("2026年1月31日 13时05分", "2026-01-31 13:05:00")]
    [InlineData("2026013113", "2026-01-31 13:00:00")]
    [InlineData("202601311305", "2026-01-31 13:05:00")]
    [InlineData("2026-01-31 24:00", "2026-02-01 00:00:00")]
    [InlineData("2026-01-31", "2026-01-31 00:00:00")]
    [InlineData("2026-01-31T00:00:00Z", "2026-01-31 08:00:00")]
    [InlineData("46053.5", "2026-01-31 12:00:00")]
    [InlineData("2026-01-31 25:00", "时刻不正确")]
    [InlineData("13:05", "不是日期")]
    public void Moments(string typed, string right) =>
        Said(UserInput.ReadMoment(typed), at => at.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture)).ShouldContain(right);

    [Theory]
    [InlineData("109.93865", "109.93865")]
    [InlineData("109.9°", "109.9")]
    [InlineData("东经109.9°", "109.9")]
    [InlineData("109°56′19.1″", "109.938639")]
    [InlineData("109度56分19.1秒", "109.938639")]
    [InlineData("109°56'19.1\"E", "109.938639")]
    [InlineData("109°56′", "109.933333")]
    [InlineData("109", "只有整度数")]
    [InlineData("109°76′19″", "不是经纬度")]
    [InlineData("商州", "不是经纬度")]
    public void Degrees(string typed, string right) => Said(UserInput.ReadDegrees(typed), d => d.ToString(CultureInfo.InvariantCulture)).ShouldContain(right);

    private static string Said<T>(Outcome<T> read, Func<T, string> text) => read.Try(out var value, out var why) ? text(value) : why.Message;
}
