using Qingjian.Cases.Ordinary;
using Qingjian.Matters.Command.Sessions;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.OffSite;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Mobile.Notebooks;
using Qingjian.Matters.Recordings;
using Qingjian.Matters.Samples;

namespace Qingjian.Cases.Confidential;

/// <summary>The records outside a case file that reveal something about the case: its clue, and its visits with everything they collected.</summary>
/// <param name="Rows">Clues, tasks, records and their dependent rows.</param>
/// <param name="Out">Officers who have been sent on one of the visits and have not returned.</param>
internal sealed record CaseVisits(IReadOnlyList<object> Rows, IReadOnlyList<CrewMember> Out)
{
    private static readonly TaskState[] DispatchedStates = [TaskState.Dispatched, TaskState.Accepted, TaskState.OnSite, TaskState.Rework];

    /// <param name="family">The case and those that are sealed with it.</param>
    public static async Task<CaseVisits> Load(CaseWork work, List<Case> family)
    {
        var (caseFile, ct) = (work.Case, work.Cancellation);
        var ids = await ListTaskIds(work, family);
        var tasks = await QueryAll<FieldTask>(work).Where(task => ids.Contains(task.Id)).ToListAsync(ct);
        var records = await QueryAll<Inspection>(work).Where(record => ids.Contains(record.TaskId)).ToListAsync(ct);
        var books = await QueryAll<Notebook>(work).Where(book => ids.Contains(book.TaskId)).ToListAsync(ct);
        var (recordIds, bookIds) = (records.ConvertAll(record => record.Id), books.ConvertAll(book => book.Id));
        List<object> rows =
        [
            .. tasks,
            .. records,
            .. books,
            .. await QueryAll<Clue>(work).Where(clue => clue.Id == caseFile.ClueId || ids.Contains(clue.TaskId!)).ToListAsync(ct),
            .. await QueryAll<RemoteCheck>(work).Where(check => ids.Contains(check.TaskId)).ToListAsync(ct),
            .. await QueryAll<JointSession>(work).Where(session => ids.Contains(session.AboutId)).ToListAsync(ct),
            .. await QueryAll<Resolution>(work).Where(decision => ids.Contains(decision.AboutId)).ToListAsync(ct),
            .. await QueryAll<InspectionPhoto>(work).Where(photo => recordIds.Contains(photo.InspectionId)).ToListAsync(ct),
            .. await QueryAll<Recording>(work).Where(film => recordIds.Contains(film.InspectionId)).ToListAsync(ct),
            .. await QueryAll<FieldSample>(work).Where(sample => recordIds.Contains(sample.InspectionId)).ToListAsync(ct),
            .. await QueryAll<NotebookFile>(work).Where(sent => bookIds.Contains(sent.NotebookId)).ToListAsync(ct),
        ];
        return new(rows, [.. tasks.Where(task => DispatchedStates.Contains(task.State)).SelectMany(task => task.Crew)]);
    }

    // A visit on which another penalty is also based is left out, because that penalty's reviewer has to read its record.
    private static async Task<List<string>> ListTaskIds(CaseWork work, List<Case> family)
    {
        var (caseFile, ct) = (work.Case, work.Cancellation);
        var (cases, visits) = (family.ConvertAll(each => each.Id), family.SelectMany(each => each.Visits).ToList());
        List<string> records = [.. visits.Select(visit => visit.InspectionId).Append(caseFile.InspectionId).OfType<string>()];
        List<string> ownTaskIds =
        [
            .. visits.Select(visit => visit.TaskId),
            .. await QueryAll<Clue>(work).Where(clue => clue.Id == caseFile.ClueId && clue.TaskId != null).Select(clue => clue.TaskId!).ToListAsync(ct),
            .. await QueryAll<Inspection>(work).Where(record => records.Contains(record.Id)).Select(record => record.TaskId).ToListAsync(ct),
        ];
        var rootCaseId = caseFile.OriginalId ?? caseFile.Id;
        var otherInspectionIds = QueryAll<Case>(work)
            .Where(other => other.ThreadId == caseFile.ThreadId && !cases.Contains(other.Id))
            .Select(other => other.InspectionId);
        List<string> sharedTaskIds =
        [
            .. await QueryAll<Inspection>(work).Where(record => otherInspectionIds.Contains(record.Id)).Select(record => record.TaskId).ToListAsync(ct),
            .. await QueryAll<Clue>(work)
                .Where(clue =>
                    ownTaskIds.Contains(clue.TaskId!)
                    && clue.Id != caseFile.ClueId
                    && clue.CaseId != rootCaseId
                    && (clue.CaseId != null || clue.State == ClueState.Punished)
                )
                .Select(clue => clue.TaskId!)
                .ToListAsync(ct),
        ];
        return [.. ownTaskIds.Except(sharedTaskIds)];
    }

    private static IQueryable<T> QueryAll<T>(CaseWork work)
        where T : class => work.Db.Set<T>().IgnoreQueryFilters().AsNoTracking();
}
