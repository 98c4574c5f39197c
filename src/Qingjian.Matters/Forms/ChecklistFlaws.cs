using Qingjian.Judgement.Forms;
using Qingjian.Matters.Forms.XlsForms;

namespace Qingjian.Matters.Forms;

/// <summary>A flaw that prevents a draft from being put in force.</summary>
/// <param name="ItemId">The question that has the flaw; null for the checklist as a whole.</param>
/// <param name="Message">What to do, in Chinese.</param>
internal sealed record ChecklistFlaw(string? ItemId, string Message);

/// <summary>What a checklist must satisfy before officers answer it, however it was written.</summary>
internal static class ChecklistFlaws
{
    public const int MaxQuestions = 500;
    public const int MaxChoices = 200;
    public const int LongestName = 64;
    private const int MaxFacts = 20;
    private const int LongestTitle = 60;
    private const int LongestVersion = 30;
    private const int LongestText = 1000;

    // A name is used in URLs, where a segment of dots alone means a folder.
    public static bool IsName(string name) => name.Length <= LongestName && name.Trim('.').Length > 0 && name.All(IsNameChar);

    public static bool IsNameChar(char character) => char.IsLetterOrDigit(character) || character is '_' or '-' or '.';

    public static IEnumerable<ChecklistFlaw> ListAll(FormDefinition form, KnownCodes codes) =>
        [
            .. CheckHeader(form, codes).Select(message => new ChecklistFlaw(ItemId: null, message)),
            .. from each in form.Items.Index()
            from message in CheckQuestion(each.Item, codes).Concat(CheckPosition(form, each.Index)).Distinct()
            select new ChecklistFlaw(each.Item.Id, $"第{each.Index + 1}题：{message}"),
        ];

    private static IEnumerable<string> CheckHeader(FormDefinition form, KnownCodes codes)
    {
        if (form.Title.Length is 0 or > LongestTitle)
            yield return $"请填写清单名称，不超过{LongestTitle}个字";
        if (form.Version.Length is 0 or > LongestVersion)
            yield return $"请填写版本号，不超过{LongestVersion}个字";
        if (form.Industries.Count == 0)
            yield return "请选择适用行业";
        foreach (var code in form.Industries.Where(code => codes.FindIndustryName(code) is null))
            yield return $"未找到行业“{code}”，请重新选择";
        if (form.Items.All(each => each.AnswerType == AnswerType.Note))
            yield return "尚无问题，请至少添加一题";
    }

    private static IEnumerable<string> CheckQuestion(FormQuestion question, KnownCodes codes)
    {
        if (question.Question.Length == 0)
            yield return "请填写问题";
        string?[] texts = [question.Question, question.How, question.Group, question.Article, question.Says?.Yes, question.Says?.No, question.Says?.Value];
        if (texts.Concat(question.Choices).Concat(question.Facts?.Select(fact => fact.Sentence) ?? []).Any(text => text?.Length > LongestText))
            yield return $"每段文字不能超过{LongestText}个字，请缩短";
        foreach (var (_, message) in question.ListFlaws())
            yield return message;
        if (question.ValidateFactor(codes.FindFactor) is { } factorFlaw)
            yield return factorFlaw;
        if (question.Choices.Count > MaxChoices)
            yield return $"最多{MaxChoices}个选项，如需更多，请改用文字题";
        if (question.Choices.Contains("") || question.Choices.Distinct().Count() < question.Choices.Count)
            yield return "选项不能为空，也不能重复";
        if (question.Facts?.Count > MaxFacts)
            yield return $"最多{MaxFacts}种情况，如需更多，请分成几道题";
        if (question.Range?.Least > question.Range?.Most)
            yield return "最小值大于最大值，请改正";
        if (question.Default is { } offered && question.ValidateAnswer(offered) is not null)
            yield return "常用答案不是该题的有效答案，请改正或清空";
        if (question is { AnswerType: AnswerType.Note, Key: true })
            yield return "说明无需作答，不能设为必答";
        foreach (var code in question.ViolationCodes.Where(code => codes.FindCauseName(code) is null))
            yield return $"未找到案由“{code}”，请重新选择";
        if (question.Evidence.Except(XlsWords.Evidence.Select(each => each.Name)).Any())
            yield return "请重新选择证据种类";
    }

    private static IEnumerable<string> CheckPosition(FormDefinition form, int index)
    {
        var question = form.Items[index];
        var previous = index > 0 ? form.Items[index - 1] : null;
        var openRepeat = previous?.AnswerType == AnswerType.Repeat ? previous.Id : previous?.Repeat;
        if (question.Repeat is not null && (question.Repeat != openRepeat || question.Group != previous!.Group || question.AnswerType == AnswerType.Repeat))
            yield return "逐项填写的问题须连在一起，其中不能再逐项填写";
        if (question.AnswerType == AnswerType.Repeat && form.Items.All(each => each.Repeat != question.Id))
            yield return "逐项填写的分组中尚无问题，请添加";
        if (question.GetCondition() is { AnyOf: [] } || question.Constraint is { AnyOf: [] })
            yield return "条件永远不成立，请改正或删除";
        var earlier = form.Items.Take(index).Where(each => each.Repeat is null || each.Repeat == question.Repeat).ToList();
        (string Name, FormCondition? Condition, List<FormQuestion> Seen)[] conditions =
        [
            ("何时才问", question.GetCondition(), earlier),
            ("对答案的要求", question.Constraint, [.. earlier, question]),
            ("何时算发现问题", question.FindingWhen, [question]),
        ];
        foreach (var (name, condition, visibleQuestions) in conditions)
        foreach (var test in condition?.Tests() ?? [])
            if (
                visibleQuestions.Find(each => each.Id == test.Item) is not { } testedQuestion
                || (test.Other is not null && !visibleQuestions.Exists(each => each.Id == test.Other))
            )
                yield return $"“{name}”的前置题目已删除、排在其后或属于其他逐项填写的分组，请重新选择";
            else if (test.Validate(testedQuestion) is { } flaw)
                yield return $"“{name}”中，{flaw}，请改正";
    }
}
