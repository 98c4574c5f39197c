namespace Qingjian.Matters.Drafting;

internal static class ReachableAction
{
    /// <summary>A draft is written only for a user who could now take the action whose form it fills. Null when he could.</summary>
    public static async Task<Refusal?> CheckActionOpen<T>(this Workflow<T> workflow, T entity, string act, CancellationToken ct)
        where T : class, IStateful
    {
        var offered = (await workflow.NextActions(entity, ct)).FirstOrDefault(next => next.Act == act);
        return offered is { Blocked: null }
            ? null
            : Refusal.Of("draft-not-open", offered?.Blocked ?? "该步骤现在不由您办理，不能起草。请刷新页面，查看办理进度。");
    }
}
