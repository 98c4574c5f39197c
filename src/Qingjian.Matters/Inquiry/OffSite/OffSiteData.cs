namespace Qingjian.Matters.Inquiry.OffSite;

/// <summary>The data available on an enterprise without a visit: thirty days of automatic monitoring, amounts compared with the permit, credit, and papers
/// submitted.</summary>
internal sealed class OffSiteData(MattersDb db, IPublicFigures figures, ICredit credit)
{
    public async Task<IReadOnlyList<string>> ListLines(RemoteCheck check, CancellationToken ct)
    {
        var monitoring = await figures.LoadFigures(check.EnterpriseId, ct);
        var submittedMaterials = await db.Set<MaterialRequest>()
            .AsNoTracking()
            .Where(each => each.EnterpriseId == check.EnterpriseId && each.GivenAt >= check.BegunAt)
            .ToListAsync(ct);
        var exceedingDays = monitoring.Days.Where(day => day.State == "over").ToList();
        var daysWithoutData = monitoring.Days.Count(day => day.State == "none");
        var lines = new List<string>
        {
            monitoring.Outlets.Count == 0 ? "没有自动监测设备。"
            : daysWithoutData == monitoring.Days.Count ? $"自动监测：近{monitoring.Days.Count}天均无数据。"
            : exceedingDays.Count == 0 ? $"自动监测：近{monitoring.Days.Count}天没有高于限值的情况，{daysWithoutData}天没有数据。"
            : $"自动监测：近{monitoring.Days.Count}天有{exceedingDays.Count}天超出限值，{daysWithoutData}天没有数据。",
        };
        lines.AddRange(exceedingDays.TakeLast(5).Select(day => $"{BeijingTime.InChinese(day.Day)}：{day.Say}"));
        lines.AddRange(
            monitoring.Outlets.Select(outlet =>
                $"{outlet.Name}：{outlet.Note ?? string.Join('，', outlet.Values.Select(each => $"{each.Name}{(each.Value is { } value ? $"{value:0.####}{each.Unit}" : each.Word)}"))}"
            )
        );
        lines.AddRange(monitoring.Year.Select(each => $"{each.Name}年排放量{each.Tonnes:0.###}吨，许可{each.Permit:0.###}吨。"));
        lines.AddRange((await credit.ListPublished(check.EnterpriseId, ct)).Take(1).Select(each => $"{each.Year}年度环境信用：{each.Level}。"));
        lines.AddRange(submittedMaterials.Select(each => $"企业提交的材料（{each.What}）：{each.Answer}，{each.FileIds.Count}个文件。"));
        return lines;
    }
}
