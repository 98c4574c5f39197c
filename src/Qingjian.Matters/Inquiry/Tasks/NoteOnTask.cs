namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>登记协同情况: what a partner found, or what the sampling team took. The record of the two officers stays theirs.</summary>
internal sealed class NoteOnTask : EntityAction<FieldTask, NoteOnTask.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("情况", MaxLength = 2000, Hint = "协同检查请填写检查内容和发现的问题；采样请填写点位、因子、样品编号")] string Note
    ) : IRequest;

    private static readonly Rule<(FieldTask Task, UnitOfWork Work)>[] Rules =
    [
        new("not-companion", "由协同检查或采样的人员登记", "", it =>
            it.Task.Companions.Any(each => it.Work.Caller.Is(each.PersonId) && each.Joining != Joining.Informed) ? null : "只有协同检查和采样的人员可以登记。"
        )
        {
            OfCaller = true,
        },
    ];

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) => Rules.Check((entity, work));

    public override Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        entity.Companions = [.. entity.Companions.Select(each => work.Caller.Is(each.PersonId) ? each with { Note = request.Note.Trim() } : each)];
        work.WithReason(request.Note);
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Records the note of an officer from another city, who enters it at the inspection point of their campaign.</summary>
internal sealed class NoteOfGuest : EntityAction<FieldTask, Companion>
{
    public override Task<Refusal?> Execute(FieldTask entity, Companion request, UnitOfWork work)
    {
        entity.Companions = [.. entity.Companions.Where(each => each.PersonId != request.PersonId), request];
        work.AddHistory($"{request.Unit}{request.Name}登记协同情况").WithReason(request.Note);
        return Task.FromResult<Refusal?>(null);
    }
}
