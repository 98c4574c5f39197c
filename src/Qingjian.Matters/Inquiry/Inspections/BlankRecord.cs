using Qingjian.Judgement.Forms;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Creates a new inspection record with the next number of its bureau.</summary>
internal sealed class BlankRecord(MattersDb db, IOfficers officers)
{
    public async Task<Inspection> Create(
        FieldTask task,
        IReadOnlyList<CrewMember> crew,
        (FormDefinition Form, string Sha256)? checklist,
        RecordContent prefilled,
        UnitOfWork work
    )
    {
        var bureau = await officers.FindCovering(task.Division, OrganisationKind.Bureau, work.Cancellation);
        var (series, year) = (bureau?.Division ?? task.Division, work.Today.Year);
        return new()
        {
            Id = NewId.Make(),
            Number = await db.NextWrittenNumber<Inspection>($"{bureau?.DocumentPrefix ?? series}现检", "inspection", series, year, work.Cancellation),
            TaskId = task.Id,
            ClueId = task.ClueId,
            ThreadId = task.ThreadId,
            EnterpriseId = task.EnterpriseId,
            Target = task.Target,
            Division = task.Division,
            Crew = [.. crew],
            LeadPersonId = crew[0].PersonId,
            SecondPersonId = crew[1].PersonId,
            StartedAt = work.Now,
            CreatedAt = work.Now,
            Checklist = checklist?.Form,
            ChecklistSha256 = checklist?.Sha256,
            Content = prefilled,
        };
    }
}
