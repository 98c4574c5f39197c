using Qingjian.Exchange.Workbooks;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Exchange.Forms.Received;

/// <summary>A bureau adds an empty Excel form, assigns what goes into its cells, or removes it.</summary>
internal static class SetUpWorkbook
{
    private const int MaxNameLength = 60,
        MaxLists = 20,
        MaxWhereLength = 2000;

    internal sealed record Upload(
        [FormField("空白表格", Hint = "上级下发的Excel表格，原样上传。xlsx格式", MaxBytes = FormBook.MaxBytes)] IReadOnlyList<string> FileIds,
        [FormField("报表名称", MaxLength = MaxNameLength, Optional = true, Hint = "不填则用文件名。与已有报表同名时成为其新版本，并沿用已设置的数字")]
            string? Name = null
    );

    internal sealed record Added(string Id);

    internal sealed record Rules(long Version, Rhythm Rhythm, IReadOnlyList<CellRule> Cells, IReadOnlyList<ListRule> Lists);

    /// <param name="Days">The fields by which a list is narrowed to a period.</param>
    internal sealed record Subject(string Name, IEnumerable<string> Fields, IEnumerable<string> Days);

    /// <summary>A cell that can be assigned, with what its headings say.</summary>
    /// <param name="Place">The dimension of the county or township that they name; empty for none.</param>
    internal sealed record Target(int Sheet, int Row, int Column, bool Blank, IReadOnlyList<string> Headings, FormSpan Span, bool InTenThousands, string Place);

    internal sealed record View(
        string Name,
        bool Mine,
        Rules Rules,
        IReadOnlyList<SheetGrid> Sheets,
        IEnumerable<Target> Targets,
        IEnumerable<Subject> Subjects
    );

    public static async Task<Outcome<Added>> Add(
        [Validated] Upload request,
        ExchangeDb db,
        WorkbookForms forms,
        FileStore files,
        ICampaignNames campaigns,
        IEnumerable<IReportable> subjects,
        CancellationToken ct
    )
    {
        if (await files.Find(request.FileIds, ct) is not [var file])
            return Refusal.OfField("no-file", "fileIds", "请上传一个表格文件。");
        if (!(await forms.OpenBook(file, ct)).Try(out var book, out var why))
            return Refusal.OfField(why.Code, "fileIds", why.Message);
        if (book.Sheets.Any(sheet => FormSheet.IsHeadRow(sheet.Places.Select(place => sheet.ShowValue(place.Row, place.Column)))))
            return Refusal.OfField("form-definition", "fileIds", "该文件是平台报表的列定义。请在下方任一平台报表中点击“上传改好的列”。");

        var name = UserInput.Optional(request.Name) is { } typed ? UserInput.Line(typed) : NameAfter(file);
        var area = db.Caller.DivisionCode;
        var earlier = await db.Set<WorkbookForm>()
            .Where(one => one.Area == area && one.Name == name)
            .OrderByDescending(one => one.Edition)
            .FirstOrDefaultAsync(ct);
        var proposal = RuleProposal.Make(book, [.. subjects], await campaigns.ListVisible(ct));
        if (earlier is not null)
            proposal = proposal.KeepAssigned(book, earlier, await forms.OpenBook(earlier, ct));
        var form = new WorkbookForm
        {
            Id = NewId.Make(),
            Name = name,
            Edition = (earlier?.Edition ?? 0) + 1,
            Area = area,
            FileId = file.Id,
            Rhythm = proposal.Rhythm,
            Cells = proposal.Cells,
            Lists = proposal.Lists,
        };
        db.Add(form);
        await db.Commit(new AuditRecord("upward-form.add", WorkbookForm.Type, form.Id, $"添加报表“{name}”第{form.Edition}版"), ct);
        return new Added(form.Id);
    }

    public static async Task<Outcome<View>> Read(string id, ExchangeDb db, WorkbookForms forms, IEnumerable<IReportable> subjects, CancellationToken ct)
    {
        if (await forms.Find(id, ct) is not { } form)
            return Refusal.NotFound;
        var book = await forms.OpenBook(form, ct);
        var targets =
            from each in book.Sheets.Index()
            where !each.Item.IsHidden
            let layout = new SheetLayout(each.Item)
            from cell in layout.ListCells()
            where each.Item.FindFormula(cell.Top, cell.Left) is null
            let headings = layout.ListHeadings(cell.Top, cell.Left)
            select new Target(
                each.Index,
                cell.Top,
                cell.Left,
                layout.IsBlank(cell.Top, cell.Left),
                headings,
                FigureHeadings.ReadSpan(headings),
                FigureHeadings.IsInTenThousands(headings, layout),
                FigureHeadings.FindPlaceDimension(headings)
            );
        return new View(
            form.Name,
            form.Area == db.Caller.DivisionCode,
            new(form.Version, form.Rhythm, form.Cells, form.Lists),
            SheetGrid.ListVisible(book),
            [.. targets],
            [.. subjects.Select(subject => new Subject(subject.Subject, ListedMatters.ListFields(subject), subject.Days))]
        );
    }

    public static async Task<Refusal?> Assign(
        string id,
        Rules request,
        ExchangeDb db,
        WorkbookForms forms,
        IFigures figures,
        IEnumerable<IReportable> subjects,
        CancellationToken ct
    )
    {
        if (!(await forms.FindOwn(id, ct)).Try(out var form, out var why))
            return why;
        if (form.Version != request.Version)
            return Refusal.ChangedByOther;
        if (ListFaults(request, await forms.OpenBook(form, ct), figures, [.. subjects]).FirstOrDefault() is { } fault)
            return Refusal.Of("form-rule", $"{fault}请重新设置。");
        (form.Rhythm, form.Cells, form.Lists) = (request.Rhythm, request.Cells, request.Lists);
        await db.Commit(new AuditRecord("upward-form.assign", WorkbookForm.Type, form.Id, $"设置报表“{form.Name}”第{form.Edition}版的取数"), ct);
        return null;
    }

    public static async Task<Refusal?> Remove(string id, ExchangeDb db, WorkbookForms forms, CancellationToken ct)
    {
        if (!(await forms.FindOwn(id, ct)).Try(out var form, out var why))
            return why;
        db.Remove(form);
        db.RemoveRange(await db.Set<WorkbookAnswer>().Where(answer => answer.FormId == id).ToListAsync(ct));
        await db.Commit(new AuditRecord("upward-form.remove", WorkbookForm.Type, id, $"删除报表“{form.Name}”第{form.Edition}版"), ct);
        return null;
    }

    private static string NameAfter(StoredFile file) =>
        string.Concat(UserInput.Line(Path.GetFileNameWithoutExtension(file.Name)).EnumerateRunes().Take(MaxNameLength)) is { Length: > 0 } name ? name : "报表";

    private static IEnumerable<string> ListFaults(Rules rules, FormBook book, IFigures figures, List<IReportable> subjects)
    {
        if (!Enum.IsDefined(rules.Rhythm) || rules.Lists.Count > MaxLists || rules.Cells.Any(rule => rule is null) || rules.Lists.Any(list => list is null))
            yield return $"报送周期有误，或明细多于{MaxLists}处。";
        foreach (var (at, list) in rules.Lists.Index())
        {
            var (subject, rows) = (subjects.Find(each => each.Subject == list.Subject), $"第{list.FirstRow}至{list.LastRow}行的明细");
            if (
                list.Columns.Count == 0
                || list.Columns.Any(column => column is null)
                || list.Columns.DistinctBy(each => each.Column).Count() < list.Columns.Count
            )
                yield return $"{rows}未选择列，或有重复的列。";
            if (list.FirstRow < 1 || list.FirstRow > list.LastRow || !list.Columns.All(column => CanFillColumn(list, column.Column)))
                yield return $"{rows}含有公式或跨行合并的单元格，或超出了表格。";
            if (subject is null || !Enum.IsDefined(list.Span) || !subject.Days.DefaultIfEmpty("").Contains(list.DayField))
                yield return $"{rows}的内容或日期不在可选范围内。";
            else if (list.Columns.Select(column => column.Field).Except([.. ListedMatters.ListFields(subject), ListRuleColumn.Serial, ""]).Any())
                yield return $"{rows}选了“{list.Subject}”没有的项目。";
            else if (list.Only is { } only && (!ListedMatters.ListFields(subject).Contains(only.Field) || only.Text.Length > RuleProposal.MaxTextLength))
                yield return $"{rows}的筛选条件有误。";
            if (rules.Lists.Take(at).Any(other => other.Sheet == list.Sheet && other.FirstRow <= list.LastRow && list.FirstRow <= other.LastRow))
                yield return $"{rows}与另一处明细重叠。";
        }
        var assigned = new HashSet<(int, int, int)>();
        foreach (var rule in rules.Cells)
        {
            if (!CanFill(rule.Sheet, rule.Row, rule.Column))
                yield return $"第{rule.Row}行第{rule.Column}列是公式，或不是表格中可填的单元格。";
            var cell = CellArea.Of(rule.Row, rule.Column);
            if (!assigned.Add((rule.Sheet, rule.Row, rule.Column)) || rules.Lists.Any(list => list.Covers(rule.Sheet, rule.Row, rule.Column)))
                yield return $"{cell}重复设置。";
            if (rule.Text?.Length > RuleProposal.MaxTextLength || rule is { Text: not null, Figure: not null })
                yield return $"{cell}的文字超过{RuleProposal.MaxTextLength}字，或同时设置了数字。";
            if (rule.Figure is { Question: var question } figure)
                if (!Enum.IsDefined(figure.Span) || question.Where.Length > MaxWhereLength || figures.FindMeasure(question) is null)
                    yield return $"{cell}所选的数据、指标或条件不存在。";
        }

        bool CanFillColumn(ListRule list, int column) =>
            CanFill(list.Sheet, list.LastRow, column)
            && Enumerable
                .Range(list.FirstRow, list.LastRow - list.FirstRow + 1)
                .All(row => CanFill(list.Sheet, row, column) && book.Sheets[list.Sheet].GetArea(row, column).Bottom == row);

        bool CanFill(int index, int row, int column) =>
            book.Sheets.ElementAtOrDefault(index) is { IsHidden: false } sheet
            && (row >= 1 && row <= sheet.Rows && column >= 1 && column <= sheet.Columns)
            && sheet.GetArea(row, column) is var area
            && (area.Top, area.Left) == (row, column)
            && sheet.FindFormula(row, column) is null;
    }
}
