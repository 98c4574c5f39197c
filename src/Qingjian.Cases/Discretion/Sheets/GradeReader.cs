using System.Text.Json.Nodes;

namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>Reads a sheet whose factors have grades such as 1 to 5, in their own column or as headings. A formula turns the grades into a fine.</summary>
internal static class GradeReader
{
    private const int MaxFactors = 20,
        MinGradeHeadings = 3;

    private sealed record Row(SheetLine Line, string Factor, string Text, string Grade);

    /// <summary>Whether the grid has grades.</summary>
    public static bool CanRead(ProvinceSheet sheet) =>
        sheet.Head!.FindColumn("要素", "因素") >= 0 && (sheet.Head.FindColumn("等级") >= 0 || HasGradeHeadings(sheet.Head));

    /// <param name="sheet">One that <see cref="CanRead"/> accepts.</param>
    /// <param name="baseSheet">The result so far, with the sheet's name and articles.</param>
    /// <param name="formula">The formula that the importing user gave for sheets whose remark has no readable one.</param>
    public static ReadSheet Read(ProvinceSheet sheet, ReadSheet baseSheet, string? formula)
    {
        var (factors, faults) = (new List<(string Name, bool Leads, List<(string Text, int Grade)> Grades)>(), new List<string>());
        foreach (var (line, name, text, gradeText) in ListRows(sheet))
        {
            if (name.Length > 0 && (factors.Count == 0 || factors[^1].Name != name))
                factors.Add((name, line.Cells.Any(cell => cell.Contains("首要", StringComparison.Ordinal)), []));
            if (factors.Count == 0 || text.Length == 0)
                faults.Add($"{line.Place}：未写明裁量因素或情节。被分页拆开的行请合成一行。");
            else if (SheetFigures.ParseGrade(gradeText) is not { } grade)
                faults.Add($"{line.Place}：等级“{gradeText}”无法识别，请填写为1至9中的一个数；有负数或小数的表请按模板导入。");
            else
                factors[^1].Grades.Add((text, grade));
        }
        if (faults.Count == 0 && factors.Count is 0 or > MaxFactors)
            faults.Add($"{sheet.Head!.Place}：表头下面应有1至{MaxFactors}个裁量因素。");
        if (faults.Count > 0)
            return baseSheet with { Faults = [.. faults.Distinct().Take(GridReader.MaxFaults)] };
        var leading = factors.Count(each => each.Leads) == 1 ? factors.FindIndex(each => each.Leads) : -1;
        var remarkFormula = GradeFormula.FindInRemark(sheet.Remark);
        var written = remarkFormula is not null && (formula is null || GradeFormula.CheckWording(remarkFormula) is null) ? remarkFormula : formula;
        if (written is null)
            return baseSheet with { Faults = [$"{sheet.Head!.Place}：表中只有等级，没有将等级折算成罚款的公式。请按文件的总则填写“等级表的公式”，再预览。"] };
        if (!GradeFormula.BuildForSheet(written, factors.Count, leading).Try(out var gradeFormula, out var why))
            return baseSheet with
            {
                Faults = [$"{sheet.Head!.Place}：{why.Message}{(written == remarkFormula ? "也可以不改备注，另在“等级表的公式”一栏填写。" : "")}"],
            };
        var grades = factors.Select(
            (each, at) =>
                SheetBody.BuildFactor(
                    at,
                    each.Name,
                    each.Grades.OrderBy(grade => grade.Grade).Select(grade => (grade.Text, (JsonNode)grade.Grade)),
                    "grade",
                    SheetRemark.OmitsInapplicable(sheet.Remark) && gradeFormula.Averaged.Contains(at)
                )
        );
        var body = SheetBody.BuildBody("expression", sheet.Remark, new(Figures: null, Most: null, OfPersons: false), grades);
        body["formula"] = gradeFormula.Formula;
        return baseSheet with
        {
            Body = body,
            Notes = [$"按{(written == remarkFormula ? "备注中" : "填写")}的公式计算：{written}。请对照原文核对。", .. SheetRemark.ListWarnings(sheet.Remark)],
        };
    }

    private static bool HasGradeHeadings(SheetLine line) => line.Cells.Count(cell => SheetFigures.ParseGrade(cell) is not null) >= MinGradeHeadings;

    private static IEnumerable<Row> ListRows(ProvinceSheet sheet)
    {
        var head = sheet.Head!;
        var factor = head.Cells.ToList().FindIndex(cell => cell is "裁量因素" or "裁量要素") is >= 0 and var named ? named : head.FindColumn("要素", "因素");
        if (sheet.Grid.Prepend(head).Take(2).FirstOrDefault(HasGradeHeadings) is { } grades)
            return from line in sheet.Grid.Where(line => line != grades)
                from column in Enumerable.Range(factor + 1, Math.Max(0, line.Cells.Count - factor - 1))
                where line.Cell(column) is not ("" or "/" or "-" or "—") && head.Cell(column) != "备注"
                select new Row(line, line.Cell(factor), line.Cell(column), grades.Cell(column));
        var grade = head.FindColumn("等级");
        return from line in sheet.Grid
            let text = SheetLine.JoinCells(line.Cells.Where((_, column) => column > factor && column != grade && head.Cell(column) != "备注"))
            where line.Cell(grade) != "/" && (line.Cell(factor) + text + line.Cell(grade)).Length > 0
            select new Row(line, line.Cell(factor), text, line.Cell(grade));
    }
}
