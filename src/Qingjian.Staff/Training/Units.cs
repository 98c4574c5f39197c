namespace Qingjian.Staff.Training;

/// <summary>The caller's unit as lists of training name it.</summary>
internal sealed class Units(StaffDb db, IOfficers officers, IDivisions divisions)
{
    public async Task<string> GetCallerUnitName(CancellationToken ct) =>
        db.Caller.OrganisationId is { } id && await officers.FindOrganisation(id, ct) is { } unit ? unit.ShortName : divisions.NameOf(db.Caller.DivisionCode);
}
