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
    private static readonly TaskState[] Sent = [TaskState.Dispatched, TaskState.Accepted, TaskState.OnSite, TaskState.Rework];

    /// <param name="family">The case and those that are sealed with it.</param>
    public static async Task<CaseVisits> Of(CaseWork work, List<Case> family)
    {
        var (caseFile, ct) = (work.Case, work.Cancellation);
        var ids = await Tasks(work, family);
        var tasks = await All<FieldTask>(work).Where(task => ids.Contains(task.Id)).ToListAsync(ct);
        var records = await All<Inspection>(work).Where(record => ids.Contains(record.TaskId)).ToListAsync(ct);
        var books = await All<Notebook>(work).Where(book => ids.Contains(book.TaskId)).ToListAsync(ct);
        var (recordIds, bookIds) = (records.ConvertAll(record => record.Id), books.ConvertAll(book => book.Id));
        List<object> rows =
        [
            .. tasks,
            .. records,
            .. books,
            .. await All<Clue>(work).Where(clue => clue.Id == caseFile.ClueId || ids.Contains(clue.TaskId!)).ToListAsync(ct),
            .. await All<RemoteCheck>(work).Where(check => ids.Contains(check.TaskId)).ToListAsync(ct),
            .. await All<JointSession>(work).Where(session => ids.Contains(session.AboutId)).ToListAsync(ct),
            .. await All<Resolution>(work).Where(decision => ids.Contains(decision.AboutId)).ToListAsync(ct),
            .. await All<InspectionPhoto>(work).Where(photo => recordIds.Contains(photo.InspectionId)).ToListAsync(ct),
            .. await All<Recording>(work).Where(film => recordIds.Contains(film.InspectionId)).ToListAsync(ct),
            .. await All<FieldSample>(work).Where(sample => recordIds.Contains(sample.InspectionId)).ToListAsync(ct),
            .. await All<NotebookFile>(work).Where(sent => bookIds.Contains(sent.NotebookId)).ToListAsync(ct),
        ];
        return new(rows, [.. tasks.Where(task => Sent.Contains(task.State)).SelectMany(task => task.Crew)]);
    }

    // A visit on which another penalty is also based is left out, because that penalty's reviewer has to read its record.
    private static async Task<List<string>> Tasks(CaseWork work, List<Case> family)
    {
        var (caseFile, ct) = (work.Case, work.Cancellation);
        var (cases, visits) = (family.ConvertAll(each => each.Id), family.SelectMany(each => each.Visits).ToList());
        List<string> records = [.. visits.Select(visit => visit.InspectionId).Append(caseFile.InspectionId).OfType<string>()];
        List<string> own =
        [
            .. visits.Select(visit => visit.TaskId),
            .. await All<Clue>(work).Where(clue => clue.Id == caseFile.ClueId && clue.TaskId != null).Select(clue => clue.TaskId!).ToListAsync(ct),
            .. await All<Inspection>(work).Where(record => records.Contains(record.Id)).Select(record => record.TaskId).ToListAsync(ct),
        ];
        var first = caseFile.OriginalId ?? caseFile.Id;
        var theirs = All<Case>(work).Where(other => other.ThreadId == caseFile.ThreadId && !cases.Contains(other.Id)).Select(other => other.InspectionId);
        List<string> shared =
        [
            .. await All<Inspection>(work).Where(record => theirs.Contains(record.Id)).Select(record => record.TaskId).ToListAsync(ct),
            .. await All<Clue>(work)
                .Where(clue =>
                    own.Contains(clue.TaskId!) && clue.Id != caseFile.ClueId && clue.CaseId != first && (clue.CaseId != null || clue.State == ClueState.Punished)
                )
                .Select(clue => clue.TaskId!)
                .ToListAsync(ct),
        ];
        return [.. own.Except(shared)];
    }

    private static IQueryable<T> All<T>(CaseWork work)
        where T : class => work.Db.Set<T>().IgnoreQueryFilters().AsNoTracking();
}
