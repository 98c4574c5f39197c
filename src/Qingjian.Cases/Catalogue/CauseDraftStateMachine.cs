using Qingjian.Matters.Handbook;
using static Qingjian.Cases.Catalogue.CauseDraftState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Cases.Catalogue;

/// <summary>One lawyer writes a version of a cause, and a second person confirms it.</summary>
internal static class CauseDraftStateMachine
{
    public static readonly StateMachine<CauseDraft, CauseDraftState> Table = new StateMachine<CauseDraft, CauseDraftState>("cause-draft", "案由草案")
        .UserAction<SubmitCause, ReasonRequest>("submit", "送确认", Permission.ConfirmRules, From(Drafting).To(Waiting))
        .UserAction<ConfirmCause, ConfirmCause.Request>("confirm", "确认启用", Permission.ReadDrafts, From(Waiting).To(Confirmed))
        .UserAction<SendBackCause, ReasonRequest>("send-back", "退回", Permission.ReadDrafts, From(Waiting).To(Drafting))
        .UserAction<RecallCause, EmptyRequest>("recall", "取回修改", Permission.ConfirmRules, From(Waiting).To(Drafting))
        .UserAction<WithdrawCause, ReasonRequest>("withdraw", "放弃草案", Permission.ConfirmRules, From(Drafting).To(Withdrawn));

    /// <summary>The catalogue applies to the whole installation, so this refuses a caller whose post covers only part of it.</summary>
    public static async Task<Refusal?> CheckMayEditCauses(this IInstallationArea area, CancellationToken ct) =>
        await area.CheckCovered("案由库", "法制审核起草，再由另一名法制审核人员或局领导确认", ct) is { } beyond
            ? Refusal.OfCaller("rule-beyond-area", beyond.Message)
            : null;

    /// <summary>Checks that the caller may act as the second person. A small bureau has only one lawyer, so a head may also do so.</summary>
    public static async Task<Refusal?> CheckSecondPerson(this IInstallationArea area, CauseDraft draft, UnitOfWork work) =>
        !work.Caller.May(Permission.ConfirmRules) && !work.Caller.May(Permission.DecideCases)
            ? Refusal.OfCaller("no-duty", "案由草案由法制审核人员或局领导核对。")
        : draft.IsWrittenBy(work.Caller) ? Refusal.OfCaller("own-draft", "起草人不能核对自己的草案，请另一名法制审核人员或局领导核对。")
        : await area.CheckMayEditCauses(work.Cancellation);
}

/// <summary>送确认: from now on the draft is not edited.</summary>
internal sealed class SubmitCause(IInstallationArea area, CauseReader reader) : EntityAction<CauseDraft, ReasonRequest>
{
    public override Task<Refusal?> Guard(CauseDraft entity, UnitOfWork work) => area.CheckMayEditCauses(work.Cancellation);

    public override async Task<Refusal?> Execute(CauseDraft entity, ReasonRequest request, UnitOfWork work)
    {
        if (await reader.ListFaults(entity.ReadEntry(), work.Cancellation) is [_, ..] faults)
            return Refusal.Of("cause-unfit", string.Concat(faults.Take(5).Select(fault => fault.Says)));
        if (!entity.FollowsRelease && CauseVersions.AreEqual(CauseVersions.Read(entity.BeforeText), entity.ReadEntry()))
            return Refusal.Of("cause-unchanged", "草案与在用的版本相同，不必确认。如不再修改，请放弃草案。");
        entity.AddWriter(work.Caller);
        (entity.DraftedBy, entity.DraftedByName, entity.Reason, entity.MovedAt) = (work.Caller.PersonId, work.Caller.Name, request.Reason.Trim(), work.Now);
        return null;
    }
}

/// <summary>确认启用: the version becomes a law file.</summary>
internal sealed class ConfirmCause(IInstallationArea area, CauseReader reader, IHomeBureau home) : EntityAction<CauseDraft, ConfirmCause.Request>
{
    /// <param name="Reason">What was compared with which text.</param>
    internal sealed record Request(long Version, string Reason) : IRequest, IHasReason
    {
        /// <summary>Whether the confirmer has seen that a citation or an amount is not in the loaded text, and considers the draft correct anyway.</summary>
        public bool DespiteText { get; init; }
    }

    public override Task<Refusal?> Guard(CauseDraft entity, UnitOfWork work) => area.CheckSecondPerson(entity, work);

    public override async Task<Refusal?> Execute(CauseDraft entity, Request request, UnitOfWork work)
    {
        // Another cause may have been confirmed since this one was sent.
        if (await reader.ListFaults(entity.ReadEntry(), work.Cancellation) is [var fault, ..])
            return Refusal.Of("cause-unfit", $"{fault.Says}请退回起草人修改。");
        if (!request.DespiteText && reader.CheckCitations(entity.ReadEntry()).FirstOrDefault(check => check.Result == TextAgreement.Differs) is { } differs)
            return Refusal.OfField("cause-differs", "despiteText", $"{differs.Says}请退回修改；如核对后认为草案无误，请勾选后再确认。");
        (entity.ConfirmedByName, var submittedAt, entity.MovedAt) = (work.Caller.Name, entity.MovedAt, work.Now);
        var text = CauseVersions.WriteLawFile(entity, await home.FindBureauName(work.Cancellation) ?? "本局", work.Caller.Name, work.Today);
        work.AddHistory($"确认启用本局第{entity.Number}版{(request.DespiteText ? "（已知与导入的原文不一致）" : "")}")
            .AddEvidenceDetail(new { entity.Code, text })
            .Publish(
                new LawFileConfirmed(
                    CauseDraft.PathOf(entity.Code, entity.Number),
                    text,
                    new(entity.DraftedBy, entity.DraftedByName, submittedAt, entity.Reason),
                    new(work.Caller.PersonId, work.Caller.Name, work.Now, request.Reason.Trim())
                )
            );
        return null;
    }
}

/// <summary>退回: next time the second person is shown what changed since.</summary>
internal sealed class SendBackCause(IInstallationArea area) : EntityAction<CauseDraft, ReasonRequest>
{
    public override Task<Refusal?> Guard(CauseDraft entity, UnitOfWork work) => area.CheckSecondPerson(entity, work);

    public override Task<Refusal?> Execute(CauseDraft entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.ReturnedText, entity.MovedAt) = (entity.Text, work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>取回修改: a writer of the draft recalls it before anybody has confirmed it.</summary>
internal sealed class RecallCause(IInstallationArea area) : EntityAction<CauseDraft, EmptyRequest>
{
    public override async Task<Refusal?> Guard(CauseDraft entity, UnitOfWork work) =>
        entity.IsWrittenBy(work.Caller)
            ? await area.CheckMayEditCauses(work.Cancellation)
            : Refusal.OfCaller("not-drafter", "草案由起草人取回。如需修改，请退回。");

    public override Task<Refusal?> Execute(CauseDraft entity, EmptyRequest request, UnitOfWork work)
    {
        entity.MovedAt = work.Now;
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>放弃草案: the version in force stays.</summary>
internal sealed class WithdrawCause(IInstallationArea area) : EntityAction<CauseDraft, ReasonRequest>
{
    public override Task<Refusal?> Guard(CauseDraft entity, UnitOfWork work) => area.CheckMayEditCauses(work.Cancellation);

    public override Task<Refusal?> Execute(CauseDraft entity, ReasonRequest request, UnitOfWork work)
    {
        entity.MovedAt = work.Now;
        return Task.FromResult<Refusal?>(null);
    }
}
