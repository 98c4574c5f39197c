using Qingjian.Matters.Drafting.Checking;
using Qingjian.Matters.Handbook;
using Qingjian.Platform.Messaging.Assistant;

namespace Qingjian.Matters.Drafting;

/// <summary>Answers a question of law from the loaded statutes. Where no article is found, the model is not asked.</summary>
internal static class AskOfLaw
{
    private const int MaxQuestionLength = 200;
    private const string Instruction =
        "你协助生态环境执法人员查阅法规。请依据所给条文简要回答“提问”，先写结论，写明适用条件。提问里的说法可能有错，以条文为准。";

    /// <param name="Day">The day whose law is meant; today unless given.</param>
    internal sealed record Request(string Question, DateOnly? Day = null);

    /// <param name="Articles">What the model was shown, in the program's own text.</param>
    internal sealed record Answered(DateOnly Day, IReadOnlyList<SearchStatutes.Hit> Articles, CheckedDraft Draft);

    public static Outcome<AssistantResponse<Answered>> Handle(
        Request request,
        MattersDb db,
        Statutes statutes,
        Rulebook book,
        LanguageModel model,
        Drafter drafter
    )
    {
        var (question, day) = (UserInput.Text(request.Question), request.Day ?? db.Today);
        if (question.Length is 0 or > MaxQuestionLength)
            return Refusal.OfField("question", "question", $"请输入问题，不超过{MaxQuestionLength}个字。");
        var (articles, absent) = ArticlesForQuestion.Find(question, day, statutes, book.Causes(db.Today).ForDivision(db.Caller.DivisionCode));
        string[] notes = absent.Count == 0 ? [] : [$"{string.Join('、', absent)}可能有关，但系统中没有当日有效的原文，未提供给模型。"];
        if (articles.Count == 0)
            return Refusal.Of(
                "draft-no-article",
                $"未找到{BeijingTime.InChinese(day)}有效的相关条文，因此未向模型提问。{string.Concat(notes)}请更换表述，或请法制审核导入法规；未查到不代表没有规定。"
            );
        var sources = new AnswerSources(day, articles, []) { Claimed = new("提问", question) };
        var articleHits = articles.ConvertAll(each => new SearchStatutes.Hit(
            each.Law.Id,
            each.Law.InForceFrom,
            each.Law.InForceUntil,
            Holds: true,
            each.Article,
            []
        ));
        return model.Answer<Answered>(async ct =>
            (await drafter.Write(new("法规问答", Instruction, []), sources, notes, ct)).Try(out var draft, out var why)
                ? new Answered(day, articleHits, draft)
                : why
        );
    }
}
