using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.SiteOrders;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Cases.SpotPenalties;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Cases.Mobile;

/// <summary>The entity whose file contains a paper, and the party on whom the paper is served.</summary>
/// <param name="Type">case, spot-penalty, task or site-order.</param>
/// <param name="Matter">案由.</param>
/// <param name="Form">The kind of party, which says who may sign; null where nobody entered it.</param>
/// <param name="Mine">Whether the caller is one of the entity's officers.</param>
internal sealed record PaperOwner(string Type, string Id, string Matter, string Party, PartyForm? Form, string? Representative, string Address, bool Mine);

/// <summary>The issued papers that wait for their service.</summary>
internal sealed class PapersToServe(
    MattersDb db,
    SubProcedureStore procedures,
    ISpotPenaltyCases standIns,
    Workflow<Case> cases,
    Workflow<SpotPenalty> spots,
    VisitApproval approval
)
{
    private const int MaxPapers = 300,
        MaxVisits = 30;

    // Transfer papers go to another authority, which responds by its own procedure.
    private static readonly string[] TransferCodes = [PaperCode.DetentionTransfer, PaperCode.CrimeTransfer, PaperCode.ReferralLetter];

    internal sealed record Due(string Id, string Title, string? Number, DateOnly PrintedOn, PaperOwner Owner);

    internal sealed record Answer(IReadOnlyList<Due> Papers);

    /// <summary>Lists the caller's own papers, including the notices of their next visits, and the latest papers of their area.</summary>
    public async Task<Ok<Answer>> List(CancellationToken ct)
    {
        var me = db.Caller.PersonId;
        TaskState[] open = [TaskState.Dispatched, TaskState.Accepted, TaskState.OnSite];
        var visits = await db
            .Tasks.Where(task => (task.LeadPersonId == me || task.SecondPersonId == me) && open.Contains(task.State))
            .OrderBy(task => task.VisitOn)
            .ThenBy(task => task.Id)
            .Select(task => task.Id)
            .Take(MaxVisits)
            .ToListAsync(ct);
        var waiting = db.Set<Paper>()
            .AsNoTracking()
            .Where(paper => paper.ForParty && paper.Service == null && paper.CancelledReason == null && !TransferCodes.Contains(paper.Code))
            .Where(paper => paper.OwnerType != "task" || visits.Contains(paper.OwnerId));
        List<string> handledIds = [.. visits, .. await ListHandledIds(waiting.Select(paper => paper.OwnerId), ct)];
        var ownPapers = waiting.Where(paper => paper.IssuedBy == me || handledIds.Contains(paper.OwnerId));
        List<Paper> papers = [.. await ListLatest(waiting, ct), .. await ListLatest(ownPapers, ct)];
        var due = new List<Due>();
        // If a visit was dispatched again, only its latest notice is valid.
        foreach (var paper in papers.DistinctBy(paper => paper.OwnerType == "task" ? paper.OwnerId : paper.Id))
            if (await FindOwner(paper, ct) is { } owner && await CanBeServed(paper, owner, ct))
                due.Add(new(paper.Id, paper.Title, paper.Number, paper.PrintedOn, owner));
        return TypedResults.Ok(new Answer(due));
    }

    /// <summary>Null for a paper that is served on no party, or whose file the caller does not see.</summary>
    public async Task<PaperOwner?> FindOwner(Paper paper, CancellationToken ct)
    {
        var me = db.Caller.PersonId;
        if (!paper.ForParty || TransferCodes.Contains(paper.Code))
            return null;
        if (paper.OwnerType == "task")
            return await db.Tasks.FindAsync([paper.OwnerId], ct) is { } task
                ? new("task", task.Id, "行政检查", task.Target, Form: null, Representative: null, "", task.LeadPersonId == me || task.SecondPersonId == me)
                : null;
        if (paper.OwnerType == "site-order")
            return paper.Code != PaperCode.RectificationOrder && await db.Set<SiteOrder>().FindAsync([paper.OwnerId], ct) is { } order
                ? new("site-order", order.Id, order.Cause, order.PartyName, Form: null, Representative: null, "", NameList.Split(order.OfficerIds).Contains(me))
                : null;
        var id = (await procedures.Find(new(paper.OwnerType, paper.OwnerId), ct))?.CaseId ?? paper.OwnerId;
        if ((await db.Set<Case>().FindAsync([id], ct) ?? await standIns.Find(id, ct)) is not { Party: var party } caseFile)
            return null;
        var mine = paper.IssuedBy == me || caseFile.IsHandledBy(me);
        var (form, signer) = party.Kind == PartyKind.Person ? (PartyForm.NaturalPerson, party.Name) : (party.Form, party.LegalRepresentative);
        return new(caseFile.OnTheSpot ? "spot-penalty" : "case", id, caseFile.Heading(), party.Name, form, signer, party.Address, mine);
    }

    private static Task<List<Paper>> ListLatest(IQueryable<Paper> papers, CancellationToken ct) =>
        papers.OrderByDescending(paper => paper.IssuedAt).ThenBy(paper => paper.Id).Take(MaxPapers).ToListAsync(ct);

    // Ids of the paper owners that the caller handles as an officer, and of the caller's sub-procedures.
    private async Task<List<string>> ListHandledIds(IQueryable<string> owners, CancellationToken ct)
    {
        var me = db.Caller.PersonId;
        var personPattern = $"%\"{me}\"%";
        var files = await db.Set<Case>()
            .Where(caseFile => owners.Contains(caseFile.Id) && EF.Functions.Like((string)(object)caseFile.Roles, personPattern))
            .Select(caseFile => new { caseFile.Id, caseFile.Roles })
            .ToListAsync(ct);
        var penalties = db.Set<SpotPenalty>().Where(spot => owners.Contains(spot.Id) && EF.Functions.Like((string)(object)spot.Officers, personPattern));
        var orders = db.Set<SiteOrder>().Where(order => owners.Contains(order.Id) && order.OfficerIds.Contains(me));
        return
        [
            .. files.Where(file => file.Roles.Exists(role => role.PersonId == me && role.Role == CaseRoleKind.Investigator)).Select(file => file.Id),
            .. await penalties.Select(spot => spot.Id).ToListAsync(ct),
            .. await orders.Select(order => order.Id).ToListAsync(ct),
            .. await procedures.ListIdsHandledBy(me, ct),
        ];
    }

    // Whether its page would offer to serve the paper. A superseded notice must not reach the party, nor that of a visit that may not begin.
    private async Task<bool> CanBeServed(Paper paper, PaperOwner owner, CancellationToken ct)
    {
        if (owner.Type == "task")
            return VisitApproval.Rules.FindFirstRefusal(await approval.DescribeUnsigned((await db.Tasks.FindAsync([owner.Id], ct))!, ct)) is null;
        var next = owner.Type switch
        {
            "case" => await cases.NextActions((await db.Set<Case>().FindAsync([owner.Id], ct))!, paper, ct),
            "spot-penalty" => await spots.NextActions((await db.Set<SpotPenalty>().FindAsync([owner.Id], ct))!, paper, ct),
            _ => null,
        };
        return next?.Any(act => act.Blocked is null && act.Act.StartsWith("serve", StringComparison.Ordinal)) ?? true;
    }
}
