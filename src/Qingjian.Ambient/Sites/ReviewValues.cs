using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Sites;

/// <summary>判为无效, 恢复有效: voids or restores values over a time range, with a reason. A review can restore only values that a review voided.</summary>
internal static class ReviewValues
{
    /// <param name="From">Start of the first period.</param>
    /// <param name="To">Start of the last period.</param>
    /// <param name="Codes">Factors; none means all.</param>
    internal sealed record Request(
        SitePeriod Period,
        [FormField("第一个时段")] DateTimeOffset From,
        [FormField("最后一个时段")] DateTimeOffset To,
        [FormField("审核结论")] bool Valid,
        [FormField("理由", MaxLength = 500)] string Reason,
        [FormField("因子", Optional = true, Example = "全部因子")] IReadOnlyList<string>? Codes = null
    );

    /// <param name="Values">The number of values changed.</param>
    internal sealed record Reviewed(int Values);

    [Signals(Site.Topic)]
    public static async Task<Outcome<Reviewed>> Handle([ById<AmbientDb>] Site site, [Validated] Request request, AmbientDb db, CancellationToken ct)
    {
        if (site.CheckMayManage(db.Caller) is { } refusal)
            return refusal;
        if (request.From > request.To || (request.To - request.From).TotalDays > DaySpan.MaxHourlyDays)
            return Refusal.OfField("site-review-times", "from", $"开始时间应不晚于结束时间，一次最多{DaySpan.MaxHourlyDays}天，请改正。");
        var (reason, changed) = (UserInput.Text(request.Reason), 0);
        var rows = db.Values.Where(row => row.SiteId == site.Id && row.Period == request.Period && row.At >= request.From && row.At <= request.To);
        foreach (var row in await rows.ToListAsync(ct))
        {
            var values = ListCodesToChange(row, request.Valid).Where(each => request.Codes is not { Count: > 0 } codes || codes.Contains(each)).ToList();
            row.Review(values, request.Valid, db.Caller.Name, db.Now, reason);
            changed += values.Count;
        }
        if (changed == 0)
            return Refusal.OfField("site-review-none", "from", $"该时段所选因子没有{(request.Valid ? "审核无效" : "有效")}的数值，请核对时间和因子。");
        var (kind, word) = request.Valid ? ("site.restore", "恢复有效") : ("site.void", "判为无效");
        await db.Commit(new AuditRecord(kind, "site", site.Id, $"{site.Name}的{changed}个数值{word}") { Reason = reason }, ct);
        return new Reviewed(changed);
    }

    private static IEnumerable<string> ListCodesToChange(SiteValues row, bool valid) =>
        from code in row.Entries.SelectMany(entry => entry.Values.Keys).Distinct()
        let value = row.CurrentValue(code)
        where value.Flaw == (valid ? ValueFlaw.Void : null)
        select code;
}
