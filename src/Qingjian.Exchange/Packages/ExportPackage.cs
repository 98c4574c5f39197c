using Microsoft.AspNetCore.Http.Features;
using Qingjian.Platform.Core.Audit;

namespace Qingjian.Exchange.Packages;

/// <summary>Exports a slice of a table, and records that in the audit log first.</summary>
internal static class ExportPackage
{
    /// <param name="Division">Division code: only rows in it.</param>
    /// <param name="From">First Beijing day.</param>
    /// <param name="To">Last Beijing day, inclusive.</param>
    /// <param name="Segment">A source label: only rows of sources with this label.</param>
    /// <param name="Place">Of a series: ids or codes of outlets or sites, or parts of their names, with commas between.</param>
    /// <param name="Factor">Of a series: codes or names of factors, with commas between.</param>
    internal sealed record Slice(
        string? Division = null,
        DateOnly? From = null,
        DateOnly? To = null,
        string? Segment = null,
        string? Place = null,
        string? Factor = null
    );

    public static async Task<Outcome<PushStreamHttpResult>> Handle(
        string key,
        [AsParameters] Slice asked,
        HttpContext http,
        Catalogue catalogue,
        IDivisions divisions,
        CallerContext caller,
        AuditTrail auditTrail,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        if (catalogue.Tables.FirstOrDefault(each => each.Head.Key == key) is not { Head: var head } table)
            return Refusal.NotFound;
        var slice = new ListQuery(Division: asked.Division, Segment: asked.Segment);
        if (head.DayWord is not null)
            slice = slice with { From = asked.From, To = asked.To };
        if ((ValidateDays(slice, head) ?? ValidateArea(slice.Division, caller.Current, divisions)) is { } fault)
            return fault;
        var choice = head.IsSeries ? SeriesChoice.Of(asked.Place, asked.Factor) : new([], []);
        if (!(await table.ReadRows(slice, choice, ct)).Try(out var rows, out var why))
            return why;

        var (scope, now) = ((slice.Scope ?? "全部") + choice.Said, clock.GetUtcNow().ToOffset(BeijingTime.Offset));
        await auditTrail.Record(new AuditRecord("package.export", "list", key, $"导出数据包：{head.Title}（{scope}）"), ct);
        var origin = $"范围：{caller.Current.PostTitle}可见的数据，{scope}。";
        // The zip writer writes the header and the end of each entry synchronously.
        http.Features.GetRequiredFeature<IHttpBodyControlFeature>().AllowSynchronousIO = true;
        return TypedResults.Stream(body => DataPackage.Write(body, head, rows, origin, now, ct), "application/zip", $"{head.Title}-{now:yyyyMMdd-HHmm}.zip");
    }

    private static Refusal? ValidateDays(ListQuery slice, PackageHead head) =>
        head.IsSeries && (slice.From is null || slice.To is null) ? Refusal.OfField("package-days", "from", "请选择开始日期和结束日期。")
        : slice.From > slice.To ? Refusal.OfField("package-days", "from", "开始日期晚于结束日期，请改正。")
        : slice.From?.Year is < 1900 or > 2100 || slice.To?.Year is < 1900 or > 2100 ? Refusal.OfField("package-days", "from", "年份不正确，请核对日期。")
        : null;

    // Another area is refused, because its hidden rows would look like an absence of data.
    private static Refusal? ValidateArea(string? asked, Caller caller, IDivisions divisions) =>
        asked is null or ""
        || caller.Division.StartsWith(DivisionScope.Prefix(asked), StringComparison.Ordinal)
        || (asked.StartsWith(caller.Division, StringComparison.Ordinal) && divisions.Find(asked) is not null)
            ? null
            : Refusal.OfField("package-area", "division", "所选地区不在本岗位的管辖范围内，请改选本辖区。");
}
