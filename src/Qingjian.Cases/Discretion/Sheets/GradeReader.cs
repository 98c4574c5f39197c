using System.Text.Json.Nodes;

namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>Reads a sheet whose factors have grades such as 1 to 5, in their own column or as headings. A formula turns the grades into a fine.</summary>
internal static class GradeReader
{
    private const int MaxFactors = 20,
        FewestAcross = 3;

    private sealed record Row(SheetLine Line, string Factor, string Text, string Grade);

    /// <summary>Whether the grid has grades.</summary>
    public static bool Takes(ProvinceSheet sheet) => sheet.Head!.Column("要素", "因素") >= 0 && (sheet.Head.Column("等级") >= 0 || Across(sheet.Head));

    /// <param name="sheet">One that <see cref="Takes"/> accepts.</param>
    /// <param name="whole">The result so far, with the sheet's name and articles.</param>
    /// <param name="formula">The formula that the importing user gave for sheets whose remark has no readable one.</param>
    public static ReadSheet Read(ProvinceSheet sheet, ReadSheet whole, string? formula)
    {
        var (factors, faults) = (new List<(string Name, bool Leads, List<(string Text, int Grade)> Grades)>(), new List<string>());
        foreach (var (line, name, text, said) in Rows(sheet))
        {
            if (name.Length > 0 && (factors.Count == 0 || factors[^1].Name != name))
                factors.Add((name, line.Cells.Any(cell => cell.Contains("首要", StringComparison.Ordinal)), []));
            if (factors.Count == 0 || text.Length == 0)
                faults.Add($"{line.Place}：没有写明裁量因素或者情节。被分页拆开的行请合成一行。");
            else if (SheetFigures.Grade(said) is not { } grade)
                faults.Add($"{line.Place}：等级“{said}”读不出，请写成1至9中的一个数；有负数或者小数的表请按模板导入。");
            else
                factors[^1].Grades.Add((text, grade));
        }
        if (faults.Count == 0 && factors.Count is 0 or > MaxFactors)
            faults.Add($"{sheet.Head!.Place}：表头下面应有1至{MaxFactors}个裁量因素。");
        if (faults.Count > 0)
            return whole with { Faults = [.. faults.Distinct().Take(GridReader.MaxFaults)] };
        var leading = factors.Count(each => each.Leads) == 1 ? factors.FindIndex(each => each.Leads) : -1;
        var own = GradeFormula.In(sheet.Remark);
        var written = own is not null && (formula is null || GradeFormula.Fault(own) is null) ? own : formula;
        if (written is null)
            return whole with { Faults = [$"{sheet.Head!.Place}：表中只有等级，没有把等级折算成罚款的公式。请照文件的总则填写“等级表的公式”，再预览。"] };
        if (!GradeFormula.For(written, factors.Count, leading).Try(out var read, out var why))
            return whole with { Faults = [$"{sheet.Head!.Place}：{why.Message}{(written == own ? "也可以不改备注，另在“等级表的公式”一栏填写。" : "")}"] };
        var grades = factors.Select(
            (each, at) =>
                SheetBody.Factor(
                    at,
                    each.Name,
                    each.Grades.OrderBy(grade => grade.Grade).Select(grade => (grade.Text, (JsonNode)grade.Grade)),
                    "grade",
                    SheetRemark.LeavesOut(sheet.Remark) && read.Averaged.Contains(at)
                )
        );
        var body = SheetBody.Of("expression", sheet.Remark, new(null, null, false), grades);
        body["formula"] = read.Formula;
        return whole with
        {
            Body = body,
            Notes = [$"按{(written == own ? "备注中" : "填写")}的公式计算：{written}。请对照原文核对。", .. SheetRemark.Doubts(sheet.Remark)],
        };
    }

    private static bool Across(SheetLine line) => line.Cells.Count(cell => SheetFigures.Grade(cell) is not null) >= FewestAcross;

    private static IEnumerable<Row> Rows(ProvinceSheet sheet)
    {
        var head = sheet.Head!;
        var factor = head.Cells.ToList().FindIndex(cell => cell is "裁量因素" or "裁量要素") is >= 0 and var named ? named : head.Column("要素", "因素");
        if (sheet.Grid.Prepend(head).Take(2).FirstOrDefault(Across) is { } grades)
            return from line in sheet.Grid.Where(line => line != grades)
                from column in Enumerable.Range(factor + 1, Math.Max(0, line.Cells.Count - factor - 1))
                where line.Cell(column) is not ("" or "/" or "-" or "—") && head.Cell(column) != "备注"
                select new Row(line, line.Cell(factor), line.Cell(column), grades.Cell(column));
        var grade = head.Column("等级");
        return from line in sheet.Grid
            let text = SheetLine.Joined(line.Cells.Where((_, column) => column > factor && column != grade && head.Cell(column) != "备注"))
            where line.Cell(grade) != "/" && (line.Cell(factor) + text + line.Cell(grade)).Length > 0
            select new Row(line, line.Cell(factor), text, line.Cell(grade));
    }
}
