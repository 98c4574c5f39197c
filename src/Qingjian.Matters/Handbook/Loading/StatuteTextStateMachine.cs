using static Qingjian.Matters.Handbook.Loading.StatuteTextState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Handbook.Loading;

internal static class StatuteTextStateMachine
{
    public static readonly StateMachine<StatuteText, StatuteTextState> Table = new StateMachine<StatuteText, StatuteTextState>("statute-text", "法规文本")
        .UserAction<ConfirmStatute, EmptyRequest>("confirm", "核对无误，启用", Permission.ReadDrafts, From(Drafted).To(InUse))
        .UserAction<DescribeStatute, DescribeStatute.Request>("describe", "修改登记内容", Permission.ConfirmRules, From(Drafted))
        .UserAction<MendArticles, MendArticles.Request>("mend", "改正条文", Permission.ConfirmRules, From(Drafted))
        .UserAction<CorrectStatute, ReasonRequest>("correct", "更正", Permission.ConfirmRules, From(InUse, Replaced, Withdrawn))
        .UserAction<WithdrawStatute, ReasonRequest>("withdraw", "撤回", Permission.ConfirmRules, From(Drafted, InUse).To(Withdrawn))
        .SystemAction<StateChange<StatuteText, EmptyRequest>, EmptyRequest>("replace", "由新的文本替换", From(InUse).To(Replaced));

    /// <summary>A text applies to the whole installation, so only posts whose jurisdiction covers the whole installation may import or change a text.</summary>
    public static async Task<Refusal?> CheckMayEditStatutes(this IInstallationArea area, CancellationToken ct) =>
        await area.CheckCovered("法规文本启用后", "法制审核导入，再由该级的另一名法制审核或局领导核对", ct) is { } refusal
            ? Refusal.OfCaller("statute-beyond-area", refusal.Message)
            : null;

    public static Refusal? CheckMayConfirm(Caller caller) =>
        StatuteText.ConfirmPermissions.Any(permission => caller.May(permission)) ? null : Refusal.OfCaller("no-duty", "须由法制审核人员或局领导核对后启用。");

    public static Refusal? CheckSecondPerson(Caller caller, string enteredBy) =>
        caller.Is(enteredBy) ? Refusal.Of("statute-own", "录入或最后修改的人不能自己启用，请另一名法制审核人员或局领导核对后启用。") : null;
}

/// <summary>An action on a statute text, by a user whose jurisdiction is wide enough.</summary>
internal abstract class StatuteAct<TRequest>(IInstallationArea area) : EntityAction<StatuteText, TRequest>
{
    public override Task<Refusal?> Guard(StatuteText entity, UnitOfWork work) => area.CheckMayEditStatutes(work.Cancellation);
}

/// <summary>撤回: from now on nothing is quoted from it. Papers that were issued stay as they are.</summary>
internal sealed class WithdrawStatute(IInstallationArea area) : StatuteAct<ReasonRequest>(area)
{
    public override Task<Refusal?> Execute(StatuteText entity, ReasonRequest request, UnitOfWork work) => Task.FromResult<Refusal?>(null);
}
