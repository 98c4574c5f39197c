namespace Qingjian.Ambient.Emissions;

/// <summary>Exports the monthly emissions and quality as a file, by industry, county and enterprise.</summary>
internal static class ExportEmissions
{
    private sealed record Row(string Group, string Name, IReadOnlyList<decimal?> Months, decimal? Sum = null);

    public static async Task<Outcome<FileStreamHttpResult>> Handle(
        [AsParameters] CompareEmissions.Asked asked,
        [AsParameters] SheetRequest sheet,
        CompareEmissions compare,
        CancellationToken ct
    )
    {
        if (!(await compare.Compare(asked, ct)).Try(out var comparison, out var why))
            return why;
        var industries = comparison.Industries.Where(line => string.IsNullOrEmpty(asked.Industry) || line.Key == asked.Industry).ToList();
        Row[] rows =
        [
            .. ToRows("行业排放量（吨）", industries),
            .. ToRows("区县排放量（吨）", comparison.Counties),
            .. ToRows("企业排放量（吨）", comparison.Enterprises),
            BuildMonthlyRow("全部", "排放量（吨）", month => month.Tonnes),
            BuildMonthlyRow("全部", "其中替代（吨）", month => month.SubstitutedTonnes),
            BuildMonthlyRow("全部", "天数", month => month.Days),
            BuildMonthlyRow("全部", "排放口数", month => month.Outlets),
            .. comparison
                .Weather.Prepend(comparison.Measured)
                .Select(factor =>
                    BuildMonthlyRow("点位均值", $"{factor.Name}（{factor.Unit}）", month => month.Values.TryGetValue(factor.Code, out var mean) ? mean : null)
                ),
        ];
        var columns = new SheetColumns<Row> { ["group"] = new("分组", row => row.Group, 18), ["name"] = new("名称", row => row.Name, 32) };
        foreach (var (at, month) in comparison.Months.Index())
            columns[month.Period] = new(month.Period, row => row.Months[at], 12);
        columns["sum"] = new("合计", row => row.Sum, 12);
        var title = $"{comparison.Area}各月{comparison.Pairing.Name}排放量";
        var scope = string.IsNullOrEmpty(asked.Industry) ? null : $"行业：{industries.FirstOrDefault()?.Name ?? asked.Industry}";
        return await sheet.Answer(title, scope, columns, rows, new AuditRecord("emissions.export", "list", "emissions", $"导出{title}"), ct);

        static IEnumerable<Row> ToRows(string group, IEnumerable<CompareEmissions.Line> lines) =>
            lines.Select(line => new Row(group, line.Name, line.Months, line.Tonnes));

        Row BuildMonthlyRow(string group, string name, Func<CompareEmissions.Month, decimal?> figure) =>
            new(group, name, [.. comparison.Months.Select(figure)]);
    }
}
