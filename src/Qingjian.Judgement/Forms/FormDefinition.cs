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
    /// <summary>The questions that apply given these answers, each with its answer. A question hidden by another answer is neither asked nor read. The
    /// questions of a repeat appear once for each entry, with the entry's number in their id (<c>ph~2</c>) and in their text.</summary>
    public IReadOnlyList<(FormQuestion Question, FormAnswer? Answer)> Asked(IEnumerable<FormAnswer> answers)
    {
        var given = answers.ToDictionary(answer => answer.ItemId);
        var asked = new List<(FormQuestion Question, FormAnswer? Answer)>();
        var seen = new Dictionary<string, (FormQuestion? Question, string Answer)>();
        foreach (var question in Items.Where(each => each.Repeat is null))
            if (Ask(question) && question.AnswerType == AnswerType.Repeat)
                for (var entry = 1; entry <= FormQuestion.Entries(seen[question.Id].Answer); entry++)
                    foreach (var member in Items.Where(each => each.Repeat == question.Id))
                        Ask(InEntry(member, entry));
        return asked;

        bool Ask(FormQuestion question)
        {
            if (question.Condition()?.Holds(id => seen.GetValueOrDefault(id, (null, ""))) == false)
                return false;
            var answer = given.GetValueOrDefault(question.Id);
            asked.Add((question, answer));
            seen[question.Id] = (question, answer?.Answer.Trim() ?? "");
            return true;
        }
    }

    /// <summary>The answers that are findings, with their questions.</summary>
    public IEnumerable<(FormQuestion Question, FormAnswer Answer)> Findings(IEnumerable<FormAnswer> answers) =>
        Asked(answers).Where(each => each.Question.IsFinding(each.Answer?.Answer ?? "")).Select(each => (each.Question, each.Answer!));

    /// <summary>The question that an answer or a photo names, also in an entry of a repeat; null for none.</summary>
    public FormQuestion? Find(string? id) =>
        Items.FirstOrDefault(each => each.Id == id && each.Repeat is null)
        ?? (
            id?.Split('~') is [var name, var number]
            && FormQuestion.Entries(number) is > 0 and var entry
            && Items.FirstOrDefault(each => each.Id == name && each.Repeat is not null) is { } member
                ? InEntry(member, entry)
                : null
        );

    /// <summary>What is missing or wrong in the answers, by question, in Chinese.</summary>
    /// <param name="answers">At most one for each question.</param>
    /// <param name="pictured">Questions that have a photo or film.</param>
    public IEnumerable<(string ItemId, string Message)> Faults(IEnumerable<FormAnswer> answers, IReadOnlySet<string> pictured)
    {
        var asked = Asked(answers);
        return from each in asked from fault in each.Question.Faults(each.Answer, pictured.Contains(each.Question.Id), Given) select (each.Question.Id, fault);

        (FormQuestion? Question, string Answer) Given(string id)
        {
            var (question, answer) = asked.FirstOrDefault(each => each.Question.Id == id);
            return (question, answer?.Answer.Trim() ?? "");
        }
    }

    private FormQuestion InEntry(FormQuestion member, int entry)
    {
        return member with
        {
            Id = Numbered(member.Id),
            Question = $"{Items.FirstOrDefault(each => each.Id == member.Repeat)?.Question}（第{entry}项）{member.Question}",
            ShownWhen = null,
            AskedWhen = member.Condition()?.With(Within),
            Constraint = member.Constraint?.With(Within),
        };

        string Numbered(string id) => Items.Any(each => each.Id == id && each.Repeat == member.Repeat) ? $"{id}~{entry}" : id;
        FormTest Within(FormTest test) => test with { Item = Numbered(test.Item), Other = test.Other is null ? null : Numbered(test.Other) };
    }

    internal static FormDefinition Read(LawNode node, Rule rule)
    {
        var questions = new List<FormQuestion>();
        foreach (var item in node.Items("items"))
        {
            var question = FormQuestion.Read(item);
            foreach (var (field, flaw) in question.Flaws())
                item.Fault(field, flaw);
            if (questions.Any(earlier => earlier.Id == question.Id))
                item.Fault("id", $"“{question.Id}”重复");
            if (question.ShownWhen is { } when && questions.All(earlier => earlier.Id != when.Item))
                item.Fault("shown_when", $"前面没有“{when.Item}”这一题");
            questions.Add(question);
        }
        return new(rule.Id, rule.Title, node.TextOr("version") ?? "", node.Texts("industries"), questions);
    }
}
