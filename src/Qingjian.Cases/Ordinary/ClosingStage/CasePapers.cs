using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Matters.Samples;
using Qingjian.Platform.Documents.OfficialSeals.Requests;
using Qingjian.Platform.Documents.SignedCopies;

namespace Qingjian.Cases.Ordinary.ClosingStage;

/// <summary>A paper in a case file takes its signed copy from those who have a role in the case, until the file is archived (办法30 art 80).</summary>
internal sealed class CasePapers(MattersDb db, SubProcedureStore procedures, ISpotPenaltyCases spotPenalties, IArchivedPapers archive, CaseServices services)
    : ICasePapers
{
    // A page asks for all papers of a case at once.
    private readonly Dictionary<string, Holders> holdersByOwner = [];

    /// <param name="Cases">The cases in whose files the papers of an entity lie.</param>
    /// <param name="AreOwn">Whether the entity is the case or one of its sub-procedures, and not its clue, visit or sample.</param>
    private sealed record Holders(List<Case> Cases, bool AreOwn, bool IsCallerRecused);

    public async Task<CopyTerms> FindTerms(Paper paper, CancellationToken ct)
    {
        var holders = await FindHolders(paper, ct);
        var terms = await FindTermsOfKind(paper, holders.Cases, ct);
        var isArchived =
            holders.Cases.Count > 0
            && holders.Cases.TrueForAll(each => each.Closing?.Archived is not null)
            && (!holders.AreOwn || await archive.IsArchived(paper, ct));
        return terms with
        {
            IsHandler = db.Caller.IsAmong(holders.Cases.SelectMany(each => each.Roles).Select(role => role.PersonId)),
            Refusal =
                isArchived ? Refusal.Of("case-archived", "案卷已经归档，不得修改、增加、抽取案卷材料。")
                : holders.IsCallerRecused ? Refusal.OfCaller("recused", "您已回避本案或已申报对当事人回避，不能变动签章件。请由其他人员办理。")
                : terms.Refusal,
            Step = isArchived || holders.IsCallerRecused ? null : terms.Step,
        };
    }

    /// <summary>The step that takes the signed receipt of a paper, or why there is none.</summary>
    public async Task<Outcome<ScanStep>> FindProofStep(Paper served, CancellationToken ct)
    {
        if (served.Service is not { } service)
            return Refusal.Of("not-served", $"《{served.Title}》尚未登记送达。请先登记收到日期，再上传回证。");
        var cases = (await FindHolders(served, ct)).Cases;
        if (!db.Caller.May(Permission.ServeDocuments) || cases.Find(each => each.OnTheSpot || each.ListOwnerIds().Contains(served.OwnerId)) is not { } caseFile)
            return Refusal.OfCaller("not-handler", $"请由经办人在《{served.Title}》处上传送达凭证。");
        var isCase = await db.Set<Case>().AnyAsync(each => each.Id == caseFile.Id, ct);
        return new ScanStep(
            $"/api/{(isCase ? "cases" : "spot-penalties")}/{caseFile.Id}/papers/{served.Id}/prove",
            caseFile.Version,
            "fileId",
            service.ProofFileId is null ? [] : [new("reason", "更换送达凭证的理由", "", IsRequired: true)]
        );
    }

    // Two kinds of paper get their signed sheet through a step that has legal effects of its own.
    private async Task<CopyTerms> FindTermsOfKind(Paper paper, List<Case> cases, CancellationToken ct)
    {
        if (paper.Code == PaperCode.ProofOfService)
        {
            List<string> owners = [paper.OwnerId, .. cases.SelectMany(each => each.ListOwnerIds())];
            var papers = await db.Set<Paper>().AsNoTracking().Where(each => owners.Contains(each.OwnerId) && each.ForParty).ToListAsync(ct);
            if (papers.Find(each => each.Service?.ProofPaperId is { } proof && (proof == paper.Id || proof == paper.CorrectsId)) is { } served)
                return new()
                {
                    HeldFileId = served.Service!.ProofFileId,
                    Step = (await FindProofStep(served, ct)).Try(out var step, out _) ? step : null,
                    Refusal = Refusal.Of("copy-elsewhere", $"签名的送达回证即为送达凭证，请在《{served.Title}》处上传或更换送达凭证。"),
                };
        }
        if (paper.Code != PaperCode.ServiceAddress)
            return new();
        return await db.Set<ServiceAddress>().AnyAsync(each => each.PaperId == paper.Id && each.SignedOn != null, ct)
            ? new() { WithdrawalRefusal = Refusal.Of("copy-needed", "电子送达以签名的确认书为依据，该签章件只能更换，不能撤回。") }
            : new() { Refusal = Refusal.Of("copy-elsewhere", "请在案件页面点击“登记签名的确认书”，上传并填写签名日期。") };
    }

    private async Task<Holders> FindHolders(Paper paper, CancellationToken ct) =>
        holdersByOwner[paper.OwnerId] = holdersByOwner.GetValueOrDefault(paper.OwnerId) ?? await LoadHolders(paper, ct);

    private async Task<Holders> LoadHolders(Paper paper, CancellationToken ct)
    {
        var id = (await procedures.Find(new(paper.OwnerType, paper.OwnerId), ct))?.CaseId ?? paper.OwnerId;
        var own = await db.Set<Case>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) ?? await spotPenalties.Find(id, ct);
        var cases = own is null ? await ListCasesRestingOn(id, ct) : [own];
        var isRecused = false;
        foreach (var caseFile in cases)
            isRecused |= db.Caller.IsAmong(await RecusalRules.LoadRecusedIds(services, caseFile, ct));
        return new(cases, own is not null, isRecused);
    }

    private Task<List<Case>> ListCasesRestingOn(string id, CancellationToken ct)
    {
        var sampledVisits = db.Set<FieldSample>().Where(sample => sample.Id == id).Select(sample => sample.InspectionId);
        var visits = db.Inspections.Where(visit => visit.Id == id || visit.TaskId == id || sampledVisits.Contains(visit.Id)).Select(visit => visit.Id);
        var citing = db.Set<CaseEvidence>().Where(piece => piece.Origin == "inspection" && visits.Contains(piece.OriginId)).Select(piece => piece.CaseId);
        return db.Set<Case>().AsNoTracking().Where(each => each.ClueId == id || citing.Contains(each.Id)).ToListAsync(ct);
    }
}
