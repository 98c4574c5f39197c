using Qingjian.Matters.Drafting;
using Qingjian.Matters.Drafting.Checking;
using Qingjian.Matters.Handbook;
using Qingjian.Tests.Matters.Handbook;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Drafting;

/// <summary>In each answer «» encloses exactly what has to be marked.</summary>
public sealed class AnswerCheckTests
{
    private static readonly DateOnly Today = new(2026, 12, 1);
    private static readonly Statutes Texts = new(LawFiles.Shipped);
    private static readonly AnswerSources OfLaw = new(Today, [Shown(14), Shown(33), Shown(34), Shown(37), Shown(70, "生态环境行政处罚办法")], [])
    {
        Claimed = new("提问", "按排污许可管理条例第九十条罚300万元对吗"),
    };
    private static readonly AnswerSources OfFile = new(
        Today,
        [],
        [
            new("检查时间", "2026年9月8日14时5分至2026年9月8日16时0分"),
            new("当事人", "秦岭水泥有限公司，现场负责人王建国。检查机关：演示市生态环境局"),
            new(
                "违法情况",
                "9月7日起脱硫泵停运约三小时，DA001二氧化硫为460 mg/m3，超过GB 4915-2013的限值1.3倍，pH值5.2。项目投资20万元，演环批〔2019〕12号，堆料1.5吨。"
            ),
        ]
    )
    {
        Persons = ["王建国"],
    };

    [Theory]
    [InlineData("依据《排污许可管理条例》第三十三条第（一）项，处二十万元以上一百万元以下的罚款。")]
    [InlineData("根据许可条例第33条第1款第2、4项，罚20-100万元，即200,000元至1,000,000元，最低贰拾万元整，最高一百万。")]
    [InlineData("排污许可管理条例第33至34条。该条例第十四条第一款：有效期五年。该条第二款：提前60天申请。")]
    [InlineData("罚款5000-2万元（许可条例第37条），无证的罚20万元以上（许可条例第33条）。")]
    [InlineData("一、处罚办法第七十条：\n1. 每日加处3%，即百分之三，不是«3‰»。应进一步核实。")]
    [InlineData("«《排污许可管理条例》第九十条»规定罚«300万元»。")]
    [InlineData("«许可条例第33条第5项»，«第十四条第四款»，«第33条之一»，«第三十三条至第三十七条»，«第33、99条»。")]
    [InlineData("依据«许可条例第35条»，«该法第33条»，«民法典第33条»，«陕西省排污许可管理条例第33条»。")]
    [InlineData("根据«大气污染防治法»，适用«《排污处罚法》»和«GB 9999-2020»、«环发〔2020〕3号»。")]
    [InlineData("许可条例第37条规定罚«20万元»，第33条规定罚«5千元»。")]
    [InlineData("许可条例第33条：最高«20万元»，或者«10万元以上100万元以下»，«十几万»，«伍拾万圆»，«三倍»。")]
    [InlineData("许可条例第14条第1款：«60日»。第14条第2款：«60个工作日»，«半年»。")]
    [InlineData("许可条例第33条：«100万元以上100万元以下»。")]
    [InlineData("许可条例第33条«第三目»、«第⑨项»：«双倍»。《条例》第37条罚五千元，另见裁量基准«第33条»。")]
    [InlineData("许可条例第33条：不得超过人民币«二十万元»，«一百万元»起罚。依照«环境监察实施细则»，根据《许可条例》和«环境处罚办法»，应当处罚。")]
    [InlineData("罚款«20万元»。")]
    [InlineData("许可条例第33条规定“责令改正……处20万元以上100万元以下的罚款”，«“并处拘留”»，“«0万元»以下”。")]
    public void An_answer_of_law_is_checked_against_the_articles_that_it_cites(string answer) => Marked(answer, OfLaw).ShouldBe(answer);

    [Theory]
    [InlineData("二〇二六年九月八日下午2时许，演示市生态环境局对秦岭水泥有限公司进行检查，该公司负责人王建国在场。")]
    [InlineData("2026-09-07停运3个小时，DA001浓度460毫克/立方米，超过GB4915限值1.3倍，pH为5.2，堆料1500千克，见演环批[2019]12号。")]
    [InlineData("«2025年9月8日»«15:05»，«9月9日»停运«8天»，«DA002»浓度«460mg/L»，超过«GB 4915-2004»限值«13倍»，pH为«2.5»。")]
    [InlineData("«演示县生态环境局»对«秦川水泥有限公司»进行检查，负责人«李志强»和«张某»在场，已移送«公安机关»。")]
    [InlineData("«次日»，对«金山矿业»（以下简称“该公司”）进行检查。")]
    [InlineData("负责人«王建»称投资二十万元，已罚款«20万元»，见«演环批〔2019〕2号»、«陕环批〔2019〕12号»。")]
    [InlineData("负责人«[姓名7]»的电话是«13900001111»，于«X»月签收。")]
    public void A_draft_is_checked_against_the_file(string answer) => Marked(answer, OfFile).ShouldBe(answer);

    [Theory]
    [InlineData("**《排污许可管理条例》**第**9**\u200b9条")]
    [InlineData("### [《排污许可管理条例》](a.html) 第 ９９ 条")]
    [InlineData("《排污许可\u2060管理条例》第`9`<b>&#57;</b>\ufe0f条")]
    [InlineData("《排污许可管理条例》第_\U0001D7D7_\u31649\U000E0020条")]
    public void Markup_and_invisible_characters_hide_nothing(string answer) => Marked(answer, OfLaw).ShouldBe("«《排污许可管理条例》第99条»");

    [Theory]
    [InlineData("大气法第九十九条", 12, "已经失效")]
    [InlineData("法典第1107条", 7, "尚未施行")]
    [InlineData("法典第1999条", 12, "没有第1999条")]
    [InlineData("《国家危险废物名录》第19条", 12, "是节选")]
    [InlineData("许可条例第99条", 12, "没有第99条")]
    [InlineData("许可条例第35条", 12, "未提供给模型")]
    [InlineData("许可条例第33条规定罚三百万元", 12, "只见于提问")]
    [InlineData("许可条例第33条规定罚2万元", 12, "另见于《排污许可管理条例》第三十七条")]
    public void A_mark_says_why(string answer, int month, string why) =>
        AnswerCheck.Check(answer, OfLaw with { Day = new(2026, month, 1) }, Texts).Single(each => each.Check?.Found == false).Check!.Says.ShouldContain(why);

    [Fact]
    public void Any_jumble_of_numerals_and_signs_comes_back_whole()
    {
        var (random, parts) = (
            new Random(1),
            "第|条|款|项|之|一|十|九千|万|亿|点|0|99999999|.|,|、|至|(|)|《|》|“|”|许可条例|法|元|年|月|时|分之|半|/|*| |\n|。|公司|某|\ud83d".Split('|')
        );
        for (var round = 0; round < 150; round++)
        {
            var text = string.Concat(random.GetItems(parts, 30));
            string.Concat(AnswerCheck.Check(text, OfFile, Texts).Select(each => each.Text)).ShouldBe(VisibleText.Clean(text));
        }
    }

    private static ShownArticle Shown(int number, string law = "排污许可管理条例") =>
        ArticlesForQuestion.FindWholeArticle(new(law, number, null, null), Today, Texts)!;

    private static string Marked(string answer, AnswerSources sources) =>
        string.Concat(
            AnswerCheck.Check(string.Concat(answer.Split('«', '»')), sources, Texts).Select(each => each.Check?.Found == false ? $"«{each.Text}»" : each.Text)
        );
}
