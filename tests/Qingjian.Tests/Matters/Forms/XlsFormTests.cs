using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Judgement.Forms;
using Qingjian.Matters.Forms;
using Qingjian.Matters.Forms.XlsForms;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Judgement;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Forms;

[Trait("run", "full")]
public sealed class XlsFormTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static readonly DateOnly Day = new(2026, 12, 31);

    private KnownCodes Codes => new(Law.Book, host.Services.GetRequiredService<IDivisions>(), Day);

    private XlsForm Read(byte[] file)
    {
        XlsForm.Read(new MemoryStream(file), Codes).Try(out var read, out var why).ShouldBeTrue(JsonSerializer.Serialize(why));
        return read;
    }

    private Refusal Refused(byte[] file)
    {
        XlsForm.Read(new MemoryStream(file), Codes).Try(out _, out var why).ShouldBeFalse();
        return why;
    }

    [Fact]
    public void Every_shipped_checklist_comes_back_from_its_workbook_as_it_was()
    {
        Law.Book.ChecklistsOn(Day).Count.ShouldBe(14);
        foreach (var (_, form) in Law.Book.ChecklistsOn(Day).Union(Law.Book.ChecklistsOn(Day.AddDays(-1))))
            JsonSerializer.Serialize(Read(XlsFormWriter.Write(form)).Form).ShouldBe(JsonSerializer.Serialize(form));
    }

    [Theory]
    [InlineData("类型|名称|标签\ntext|a|停运原因")]
    [InlineData("类型|名称|标签\ntype|name|label\ntext|a|停运原因")]
    public void Headings_may_be_Chinese(string survey) => Read(Workbook.Of(survey)).Form.Items.ShouldHaveSingleItem().Question.ShouldBe("停运原因");

    [Fact]
    public void Shipped_checklists_say_every_answer_and_name_only_what_exists()
    {
        var forms = Law.Book.ChecklistsOn(Day).Select(each => each.Form).Where(form => form.Industries.Count > 0).ToList();
        var matters = host.Services.GetRequiredService<Qingjian.Matters.Inquiry.InquiryLaw>().Matters(Day).Body.Matters;
        var asked = matters.SelectMany(each => each.Form).Select(each => each.Id).ToList();
        foreach (var form in forms)
        {
            form.Items.Count.ShouldBeInRange(20, 35);
            form.Industries.ShouldAllBe(code => Codes.FindIndustryName(code) != null && Law.Book.ChecklistFor(code, Day)!.Value.Form == form);
            form.Items.ShouldContain(question => question.Factor != null);
        }
        foreach (var question in forms.SelectMany(form => form.Items))
        {
            var says = question.Says.ShouldNotBeNull(question.Id);
            string?[] sentences = question.AnswerType == AnswerType.YesNoNa ? [says.Yes, .. question.Facts!.Select(fact => fact.Sentence)] : [says.Value];
            // Facts alone: whether they are unlawful is for the case to say.
            sentences.ShouldAllBe(
                sentence => sentence != null && sentence.EndsWith('。') && !sentence.Contains("违法") && !sentence.Contains("违反"),
                question.Id
            );
            question.How.ShouldNotBeEmpty(question.Id);
            (question.SameAs ?? []).ShouldBeSubsetOf(asked);
            question.ViolationCodes.ShouldAllBe(code => Codes.FindCauseName(code) != null);
        }
        var banks = host.Services.GetRequiredService<QuestionBanks>().ListInForce(Day);
        banks.SelectMany(bank => bank.ViolationCodes).ShouldAllBe(code => Codes.FindCauseName(code) != null);
        forms.SelectMany(form => form.Items).SelectMany(each => each.ViolationCodes).Except(banks.SelectMany(bank => bank.ViolationCodes)).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("露天: 在｛位置｝露天堆放。", "露天", "在{位置}露天堆放。", null)]
    [InlineData("没有覆盖。", "没有覆盖", "没有覆盖。", null)]
    [InlineData("露天：在{位置露天堆放。", "露天", "在{位置露天堆放。", "供现场填写的空白")]
    [InlineData("停运：未运行或者未加药。", "停运", "未运行或者未加药。", "分成几种情况")]
    [InlineData("停运：经检查，泵未运行。", "停运", "经检查，泵未运行。", "直接写事实")]
    public void A_fact_comes_in_as_typed_and_the_draft_names_what_is_wrong_with_it(string cell, string label, string sentence, string? flaw)
    {
        var form = Read(Workbook.Of($"type|name|label|facts\nselect_one yn|a|是否正常|{cell}")).Form;
        form.Items[0].Facts.ShouldBe([new FormFact(label, sentence)]);
        string.Concat(ChecklistFlaws.ListAll(form, Codes).Select(each => each.Message)).ShouldMatch(flaw ?? "^$");
    }

    [Fact]
    public void A_title_and_Chinese_headings_may_stand_above_the_names_of_the_columns() =>
        Read(Workbook.Of("砖瓦厂检查表\n类型|编号|问题\ntype|name|label\nselect_one yn|a|是否在产"))
            .Form.Items.ShouldHaveSingleItem()
            .Question.ShouldBe("是否在产");

    [Fact]
    public void A_workbook_is_read_as_office_programs_leave_it()
    {
        var read = Read(
            Workbook.Of(
                """
                Type|name|label::English (en)|label：：中文（zh）|hint:中文|required|relevant|unit|factor|violation_codes|says_value|appearance
                start|start
                begin group|g|Kiln|窑炉
                note|||先看中控室
                select_one　yn|#1|Running?|是否在产|看烟囱|TRUE||||v022，Ｖ００５||minimal
                select one fuel|燃料|Fuel|燃料||true()|＄｛１｝＝１
                end group

                begin_group|coal||燃煤|||selected（${燃料}，‘a’） OR (${燃料} = “b”)
                integer|so2||二氧化硫||||mg/m3|A21026||测得｛｝。
                begin_group|inner||料场
                select_one yn|covered||是否覆盖
                image|yard||料场照片|||${covered}=0
                end_group
                end_group
                date|until||有效期至
                """,
                "list name|name|label\nyn|#1|是\nyn|#0|否\nfuel|a|煤\nfuel|b|煤矸石\nfuel|c|天然气",
                "form_title|form_id|version|industries\n砖瓦厂|#12|@2027-01-02|#810"
            )
        );
        (read.Form.Id, read.Form.Version, read.Form.Industries.Single()).ShouldBe(("12", "2027-01-02", "0810"));
        read.Form.Items.Select(each =>
                $"{each.Id} {each.Group} {each.AnswerType} {each.Key} {each.ShownWhen?.Item}={string.Join('/', each.ShownWhen?.Answers ?? [])}"
            )
            .ShouldBe([
                "q4 窑炉 Note False =",
                "1 窑炉 YesNoNa True =",
                "燃料 窑炉 Choice True 1=yes",
                "so2 燃煤 Number False 燃料=煤/煤矸石",
                "covered 燃煤 · 料场 YesNoNa False 燃料=煤/煤矸石",
                "yard 燃煤 · 料场 Photo False =",
                "until  Day False =",
            ]);
        read.Form.Items[5].AskedWhen!.AnyOf.Select(tests => string.Join('+', tests.Select(test => test.Value))).ShouldBe(["煤+no", "煤矸石+no"]);
        var (first, measured) = (read.Form.Items[1], read.Form.Items[3]);
        (first.Question, first.How, string.Join(' ', first.ViolationCodes)).ShouldBe(("是否在产", "看烟囱", "V022 V005"));
        (measured.Factor, measured.Says).ShouldBe(("a21026", new FormSentences(RecordPart.Other, null, null, "测得{}。")));
        foreach (var told in new[] { "label::English", "appearance", "start未导入", "按是否题导入" })
            read.Remarks.ShouldContain(remark => remark.Contains(told), told);
        JsonSerializer.Serialize(Read(XlsFormWriter.Write(read.Form)).Form).ShouldBe(JsonSerializer.Serialize(read.Form));
    }

    [FactWithShared("reported-faults-2/checklist-ordinary.xlsx")]
    public void The_ordinary_form_of_the_reported_faults_comes_in()
    {
        var form = Read(File.ReadAllBytes(SharedData.PathOf("reported-faults-2/checklist-ordinary.xlsx"))).Form;
        form.Items.Select(each => each.AnswerType).ShouldBe([AnswerType.YesNoNa, AnswerType.Several, AnswerType.Number, AnswerType.Position, AnswerType.Text]);
        form.Items[1].Choices.ShouldBe(["废水", "废气", "固体废物"]);
        (form.Items[2].Range, form.Items[4].Default).ShouldBe((new FormRange(0, 14, false), "无"));
        ChecklistFlaws.ListAll(form, Codes).Select(flaw => flaw.Message.Split('，')[0]).ShouldBe(["请填写清单名称", "请填写版本号", "请选择适用行业"]);
    }

    // Each form is given answers, and must ask these questions, with a ! behind those whose answer it does not take.
    [Theory]
    [InlineData("select_multiple m|s|甲\ntext|t|乙|selected(${s}, 'w') and not(selected(${s}, 'g'))\ntext|u|丙|${s} = 'g'", "s=废水", "s t")]
    [InlineData("select_one m or_other|s|甲\nselect all that apply from m or specify other|t|乙", "s=其他;t=废气", "s s_other t")]
    [InlineData("begin repeat|r|排口\nselect one from yn|a|甲\ninteger|n|乙|${a} != 'na'|. < 3\nend repeat\ntext|z|丙", "r=2;a~1=na;n~2=3", "r a~1 a~2 n~2! z")]
    [InlineData("decimal|p|甲||. >= 0 and . <= 14\ntext|t|乙|${p} < 6 or 9 < ${p}\ndecimal|q|丙||(. > 1 or . = 0) and . <= 5", "p=9.5;q=0.5", "p t q!")]
    [InlineData("range|r|甲\nint|n|乙||. > ${r}\nstring|t|丙||string-length(.) = 3", "r=11;n=12;t=abcd", "r! n t!")]
    [InlineData("date|d|甲||. > date('2026-01-01')\ntime|t|乙|${d} != ''\ndateTime|m|丙\ngeopoint|g|丁", "d=2025-12-31;t=08:30;g=109.9,33.8", "d! t m g")]
    [InlineData("select1 yn|a|甲\nnote|n|请拍照|../a = 'yes'\nacknowledge|k|已告知|not(${a} = 'yes')", "a=yes", "a n")]
    [InlineData("integer|a|甲\nbegin group|g|组|${a} > 0\nselect_one m|b|乙\ntext|c|丙|${a} > 5 or ${b} = 'g'\nend group", "a=1;b=废气", "a b c")]
    [InlineData("select_multiple m|s|甲||count-selected(.) < 2\ntext|t|乙|not(${s} = '' or count-selected(${s}) = 1)", "s=废水\n废气", "s! t")]
    [InlineData("text|a|甲\ntext|a|乙\ntext|b c|丙|＄｛a｝＝“无，略” AND true()\nselect_one list_x|x|丁", "a_2=无，略", "a a_2 b_c x")]
    public void Forms_as_people_write_them_ask_as_meant_and_come_back_from_their_export(string rows, string given, string expected)
    {
        const string choices = "list name|value|caption\nyn|yes|Yes\nyn|no|No\nyn|na|N/A\nm|w|废水\nm|g|废气\nlist_x|c1|是\nlist_x|c2|否";
        var read = Read(Workbook.Of($"type|name|label|bind::relevant|constraint\n{rows}", choices, settings: null));
        read.Remarks.ShouldAllBe(remark => !remark.Contains("未导入"));
        var form = read.Form with { Id = "f", Title = "清单", Version = "1", Industries = ["3031"] };
        ChecklistFlaws.ListAll(form, Codes).ShouldBeEmpty();
        var answers = given.Split(';').Select(each => new FormAnswer(each.Split('=')[0], each.Split('=')[1], "所见")).ToList();
        var faulty = form.ListFaults(answers, new HashSet<string>()).Select(fault => fault.ItemId).ToList();
        string.Join(' ', form.ListAsked(answers).Select(each => each.Question.Id + (faulty.Contains(each.Question.Id) ? "!" : ""))).ShouldBe(expected);
        JsonSerializer.Serialize(Read(XlsFormWriter.Write(form)).Form).ShouldBe(JsonSerializer.Serialize(form));
    }

    [Fact]
    public void Defaults_findings_ranges_and_languages_are_read_and_written()
    {
        var form = Read(
            Workbook.Of(
                """
                type|name|label::English (en)|label::中文 (zh)|default|finding|parameters|constraint|constraint_message::中文 (zh)
                select_multiple m|s|Seen|所见|w g|selected(., 'g')
                range|r|Black||#2|. >= 2|start=0;end=5;step=1
                select_one yn|y|Running|在产|yes|false()
                time|t|At|时刻|08:30:00|||. >= '06:00'|不早于六点
                """,
                Workbook.YesNo + "\nm|w|废水\nm|g|废气"
            )
        ).Form;
        form.Items.Select(each => $"{each.Question} {each.Default} {each.IsFinding(each.Default!)}")
            .ShouldBe(["所见 废水\n废气 True", "Black 2 True", "在产 yes False", "时刻 08:30 False"]);
        (form.Items[1].Range, form.Items[2].IsFinding("no"), form.Items[3].ConstraintMessage).ShouldBe((new FormRange(0, 5, true), false, "不早于六点"));
        JsonSerializer.Serialize(Read(XlsFormWriter.Write(form)).Form).ShouldBe(JsonSerializer.Serialize(form));
    }

    [Theory]
    [InlineData("calculation", "calculate|b||1 + 1", "第3行 A列（type）", "不做计算")]
    [InlineData("", "geotrace|b|乙", "第3行 A列（type）", "“乙”未导入")]
    [InlineData("", "select_one_from_file towns.csv|b|乙", "第3行 A列（type）", "文字题")]
    [InlineData("", "begin_group|b|乙", "第3行 A列（type）", "缺少结束")]
    [InlineData("", "end_group", "第3行 A列（type）", "对应的分组")]
    [InlineData("", "begin_repeat|b|乙\nbegin_repeat|c|丙\ntext|d|丁\nend_repeat\nend_repeat", "第4行 A列（type）", "仅作答一次")]
    [InlineData("", "text|b|#REF!", "第3行 C列（label）", "公式")]
    [InlineData("", "text|b|${a}的原因", "第3行 C列（label）", "不能带入")]
    [InlineData("", "text|b|乙|备注", "第3行 D列", "没有列名")]
    [InlineData("choice_filter", "select_one yn|b|乙|x = 1", "第3行 D列（choice_filter）", "全部选项")]
    [InlineData("required", "text|b|乙|${a} = 'no'", "第3行 D列（required）", "按“否”")]
    [InlineData("default", "date|b|乙|today()", "第3行 D列（default）", "要计算")]
    [InlineData("constraint", "text|b|乙|regex(., '^[0-9]+$')", "第3行 D列（constraint）", "regex()")]
    public void What_is_left_out_is_named_by_its_place(string columns, string rows, string place, string told) =>
        Read(Workbook.Of($"type|name|label|{columns}\nselect_one yn|a|甲\n{rows}"))
            .Remarks.ShouldContain(remark => remark.StartsWith($"survey表 {place}：", StringComparison.Ordinal) && remark.Contains(told));

    [Theory]
    [InlineData("${a} = 'no' and today() > 1")]
    [InlineData("${sum} > 3")]
    [InlineData("${b} = 'no'")]
    [InlineData("${a} = '否'")]
    [InlineData("${a} > 1")]
    [InlineData("${a} = 'no' +")]
    [InlineData("(${a} = 'no'")]
    [InlineData("${town} = 't1'")]
    [InlineData("false()")]
    public void A_condition_that_is_not_understood_hides_nothing_and_is_named(string condition)
    {
        var read = Read(
            Workbook.Of($"type|name|label|relevant|required\nselect_one yn|a|甲\ncalculate|sum\nselect_one towns|town|镇\ntext|b|乙|{condition}|yes")
        );
        var question = read.Form.ListAsked([])[^1].Question;
        (question.Id, question.Key).ShouldBe(("b", false));
        read.Remarks.ShouldContain(remark => remark.StartsWith("survey表 第5行 D列（relevant）", StringComparison.Ordinal) && remark.Contains(condition));
    }

    [Fact]
    public void What_is_no_form_or_too_long_is_refused_whole()
    {
        Refused("企业,地址\n甲,乙"u8.ToArray()).Code.ShouldBe("xlsform-sheets");
        Refused(Workbook.Of("type|name\nstart|start")).Code.ShouldBe("xlsform-empty");
        Refused(Workbook.Of("type|name|label" + string.Concat(Enumerable.Range(0, ChecklistFlaws.MaxQuestions + 1).Select(at => $"\ntext|q{at}|问"))))
            .Code.ShouldBe("xlsform-too-large");
    }
}
