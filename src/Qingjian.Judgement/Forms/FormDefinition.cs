using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Forms;

/// <summary>A form as defined in its law file. The record of the answers stores the whole form, so that the answers are read beside the questions that were
/// asked.</summary>
/// <param name="Id">E.g. CK-CEM.</param>
/// <param name="Title">As printed.</param>
/// <param name="Version">Edition in the issuer's own count.</param>
/// <param name="Industries">Classes of GB/T 4754 that it is for.</param>
/// <param name="Items">Its questions, in the order of asking.</param>
public sealed record FormDefinition(string Id, string Title, string Version, IReadOnlyList<string> Industries, IReadOnlyList<FormQuestion> Items)
{
    /// <summary>The id of the checklist for visits to places whose industry has none.</summary>
    public const string GeneralId = "CK-GEN";

    /// <summary>The questions that apply given these answers, each with its answer. A question hidden by another answer is neither asked nor read. The
    /// questions of a repeat appear once for each entry, with the entry's number in their id (<c>ph~2</c>) and in their text.</summary>
    public IReadOnlyList<(FormQuestion Question, FormAnswer? Answer)> ListAsked(IEnumerable<FormAnswer> answers)
    {
        var answersById = answers.ToDictionary(answer => answer.ItemId);
        var asked = new List<(FormQuestion Question, FormAnswer? Answer)>();
        var seen = new Dictionary<string, (FormQuestion? Question, string Answer)>();
        foreach (var question in Items.Where(each => each.Repeat is null))
            if (TryAsk(question) && question.AnswerType == AnswerType.Repeat)
                for (var entry = 1; entry <= FormQuestion.Entries(seen[question.Id].Answer); entry++)
                    foreach (var member in Items.Where(each => each.Repeat == question.Id))
                        TryAsk(CopyForEntry(member, entry));
        return asked;

        bool TryAsk(FormQuestion question)
        {
            if (question.GetCondition()?.Holds(id => seen.GetValueOrDefault(id, (null, ""))) == false)
                return false;
            var answer = answersById.GetValueOrDefault(question.Id);
            asked.Add((question, answer));
            seen[question.Id] = (question, answer?.Answer.Trim() ?? "");
            return true;
        }
    }

    /// <summary>The answers that are findings, with their questions.</summary>
    public IEnumerable<(FormQuestion Question, FormAnswer Answer)> ListFindings(IEnumerable<FormAnswer> answers) =>
        ListAsked(answers).Where(each => each.Question.IsFinding(each.Answer?.Answer ?? "")).Select(each => (each.Question, each.Answer!));

    /// <summary>The question that an answer or a photo names, also in an entry of a repeat; null for none.</summary>
    public FormQuestion? Find(string? id) =>
        Items.FirstOrDefault(each => each.Id == id && each.Repeat is null)
        ?? (
            id?.Split('~') is [var name, var number]
            && FormQuestion.Entries(number) is > 0 and var entry
            && Items.FirstOrDefault(each => each.Id == name && each.Repeat is not null) is { } member
                ? CopyForEntry(member, entry)
                : null
        );

    /// <summary>What is missing or wrong in the answers, by question, in Chinese.</summary>
    /// <param name="answers">At most one for each question.</param>
    /// <param name="withPhoto">Questions that have a photo or film.</param>
    public IEnumerable<(string ItemId, string Message)> ListFaults(IEnumerable<FormAnswer> answers, IReadOnlySet<string> withPhoto)
    {
        var asked = ListAsked(answers);
        return from each in asked
            from fault in each.Question.ListFaults(each.Answer, withPhoto.Contains(each.Question.Id), FindAnswer)
            select (each.Question.Id, fault);

        (FormQuestion? Question, string Answer) FindAnswer(string id)
        {
            var (question, answer) = asked.FirstOrDefault(each => each.Question.Id == id);
            return (question, answer?.Answer.Trim() ?? "");
        }
    }

    private FormQuestion CopyForEntry(FormQuestion member, int entry)
    {
        return member with
        {
            Id = ToEntryId(member.Id),
            Question = $"{Items.FirstOrDefault(each => each.Id == member.Repeat)?.Question}（第{entry}项）{member.Question}",
            ShownWhen = null,
            AskedWhen = member.GetCondition()?.MapTests(ToEntryTest),
            Constraint = member.Constraint?.MapTests(ToEntryTest),
        };

        string ToEntryId(string id) => Items.Any(each => each.Id == id && each.Repeat == member.Repeat) ? $"{id}~{entry}" : id;
        FormTest ToEntryTest(FormTest test) => test with { Item = ToEntryId(test.Item), Other = test.Other is null ? null : ToEntryId(test.Other) };
    }

    internal static FormDefinition Read(LawNode node, Rule rule)
    {
        var questions = new List<FormQuestion>();
        foreach (var item in node.Items("items"))
        {
            var question = FormQuestion.Read(item);
            foreach (var (field, flaw) in question.ListFlaws())
                item.AddFault(field, flaw);
            if (questions.Any(earlier => earlier.Id == question.Id))
                item.AddFault("id", $"“{question.Id}”重复");
            if (question.ShownWhen is { } when && questions.All(earlier => earlier.Id != when.Item))
                item.AddFault("shown_when", $"前面没有“{when.Item}”一题");
            questions.Add(question);
        }
        return new(rule.Id, rule.Title, node.TextOr("version") ?? "", node.Texts("industries"), questions);
    }
}
