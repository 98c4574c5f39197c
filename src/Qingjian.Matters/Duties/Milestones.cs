namespace Qingjian.Matters.Duties;

/// <summary>A step on the way of a task; Beijing days.</summary>
internal sealed record Milestone(string Name, DateOnly DueOn, DateOnly? DoneOn = null);

/// <summary>添加节点.</summary>
internal sealed class AddMilestone : EntityAction<DutyItem, AddMilestone.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("节点", MaxLength = 100, Example = "例如：完成招标")] string Name,
        [FormField("期限")] DateOnly DueOn
    ) : IRequest;

    public override Task<Refusal?> Execute(DutyItem entity, Request request, UnitOfWork work)
    {
        if (request.DueOn < work.Today || request.DueOn > entity.DueOn)
            return Task.FromResult<Refusal?>(Refusal.OfField("milestone-day", "dueOn", $"节点的期限应在今天和任务的期限{entity.DueOn:yyyy-MM-dd}之间。"));
        entity.Milestones = [.. entity.Milestones.Append(new(request.Name.Trim(), request.DueOn)).OrderBy(each => each.DueOn)];
        work.AddHistory($"添加节点：{request.DueOn:yyyy-MM-dd}前{request.Name.Trim()}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>完成节点: the next open one.</summary>
internal sealed class ReachMilestone : EntityAction<DutyItem, EmptyRequest>
{
    public override Task<bool> IsOffered(DutyItem entity, UnitOfWork work) => Task.FromResult(entity.Milestones.Any(each => each.DoneOn is null));

    public override Task<Refusal?> Execute(DutyItem entity, EmptyRequest request, UnitOfWork work)
    {
        if (entity.Milestones.FirstOrDefault(each => each.DoneOn is null) is not { } next)
            return Task.FromResult<Refusal?>(Refusal.Of("milestone-none", "没有未完成的节点。"));
        (entity.Milestones, entity.ChangedAt) = ([.. entity.Milestones.Select(each => each == next ? next with { DoneOn = work.Today } : each)], work.Now);
        if (entity.Measure is null)
            entity.Percent = Math.Max(entity.Percent, entity.Milestones.Count(each => each.DoneOn is not null) * 100 / entity.Milestones.Count);
        work.AddHistory($"完成节点：{next.Name}");
        return Task.FromResult<Refusal?>(null);
    }
}
