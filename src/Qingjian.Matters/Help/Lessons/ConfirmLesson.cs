namespace Qingjian.Matters.Help.Lessons;

/// <summary>确认已学: each reader confirms the lesson in their own name.</summary>
internal sealed class ConfirmLesson : EntityAction<Lesson, EmptyRequest>
{
    public override Task<Refusal?> Guard(Lesson entity, UnitOfWork work) =>
        Task.FromResult(entity.Readers.Any(reader => work.Caller.Is(reader.PersonId)) ? Refusal.OfCaller("lesson-read", "您已确认学习，无需再次确认。") : null);

    public override Task<Refusal?> Execute(Lesson entity, EmptyRequest request, UnitOfWork work)
    {
        entity.Readers = [.. entity.Readers, new(work.Caller.PersonId, work.Caller.Name, work.Now)];
        work.AddHistory($"{work.Caller.Name}确认已学");
        return Task.FromResult<Refusal?>(null);
    }
}
