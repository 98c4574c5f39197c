using Qingjian.Matters.Complaints;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Complaints;

/// <summary>What is read from a pasted order, and what a reply may say. The orders are invented.</summary>
public sealed class OrderTextTests
{
    private static readonly Division[] Counties = [new("611002", "商州区", "611000", "county"), new("611021", "洛南县", "611000", "county")];

    [Theory]
    [InlineData("{0}：{1}\r\n")]
    [InlineData("{0}\t{1}\t")]
    [InlineData("【{0}】{1}")]
    [InlineData("{0}: {1}  ")]
    [InlineData("{0}：{1}，")]
    [InlineData("{0}:{1};")]
    [InlineData("{0}={1}；")]
    [InlineData("{0}：{1}｜")]
    [InlineData("{0}\n{1}\n")]
    [InlineData("{0}：\n{1}\n\n")]
    [InlineData("{0} {1}\n")]
    [InlineData("*{0}：{1}\n")]
    [InlineData("{0}\t{1}\n")]
    public void An_order_is_read_by_its_labels(string form)
    {
        (string Label, string Value)[] fields =
        [
            ("工单编号", "SL2026121500123"),
            ("来电时间", "2026-12-14 22:10"),
            ("派单时间", "2026-12-15 08:42:00"),
            ("办理期限", "2026年12月21日"),
            ("来电人", "张三"),
            ("联系电话", "13900000001"),
            ("联系地址", "洛南县幸福小区3号楼"),
            ("事发地址", "商州区城关街道料场"),
            ("问题分类", "生态环境/大气污染/扬尘"),
            ("诉求内容", "料场夜里装车，灰很大。"),
            ("承办单位", "商州分局"),
        ];
        var lines = fields.Select(each => form.Replace("{0}", each.Label, StringComparison.Ordinal).Replace("{1}", each.Value, StringComparison.Ordinal));
        var read = ReadOrderText.Read($"12345热线工单\n{string.Concat(lines)}", Counties);
        (read.Channel, read.OuterNumber, read.Kind, read.Division).ShouldBe((Channel.CityLine, "SL2026121500123", Nuisance.Dust, "611002"));
        (read.Place, read.Text, read.Name, read.Phone).ShouldBe(("商州区城关街道料场", "料场夜里装车，灰很大。", "张三", "13900000001"));
        read.ReceivedAt.ShouldBe(BeijingTime.InstantOf(new(2026, 12, 15, 8, 42, 0)));
        read.OuterDueAt.ShouldBe(BeijingTime.EndOf(new(2026, 12, 21)));
    }

    [Theory]
    [InlineData("\t")]
    [InlineData(",")]
    [InlineData(" | ")]
    [InlineData(" ")]
    [InlineData("\n")]
    public void A_row_is_read_by_its_headings(string gap)
    {
        const string table =
            "工单编号;诉求内容;求助人;常住地;主叫号码;来电时间;是否保密\nSL20260001;砖厂夜里冒烟。;孟秋白;洛南县桂花苑2栋301;13900000009;2026-12-14 22:10;否";
        var read = ReadOrderText.Read(table.Replace(";", gap, StringComparison.Ordinal), Counties);
        (read.OuterNumber, read.Text, read.Name, read.Phone, read.Place).ShouldBe(("SL20260001", "砖厂夜里冒烟。", "孟秋白", "13900000009", null));
        (read.Secret, read.Unsure, read.ReceivedAt).ShouldBe((false, null, BeijingTime.InstantOf(new(2026, 12, 14, 22, 10, 0))));
    }

    [Theory]
    [InlineData("诉求内容：砖厂夜里冒烟。\n求助人：孟秋白\n现居住地：桂花苑2栋301", false)]
    [InlineData("诉求内容：砖厂夜里冒烟。\n姓　名：孟秋白\n家庭住址（选填）：桂花苑2栋301", false)]
    [InlineData("诉求内容：砖厂夜里冒烟。来电人：孟秋白联系地址：桂花苑2栋301", false)]
    [InlineData("诉求内容：砖厂夜里冒烟。服务对象 孟秋白，市民地址 桂花苑2栋301", false)]
    [InlineData("诉求内容：砖厂夜里冒烟。\nName: 孟秋白\n落脚处/邮寄处：桂花苑2栋301", true)]
    [InlineData("1.诉求内容：砖厂夜里冒烟。\n2.来电人：孟秋白，男\n3.联系地址：桂花苑2栋301", false)]
    [InlineData("诉求内容：砖厂夜里冒烟。\n事主：孟秋白\n落脚处：桂花苑2栋301", true)]
    [InlineData("诉求内容：砖厂夜里冒烟。事主：孟秋白，落脚处：桂花苑2栋301", true)]
    [InlineData("【诉求内容】砖厂夜里冒烟。【事主】孟秋白【落脚处】桂花苑2栋301", true)]
    [InlineData("诉求内容\t砖厂夜里冒烟。\t事主\t孟秋白\t落脚处\t桂花苑2栋301", true)]
    [InlineData("诉求内容\n砖厂夜里冒烟。\n事主\n孟秋白\n落脚处\n桂花苑2栋301", true)]
    [InlineData("诉求内容：砖厂夜里冒烟。 孟秋白 桂花苑2栋301", true)]
    [InlineData("来电人：孟秋白\n地址：桂花苑2栋301\n诉求内容：砖厂夜里冒烟。", true)]
    [InlineData("事发地址：桂花苑2栋301\n住址：桂花苑2栋301\n诉求内容：砖厂夜里冒烟。", true)]
    [InlineData("SL20260001\t孟秋白\t桂花苑2栋301\t砖厂夜里冒烟。\t2027-01-08", true)]
    [InlineData("孟秋白\n桂花苑2栋301\n砖厂夜里冒烟。", true)]
    public void The_caller_and_his_home_stay_out_of_story_and_place(string pasted, bool asks)
    {
        var read = ReadOrderText.Read(pasted, Counties);
        (read.Text, read.Place).ShouldBe(("砖厂夜里冒烟。", null));
        (read.Unsure?.Any(piece => piece.Value.Contains("桂花苑", StringComparison.Ordinal)) == true).ShouldBe(asks);
    }

    [Theory]
    [InlineData("市民来电反映：砖厂夜里冒烟，地点：村东，时间：每晚十点。")]
    [InlineData("砖厂有两个问题，具体如下：\n1.夜里冒烟\n2.料场不苫盖")]
    [InlineData("砖厂夜里冒烟。\n已经反映多次，没有改。\n被投诉单位：村东砖厂\n市民诉求：尽快查处。")]
    public void A_story_keeps_its_own_colons_and_lines(string story)
    {
        var read = ReadOrderText.Read($"工单编号：SL20260001\n诉求内容：{story}\n办理期限：2027-01-08\n满意度：未评价", Counties);
        (read.Text, read.Unsure).ShouldBe((story, null));
    }

    [Fact]
    public void A_row_that_does_not_fit_its_headings_fills_nothing()
    {
        var read = ReadOrderText.Read("工单编号\t诉求内容\t来电人\t住址\n砖厂夜里冒烟。\t孟秋白\t桂花苑2栋301", Counties);
        (read.Text, read.Name, read.Unsure!.Count).ShouldBe((null, null, 3));
        ReadOrderText.Read("工单编号\t诉求内容\nA0001\t冒烟\nA0002\t扬尘", Counties).Notes.ShouldHaveSingleItem().ShouldContain("多张工单");
    }

    [TheoryWithShared("reported-faults-3")]
    [InlineData("other-labels", "1", "演示路砖厂", "\n诉求目标：希望尽快查处。")]
    [InlineData("in-one-line", "4", "商州区演示路9号", "")]
    [InlineData("row-of-a-table", "3", "商州区演示路9号", "")]
    public void The_reported_orders(string name, string last, string place, string wish)
    {
        var read = ReadOrderText.Read(File.ReadAllText(SharedData.PathOf($"reported-faults-3/order-{name}.txt")), Counties);
        (read.OuterNumber, read.Name, read.Phone, read.Place).ShouldBe(($"DH261230000{last}", "郝建平", $"1390000000{last}", place));
        (read.Text, read.OuterDueAt, read.Unsure).ShouldBe(($"砖厂夜里冒黑烟。{wish}", BeijingTime.EndOf(new(2027, 1, 8)), null));
    }

    [Fact]
    public void What_is_not_sure_stays_empty()
    {
        var read = ReadOrderText.Read("办理时限：5个工作日\n联系电话：139****0001\n联系地址：商州区北新街1号\n诉求内容：烧烤店油烟大，噪音也大。", Counties);
        read.ShouldBe(new(null, null, null, null, null, null, null, "烧烤店油烟大，噪音也大。", null, null, read.Notes));
        read.Notes.Count.ShouldBe(2);
        var caller = ReadOrderText.Read("来电人：张三 13900000001", Counties);
        (caller.Name, caller.Phone).ShouldBe(("张三", "13900000001"));
        ReadOrderText.Read("工单号：A0001\n内容：甲\n工单号：A0002\n内容：乙", Counties).Text.ShouldBeNull();
        ReadOrderText.Read("污水处理厂有臭味", Counties).Kind.ShouldBe(Nuisance.Smell);
    }

    [Fact]
    public void What_the_writer_says_of_himself_is_not_proposed_for_the_task()
    {
        ProposeDispatch.MatterOf(Nuisance.Dust, "料场每晚装车，灰很大，我家就在对面，家里不敢开窗。").ShouldBe("料场每晚装车，灰很大");
        ProposeDispatch.MatterOf(Nuisance.Fumes, "我家楼下的店").ShouldBe("群众反映油烟问题。");
    }

    [Theory]
    [InlineData("市民***来电反映：")]
    [InlineData("来电人反映")]
    [InlineData("我叫***，电话***，住***。")]
    [InlineData("我叫***，是***村民，")]
    [InlineData("***。")]
    [InlineData("***女士反映，")]
    [InlineData("附近村民投诉称:")]
    public void The_opening_of_an_order_takes_no_fact_with_it(string opening)
    {
        ProposeDispatch.MatterOf(Nuisance.Dust, $"{opening}料场每晚22:00装车，我家住对面。").ShouldBe("料场每晚22:00装车");
        ListComplaints.GistOf($"{opening}料场每晚装车扬尘。").ShouldBe("料场每晚装车扬尘");
    }

    [Fact]
    public void A_reply_names_a_served_order_and_leaves_out_what_is_only_proposed()
    {
        var one = new Complaint
        {
            Id = "c",
            Number = "1",
            Code = "",
            Division = "611002",
            Place = "幸福小区",
            Text = "扬尘",
            Kind = Nuisance.Dust,
            ReceivedAt = BeijingTime.StartOf(new(2026, 12, 15)),
        };
        var seen = new ComplaintProgress.Seen(
            "/inspections/r",
            one.ReceivedAt.AddDays(1),
            true,
            "某建材厂",
            true,
            ["约1,200立方米砂石露天堆放，拟立案查处。"],
            "建议24日复查",
            0,
            [],
            []
        );
        var order = new ServedOrder("p", "苫盖全部物料。", new(2026, 12, 17), new(2026, 12, 23), null, null);
        Said(new(one, "某局", seen, [], null, null)).ShouldBe("12月16日，我局执法人员到某建材厂现场检查，发现约1,200立方米砂石露天堆放。");
        Said(new(one, "某局", seen, [], new("k", "", null, order, null), null))
            .ShouldEndWith("露天堆放。我局已于12月17日责令被反映方在12月23日前改正：苫盖全部物料。我局将对改正情况进行复查。");
        Said(new(one, "某局", seen, [], null, null, order)).ShouldContain("12月17日责令被反映方在12月23日前改正");
        Said(new(one, "某局", null, [], null, null)).ShouldBeEmpty();
        var clean = new ReplyDraft.RecordedFacts(one, "某局", seen with { Found = false, Findings = ["未发现违法行为"] }, [], Case: null, Clue: null);
        ReplyDraft.Of(clean, text => text).Verdict.ShouldBe(ComplaintVerdict.Unproved);
        ReplyDraft.Of(clean with { Seen = clean.Seen! with { Sampled = true } }, text => text).Verdict.ShouldBeNull();

        static string Said(ReplyDraft.RecordedFacts known) =>
            string.Concat(ReplyDraft.Of(known, text => text).Parts.SelectMany(part => part.Pieces).Select(piece => piece.Text));
    }
}
