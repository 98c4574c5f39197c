using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Imports;

/// <summary>列对应: shows which column of an uploaded file stands for which of the template, before anything is kept.</summary>
internal static class ImportColumns
{
    private const int Samples = 3,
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
    );

    internal sealed record FirstRow(int Number, string Text);

    /// <param name="At">Column of the file, from 0.</param>
    /// <param name="Letters">The same as an office program names it.</param>
    /// <param name="Title">Heading.</param>
    /// <param name="Samples">First values below it.</param>
    /// <param name="Column">Column of the template, or null.</param>
    /// <param name="How">same, remembered, similar; null.</param>
    /// <param name="HasUnit">The heading names a unit.</param>
    internal sealed record HeadingView(int At, string Letters, string Title, IReadOnlyList<string> Samples, string? Column, string? How, bool HasUnit = false);

    /// <param name="Title">Heading.</param>
    /// <param name="Required">Must be filled in.</param>
    /// <param name="Hint">What belongs there.</param>
    /// <param name="Choices">Allowed values; empty for free text.</param>
    /// <param name="Offers">Values to choose from where others are as good.</param>
    /// <param name="Units">To choose from for a heading without one.</param>
    internal sealed record ColumnView(
        string Title,
        bool Required,
        string Hint,
        IReadOnlyList<string> Choices,
        IReadOnlyList<string> Offers,
        IReadOnlyList<string>? Units = null
    );

    public static async Task<Results<Ok<View>, ProblemHttpResult>> Handle(
        string kind,
        IFormFile file,
        [Microsoft.AspNetCore.Mvc.FromForm] int? head,
        ImportKinds kinds,
        RegistryDb db,
        CancellationToken stop
    )
    {
        if (kinds.Allowed(kind) is not { } allowed)
            return Problems.NotFound();
        if (!allowed.Try(out var found, out var why))
            return why.ToProblem(403);
        var columns = await found.Columns(stop);
        if (!(await Tables(file, columns, stop)).Try(out var tables, out why))
            return why.ToProblem();
        var remembered = await HeadingMemory.Of(db, kind, stop);
        if (ImportSheets.Choose(tables, columns, remembered, head) is not { Head: var row, First: var table } sheets)
            return Refusal.Of("import-columns", $"前{FirstRows}行里没有像表头的行，请核对文件。").ToProblem();
        var known = Headings.Of(row, columns, remembered);
        var fits = known.All(h => h.Column is not null) && columns.Where(c => c.Required).All(c => known.Any(h => h.Column == c.Title));
        // A unit is not remembered: the next file with the same heading may have another.
        fits &= known.All(h => HasUnit(h) || !columns.Any(c => c.Title == h.Column && c.Title != h.Title && c.Units.Count > 1));
        var below = table.Where(r => r.Number > row.Number).Take(200).ToList();
        return TypedResults.Ok(
            new View(
                found.Name,
                row.Number,
                [.. table.Take(FirstRows).Select(r => new FirstRow(r.Number, string.Join(" | ", r.Cells.Where(c => c.Length > 0).Take(6))))],
                [
                    .. Headings
                        .Proposed(known, columns)
                        .Select(h => new HeadingView(
                            h.At,
                            Heading.Letters(h.At),
                            h.Title,
                            [.. below.Select(r => r.Cell(h.At)).Where(c => c.Length > 0).Distinct().Take(Samples)],
                            h.Column,
                            h.How,
                            HasUnit(h)
                        )),
                ],
                [.. columns.Select(c => new ColumnView(c.Title, c.Required, c.Hint, c.Choices ?? [], c.Offers, c.Units))],
                fits,
                sheets.Unread
            )
        );
    }

    private static bool HasUnit(Heading heading) => Amounts.UnitOf(heading.Title).Length > 0;

    /// <summary>The sheets of an uploaded file.</summary>
    public static async Task<Outcome<List<SheetTable>>> Tables(IFormFile file, IReadOnlyList<TemplateColumn> columns, CancellationToken stop)
    {
        using var content = new MemoryStream();
        await file.CopyToAsync(content, stop);
        content.Position = 0;
        return SheetReader.ReadAll(content).Try(out var tables, out var why) ? CornerTables.Folded(tables, columns) : why;
    }

    /// <summary>The choices as the page sends them: [{"at":1,"column":"企业名称"}].</summary>
    public static Outcome<IReadOnlyList<HeadingChoice>> Choices(string mapping)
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
    public static Outcome<Dictionary<string, string>> Given(string? given)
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
