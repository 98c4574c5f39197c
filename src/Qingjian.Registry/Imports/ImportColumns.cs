using Microsoft.AspNetCore.Mvc;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>列对应: shows which column of an uploaded file stands for which column of the template, before anything is stored.</summary>
internal static class ImportColumns
{
    private const int MaxSamples = 3,
        FirstRows = 10;

    /// <param name="KindName">Chinese name of the kind.</param>
    /// <param name="Head">Row of the headings, from 1.</param>
    /// <param name="FirstRows">The first rows of the file, for choosing another row of headings.</param>
    /// <param name="Headings">Columns of the file with what they are taken for.</param>
    /// <param name="Columns">Columns of the template.</param>
    /// <param name="Fits">Every required column is there under its own or a remembered heading, and nothing is left unread.</param>
    /// <param name="Unread">Sheets of the file that are not read.</param>
    internal sealed record View(
        string KindName,
        int Head,
        IReadOnlyList<FirstRow> FirstRows,
        IReadOnlyList<HeadingView> Headings,
        IReadOnlyList<ColumnView> Columns,
        bool Fits,
        IReadOnlyList<string> Unread
    )
    {
        /// <summary>The sheet as it came.</summary>
        public required ShownSheet Sheet { get; init; }

        /// <summary>Names of all sheets of the file.</summary>
        public required IReadOnlyList<string> Sheets { get; init; }

        /// <summary>What stands above the table or in the name of the file, by the title of its column in the template.</summary>
        public required IReadOnlyDictionary<string, string> Facts { get; init; }

        /// <summary>A sheet with the same headings was read before, and this one is read like it.</summary>
        public bool Remembered { get; init; }
    }

    internal sealed record FirstRow(int Number, string Text);

    /// <param name="At">Column of the file, from 0.</param>
    /// <param name="Letters">The column's letters, as an office program shows them.</param>
    /// <param name="Title">Heading.</param>
    /// <param name="Samples">First values below it.</param>
    /// <param name="Column">Column of the template, or null.</param>
    /// <param name="How">same, known, remembered, similar; skipped or null for a column that is not read.</param>
    /// <param name="HasUnit">The heading names a unit.</param>
    internal sealed record HeadingView(int At, string Letters, string Title, IReadOnlyList<string> Samples, string? Column, string? How, bool HasUnit = false)
    {
        /// <summary>A column whose title only resembles the heading. It is not read until a person chooses it.</summary>
        public string? Likely { get; init; }

        /// <summary>The titles of further columns of the template that it fills when it is read as proposed.</summary>
        public IReadOnlyList<string> Fills { get; init; } = [];

        /// <summary>It is read as the unit of the figure beside it, although the template has no such column.</summary>
        public bool GivesUnit { get; init; }
    }

    /// <param name="Title">Heading.</param>
    /// <param name="Required">Must be filled in.</param>
    /// <param name="Hint">What belongs there.</param>
    /// <param name="Choices">Allowed values; empty for free text.</param>
    /// <param name="Offers">Suggested values; others are accepted too.</param>
    /// <param name="Units">Units to choose from for a heading that names none.</param>
    internal sealed record ColumnView(
        string Title,
        bool Required,
        string Hint,
        IReadOnlyList<string> Choices,
        IReadOnlyList<string> Offers,
        IReadOnlyList<string>? Units = null
    )
    {
        /// <summary>The import asks for it where the table lacks it.</summary>
        public bool Asked { get; init; }

        /// <summary>Only tables of other systems have it.</summary>
        public bool Rare { get; init; }

        /// <summary>Several columns of the file may be read as this one.</summary>
        public bool Repeats { get; init; }

        /// <summary>The column that is filled with their headings then.</summary>
        public string? Subject { get; init; }
    }

    public static async Task<Outcome<View>> Handle(
        string kind,
        IFormFile file,
        [FromForm] int? head,
        [FromForm] string? sheet,
        HttpRequest request,
        ImportKinds kinds,
        RegistryDb db,
        ISources sources,
        CancellationToken ct
    )
    {
        if (kinds.FindAllowed(kind) is not { } allowed)
            return Refusal.NotFound;
        if (!allowed.Try(out var importKind, out var why))
            return why.WithStatus(403);
        var columns = await importKind.Columns(ct);
        if (!(await ReadTables(GetSentFiles(file, request), columns, ct)).Try(out var tables, out why))
            return why;
        var reader = await ImportSheets.Create(importKind, columns, db, sources, ct);
        if (!(await reader.Choose(tables, file.FileName, new(sheet, head))).Try(out var sheets, out _))
            return Refusal.Of("import-columns", $"前{FirstRows}行中未识别到表头，请核对文件。");
        var (first, export) = (sheets.First, importKind is IExportKind);
        var headings = first.Headings;
        var fits = ImportTable.ListMissingColumns(first, columns, export || first.IsConfirmed ? first.Facts : new Dictionary<string, string>()).Count == 0;
        // A column that only numbers the rows needs no question.
        fits &= first.IsConfirmed || headings.All(h => !h.IsOpen || h.Title == "序号");
        // A unit is not remembered: the next file with the same heading may have another.
        fits &= headings.All(h => HasUnit(h) || !columns.Any(c => c.Title == h.Column && c.Title != h.Title && c.Units.Count > 1));
        // What was read from a title is shown before it is used.
        fits &= first.IsConfirmed || !columns.Any(column => column.ReadTitle is not null && first.Facts.ContainsKey(column.Title));
        var shown = export || first.IsConfirmed ? headings : Headings.ProposeColumns(headings, columns);
        var unitPlaces = UnitColumns.FindByFigure(first with { Headings = [.. shown.Select(ForgetLikeness)] }, columns).Values.ToHashSet();
        var series = new SheetSeries(shown, columns);
        var below = first.Below.Take(200).ToList();
        return new View(
            importKind.Name,
            first.Head.Number,
            [.. first.Table.Rows.Take(FirstRows).Select(r => new FirstRow(r.Number, string.Join(" | ", r.Cells.Where(c => c.Length > 0).Take(6))))],
            [.. shown.Select(ToHeadingView)],
            [
                .. columns.Select(c => new ColumnView(c.Title, c.Required, c.Hint, c.Choices ?? [], c.Offers, c.Units)
                {
                    Asked = c.Asked,
                    Rare = c.Rare,
                    Repeats = c.Series is not null,
                    Subject = c.Series?.Subject,
                }),
            ],
            fits,
            sheets.Unread
        )
        {
            Sheet = ShownSheet.Of(first, columns),
            Sheets = [.. tables.Select(table => table.Name)],
            Facts = first.Facts,
            Remembered = first.IsConfirmed,
        };

        HeadingView ToHeadingView(Heading h)
        {
            List<string> samples = [.. below.Select(r => r.Cell(h.At)).Where(c => c.Length > 0).Distinct().Take(MaxSamples)];
            var view = new HeadingView(h.At, Heading.ToLetters(h.At), h.Title, samples, h.Column, h.How, HasUnit(h));
            return unitPlaces.Contains(h.At) ? view with { Column = null, How = null, GivesUnit = true }
                : h.How == "alike" ? view with { Column = null, How = null, Likely = h.Column }
                : view with { Fills = [.. SheetLayout.ListAlsoFilled(h, series)] };
        }

        // 单位 resembles 接收单位, but its cells may show that it holds units.
        static Heading ForgetLikeness(Heading h) => h.How == "alike" && UnitColumns.IsUnitHeading(h.Title) ? h with { Column = null, How = null } : h;
    }

    private static bool HasUnit(Heading heading) => Amounts.ExtractUnit(heading.Title).Length > 0;

    /// <summary>The file of a request, and any further ones that were sent under the same name.</summary>
    public static IReadOnlyList<IFormFile> GetSentFiles(IFormFile file, HttpRequest request) => request.Form.Files.GetFiles(file.Name);

    /// <summary>Reads the sheets of the uploaded files, including files in a zip. If there are several files, each sheet is named after its file.</summary>
    public static async Task<Outcome<List<SheetTable>>> ReadTables(IReadOnlyList<IFormFile> files, IReadOnlyList<TemplateColumn> columns, CancellationToken ct)
    {
        var (read, rows) = (new List<(string Name, List<SheetTable> Tables)>(), 0);
        foreach (var file in files)
        {
            using var content = new MemoryStream();
            await file.CopyToAsync(content, ct);
            foreach (var one in SheetFiles.Unpack(content, file.FileName))
            {
                if (!one.Content.Try(out var bytes, out var why) || !SheetReader.ReadAll(new MemoryStream(bytes)).Try(out var tables, out why))
                    return files.Count == 1 && one.Name == file.FileName ? why : Refusal.Of(why.Code, $"“{SentName.Sanitise(one.Name)}”：{why.Message}");
                if (read.Count > 0 && (rows += tables.Sum(table => table.Rows.Count)) > SheetReader.MaxRows)
                    return Refusal.Of("import-too-many", $"这些文件合计超过{SheetReader.MaxRows}行，请分批上传。");
                read.Add((SentName.Sanitise(one.Name), tables));
            }
        }
        return CornerTables.FoldCorners(
            [
                .. from file in read
                from table in file.Tables
                select read.Count == 1 ? table : table with { Name = file.Tables.Count == 1 ? file.Name : $"{file.Name} {table.Name}" },
            ],
            columns
        );
    }

    /// <summary>The choices as the page sends them: [{"at":1,"column":"企业名称"}].</summary>
    public static Outcome<IReadOnlyList<HeadingChoice>> ParseChoices(string mapping)
    {
        try
        {
            if (
                JsonSerializer.Deserialize<List<HeadingChoice>>(mapping, JsonSerializerOptions.Web) is { } read
                && read.TrueForAll(choice => choice is not null)
                && read.DistinctBy(c => c.At).Count() == read.Count
            )
                return read;
        }
        catch (JsonException)
        { /* said below */
        }
        return Refusal.OfField("import-mapping", "mapping", "列对应关系不能读取，应为[{\"at\":列序号,\"column\":\"模板列名\"}]，每列一项。");
    }

    /// <summary>Values for all rows as the page sends them: {"行业代码":"3011"}.</summary>
    public static Outcome<Dictionary<string, string>> ParseGivenValues(string? given)
    {
        if (string.IsNullOrWhiteSpace(given))
            return new Dictionary<string, string>();
        try
        {
            if (JsonSerializer.Deserialize<Dictionary<string, string>>(given) is { } read)
                return read.Where(pair => !string.IsNullOrWhiteSpace(pair.Value)).ToDictionary();
        }
        catch (JsonException)
        { /* said below */
        }
        return Refusal.OfField("import-given", "given", "统一填写的内容不能读取，应为{\"模板列名\":\"内容\"}。");
    }
}
