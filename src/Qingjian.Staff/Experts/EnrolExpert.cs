using Qingjian.Staff.Training;

namespace Qingjian.Staff.Experts;

/// <summary>入库: a colleague, or somebody from outside.</summary>
internal static class EnrolExpert
{
    internal sealed record Request(ExpertForm.Facts Facts, string? PersonId = null);

    internal sealed record Enrolled(string Id);

    public static async Task<Outcome<Enrolled>> Handle(
        Request request,
        StaffDb db,
        Colleagues colleagues,
        ExpertForm form,
        IDivisions divisions,
        Workflow<Expert> workflow,
        CancellationToken ct
    )
    {
        PersonCard? person = null;
        if (!string.IsNullOrEmpty(request.PersonId) && !(await colleagues.FindChosen(request.PersonId, "personId", ct)).Try(out person, out var why))
            return why;
        var expert = new Expert
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            Guests = Centre.BuildAudience(db.Caller.DivisionCode, divisions),
            PersonId = person?.PersonId,
        };
        if (await form.Fill(expert, request.Facts, ct) is { } fault)
            return fault;
        await workflow.Commit(expert, workflow.BeginCreate(expert, "enrol", "入库", ct));
        return new Enrolled(expert.Id);
    }
}
