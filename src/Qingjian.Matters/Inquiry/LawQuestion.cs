using Qingjian.Judgement.Forms;

namespace Qingjian.Matters.Inquiry;

/// <summary>A question as the law files of steps and matters write it; the fields are those of a checklist.</summary>
internal sealed record LawQuestion(
    string Id,
    string Question,
    AnswerType AnswerType,
    bool Key = false,
    IReadOnlyList<string>? Choices = null,
    string? Unit = null
)
{
    /// <summary>As a form asks it, under a heading.</summary>
    /// <summary>Questions of the checklists of industries that ask the same; beside one of them this one is left out.</summary>
    public IReadOnlyList<string> SameAs { get; init; } = [];

    public FormQuestion Under(string group) => new(Id, group, Question, "", [], AnswerType, [], false, Key) { Choices = Choices ?? [], Unit = Unit };
}
