using Qingjian.Staff.Examining.Bank;
using Qingjian.Staff.Examining.Exams;
using Qingjian.Staff.Qualifying;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Staff.Examining;

public sealed class ExamQuestionTests
{
    [Theory]
    [InlineData("AB", "AB")]
    [InlineData("b, a", "AB")]
    [InlineData("Ａ、Ｂ", "AB")]
    [InlineData("（C）", "C")]
    [InlineData("答案：A和D。", "AD")]
    [InlineData("A；B；B", "AB")]
    [InlineData("A或B", null)]
    [InlineData("12", null)]
    public void Letters_are_read_as_people_write_them(string typed, string? letters) => WrittenAnswers.ReadLetters(typed).ShouldBe(letters);

    [Theory]
    [InlineData("对 √ ✓ 正确 是 T true （√）", true)]
    [InlineData("错 × x Ｘ ✘ 错误 不正确 否 F FALSE", false)]
    [InlineData("无 也许 /", null)]
    public void A_judgement_is_read_as_people_write_it(string words, bool? truth) =>
        words.Split(' ').Select(WrittenAnswers.ReadTruth).ShouldAllBe(read => read == truth);

    [Theory]
    [InlineData(8, 28, 2, 27)]
    [InlineData(8, 29, 2, 28)]
    [InlineData(8, 31, 2, 28)]
    [InlineData(9, 1, 2, 28)]
    public void Half_a_year_from_the_end_of_a_month_loses_no_day(int month, int day, int lastMonth, int lastDay) =>
        new ExamAward("采样", QualificationKind.Skill, Tier.Basic, null, 8, 6)
            .GetLastValidDay(new(2026, month, day))
            .ShouldBe(new DateOnly(2027, lastMonth, lastDay));

    [Fact]
    public void Difficulty_and_discrimination_are_those_of_the_textbook_and_need_twenty_attempts()
    {
        // Groups of six: the best all answer rightly, of the worst only the sixth does.
        List<Attempt> attempts = [.. Enumerable.Range(1, 20).Select(rank => new Attempt(rank / 20.0, rank > 5 ? 1 : 0))];
        ItemMeasures.MeasureDifficulty(attempts).ShouldBe(0.75);
        ItemMeasures.MeasureDiscrimination(attempts)!.Value.ShouldBe(5 / 6.0, 1e-9);
        ItemMeasures.MeasureDiscrimination(attempts.ConvertAll(each => each with { Total = 0.5 })).ShouldBe(0);
        (ItemMeasures.MeasureDifficulty(attempts[1..]), ItemMeasures.MeasureDiscrimination(attempts[1..])).ShouldBe((null, null));
    }
}
