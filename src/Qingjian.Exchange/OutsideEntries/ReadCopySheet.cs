using Qingjian.Exchange.Forms;
using Qingjian.Platform.Core.Audit;

namespace Qingjian.Exchange.OutsideEntries;

/// <summary>The sheet from which a person copies a matter field by field. It opens only for those who may enter it.</summary>
internal static class ReadCopySheet
{
    /// <param name="Text">What is copied; masked where it is personal.</param>
    /// <param name="Word">What a code stands for; null where the text says it.</param>
    /// <param name="Was">What the other system has, where that differs.</param>
    /// <param name="Blank">The program has no value for the cell, so a person may supply one.</param>
    /// <param name="Choices">The words for which the other system has a choice; empty where it takes any text.</param>
    /// <param name="Fault">Why the other system would refuse it.</param>
    internal sealed record Cell(
        string Heading,
        string Text,
        string? Word,
        string? Was,
        bool Blank,
        bool Personal,
        IReadOnlyList<string> Choices,
        int? Most,
        string? Fault
    );

    /// <param name="Digest">Goes back with 登记已录入, which is refused if the matter has changed since.</param>
    internal sealed record View(IReadOnlyList<Cell> Cells, string Digest, string Source, bool TakesFile, IReadOnlyList<PaperLink> Papers);

    internal sealed record RevealRequest([FormField("栏目")] string Heading);

    internal sealed record Whole(string Text);

    internal sealed record SupplyRequest(
        [FormField("补填项目")] string Heading,
        [FormField("内容", Optional = true, MaxLength = 2000, Hint = "如填写有误，可以修改，清空后保存即为撤回")] string? Text = null
    );

    public static Task<Outcome<View>> Handle(string id, ExchangeDb db, CopySheets sheets, CancellationToken ct) =>
        RunWithSheet<View>(
            id,
            db,
            sheets,
            async (entry, sheet) =>
            {
                var systems = await db.Systems.AsNoTracking().Where(one => one.FormName == entry.FormName).ToListAsync(ct);
                return new View(
                    [.. sheet.Form.Columns.Select(column => ToCell(column, entry, sheet))],
                    sheet.Digest,
                    sheet.Form.Source,
                    OutsideSystem.FindNearest(systems, entry.Division)?.TakesFile == true,
                    await db.Papers(entry.MatterId, ct)
                );
            },
            ct
        );

    public static Task<Outcome<Whole>> RevealPersonal(
        string id,
        RevealRequest request,
        ExchangeDb db,
        CopySheets sheets,
        AuditTrail auditTrail,
        CancellationToken ct
    ) =>
        RunWithSheet<Whole>(
            id,
            db,
            sheets,
            async (entry, sheet) =>
            {
                if (!sheet.Cells.TryGetValue(request.Heading, out var text))
                    return Refusal.OfField("no-heading", "heading", "对方系统没有该栏目，请刷新页面。");
                await auditTrail.Record(
                    new AuditRecord("outside-entry.copy", OutsideEntry.Type, id, $"为“{entry.FormName}”复制{entry.Title}的{request.Heading}"),
                    ct
                );
                return new Whole(text);
            },
            ct
        );

    public static Task<Outcome<Whole>> Supply(string id, SupplyRequest request, ExchangeDb db, CopySheets sheets, CancellationToken ct) =>
        RunWithSheet<Whole>(
            id,
            db,
            sheets,
            async (entry, sheet) =>
            {
                if (FormFields.Validate(request) is { } fault)
                    return fault;
                if (
                    !(await Supplement.SetText(db, entry.FormName, entry.Matter, sheet.Blanks, request.Heading, request.Text, ct)).Try(
                        out var auditTitle,
                        out var why
                    )
                )
                    return why;
                await db.Commit(new AuditRecord("outside-entry.supply", OutsideEntry.Type, id, auditTitle), ct);
                return new Whole(UserInput.Text(request.Text));
            },
            ct
        );

    private static async Task<Outcome<T>> RunWithSheet<T>(
        string id,
        ExchangeDb db,
        CopySheets sheets,
        Func<OutsideEntry, CopySheet, Task<Outcome<T>>> answer,
        CancellationToken ct
    )
        where T : class
    {
        if (await db.Entries.AsNoTracking().SingleOrDefaultAsync(one => one.Id == id, ct) is not { } entry)
            return Refusal.NotFound;
        if (entry.CheckMayEnter(db.Caller) is { } refusal)
            return refusal;
        return (await sheets.LoadSheet(entry, ct)).Try(out var sheet, out var why) && (await answer(entry, sheet)).Try(out var found, out why) ? found : why;
    }

    private static Cell ToCell(UpwardColumn column, OutsideEntry entry, CopySheet sheet)
    {
        var (text, personal) = (sheet.Cells[column.Name], sheet.IsPersonal(column));
        var enteredText = entry.Cells?.GetValueOrDefault(column.Name) is { } given && given != text && !(personal && entry.ByFile) ? given : null;
        var fault = sheet.Filler.ValidateCell(column, text);
        return new(
            column.Name,
            personal ? MaskText(text) : text,
            personal ? null : column.Codes?.FirstOrDefault(pair => pair.Value == text && pair.Key != text).Key,
            personal && enteredText is not null ? MaskText(enteredText) : enteredText,
            sheet.Blanks.Contains(column.Name),
            personal,
            [.. column.Codes?.Keys ?? []],
            column.Most,
            personal && text.Length > 0 ? fault?.Replace(text, MaskText(text), StringComparison.Ordinal) : fault
        );
    }

    private static string MaskText(string text) =>
        text.Length == 0 ? "" : $"{text[..Math.Min(3, text.Length / 3)]}******{text[^Math.Min(2, text.Length / 4)..]}";
}
