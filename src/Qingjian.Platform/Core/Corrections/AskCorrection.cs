using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Masking;
using Qingjian.Platform.Files;

namespace Qingjian.Platform.Core.Corrections;

/// <summary>Shows what a correction would do, and makes it or asks for its approval.</summary>
internal sealed class AskCorrection(
    CorrectionKinds kinds,
    ICorrectionLookups lookups,
    IOptions<CorrectionOptions> options,
    FileStore files,
    IServiceProvider services
)
{
    private const int MaxReasonLength = 500,
        MaxValues = 50;

    /// <param name="ObjectId">Id of the entity.</param>
    /// <param name="Version">Version of the entity that the page was given.</param>
    /// <param name="Purpose">更正 or 撤回.</param>
    /// <param name="Values">The fields that change.</param>
    /// <param name="Declined">The choices that were unticked.</param>
    /// <param name="Cause">The kind of entry mistake.</param>
    /// <param name="Reason">Why, in words; a preview needs none.</param>
    /// <param name="FileIds">Attachments that prove the right value.</param>
    internal sealed record Request(
        string ObjectId,
        long Version,
        CorrectionPurpose Purpose,
        IReadOnlyList<CorrectionEntry>? Values = null,
        IReadOnlyList<string>? Declined = null,
        CorrectionCause Cause = CorrectionCause.Other,
        string? Reason = null,
        IReadOnlyList<string>? FileIds = null
    );

    /// <param name="Changes">Old beside new.</param>
    /// <param name="Consequences">What follows, is to be decided, and stays.</param>
    /// <param name="Line">What the history entry will say.</param>
    /// <param name="ApprovalWhy">Why others rely on it; null where nobody does.</param>
    /// <param name="Approvers">Names of those who can approve; empty where it takes effect at once.</param>
    internal sealed record Previewed(
        IReadOnlyList<CorrectedValue> Changes,
        IReadOnlyList<CorrectionConsequence> Consequences,
        string Line,
        string? ApprovalWhy,
        IReadOnlyList<string> Approvers
    );

    internal sealed record Asked(string Id, CorrectionState State);

    private sealed record Approval(string? Why, IReadOnlyList<Permission> Duties, IReadOnlyList<string> Names);

    public static Task<Outcome<Previewed>> Preview(Request request, AskCorrection input, CancellationToken ct) =>
        input.Run<Previewed>(
            request,
            preview: true,
            (_, tried, approval) => Task.FromResult(new Previewed(tried.Run.Changes, SortConsequences(tried), tried.Line, approval.Why, approval.Names)),
            ct
        );

    public static Task<Outcome<Asked>> Handle(Request request, AskCorrection input, CancellationToken ct) => input.Submit(request, ct);

    /// <summary>Adds each entity's entry to its history, as a part of the action that makes the correction.</summary>
    public static void Note(Correction correction, TriedCorrection tried, UnitOfWork work)
    {
        var people = correction.DecidedBy is null ? "" : $"（{correction.AskedBy}申请，{correction.DecidedBy}批准）";
        foreach (var line in tried.Run.Lines)
            line(work, $"{correction.Cause.InChinese()}：{correction.Reason}{people}");
    }

    // A request is approved in the asker's bureau or above it: a county does not approve for the city.
    private static string FindApprovalDivision(TriedCorrection tried, Caller caller) =>
        tried.Division.Length == 0 || (caller.Division.Length > 0 && tried.Division.StartsWith(caller.Division, StringComparison.Ordinal))
            ? caller.DivisionCode
            : tried.Division;

    private static List<CorrectionConsequence> SortConsequences(TriedCorrection tried) =>
        [.. tried.Run.Consequences.OrderBy(each => each.Kind != ConsequenceKind.Unlawful).ThenBy(each => each.Kind)];

    private async Task<Outcome<Asked>> Submit(Request request, CancellationToken ct)
    {
        if (UserInput.Text(request.Reason).Length == 0)
            return Refusal.OfField("reason-missing", "reason", $"请填写{request.Purpose.InChinese()}的理由，理由将记入办理记录。");
        if (await files.CheckFileIds(request.FileIds, ct) is { } lacking)
            return lacking;
        // A refusal leaves no record, so it must not depend on what the mask hides. The preview, which does not mask, refuses first.
        var masked =
            await kinds.OfEntity(request.ObjectId, ct) is { StateMachine: { } stateMachine } && StoredTextMasking.InformantTypes.Contains(stateMachine.Type);
        if (masked && (await Preview(request, this, ct)).Fault() is { } refused)
            return refused;
        return await Run<Asked>(request, preview: false, (workflow, tried, approval) => SaveCorrection(request, workflow, tried, approval, ct), ct);
    }

    private static async Task<Asked> SaveCorrection(
        Request request,
        Workflow<Correction> workflow,
        TriedCorrection tried,
        Approval approval,
        CancellationToken ct
    )
    {
        var (db, run, needsApproval) = (workflow.Db, tried.Run, approval.Names.Count > 0);
        var labels = string.Join("、", run.Changes.Where(change => change.Key.Length > 0).Select(change => change.Label));
        var correction = new Correction
        {
            Id = run.Id,
            Division = needsApproval || tried.Division.Length == 0 ? FindApprovalDivision(tried, db.Caller) : tried.Division,
            ObjectType = tried.Standing.ObjectType,
            ObjectId = request.ObjectId,
            Kind = run.Word,
            Title = tried.Standing.AuditTitle ?? tried.Standing.Title,
            Path = tried.Standing.Path,
            Purpose = request.Purpose,
            Summary = request.Purpose == CorrectionPurpose.Withdraw ? $"撤回{run.Word}" : $"更正{labels}",
            ObjectState = tried.State,
            Changes = run.Changes,
            Consequences = SortConsequences(tried),
            Touches = run.Touches,
            Cause = request.Cause,
            Reason = run.Reason,
            FileIds = request.FileIds ?? [],
            AskedById = db.Caller.PersonId,
            AskedBy = db.Caller.Name,
            AskedAt = db.Now,
            Approver = needsApproval ? approval.Duties[0] : Permission.ApproveFiling,
            OtherApprover = approval.Duties.Count > 1 ? approval.Duties[1] : null,
            ApprovalWhy = approval.Why,
            DecidedAt = needsApproval ? null : db.Now,
            State = needsApproval ? CorrectionState.Waiting : CorrectionState.Done,
        };
        if (needsApproval)
            await db.DiscardChanges();
        var work = workflow
            .BeginCreate(correction, "ask", needsApproval ? $"申请{request.Purpose.InChinese()}" : $"{request.Purpose.InChinese()}，当即生效", ct)
            .WithReason(run.Reason);
        if (!needsApproval)
            Note(correction, tried, work);
        await workflow.Commit(correction, work);
        return new(correction.Id, correction.State);
    }

    private async Task<Outcome<TAnswer>> Run<TAnswer>(
        Request request,
        bool preview,
        Func<Workflow<Correction>, TriedCorrection, Approval, Task<TAnswer>> finish,
        CancellationToken ct
    )
    {
        if (request.Reason?.Length > MaxReasonLength || request.Values?.Count > MaxValues)
            return Refusal.OfField("field-unfit", "reason", $"理由不超过{MaxReasonLength}个字，一次更正不超过{MaxValues}项。");
        if (await kinds.OfEntity(request.ObjectId, ct) is not { } kind)
            return Refusal.NotFound;
        var workflow = kind.GetWorkflow(services);
        try
        {
            var wish = new CorrectionWish(request.ObjectId, request.Purpose, request.Values ?? [], request.Declined ?? [], request.Reason ?? "");
            if (!(await kind.Try(services, NewId.Make(), wish with { IsPreview = preview }, approved: false, ct)).Try(out var tried, out var why))
                return why.Code == CorrectionsModule.NotFoundCode ? Refusal.NotFound : why;
            if (tried.Version != request.Version)
                return Refusal.ChangedByOther;
            var pendingRequests = workflow
                .Db.Set<Correction>()
                .IgnoreQueryFilters()
                .Where(each => each.ObjectId == request.ObjectId && each.State == CorrectionState.Waiting);
            if (await pendingRequests.Select(each => each.AskedBy).FirstOrDefaultAsync(ct) is { } asker)
                return Refusal.Of("correction-waiting", $"{asker}的申请正在等待批准。请待其办结，或由申请人取消后重新申请。");
            return await finish(workflow, tried, await FindApprovers(tried, workflow.Db.Caller, ct));
        }
        finally
        {
            await workflow.Db.DiscardChanges();
        }
    }

    // In a small team the only head may be the requester; a colleague is then the second person. Where there is nobody at all, the correction takes effect at
    // once.
    private async Task<Approval> FindApprovers(TriedCorrection tried, Caller caller, CancellationToken ct)
    {
        // A secret needs no approval, because there is nowhere to store it while the request would wait.
        if (tried.Secret || tried.Run.Reliances.Count == 0 || options.Value.Approver == CorrectionApprover.Nobody)
            return new(Why: null, [], []);
        var division = FindApprovalDivision(tried, caller);
        foreach (var permissions in CorrectionSettings.ListApproverLevels(options.Value.Approver))
        {
            var names = new List<string>();
            foreach (var permission in permissions)
                names.AddRange(await lookups.ListOtherHolders(permission, division, ct));
            if (names.Count > 0)
                return new(tried.Run.Reliances[0], permissions, [.. names.Distinct()]);
        }
        return new($"{tried.Run.Reliances[0]}；本单位没有其他可批准的人员", [], []);
    }
}
