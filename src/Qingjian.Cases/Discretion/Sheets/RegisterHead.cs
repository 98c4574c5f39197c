namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>The headings of a register, which lists many acts one below the other with a row for each grade. A column that it lacks is -1.</summary>
/// <param name="Line">The row of the headings.</param>
/// <param name="Number">序号.</param>
/// <param name="Act">违法行为.</param>
/// <param name="Basis">The article that punishes it.</param>
/// <param name="Duty">The article that it breaks.</param>
/// <param name="Remark">备注.</param>
/// <param name="Circumstances">The columns that tell the grades apart.</param>
/// <param name="Fines">The columns of fines; none where the rows have weights or grades instead.</param>
internal sealed record RegisterHead(SheetLine Line, int Number, int Act, int Basis, int Duty, int Remark, List<int> Circumstances, List<int> Fines)
{
    private static readonly string[] ActHeadings = ["违法行为", "违法行为名称", "违法事项", "事项", "事项名称", "处罚事项", "权力名称", "职权名称", "案由"],
        AmountWords = ["罚款", "处罚幅度", "裁量幅度", "处罚标准", "具体标准", "处罚金额"],
        StandardWords = ["裁量标准", "裁量基准", "处罚基准"],
        GradeWords = ["类别", "阶次", "档次", "等级", "程度"],
        FactWords = ["情节", "情形", "条件", "因素", "因子", "后果", "表现"],
        LeniencyWords = ["不予", "免予", "不罚", "从轻", "减轻"];

    /// <summary>The column that numbers or names the grades.</summary>
    public int Grade => Circumstances.Count > 1 ? Circumstances.FirstOrDefault(column => GradeWords.Any(Line.Cell(column).Contains), -1) : -1;

    /// <summary>Reads a register's heading row. Returns null for any other row, including the headings of a list of leniency.</summary>
    public static RegisterHead? Of(SheetLine line)
    {
        var act = line.Cells.ToList().FindIndex(ActHeadings.Contains);
        if (act < 0 || line.FindColumn(LeniencyWords) >= 0)
            return null;
        var (number, basis) = (line.FindColumn("序号", "编号", "编码"), line.FindColumn("处罚依据", "处罚条款"));
        basis = basis >= 0 ? basis : line.FindColumn("法律依据", "法定依据", "设定依据", "法规依据", "实施依据");
        var laterColumns = Enumerable.Range(act + 1, line.Cells.Count - act - 1).Where(column => !HeadingContains(column, ["法定", "依据"])).ToList();
        var fines = laterColumns.FindAll(column => HeadingContains(column, AmountWords)) is [_, ..] amounts
            ? amounts
            : [.. laterColumns.Where(column => HeadingContains(column, StandardWords)).TakeLast(1)];
        var hasWeights = line.FindColumn("权重", "百分值") >= 0 || (fines.Count == 0 && line.FindColumn("等级") >= 0 && line.FindColumn("要素", "因素") >= 0);
        var circumstances = laterColumns.Except(fines).Where(column => HeadingContains(column, [.. GradeWords, .. FactWords, .. StandardWords])).ToList();
        if (hasWeights ? basis < 0 : fines.Count == 0 || circumstances.Count == 0 || (basis < 0 && number < 0))
            return null;
        return new(
            line,
            number,
            act,
            basis,
            line.FindColumn("违反条款", "违反依据", "违法依据"),
            line.FindColumn("备注"),
            circumstances,
            hasWeights ? [] : fines
        );

        bool HeadingContains(int column, string[] words) => words.Any(line.Cell(column).Contains);
    }

    /// <summary>Whether a row below has the fines that these headings announce.</summary>
    public bool Fits(SheetLine row) => Fines.Count == 0 || Fines.Exists(column => FineCell.HasAmount(row.Cell(column), Line.Cell(column)));
}
