using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Cases.Oversight;

/// <summary>签发稽查意见书: issues the opinion and hands its findings to the agency. Without findings the oversight ends.</summary>
[Issues("OVERSIGHT-OPINION")]
internal sealed class IssueOpinion(MattersDb db, IAgencies agencies, IOfficers officers, IPostHolders holders) : InspectorAction<EmptyRequest>
{
    public const string Notice = "oversight.issued";

    public override async Task<Refusal?> Guard(OversightRound entity, UnitOfWork work) =>
        await base.Guard(entity, work)
        ?? (entity.Unmended > 0 && entity.MendBy <= work.Today ? Refusal.Of("oversight-mend-by", "拟定的整改期限已到，请退回稽查组重新确定。") : null);

    protected override async Task<Refusal?> Change(OversightRound round, EmptyRequest request, UnitOfWork work)
    {
        if (await db.NotedFindings(round).AnyAsync(finding => db.Set<CaseSeal>().Any(seal => seal.ObjectId == finding.ObjectId), work.Cancellation))
            return Refusal.Of("oversight-sealed", "有问题涉及已设为保密的案件，不能写入意见书。请在解除保密后签发，或退回稽查组作废本次稽查。");
        var findings = await db.NotedFindings(round).ToListAsync(work.Cancellation);
        if (findings.Count > 0 && await PlanOversight.CheckHasHead(holders, round.Units, round.OrganisationName, work.Cancellation) is { } noHeadRefusal)
            return noHeadRefusal;
        var examined = await db.Set<OversightSample>()
            .AsNoTracking()
            .Where(each => each.RoundId == round.Id && each.ExaminedBy != null)
            .ToListAsync(work.Cancellation);
        var addressee = (await officers.FindOrganisation(round.OrganisationId, work.Cancellation))?.Name ?? round.OrganisationName;
        var bureau = await agencies.FindForDivision(round.ByDivision, work.Cancellation);
        await work.Issue("OVERSIGHT-OPINION", head => OversightOpinion.Blocks(head, addressee, round, examined, findings), bureau);
        foreach (var finding in findings)
            if (await work.RunAction<OversightFinding, HandOverFinding, DateOnly>(finding, round.MendBy!.Value) is { } refused)
                return refused;
        if (findings.Count == 0)
            round.State = OversightState.Closed;
        work.Publish(new OutsideNotice(Notice, "", round.Number, round.Division, EnterpriseId: null, ["county", "city"]) { Path = $"/oversights/{round.Id}" });
        return null;
    }
}

/// <summary>A finding goes to the agency with the opinion.</summary>
internal sealed class HandOverFinding : EntityAction<OversightFinding, DateOnly>
{
    public override Task<Refusal?> Execute(OversightFinding entity, DateOnly request, UnitOfWork work)
    {
        (entity.MendBy, entity.ActedAt) = (request, work.Now);
        entity.SetDueDay(request);
        return Task.FromResult<Refusal?>(null);
    }
}
