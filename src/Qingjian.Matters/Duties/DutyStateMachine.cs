using static Qingjian.Matters.Duties.DutyState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Duties;

/// <summary>Progress is reported until the task is complete; somebody else confirms it.</summary>
internal static class DutyStateMachine
{
    public static readonly StateMachine<DutyItem, DutyState> Table = new StateMachine<DutyItem, DutyState>("duty-item", "任务", topic: "duties")
        .UserAction<ReportProgress, ReportProgress.Request>("progress", "报进展", Permission.CheckOrders, From(Running).To(Running).OrTo(Reported))
        .UserAction<ReachMilestone, EmptyRequest>("reach", "完成节点", Permission.CheckOrders, From(Running))
        .UserAction<AddMilestone, AddMilestone.Request>("milestone", "添加节点", Permission.TriageClues, From(Running))
        .UserAction<MeasureDuty, MeasureDuty.Request>("measure", "按系统数据计算", Permission.TriageClues, From(Running).OrTo(Reported))
        .SystemAction<RecountDuty, CountDuty.Counted>("recount", "重新计算", From(Running).OrTo(Reported))
        .UserAction<EmptyRequest>("confirm", "确认完成", Permission.TriageClues, From(Reported).To(Done), CheckNotReporter)
        .UserAction<ReasonRequest>("reopen", "退回", Permission.TriageClues, From(Reported, Done).To(Running))
        .UserAction<Postpone, Postpone.Request>("postpone", "调整期限", Permission.TriageClues, From(Running))
        .UserAction<ReasonRequest>("drop", "终止", Permission.TriageClues, From(Running).To(Dropped));

    private static Refusal? CheckNotReporter(DutyItem item, Caller caller) =>
        caller.Is(item.ReportedBy) ? Refusal.Of("duty-own", "进展填报人不能自行确认，请由另一人确认。") : null;
}

/// <summary>报进展 with its proof. At 100 per cent it waits to be confirmed.</summary>
internal sealed class ReportProgress(FileStore files) : EntityAction<DutyItem, ReportProgress.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("完成比例（%）", Max = 100, Code = "duty-percent")] int Percent,
        [FormField<DutyItem>] string Progress,
        [FormField("佐证材料", Optional = true, Hint = "任务完成时必须上传")] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    public override async Task<Refusal?> Execute(DutyItem entity, Request request, UnitOfWork work)
    {
        if (await files.CheckFileIds(request.FileIds, work.Cancellation) is { } lacking)
            return lacking;
        var proofs = entity.FileIds.Concat(request.FileIds ?? []).Distinct().ToList();
        if (request.Percent == 100 && proofs.Count == 0)
            return Refusal.OfField("duty-proof", "fileIds", "完成的任务请附上佐证材料。");
        (entity.Percent, entity.Progress, entity.FileIds, entity.ChangedAt) = (request.Percent, request.Progress.Trim(), proofs, work.Now);
        if (request.Percent == 100)
            (entity.ReportedBy, entity.State) = (work.Caller.PersonId, Reported);
        work.AddHistory($"进展{request.Percent}%：{entity.Progress}");
        return null;
    }
}

/// <summary>调整期限, with its reason in the history.</summary>
internal sealed class Postpone : EntityAction<DutyItem, Postpone.Request>
{
    internal sealed record Request(long Version, [FormField("新的期限")] DateOnly DueOn, [FormField("理由", MaxLength = 500)] string Reason)
        : IRequest,
            IHasReason;

    public override Task<Refusal?> Execute(DutyItem entity, Request request, UnitOfWork work)
    {
        work.AddHistory($"期限由{entity.DueOn:yyyy-MM-dd}调整为{request.DueOn:yyyy-MM-dd}");
        entity.DueOn = request.DueOn;
        return Task.FromResult<Refusal?>(null);
    }
}
