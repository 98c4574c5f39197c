namespace Qingjian.Staff.Careers;

/// <summary>填写编制和学历.</summary>
internal static class KeepStaffFile
{
    /// <param name="Version">0 for a person who has no file yet.</param>
    internal sealed record Request(
        long Version,
        [FormField("编制")] StaffTenure Tenure,
        [FormField("从事")] StaffWork Work,
        [FormField("学历", Optional = true)] Schooling? Schooling = null,
        [FormField("专业类别", Optional = true)] MajorField? MajorField = null,
        [FormField("专业", Optional = true, MaxLength = 50)] string? Major = null,
        [FormField("开始一线执法的年份", Optional = true)] int? FrontLineYear = null
    );

    [Signals("people")]
    public static async Task<Refusal?> Handle(string id, Request request, StaffDb db, IPersonnel personnel, CancellationToken ct)
    {
        if (await personnel.Find(id, ct) is not { } person)
            return Refusal.NotFound;
        if ((FormFields.Validate(request) ?? StaffFile.CheckFrontLineYear(request.FrontLineYear, db.Today)) is { } fault)
            return fault;
        var file = await db.StaffFiles.SingleOrDefaultAsync(each => each.Id == id, ct);
        if ((file?.Version ?? 0) != request.Version)
            return Refusal.ChangedByOther;
        file ??= db.StaffFiles.Add(new() { Id = id }).Entity;
        (file.Tenure, file.Work, file.Schooling, file.MajorField) = (request.Tenure, request.Work, request.Schooling, request.MajorField);
        (file.Major, file.FrontLineYear) = (UserInput.Line(request.Major), request.FrontLineYear);
        await db.Commit(
            new AuditRecord("staff-file.keep", "person", id, $"填写{person.Name}的编制和学历：{file.Tenure.InChinese()}，{file.Work.InChinese()}"),
            ct
        );
        return null;
    }
}
