using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Parties;

namespace Qingjian.Cases.Ordinary.ResponsiblePersons;

/// <summary>Runs after each action on a case of a firm or of its responsible persons. Copies new evidence and exclusions to the linked cases, and notes the
/// outcome of the firm's case in the persons' cases. A case under review receives no new evidence until it is sent back.</summary>
internal sealed class KeepInStep(MattersDb db) : IAfterEachAction<Case>
{
    private static readonly CaseState[] GatheringStates = [CaseState.Filing, CaseState.Filed, CaseState.Investigating, CaseState.Suspended];

    // Actions that end the case of the firm, or change what it says of the violation.
    private static readonly string[] NotifyingActions =
    [
        "case.refuse-filing",
        "case.revoke-filing",
        "case.terminate",
        "case.end-by-transfer",
        "case.record-facts",
        "case.drop-violation",
        "case.choose-basis",
        "case.approve-party-change",
        "case.decide",
        "case.decide-no-penalty",
    ];

    public async Task Run(Case entity, UnitOfWork work)
    {
        if (entity is { FirmCaseId: null, Linked.Count: 0 } || work.Audit.Kind == "case.follow-linked" || work.Caller.EnterpriseId is not null)
            return;
        var (firmCaseId, ct) = (entity.FirmCaseId ?? entity.Id, work.Cancellation);
        var family = await db.Set<Case>().Where(each => each.Id == firmCaseId || each.FirmCaseId == firmCaseId).ToListAsync(ct);
        var ids = family.ConvertAll(each => each.Id);
        await db.Set<CaseEvidence>().Where(each => ids.Contains(each.CaseId)).LoadAsync(ct);
        var pieces = db.Set<CaseEvidence>().Local.Where(each => ids.Contains(each.CaseId)).OrderBy(each => each.Ordinal).ToLookup(each => each.CaseId);
        var sealedIds = await db.CaseSeals.Where(seal => ids.Contains(seal.ObjectId)).Select(seal => seal.ObjectId).ToListAsync(ct);
        var (isFirmCase, entry) = (entity.Id == firmCaseId, db.Entry(entity));
        var changedExclusions = pieces[entity.Id].Where(piece => db.Entry(piece).Property(each => each.Excluded).IsModified).ToList();
        // Evidence excluded as irrelevant to one person remains valid in the firm's case.
        changedExclusions.RemoveAll(piece => !isFirmCase && piece.Excluded?.StartsWith(Exclusion.Unlawful.InChinese(), StringComparison.Ordinal) != true);
        var news = isFirmCase && (NotifyingActions.Contains(work.Audit.Kind) || entry.Property(each => each.Undone).IsModified) ? work.Audit.Title : null;
        var renamed = isFirmCase && entity.Party.Post is null && entry.Property(each => each.Party).OriginalValue.Name != entity.Party.Name;

        foreach (var caseFile in family)
        {
            // Evidence of a sealed case is shared only with other sealed cases.
            var givers = family.FindAll(each => each != caseFile && (!sealedIds.Contains(each.Id) || sealedIds.Contains(caseFile.Id)));
            List<string> lines = [];
            if (GatheringStates.Contains(caseFile.State) || (caseFile == entity && caseFile is { SentBack: true, Report: null }))
                lines.AddRange(ShareEvidence(caseFile, [.. pieces[caseFile.Id]], givers.SelectMany(ListShareable)));
            if (caseFile == entity || !givers.Contains(entity))
                continue;
            lines.AddRange(SyncExclusions(caseFile, pieces[caseFile.Id], changedExclusions));
            if (isFirmCase && caseFile.Decision is null && entry.Property(each => each.MonitorReview).IsModified)
                caseFile.MonitorReview = entity.MonitorReview;
            if (renamed && caseFile is { Decision: null, Party.Post: { } post })
            {
                caseFile.Party = caseFile.Party with { Post = post with { Firm = entity.Party.Name } };
                caseFile.Title = caseFile.Title.Replace(post.Firm, entity.Party.Name, StringComparison.Ordinal);
                lines.Add($"所在单位的名称已更正为{entity.Party.Name}");
            }
            if (news is not null)
                lines.Add($"关联案件“{entity.Title}”：{news}。请核对本案是否受影响");
            if (lines.Count > 0 && await work.RunAction<Case, FollowLinked, string>(caseFile, string.Join('；', lines)) is { } why)
                throw new InvalidOperationException(why.Message);
        }

        IEnumerable<(Party Giver, CaseEvidence Piece)> ListShareable(Case giver) =>
            pieces[giver.Id].Where(piece => IsShareable(giver, piece)).Select(piece => (giver.Party, piece));
    }

    /// <summary>Whether a piece of evidence is shared. Evidence of a person's identity or defence stays in his own case.</summary>
    public static bool IsShareable(Case giver, CaseEvidence piece) =>
        piece.Excluded is null && (giver.Party.Post is null || piece.Point is not (ProofPoint.Party or ProofPoint.Defence));

    private static (string, string, string) Key(CaseEvidence piece) => (piece.Origin, piece.OriginId, piece.Name);

    private List<string> ShareEvidence(Case caseFile, List<CaseEvidence> existing, IEnumerable<(Party Giver, CaseEvidence Piece)> offered)
    {
        var fresh = offered.ExceptBy(existing.Select(Key), each => Key(each.Piece)).ToList();
        if (fresh.Count == 0)
            return [];
        db.AddRange(fresh.Select((each, at) => each.Piece.CopyForOtherParty(each.Giver, caseFile.Id, existing.Count + at + 1, db.Now, db.Caller.Name)));
        caseFile.EvidenceVersion++;
        return [$"共用关联案件的证据：{string.Join('、', fresh.Select(each => each.Piece.Name))}"];
    }

    private static List<string> SyncExclusions(Case caseFile, IEnumerable<CaseEvidence> existing, List<CaseEvidence> changedExclusions)
    {
        List<string> lines = [];
        foreach (
            var (ownPiece, otherPiece) in existing
                .Join(changedExclusions, Key, Key, (own, theirs) => (own, theirs))
                .Where(pair => pair.own.Excluded != pair.theirs.Excluded)
        )
        {
            lines.Add(
                $"关联案件{(otherPiece.Excluded is null ? "恢复" : "排除")}了证据“{ownPiece.Name}”{(caseFile.Decision is null ? "" : "，本案已作决定，请复核")}"
            );
            if (caseFile.Decision is not null)
                continue;
            ownPiece.Excluded = otherPiece.Excluded;
            caseFile.EvidenceVersion++;
        }
        return lines;
    }
}

/// <summary>Adds a history line to a case when a linked case changes.</summary>
internal sealed class FollowLinked : EntityAction<Case, string>
{
    public override Task<Refusal?> Execute(Case entity, string ask, UnitOfWork work)
    {
        entity.ActedAt = work.Now;
        work.AddHistory(ask);
        return Task.FromResult<Refusal?>(null);
    }
}
