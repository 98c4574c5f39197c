using Qingjian.Judgement;
using Qingjian.Judgement.Forms;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement.Forms;

public class FormDefinitionTests
{
    private static readonly DateOnly Day = new(2026, 12, 24);

    private static readonly FormDefinition Form = new(
        "F",
        "清单",
        "1",
        [],
        [
            Ask("permit", AnswerType.YesNoNa, key: true) with
            {
                EvidenceOnNo = true,
            },
            Ask("until", AnswerType.Day, key: true) with
            {
                ShownWhen = new("permit", ["yes"]),
            },
            Ask("late", AnswerType.Text, key: true) with
            {
                ShownWhen = new("until", ["2020-01-01"]),
            },
            Ask("kind", AnswerType.Choice) with
            {
                Choices = ["重点管理", "简化管理"],
            },
            Ask("flow", AnswerType.Number) with
            {
                Unit = "立方米",
            },
            Ask("other flow", AnswerType.Number),
            Ask("gate", AnswerType.Photo, key: true),
        ]
    );

    private static FormQuestion Ask(string id, AnswerType kind, bool key = false) => new(id, "一", $"{id}？", "", [], kind, [], false, key);

    private static string[] Faults(string[] pictured, params (string Item, string Answer)[] answers) =>
        [.. Form.ListFaults(answers.Select(each => new FormAnswer(each.Item, each.Answer, "")), pictured.ToHashSet()).Select(fault => fault.Message)];

    [Fact]
    public void A_whole_form_lacks_nothing() =>
        Faults(["gate"], ("permit", "yes"), ("until", "2027-06-30"), ("kind", "简化管理"), ("flow", "12000.5"), ("other flow", "1.2万吨/日")).ShouldBeEmpty();

    [Fact]
    public void What_must_be_answered_is_named_by_its_question() => Faults([]).ShouldBe(["“permit？”是必答项，请作答。", "“gate？”尚无照片，请拍照或录像。"]);

    [Theory]
    [InlineData("permit", "maybe", "“permit？”请答是、否或不适用。")]
    [InlineData("until", "明年", "“until？”请填写日期。")]
    [InlineData("kind", "登记管理", "“kind？”请从重点管理、简化管理中选择。")]
    [InlineData("flow", "1,2万", "“flow？”请只填数值，单位为立方米。")]
    public void An_answer_of_another_kind_is_refused(string item, string answer, string why)
    {
        (string, string)[] answers = [("permit", "yes"), ("until", "2027-06-30")];
        Faults(["gate"], [.. answers.Where(each => each.Item1 != item), (item, answer)]).ShouldBe([why]);
    }

    [Theory]
    [InlineData("未检出", "未检出")]
    [InlineData("ND", "未检出")]
    [InlineData("＜0.05", "未检出（检出限 0.05mg/L）")]
    [InlineData("0.05L", "未检出（检出限 0.05mg/L）")]
    public void A_concentration_may_lie_below_the_detection_limit_and_a_volume_may_not(string answer, string printed)
    {
        var question = Ask("lead", AnswerType.Number) with { Unit = "mg/L" };
        (Form with { Items = [question] }).ListFaults([new("lead", answer, "")], new HashSet<string>()).ShouldBeEmpty();
        question.FormatAnswer(answer).ShouldBe(printed);
        Faults(["gate"], ("permit", "na"), ("flow", answer)).ShouldBe(["“flow？”请只填数值，单位为立方米。"]);
    }

    [Fact]
    public void A_no_asks_for_a_word_and_a_photo() =>
        Faults(["gate"], ("permit", "no")).ShouldBe(["“permit？”答为否，请填写所见。", "“permit？”答为否，请拍照或录像取证。"]);

    [Fact]
    public void A_hidden_question_is_neither_asked_nor_read()
    {
        // The second hides the third, too: its own answer does not count any more.
        FormAnswer[] answers = [new("permit", "na", ""), new("until", "2020-01-01", "")];
        Form.ListAsked(answers).Select(each => each.Question.Id).ShouldBe(["permit", "kind", "flow", "other flow", "gate"]);
        Form.ListAsked([answers[1], new("permit", "yes", "")]).Select(each => each.Question.Id).ShouldContain("late");
    }

    [Fact]
    public void Answers_are_said_in_the_words_of_their_kind()
    {
        string Said(string id, string answer) => Form.Items.Single(question => question.Id == id).FormatAnswer(answer);
        (Said("permit", "na"), Said("until", "2027-06-30"), Said("flow", "120"), Said("kind", "重点管理")).ShouldBe(
            ("不适用", "2027年6月30日", "120立方米", "重点管理")
        );
    }

    [Fact]
    public void The_shipped_checklists_ask_the_same_way_in_all_industries()
    {
        Law.Book.ChecklistFor("3011", new(2026, 11, 1))!.Value.Form.Version.ShouldBe("1.0");
        foreach (var industry in new[] { "3011", "4620", "4417" })
        {
            var (rule, form) = Law.Book.ChecklistFor(industry, Day)!.Value;
            (rule.InForceFrom, form.Version).ShouldBe((Day, "1.2"));
            form.Items.Select(question => question.AnswerType).Distinct().ShouldBeSubsetOf(Enum.GetValues<AnswerType>());
            form.ListAsked([]).Count.ShouldBe(form.Items.Count - 2);
        }
        Law.Book.ChecklistFor("0111", Day).ShouldBeNull();
    }

    [Theory]
    [InlineData("""{ "id": "a", "question": "？", "answer_type": "choice" }""", "items[0].choices")]
    [InlineData("""{ "id": "a", "question": "？", "answer_type": "text", "shown_when": { "item": "b", "answers": [ "yes" ] } }""", "items[0].shown_when")]
    [InlineData("""{ "id": "a", "question": "？", "answer_type": "text" }, { "id": "a", "question": "？", "answer_type": "text" }""", "items[1].id")]
    [InlineData("""{ "id": "a", "question": "？", "answer_type": "colour" }""", "items[0].answer_type")]
    [InlineData("""{ "id": "a", "question": "？", "answer_type": "text", "says": { "part": "other", "value": "见到了。" } }""", "items[0].says.value")]
    [InlineData("""{ "id": "a", "question": "？", "answer_type": "text", "says": { "part": "other", "yes": "是的。" } }""", "items[0].says.yes")]
    [InlineData("""{ "id": "a", "question": "？", "answer_type": "text", "factor": "a21002" }""", "items[0].factor")]
    [InlineData("""{ "id": "a", "question": "？", "answer_type": "number", "unit": "mg/L", "factor": "w99999" }""", "items[0].factor")]
    public void A_form_that_cannot_be_asked_is_refused_by_field(string items, string field)
    {
        var file = Law.File(
            "checklists/X/2026-01-01.json",
            $$"""
            { "kind": "checklist", "id": "X", "title": "清单", "issuer": "本单位", "document": "示例", "clause": "全部", "in_force_from": "2026-01-01",
              "trust": "memory", "origin": "test", "examples": [], "items": [ {{items}} ] }
            """
        );
        Rulebook.Load([file]).Faults.ShouldHaveSingleItem().Fields!.Keys.ShouldBe([field]);
    }
}
