using Qingjian.Judgement.Exceedance;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement.Exceedance;

public class ExceedancesTests
{
    private const string Limit = "限值400 mg/m³（GB 4915-2013 水泥窑及窑尾余热利用系统 表1）";

    private static string Hour(string time, string value, string times) => $"{time}，氮氧化物小时均值（折算）{value} mg/m³，超过{Limit}，超出{times}倍。";

    [Fact]
    public void Each_hour_is_named_and_what_they_share_is_said_once() =>
        Exceedances
            .JoinSentences([
                Hour("2026年12月23日1时", "507.72", "0.269"),
                Hour("2026年12月23日7时", "1039.7", "1.599"),
                Hour("2026年12月24日2时", "495.97", "0.24"),
            ])
            .ShouldBe(
                $"2026年12月23日1时、7时、2026年12月24日2时（共3小时），氮氧化物小时均值（折算）495.97至1039.7 mg/m³，均超过{Limit}，超出0.24至1.599倍。"
            );

    [Fact]
    public void One_exceedance_and_other_sentences_stay_as_they_are()
    {
        var one = Hour("2026年12月23日1时", "507.72", "0.269");
        const string acid = "2026年12月23日，pH值日均值5.2，不在6-9的范围（GB 18918-2002）之内，超标。";
        Exceedances.JoinSentences([one]).ShouldBe(one);
        Exceedances.JoinSentences([acid, one, acid]).ShouldBe(acid + one);
    }

    [Fact]
    public void Days_are_counted_as_days_and_other_factors_apart() =>
        Exceedances
            .JoinSentences([
                "2026年12月21日，化学需氧量日均值55 mg/L，超过限值50 mg/L（许可证），超出0.1倍。",
                "2026年12月21日，氨氮日均值6 mg/L，超过限值5 mg/L（许可证），超出0.2倍。",
                "2026年12月22日，化学需氧量日均值55 mg/L，超过限值50 mg/L（许可证），超出0.1倍。",
            ])
            .ShouldBe(
                "2026年12月21日、2026年12月22日（共2天），化学需氧量日均值55 mg/L，均超过限值50 mg/L（许可证），超出0.1倍。"
                    + "2026年12月21日，氨氮日均值6 mg/L，超过限值5 mg/L（许可证），超出0.2倍。"
            );
}
