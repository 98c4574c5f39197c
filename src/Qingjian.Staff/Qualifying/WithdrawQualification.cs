namespace Qingjian.Staff.Qualifying;

/// <summary>撤销资格: the qualification stays on the list but no longer counts.</summary>
internal static class WithdrawQualification
{
    internal sealed record Request(long Version, [FormField("撤销的理由", MaxLength = 300)] string Reason);

    [Signals("people", "inbox")]
    public static async Task<Refusal?> Handle(string id, Request request, StaffDb db, IPersonnel personnel, CancellationToken ct)
    {
        var row = await db.Qualifications.IgnoreQueryFilters().SingleOrDefaultAsync(q => q.Id == id, ct);
        if (row is null || await personnel.Find(row.PersonId, ct) is not { } person)
            return Refusal.NotFound;
        if (row.WithdrawnFor is not null)
            return Refusal.Of("qualification-withdrawn", "该项资格已经撤销。");
        if ((db.Caller.Is(person.Id) ? EnterQualification.OwnQualification : FormFields.Validate(request)) is { } fault)
            return fault;
        db.ExpectVersion(row, request.Version);
        (row.WithdrawnFor, row.Division) = (UserInput.Text(request.Reason), person.Division);
        await db.Commit(
            new AuditRecord("qualification.withdraw", "person", person.Id, $"撤销{person.Name}的资格：{row.Title}") { Reason = row.WithdrawnFor },
            ct
        );
        return null;
    }
}
