using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Platform.Documents.OfficialSeals.Requests;

namespace Qingjian.Cases.Ordinary.ClosingStage;

/// <summary>The papers of an archived case and of its sub-procedures are neither stamped nor signed any more (办法30 art 80).</summary>
internal sealed class ArchivedPapers(MattersDb db, SubProcedureStore procedures) : IArchivedPapers
{
    public async Task<bool> IsArchived(Paper paper, CancellationToken ct)
    {
        var id = paper.OwnerType == "case" ? paper.OwnerId : (await procedures.Find(new(paper.OwnerType, paper.OwnerId), ct))?.CaseId;
        return id is not null
            && await db.Set<Case>().Where(caseFile => caseFile.Id == id).Select(caseFile => caseFile.Closing).SingleOrDefaultAsync(ct) is { Archived: not null }
            // A review or a transfer may still issue papers afterwards.
            && await db.Set<Step>().AnyAsync(step => step.ObjectId == id && step.Kind == "case.archive" && step.At >= paper.IssuedAt, ct);
    }
}
