using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>施行: a draft becomes law from its first day on. It must be enacted by someone other than its author. A draft that was not uploaded as a sheet needs
/// a trial, and its first day must be in the future.</summary>
internal sealed class EnactDraft(MonitoringDb db, ILawInForce law, RuleArea area) : EntityAction<RuleDraft, ReasonRequest>
{
    public static void Map(RouteGroupBuilder drafts) => drafts.MapPost("/{id}/enact", Handle).Requires(Permission.ReadDrafts).WithSummary("使规则草案生效");

    public override async Task<Refusal?> Guard(RuleDraft entity, UnitOfWork work)
    {
        if (!RuleDraft.MayEnact(work.Caller))
            return Refusal.OfCaller("no-duty", "草案由法制审核人员或局领导核对后施行。");
        if (await area.CheckCovered(work.Cancellation) is { } areaRefusal)
            return areaRefusal;
        if (work.Caller.Is(entity.DraftedBy))
            return Refusal.OfCaller("own-draft", "起草人不能自己施行，请另一名法制审核人员或局领导核对后施行。");
        if (entity.Uploaded)
            return law.Book.Rules.Any(rule => rule.Path == entity.Path)
                ? Refusal.Of("draft-overtaken", "导入之后，该项规则已经另有一版施行。请撤回本草案，重新导入。")
                : null;
        if (!await db.Set<DraftTrial>().AnyAsync(trial => trial.DraftId == entity.Id && trial.DoneAt != null, work.Cancellation))
            return Refusal.Of("not-tried", "草案尚未试算。请先选一段历史数据试算，查看差异后再施行。");
        return entity.InForceFrom > work.Today
            ? null
            : Refusal.Of("day-passed", $"施行日期{entity.InForceFrom:yyyy-MM-dd}已到或已过，不能倒签。请撤回，改用以后的日期另起草案。");
    }

    public override Task<Refusal?> Execute(RuleDraft entity, ReasonRequest request, UnitOfWork work)
    {
        // Another draft of the same rule may have been put in force since.
        if (!law.TryWithFiles(entity.File).Try(out _, out var why))
            return Task.FromResult<Refusal?>(why);
        entity.End(work);
        if (entity.Uploaded)
            db.Confirmations.Add(RuleConfirmation.Of(entity.Sha256, entity.Path, entity.Title, entity.Document, request.Reason, db));
        work.AttachDigest(entity.Sha256)
            .Audit.AddEvidence(
                "config",
                new
                {
                    entity.Id,
                    entity.Path,
                    entity.Sha256,
                    entity.EndReason,
                    entity.EndedBy,
                    at = work.Now,
                }
            );
        return Task.FromResult<Refusal?>(null);
    }

    // The draft is added to the law once it is stored, and before any program checks the next draft.
    private static async Task<Refusal?> Handle(
        string id,
        ReasonRequest request,
        Workflow<RuleDraft> workflow,
        EnactedDrafts enacted,
        Leases leases,
        CancellationToken ct
    )
    {
        await using var lease = await leases.WaitForLease("monitoring.enacting", ct);
        await enacted.Reload(ct);
        if (!(await workflow.RunForUser<EnactDraft, ReasonRequest>(id, request, ct)).Try(out _, out var problem))
            return problem;
        await enacted.AnnounceChange(CancellationToken.None);
        return null;
    }
}
