using Qingjian.Matters.Complaints;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Imports;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Imports;

/// <summary>What a single cell of an imported list is read as.</summary>
public sealed class CellsTests
{
    [Fact]
    public void A_row_from_before_a_column_was_added_has_it_empty() =>
        new Cells([new("经过", ""), new("是否保密", "")], new(2, ["冒黑烟"])).Optional("是否保密").ShouldBeNull();

    [Fact]
    public void A_near_word_waits_until_it_is_settled_and_what_is_stored_is_said()
    {
        (string, int)[] states = [("在库", 1), ("在用", 1), ("维修", 2), ("丢失", 3)];
        var asked = Read("丢失已找回", cells => cells.Choice("列", states, 0).ShouldBe(0));
        asked.IsGood.ShouldBeFalse();
        asked.Doubts.ShouldHaveSingleItem().Options.ShouldBe(["在库", "维修", "丢失"]);
        Read("丢失已找回", cells => cells.Choice("列", states, 0).ShouldBe(1), "在库").Stored.ShouldHaveSingleItem().Value.ShouldBe("在库");
        Read("待定", cells => cells.Flag("列").ShouldBeTrue(), "是").IsGood.ShouldBeTrue();

        Read("部分在库", cells => cells.Choice("列", states, 0)).Doubts.ShouldHaveSingleItem().Options.ShouldBe(["在库", "维修", "丢失"]);
        Read("5（8）", cells => cells.Bounds("列").ShouldBeNull()).Doubts.ShouldHaveSingleItem().Options.ShouldBe(["5", "8"]);
        Read("5（8）", cells => cells.Bounds("列").ShouldBe(new Bounds(null, 8, "")), "8").IsGood.ShouldBeTrue();
        Read("23.4.5", cells => cells.Day("列")).Faults.ShouldHaveSingleItem().Message.ShouldContain("年份不是四位数");
        Read("3年", cells => cells.LastDay("列")).Faults.ShouldHaveSingleItem().Message.ShouldContain("没有起始日期");
        Read("2029.1", cells => cells.LastDay("列")).IsGood.ShouldBeFalse();

        Stored("三年", cells => cells.LastDay("列", new DateOnly(2026, 1, 5))).ShouldBe("2029-01-04");
        Stored("2029年11月", cells => cells.LastDay("列")).ShouldBe("2029-11-30");
        Stored("在用", cells => cells.Choice("列", states, 0)).ShouldBe("在库");
        Stored("√", cells => cells.Flag("列")).ShouldBe("是");
        Stored("2.4E+04", cells => cells.Number("列")).ShouldBe("24000");
        Stored("45783", cells => cells.Day("列")).ShouldBe("2025-05-06");
        Stored("2025/5/6 下午3:00", cells => cells.Moment("列")).ShouldBe("2025-05-06 15:00");
        Stored("500 μg/L", cells => cells.ReadMeasured("列", "mg/L", Amounts.Ratio)).ShouldBe("0.5 mg/L");
        Stored("未检出", cells => cells.ReadMeasured("列", "mg/L", Amounts.Ratio)).ShouldBe("没有数值");
        Stored("", cells => ImportComplaints.ReadKind(cells, "列")).ShouldBe("其他");
        Stored("水，大气", cells => cells.ReadChoices("列", ["废水", "废气"])).ShouldBe("废水、废气");
        Stored("2025/5/6 9:00", cells => cells.Moment("列")).ShouldBeNull();
        Stored("1,200.0", cells => cells.Number("列")).ShouldBeNull();
        ImportTally.IsToCheck(Read("", cells => cells.ReportFilled("列", "在产"))).ShouldBeFalse();
        ImportTally.IsToCheck(Read("", cells => cells.ReportFilled("列", "废水", "未填写，按名称判断。"))).ShouldBeTrue();
        Read("1.39E+10", cells => cells.Text("列")).Faults.ShouldHaveSingleItem().Message.ShouldContain("末几位已经丢失");
    }

    [Theory]
    [InlineData("水泵噪声", "噪声")]
    [InlineData("垃圾中转站臭味", "气味")]
    [InlineData("黑臭水体", "污水")]
    [InlineData("大气污染/扬尘", "扬尘")]
    [InlineData("大气", "废气")]
    [InlineData("大气异味", "气味")]
    [InlineData("无组织废气", "废气")]
    [InlineData("餐饮油烟异味", "油烟")]
    [InlineData("基站电磁辐射", "辐射")]
    [InlineData("水土流失", "生态破坏")]
    [InlineData("噪声、扬尘", "噪声")]
    [InlineData("水泥厂占地", "其他")]
    [InlineData("非噪声问题", "其他")]
    public void The_kind_of_a_complaint_is_what_is_complained_of(string typed, string kind) =>
        Read(typed, cells => ImportComplaints.ReadKind(cells, "列").InChinese().ShouldBe(kind)).IsGood.ShouldBe(typed[0] != '非');

    [Theory]
    [InlineData("2026-06-30", "2026-06-30")]
    [InlineData("2026年6月30日前完成整改", "2026-06-30")]
    [InlineData("2026年2月底前", "2026-02-28")]
    [InlineData("2026年底", "2026-12-31")]
    [InlineData("30日内", "2026-02-04")]
    [InlineData("十五日内", "2026-01-20")]
    [InlineData("3个月", "2026-04-05")]
    [InlineData("2026-01-05至2026-03-01", "2026-03-01")]
    [InlineData("", null)]
    public void A_deadline_is_read_as_its_last_day(string cell, string? last) =>
        Read(cell, cells => (cells.Deadline("列", new(2026, 1, 5))?.ToString("O")).ShouldBe(last)).IsGood.ShouldBeTrue();

    [Theory]
    [InlineData("长期坚持", true, true)]
    [InlineData("长期坚持", false, false)]
    [InlineData("30日内", false, false)]
    [InlineData("2026-13-45", true, false)]
    public void A_deadline_without_a_day_is_accepted_only_as_words_where_words_are_allowed(string cell, bool allowsWords, bool good) =>
        Read(cell, cells => cells.Deadline("列", null, allowsWords).ShouldBeNull()).IsGood.ShouldBe(good);

    [Theory]
    [InlineData("2023-06-30至2028-06-29", "2023-06-30", "2028-06-29", true)]
    [InlineData("自2023年6月30日起至2028年6月29日止", "2023-06-30", "2028-06-29", true)]
    [InlineData("2023-06-30至2023-06-30", "2023-06-30", "2023-06-30", true)]
    [InlineData("2023-06-30至2023-06-29", "2023-06-30", "2023-06-29", false)]
    [InlineData("2023-06-30至长期", "2023-06-30", null, true)]
    [InlineData("永久", null, null, true)]
    [InlineData("2028-06-29", null, "2028-06-29", true)]
    public void A_term_in_one_cell_gives_both_its_ends(string cell, string? first, string? last, bool good) =>
        Read(cell, cells => (cells.StartOfTerm("列")?.ToString("O"), cells.LastDay("列")?.ToString("O")).ShouldBe((first, last))).IsGood.ShouldBe(good);

    [Theory]
    [InlineData("999999", 999_999)]
    [InlineData("5台", 5)]
    [InlineData("1000000", null)]
    [InlineData("2.5", null)]
    [InlineData("5天", null)]
    [InlineData("许多", null)]
    public void A_count_is_whole_and_below_a_million_and_may_carry_its_counting_word(string cell, int? count) =>
        Read(cell, cells => cells.ReadInteger("列").ShouldBe(count)).IsGood.ShouldBe(count is not null);

    [Theory]
    [InlineData("0", true)]
    [InlineData("0.95", false)]
    [InlineData("0.95%", true)]
    [InlineData("2", true)]
    public void A_share_that_lost_its_percent_sign_is_handed_back(string cell, bool good) => Read(cell, cells => cells.Percent("列", 2)).IsGood.ShouldBe(good);

    [Theory]
    [InlineData("0.3", "", 0.3)]
    [InlineData("<0.3", "", 0.15)]
    [InlineData(">0.3", "", 0.3)]
    [InlineData("300", "μg/L", 0.3)]
    [InlineData("<300 μg/L", "g/L", 0.15)]
    [InlineData("3 dB", "", null)]
    [InlineData("高", "", null)]
    public void A_measured_value_comes_in_the_unit_of_its_factor_and_half_the_detection_limit_stands_for_less(string cell, string beside, double? value) =>
        Read(cell, cells => cells.ReadMeasured("列", "mg/L", Amounts.Ratio, beside).ShouldBe(value?.ToDecimal())).IsGood.ShouldBe(value is not null);

    [Fact]
    public void A_number_is_converted_to_the_unit_of_its_heading_and_the_sender_is_shown_that()
    {
        var cells = new Cells([new("罚款（元）", ""), new("天数", "")], new(2, ["2.5万元", "30天"]));
        (cells.Number("罚款（元）"), cells.ReadInteger("天数")).ShouldBe((25_000, 30));
        Check(cells).Stored.ShouldHaveSingleItem().Value.ShouldBe("25000 元");
    }

    [Fact]
    public void Codes_flags_limits_and_degrees_are_read_as_people_write_them()
    {
        Read("4417 生物质能发电", cells => cells.Code("列").ShouldBe("4417"));
        Read("火力 发电", cells => cells.Code("列").ShouldBe("火力 发电"));
        Read("", cells => cells.Flag("列").ShouldBeFalse()).IsGood.ShouldBeTrue();
        Read("待定", cells => cells.Flag("列").ShouldBeFalse(), "否").IsGood.ShouldBeTrue();
        Read("不得检出", cells => cells.Bounds("列").ShouldBe(new Bounds(null, 0, ""))).Stored.ShouldHaveSingleItem();
        Read("从严", cells => cells.Bounds("列").ShouldBeNull()).IsGood.ShouldBeFalse();
        Stored("109°30′00″", cells => cells.Degrees("列").ShouldBe(109.5)).ShouldBe("109.5");
        Read("东边", cells => cells.Degrees("列").ShouldBeNull()).IsGood.ShouldBeFalse();
        Read("昨天", cells => cells.Moment("列").ShouldBeNull()).IsGood.ShouldBeFalse();
        Read("噪声、振动；废水", cells => cells.ReadChoices("列", ["废水", "噪声、振动"]).ShouldBe(["废水", "噪声、振动"])).IsGood.ShouldBeTrue();
    }

    [Fact]
    public void A_sentence_among_choices_is_a_fault_and_not_a_question()
    {
        Read(new string('某', 30), cells => cells.Flag("列")).Doubts.ShouldHaveSingleItem();
        var row = Read(new string('某', 31), cells => cells.Flag("列"));
        (row.Doubts.Count, row.IsGood).ShouldBe((0, false));
    }

    [Fact]
    public void A_fault_stands_in_the_column_of_its_field_and_an_unreadable_cell_is_blamed_once()
    {
        var cells = new Cells([new("名称", ""), new("日期", ""), new("备注", "")], new(2, ["某厂", "某日", ""]));
        cells.Day("日期");
        cells.Day("日期");
        cells.AddFault(Refusal.OfField("required", "on", "请填写日期。"));
        cells.AddFault([Refusal.OfField("long", "note", "备注太长。")], ("name", "名称"), ("note", "备注"));
        cells.AddFault(Refusal.Of("closed", "整行有误。"));
        cells.MarkKnown("名称", "已经登记。");
        cells.Note("on", "请核对。");
        var row = cells.ToCheckedRow(new Dictionary<string, string> { ["on"] = "日期" }, () => throw new InvalidOperationException());
        row.Faults.Select(fault => fault.Column).ShouldBe([1, 2, -1, 0]);
        (row.Notes.Single().Column, row.IsKnown, row.IsGood, cells.IsGood).ShouldBe((1, true, false, false));
    }

    private static CheckedRow Read(string cell, Action<Cells> read, string? chosen = null)
    {
        var cells = new Cells([new TemplateColumn("列", "")], new(2, [cell]) { Settled = chosen is null ? null : [new(0, cell, chosen)] });
        read(cells);
        return Check(cells);
    }

    private static CheckedRow Check(Cells cells) =>
        cells.ToCheckedRow(new Dictionary<string, string>(), () => Task.FromResult<Qingjian.Platform.Core.Storage.AuditRecord?>(null));

    private static string? Stored(string cell, Action<Cells> read) => Read(cell, read).Stored.SingleOrDefault()?.Value;
}
