using Qingjian.Cases.ImportedHistory;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.ImportedHistory;

public sealed class FinesInWordsTests
{
    [Theory]
    [InlineData("罚款人民币陆拾万元整", "600000元")]
    [InlineData("处罚款贰万伍仟元整（￥25,000.00）", "25000元")]
    [InlineData("罚款：25000元（大写：贰万伍仟元整）", "25000元")]
    [InlineData("责令改正，并处1.5万元的罚款。", "15000元")]
    [InlineData("罚款２万", "20000元")]
    [InlineData("10万元", "100000元")]
    [InlineData("没收违法所得3万元，罚款二十万元", "200000元")]
    [InlineData("罚款20万元，没收违法所得3万元", "200000元")]
    [InlineData("对公司罚款20万元，对负责人罚款5万元", "200000元、50000元")]
    [InlineData("对未批先建罚款2万元；对未验先投罚款20万元；合计罚款22万元", "220000元")]
    [InlineData("应处十万元以上一百万元以下的罚款，现罚款12万元", "120000元")]
    [InlineData("按总投资额300万元的2%罚款6万元", "60000元")]
    [InlineData("责令停产整治，清运废渣2万吨", "")]
    [InlineData("没收违法所得3万元", "")]
    public void Only_fines_are_read(string words, string fines) => FinesInWords.Read(words).InFigures().ShouldBe(fines);
}
