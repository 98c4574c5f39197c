using Qingjian.Matters.Drafting.Checking;
using Qingjian.Matters.Handbook;
using Qingjian.Platform.Messaging.Assistant;

namespace Qingjian.Matters.Drafting;

/// <summary>An answer of the model after its check.</summary>
/// <param name="Ticket">The page sends it back to adopt the draft.</param>
/// <param name="Notes">What the reader should know of its sources.</param>
internal sealed record CheckedDraft(string Ticket, IReadOnlyList<AnswerPiece> Pieces, IReadOnlyList<string> Notes);

/// <summary>Shows the model some sources, and checks its answer against the same sources.</summary>
internal sealed class Drafter(LanguageModel model, Statutes statutes, DraftTickets tickets)
{
    private const int MaxAnswerLength = 6000;
    private const string Rules =
        "只使用所给材料。材料里没有的条文、数字、名称和时间一律不写，不推算，不凭记忆补充；材料不足的，直接说明。"
        + "引用条文写成《法规名称》第几条第几款第几项，取自条文的数额和期限紧跟在所引条文之后。引号里只放原文。只输出正文，用纯文本，不用 Markdown。";

    /// <param name="question">Its materials are made of the sources.</param>
    public async Task<Outcome<CheckedDraft>> Write(ModelQuestion question, AnswerSources sources, IReadOnlyList<string> notes, CancellationToken ct)
    {
        List<Material> materials =
        [
            .. sources.Articles.Select(each => new Material(each.Label, NumberParagraphs(each.Article), MaterialKind.Public)),
            .. sources.File.Append(sources.Claimed).OfType<SourceText>().Select(each => new Material(each.Label, each.Text)),
        ];
        var asked = question with { Instruction = question.Instruction + Rules, Materials = materials, Persons = sources.Persons };
        if (!(await model.Ask(asked, ct)).Try(out var answer, out var why))
            return why;
        if (answer.Text.Length > MaxAnswerLength || AnswerCheck.Check(answer.Text, sources, statutes) is not { Count: > 0 } pieces)
            return Refusal.Of("draft-unusable", "模型的回答过长或没有文字，不能用作草稿。请再试一次，或自行撰写。");
        return new CheckedDraft(tickets.Issue(answer.CallId, question.Purpose, question.About.FirstOrDefault() ?? "", pieces), pieces, notes);
    }

    // A statute does not number its 款, and the model is to cite them.
    private static string NumberParagraphs(StatuteArticle article)
    {
        var all = StatuteParagraph.SplitArticle(article);
        return string.Join('\n', all.SelectMany((each, at) => each.Items.Prepend(all.Count > 1 ? $"第{ChineseNumber.Of(at + 1)}款：{each.Lead}" : each.Lead)));
    }
}
