using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Cases.Ordinary.Officers;

/// <summary>Open tasks and cases take a corrected name, and record that in their histories. Records, papers, evidence and ended matters keep the old
/// name.</summary>
[StoredName("FollowPersonName", Title = "在办任务和案件的人员姓名随之更正")]
internal sealed class FollowPersonName(MattersDb db, Workflow<FieldTask> tasks, Workflow<Case> cases) : IHandle<PersonRenamed>
{
    public async Task HandleEvent(PersonRenamed message, CancellationToken ct)
    {
        var (person, line) = (message.PersonId, $"人员姓名随档案由{message.From}改为{message.To}");
        var openTasks = db.Tasks.Where(each => !TaskStateMachine.Ended.Contains(each.State) && (each.LeadPersonId == person || each.SecondPersonId == person));
        foreach (var task in await openTasks.ToListAsync(ct))
        {
            task.Crew = task.Crew.ConvertAll(member => member.PersonId == person ? member with { Name = message.To } : member);
            await tasks.Commit(task, tasks.BeginChange(task, "rename-person", line, ct));
        }
        // The roles are one JSON text, which a query of rows cannot look into.
        var openCases = await db.Set<Case>()
            .AsNoTracking()
            .Where(each => each.State == CaseState.Filing || CaseStateMachine.Underway.Contains(each.State))
            .Select(each => new { each.Id, each.Roles })
            .ToListAsync(ct);
        foreach (var id in openCases.Where(each => each.Roles.Exists(role => role.PersonId == person)).Select(each => each.Id))
        {
            var caseFile = await db.Set<Case>().SingleAsync(each => each.Id == id, ct);
            caseFile.Roles = caseFile.Roles.ConvertAll(role => role.PersonId == person ? role with { Name = message.To } : role);
            await cases.Commit(caseFile, cases.BeginChange(caseFile, "rename-person", line, ct));
        }
    }
}
