using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Exchange.Forms;

/// <summary>A bureau adds the form of its platform, or under the same name a new edition of it. Batches keep the edition that they were made in.</summary>
internal static class AddUpwardForm
{
    internal sealed record Request(
        [FormField("报表名称", MaxLength = 60, Hint = "如与本局已有报表同名，将成为其新版本")] string Name,
        [FormField("上报内容")] string Subject,
        [FormField("依据", Example = "例如：省厅通知的文号、模板的版本")] string Source,
        [FormField("日期写法")] string DateFormat,
        [FormField("报表的列", Hint = "下载一张现有报表，修改后在此处上传")] IReadOnlyList<string> FileIds,
        [FormField("起报日期", Optional = true, Hint = "此前的检查和立案不上报")] DateOnly? Since = null
    );

    internal sealed record Added(int Edition);

    internal sealed record Sheet(string Subject, IReadOnlyList<string> FileIds);

    /// <param name="KnownBy">Heading of the column by which receipts name a row.</param>
    internal sealed record ParsedForm(IReadOnlyList<UpwardColumn> Columns, string KnownBy);

    /// <summary>Shows how the sheet is parsed; nothing is stored.</summary>
    public static async Task<Outcome<ParsedForm>> Preview(Sheet sheet, UpwardForms forms, FileStore files, CancellationToken ct) =>
        (await ParseSheet(sheet, forms, files, ct)).Try(out var found, out var why) ? found.Read : why;

    public static async Task<Outcome<Added>> Handle(
        [Validated] Request request,
        ExchangeDb db,
        UpwardForms forms,
        IEnumerable<ISentRows> senders,
        FileStore files,
        CancellationToken ct
    )
    {
        if (!(await ParseSheet(new(request.Subject, request.FileIds), forms, files, ct)).Try(out var sheet, out var why))
            return why;
        var (rows, read) = sheet;
        var name = UserInput.Line(request.Name);
        var lastEdition = await db.OwnForms.AsNoTracking().Where(one => one.Name == name).OrderByDescending(one => one.Edition).FirstOrDefaultAsync(ct);
        if (lastEdition is null ? await IsTaken(name, senders, ct) : lastEdition.Area != db.Caller.DivisionCode || lastEdition.Form.Subject != rows.Subject)
            return Refusal.OfField("form-name", "name", "该名称已经用于其他单位或其他内容的报表，请更换名称。");
        var edition = (lastEdition?.Edition ?? 0) + 1;
        var form = new UpwardForm(name, rows.Subject, UserInput.Line(request.Source), read.KnownBy, read.Columns, request.DateFormat, request.Since, edition);
        if (form.Validate(rows) is { } refusal)
            return refusal;
        var ownForm = new OwnForm
        {
            Id = NewId.Make(),
            Name = name,
            Edition = edition,
            Area = db.Caller.DivisionCode,
            Form = form,
        };
        db.Add(ownForm);
        await db.Commit(new AuditRecord("upward-form.add", "upward-form", ownForm.Id, $"添加报表“{name}”第{edition}版").AddEvidence("config", form), ct);
        return new Added(edition);
    }

    private static async Task<Outcome<(IReportable Rows, ParsedForm Read)>> ParseSheet(Sheet sheet, UpwardForms forms, FileStore files, CancellationToken ct)
    {
        if (forms.FindReportable(sheet.Subject) is not { } rows)
            return Refusal.OfField("form-subject", "subject", "请从列表中选择上报内容。");
        if (await files.Find(sheet.FileIds, ct) is not [var file])
            return Refusal.OfField("no-file", "fileIds", "请上传一个表格文件。");
        using var content = new MemoryStream();
        await using (var stored = files.Open(file))
            await stored.CopyToAsync(content, ct);
        content.Position = 0;
        if (!FormSheet.Read(content, rows).Try(out var read, out var why))
            return Refusal.OfField(why.Code, "fileIds", why.Message);
        return (rows, new ParsedForm(read.Columns, read.KnownBy));
    }

    private static async Task<bool> IsTaken(string name, IEnumerable<ISentRows> senders, CancellationToken ct)
    {
        foreach (var sender in senders)
            if ((await sender.ListForms(ct)).Any(form => form.Name == name))
                return true;
        return false;
    }
}
