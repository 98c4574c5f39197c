using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Tests.Judgement;
using Qingjian.Tests.Registry.Rivers;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>Which law a case rests on and how a paper names it.</summary>
public sealed class CaseLawTests
{
    private static readonly CaseLaw Laws = new(Law.Book);

    private static IReadOnlyList<LawCandidate> Candidates(string code) => Laws.Candidates(code, new(2026, 7, 1), new(2026, 9, 15));

    private static string? Choose(string code, string key, decimal? counted = null) =>
        OldOrLighter.Refuse(Candidates(code).Single(c => c.Key == key), Candidates(code), counted)?.Code;

    [Theory]
    // From 20,000 under the old law, from 50,000 under the code.
    [InlineData("V047", "V047/code", null, "newer-heavier")]
    [InlineData("V047", "V047/pre_code", null, null)]
    // Three to five times the cost against 200,000 to 2,000,000: which is lighter hangs on the cost.
    [InlineData("V039", "V039/code/waste", null, "base-missing")]
    [InlineData("V039", "V039/code/waste", 500000, null)]
    [InlineData("V039", "V039/pre_code", 500000, null)]
    // One to five per cent of a small investment is less than 200,000.
    [InlineData("V024", "V024/code", 1000000, "newer-heavier")]
    [InlineData("V003", "V003/code", null, null)]
    public void A_new_law_that_is_heavier_is_no_basis(string code, string key, int? counted, string? refused) => Choose(code, key, counted).ShouldBe(refused);

    [Fact]
    public void A_stop_of_production_falls_on_an_article_that_has_it_only_for_defiance_when_no_other_has_it()
    {
        var (exceeded, unmonitored) = (Under("V003"), Under("V007"));
        Laws.Carrying([exceeded, unmonitored], PenaltyKinds.Stop, false, new(2026, 9, 15)).ShouldBe([exceeded]);
        Laws.Carrying([exceeded, unmonitored], PenaltyKinds.Stop, true, new(2026, 9, 15)).ShouldBe([exceeded, unmonitored]);
        Laws.Carrying([unmonitored], PenaltyKinds.Stop, false, new(2026, 9, 15)).ShouldBe([unmonitored]);

        static Violation Under(string code)
        {
            var day = new DateOnly(2026, 9, 1);
            var all = Laws.Candidates(code, day, day);
            return new(1, code, "", "", "", day, day, day, HarmDone.None) { Law = new(all[0], all, "", "", default) };
        }
    }

    [Fact]
    public void No_title_lists_the_alternatives_of_the_catalogue()
    {
        var titles = Law
            .Book.Causes(new(2026, 9, 1))
            .For(new(2026, 7, 1))
            .Concat(Laws.Causes(new(2026, 9, 1)))
            .Select(cause => CaseLaw.Named(cause.Code, cause.Name));
        titles.ShouldAllBe(title => !title.Contains('/') && title.Length > 3 && title.Length < 26);
        CaseLaw.Named("V007", Laws.Cause("V007", new(2026, 9, 1))!.Name).ShouldBe("违反自行监测规定");
    }

    [Fact]
    public void Where_the_laws_count_differently_the_note_asks_for_what_they_count_from()
    {
        OldOrLighter.Note(Candidates("V039"), new(2026, 7, 1))!.ShouldContain("请填写所需处置费用");
        OldOrLighter.Note(Candidates("V025"), new(2026, 7, 1))!.ShouldContain("请填写建设项目总投资额");
        OldOrLighter.Note(Candidates("V047"), new(2026, 7, 1))!.ShouldContain("高于旧法");
        OldOrLighter.Note(Laws.Candidates("V003", new(2026, 9, 1), new(2026, 9, 15)), new(2026, 9, 1)).ShouldBeNull();
    }

    [Theory]
    [InlineData("2018-06-01", "2025-03-03", false)]
    [InlineData("2023-03-03", "2025-03-03", true)]
    [InlineData("2023-03-02", "2025-03-03", false)]
    public void An_act_is_punished_only_when_it_was_found_in_time(string ended, string found, bool mayBe) =>
        (Laws.Lapsed(DateOnly.Parse(ended), DateOnly.Parse(found), HarmDone.None) is null).ShouldBe(mayBe);

    [Fact]
    public void Harm_gives_five_years_and_not_a_day_more()
    {
        Laws.Lapsed(new(2018, 6, 1), new(2025, 3, 3), HarmDone.LifeOrHealth).ShouldNotBeNull();
        Laws.Lapsed(new(2021, 6, 1), new(2025, 3, 3), HarmDone.LifeOrHealth).ShouldBeNull();
        Laws.Lapsed(new(2026, 9, 1), new(2030, 3, 3), HarmDone.Pollution).ShouldBeNull();
    }

    [Theory]
    [InlineData("生态环境法典第1107条", "《生态环境法典》第一千一百零七条")]
    [InlineData("大气污染防治法第100条第3项", "《大气污染防治法》第一百条第三项")]
    [InlineData("固体废物污染环境防治法第112条第1款第13项、第2款", "《固体废物污染环境防治法》第一百一十二条第一款第十三项、第二款")]
    [InlineData("环境保护法第42条；水污染防治法第10条", "《环境保护法》第四十二条、《水污染防治法》第十条")]
    [InlineData("《水法》第十条", "《水法》第十条")]
    public void Papers_name_articles_in_words(string article, string words) => CaseText.Article(article).ShouldBe(words);
}
