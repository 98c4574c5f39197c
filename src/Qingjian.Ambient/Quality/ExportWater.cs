namespace Qingjian.Ambient.Quality;

/// <summary>The class of each section and month as a file.</summary>
internal static class ExportWater
{
    public static async Task<Outcome<FileStreamHttpResult>> Handle(
        string? division,
        int? year,
        [AsParameters] SheetRequest sheet,
        QualityAreas areas,
        ShowWater water,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        if (
            !QualityPeriod.ReadYear(year, clock.GetUtcNow()).Try(out var period, out var why)
            || !(await areas.ResolveArea(division, ct)).Try(out var area, out why)
        )
            return why;
        var found = await water.BuildYear(area, period, ct);
        var columns = new SheetColumns<ShowWater.Line> { ["river"] = new("水体", row => row.River), ["name"] = new("断面", row => row.Name, 24) };
        foreach (var (at, month) in found.Months.Index())
            columns[month.Period] = new($"{at + 1}月{(month.Ended ? "" : "至今")}", row => row.Months[at]?.Grade.Name, 10);
        columns["year"] = new(found.Whole.Ended ? "全年" : "全年至上月", row => row.Year?.Grade.Name, 14);
        columns["deciding"] = new("全年定类因子", row => string.Join("、", row.Year?.Deciding ?? []), 24);
        columns["polluting"] = new("全年主要污染指标", row => row.Year?.Polluting, 50);
        columns["department"] = new("备注", row => row.Department is null ? row.Purpose?.InChinese() : $"{row.Department}部门，不计入", 20);
        var rivers = found.Rivers.ToDictionary(river => river.Name, river => river.Year?.Grade.Name);
        columns["riverYear"] = new("所在河流全年水质状况", row => rivers.GetValueOrDefault(row.River), 22);
        var title = $"{area.Name}{period.Name}各月水质";
        return await sheet.Answer(
            title,
            $"数据至{period.To:yyyy-MM-dd}",
            columns,
            found.Sections,
            new AuditRecord("water.export", "list", "water", $"导出{title}"),
            ct
        );
    }
}
