using Qingjian.Platform.Documents.Masking;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Masking;

public sealed class DocumentNumberTests
{
    private static readonly MaskRules Known = new([], ["李明", "张建国"]);

    [Fact]
    public void No_number_is_touched_and_what_is_personal_beside_it_is_still_hidden()
    {
        string[] places = ["郑", "周", "苏", "陈", "高", "宁", "郑港", "金水", "豫0185", "陕H", "惠市", "周口市", "渝", "沪(杨)"];
        string[] kinds = ["环责改", "环罚", "环罚告", "环(两江)罚", "环（龙门）罚决", "环龙岗罚", "环保监察罚", "环评", "环查(扣)", "政办", "公(金)行罚决"];
        string[] brackets = ["〔〕", "[]", "（）", "()", "【】"];
        string[] before = ["下达", "送达", "我局以", "当事人收到", "依据", "由", "向李明送达", "负责人李明签收", "联系电话13912345678，", "", "经", "送达李明"];
        string[] after = ["责令改正决定书", "。", "文件", "，张建国签收", "张建国签收", "）", ""];
        var random = new Random(48);
        for (var round = 0; round < 3000; round++)
        {
            var pair = Any(brackets);
            var number = $"{Any(places)}{Any(kinds)}{Any("", "字")}{pair[0]}{random.Next(2015, 2030)}{pair[1]}{Any("", "第", "0")}{random.Next(1, 102003)}号";
            var text = Any(before) + number + Any(after);
            var masked = Mask.MaskText(text, Known).After;
            masked.ShouldContain(number, customMessage: text);
            masked.ShouldNotMatch("李明|张建国|13912345678", text);
        }

        string Any(params string[] some) => some[random.Next(some.Length)];
    }

    [Theory]
    [InlineData("下达郑环责改〔2026〕8号责令改正决定书", "下达郑环责改〔2026〕8号责令改正决定书")]
    [InlineData("送达李明郑环罚〔2026〕8号", "送达某甲郑环罚〔2026〕8号")]
    [InlineData("送达李明惠市环罚〔2026〕8号", "送达某甲惠市环罚〔2026〕8号")]
    [InlineData("送达李明周口市环罚〔2026〕8号", "送达某甲周口市环罚〔2026〕8号")]
    [InlineData("送达负责人王建军惠市环罚〔2026〕8号", "送达负责人某甲惠市环罚〔2026〕8号")]
    [InlineData("送达负责人王强郑环罚〔2026〕8号", "送达负责人某甲郑环罚〔2026〕8号")]
    [InlineData("环保员李明出具郑政办〔2020〕5号", "环保员某甲出具郑政办〔2020〕5号")]
    [InlineData("经（2021）苏1302行初91号判决", "经（2021）苏1302行初91号判决")]
    public void A_name_ends_where_the_number_begins(string text, string published) => Mask.MaskText(text, Known).After.ShouldBe(published);

    [Fact]
    public void The_number_of_an_article_raises_no_doubt() => Mask.MaskText("违反《生态环境法典》第五百三十四条第二款", Known).Hits.ShouldBeEmpty();

    [Fact]
    public void A_number_that_would_tell_the_party_of_an_unnamed_case_is_hidden_all_the_same() =>
        Mask.MaskText("见郑环罚〔2026〕8号", Known with { Unnamed = ["郑环罚〔2026〕8号"] }).After.ShouldBe("见***");
}
