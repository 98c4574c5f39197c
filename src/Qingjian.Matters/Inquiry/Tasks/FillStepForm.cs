using Qingjian.Judgement.Forms;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The form of a step as it was filled in.</summary>
/// <param name="Lines">Each question with its answer in words.</param>
internal sealed record FilledForm(string Title, string By, DateTimeOffset At, IReadOnlyList<string> Lines);

/// <summary>填写环节表单: fills in the bureau's own form that is required before a step is taken (<c>form</c> in <c>law/task-steps</c>).</summary>
internal sealed class FillStepForm : EntityAction<FieldTask, FillStepForm.Request>
{
    internal sealed record Request(long Version, IReadOnlyList<FormAnswer> Answers) : IRequest;

    public override Task<bool> IsOffered(FieldTask entity, UnitOfWork work) => Task.FromResult(entity.StepForm is not null);

    private static readonly Rule<(FieldTask Task, UnitOfWork Work)>[] Rules =
    [
        new("step-no-form", "这一环节有要填写的表单", "", it => it.Task.StepForm is null, "该环节没有需填写的表单。"),
        new("step-of-others", "由办理这一环节的人填写", "", it => IsInInboxOf(it.Task, it.Work.Caller) ? null : TaskRules.RefuseOtherRole(it.Task)),
        TaskRules.OfRole,
    ];

    private static bool IsInInboxOf(FieldTask task, Caller caller) =>
        ((IStateful)task).DescribeForInbox().Entries is [{ Permission: { } permission } entry, ..]
        && caller.May(permission)
        && !caller.IsAmong(entry.Except)
        && (entry.People.Count == 0 || caller.IsAmong(entry.People));

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) => Rules.Check((entity, work));

    public override Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        var (form, answers) = (entity.StepForm!, request.Answers.DistinctBy(each => each.ItemId).ToList());
        if (answers.Exists(each => each.Answer.Length + each.Note.Length > 2000))
            return Task.FromResult<Refusal?>(Refusal.OfField("step-form", "answers", "每题不超过2000个字。"));
        if (form.ListFaults(answers, new HashSet<string>()).Select(fault => fault.Message).ToList() is [_, ..] faults)
            return Task.FromResult<Refusal?>(Refusal.OfField("step-form", "answers", string.Concat(faults)));
        List<string> lines =
        [
            .. from each in form.ListAsked(answers)
            where each.Answer is { Answer.Length: > 0 }
            select $"{each.Question.Question}：{each.Question.FormatAnswer(each.Answer!.Answer)} {each.Answer.Note}".Trim(),
        ];
        (entity.Forms, entity.StepForm) = ([.. entity.Forms, new(form.Title, work.Caller.Name, work.Now, lines)], null);
        work.AddHistory($"填写{form.Title}").AddEvidenceDetail(lines);
        return Task.FromResult<Refusal?>(null);
    }
}
