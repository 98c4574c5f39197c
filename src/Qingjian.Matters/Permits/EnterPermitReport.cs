namespace Qingjian.Matters.Permits;

/// <summary>Enters, corrects or removes a whole report.</summary>
internal static class EnterPermitReport
{
    private const int MaxReasonLength = 500;

    private const int MaxLines = 2000;

    /// <param name="Amount">Tonnes, unless it names another unit; "/" where the report gives no figure.</param>
    internal sealed record Line(string Place, string Pollutant, string Amount);

    /// <param name="Replaces">The period of the report that is corrected.</param>
    /// <param name="Stamp">The stamp of the corrected report, as the page showed it.</param>
    internal sealed record Request(
        [FormField("报告期")] string Period,
        [FormField("实际排放量", Hint = "单位为吨，也可以写“850千克”。报告写“/”的照填；排放量留空的行不保存。")] IReadOnlyList<Line> Lines,
        [FormField("提交日期", Optional = true, Hint = "企业在全国平台提交的日期，不详可留空")] DateOnly? SubmittedOn = null,
        string? Replaces = null,
        string? Stamp = null,
        [FormField("更正理由", Optional = true, MaxLength = MaxReasonLength)] string? Reason = null
    );

    internal sealed record Removal(string Period, string Stamp, [FormField("理由", MaxLength = MaxReasonLength)] string Reason);

    private static Refusal StaleRefusal => Refusal.Of("permit-report-changed", "该报告刚被更改或删除，请刷新后重试。");

    [Signals("permits")]
    public static async Task<Refusal?> Save(string id, Request request, MattersDb db, ISources sources, ReportLines reader, CancellationToken ct)
    {
        if (await sources.FindEnterprise(id, ct) is not { } firm)
            return Refusal.NotFound;
        if (
            !PermitPeriod.ReadReportPeriod(request.Period, request.SubmittedOn, db.Today).Try(out var period, out var why)
            || !ParseLines(request, firm, await sources.OutletsOf(firm.Id, ct), period, reader).Try(out var lines, out why)
        )
            return why;
        await db.ClaimUnique(["permit report", firm.Id, period.Name], ct);
        if (request.Replaces != period.Name && await QueryStoredLines(db, firm.Id, period.Name).AnyAsync(ct))
            return Refusal.OfField("permit-report-twice", "period", $"{period.Name}的报告已经录入，请打开原记录更正。");
        var oldLines = request.Replaces is null ? [] : await QueryStoredLines(db, firm.Id, request.Replaces).ToListAsync(ct);
        if (request.Replaces is not null && ReportedAmount.ComputeStamp(oldLines) != request.Stamp)
            return StaleRefusal.WithStatus(409);
        var reason = request.Replaces is null ? null : UserInput.Text(request.Reason);
        if (reason?.Length is 0 or > MaxReasonLength)
            return Refusal.OfField("permit-report-reason", "reason", $"请填写更正理由，不超过{MaxReasonLength}字。");
        List<string> changed = [];
        foreach (var old in oldLines)
            if (!lines.Remove(old.Key(), out var line))
            {
                changed.Add($"，删去{old.Period}{old.Place}{old.FactorName}{old.FormatTonnes()}");
                db.Remove(old);
            }
            else if ((old.Tonnes, old.SubmittedOn) != (line.Tonnes, line.SubmittedOn))
            {
                if (old.Tonnes != line.Tonnes)
                    changed.Add($"，{old.Place}{old.FactorName}由{old.FormatTonnes()}改为{line.FormatTonnes()}");
                (old.Tonnes, old.SubmittedOn, old.EnteredBy, old.EnteredAt) = (line.Tonnes, line.SubmittedOn, line.EnteredBy, line.EnteredAt);
            }
        db.AddRange(lines.Values);
        var title = $"{(reason is null ? "录入" : "更正")}{period.Name}执行报告{string.Concat(changed.Take(5))}{(changed.Count > 5 ? "等" : "")}";
        await db.Commit(new AuditRecord("permit.report", "permit", firm.Id, $"{firm.Name}：{title}") { Reason = reason }, ct);
        return null;
    }

    [Signals("permits")]
    public static async Task<Refusal?> Remove(string id, Removal request, MattersDb db, ISources sources, CancellationToken ct)
    {
        if (await sources.FindEnterprise(id, ct) is not { } firm)
            return Refusal.NotFound;
        if (FormFields.Validate(request) is { } fault)
            return fault;
        var lines = await QueryStoredLines(db, firm.Id, request.Period).ToListAsync(ct);
        if (lines.Count == 0 || ReportedAmount.ComputeStamp(lines) != request.Stamp)
            return StaleRefusal.WithStatus(409);
        db.RemoveRange(lines);
        await db.Commit(
            new AuditRecord("permit.report-remove", "permit", firm.Id, $"{firm.Name}：删除{request.Period}执行报告") { Reason = request.Reason.Trim() },
            ct
        );
        return null;
    }

    private static IQueryable<ReportedAmount> QueryStoredLines(MattersDb db, string firm, string period) =>
        db.Set<ReportedAmount>().Where(line => line.EnterpriseId == firm && line.Period == period);

    private static Outcome<Dictionary<string, ReportedAmount>> ParseLines(
        Request request,
        SourceEnterprise firm,
        IReadOnlyList<SourceOutlet> outlets,
        PermitPeriod period,
        ReportLines reader
    )
    {
        Dictionary<string, ReportedAmount> lines = [];
        if (request.Lines.Count > MaxLines)
            return RefuseLines($"一份报告最多{MaxLines}行。");
        foreach (var (at, typed) in request.Lines.Index().Where(each => !string.IsNullOrWhiteSpace(each.Item?.Amount)))
        {
            decimal? tonnes = null;
            if (UserInput.TextOrEmpty(typed.Amount).Length > 0)
            {
                if (!Amounts.Read(typed.Amount, "吨").Try(out var figure, out var amountRefusal))
                    return RefuseLines($"第{at + 1}行：{amountRefusal.Message}");
                tonnes = figure;
            }
            if (!reader.Read(firm, outlets, period, typed.Place, typed.Pollutant, tonnes, request.SubmittedOn).Try(out var line, out var why))
                return RefuseLines($"第{at + 1}行：{why.Message}");
            if (!lines.TryAdd(line.Id, line))
                return RefuseLines($"第{at + 1}行：{line.Place}的{line.FactorName}重复，请仅保留一行。");
        }
        return lines.Count == 0 ? RefuseLines("请至少填写一行排放量。") : lines;

        static Refusal RefuseLines(string message) => Refusal.OfField("permit-report-lines", "lines", message);
    }
}
