namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>What the bureau's own rule asks of the present step of a task.</summary>
internal static class StepRules
{
    /// <summary>A refusal when the step is for other roles, or its form is not filled in.</summary>
    public static Refusal? StepFault(this FieldTask task, Caller caller) =>
        task.OtherRole(caller) ?? (task.StepForm is { } form ? Refusal.Of("step-form-open", $"请先填写{form.Title}。") : null);

    /// <summary>A refusal when the step does not lie before the caller.</summary>
    public static Refusal? NotHisStep(this FieldTask task, Caller caller) =>
        ((ILiving)task).Standing().Turns is [{ Of: { } duty } turn, ..]
        && caller.May(duty)
        && !caller.IsAmong(turn.Except)
        && (turn.People.Count == 0 || caller.IsAmong(turn.People))
            ? task.OtherRole(caller)
            : Others(task);

    private static Refusal? OtherRole(this FieldTask task, Caller caller) =>
        task.StepRoles.Count == 0 || caller.Role is not { } role || task.StepRoles.Contains(role) ? null : Others(task);

    private static Refusal Others(FieldTask task) => Refusal.OfCaller("step-of-others", $"按本单位的联动规则，{task.WaitsFor}不由您的岗位办理。");
}
