using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Devices.Laboratory;

/// <summary>核对公开情况: all that an enterprise has published of a year. Sent again, it replaces what was entered; the audit log records what changed.</summary>
internal static class CheckPublished
{
    private const int MaxLinesLength = 200_000;

    /// <param name="Version">Of the check that the page showed; 0 for the first.</param>
    internal sealed record Request(
        int Year,
        long Version,
        [FormField("公开的平台或网址", MaxLength = 200, Example = "例如：全国排污许可证管理信息平台")] string Address,
        [FormField("核对日期", NotFuture = true)] DateOnly CheckedOn,
        [FormField(
            "公开的结果",
            Optional = true,
            MaxLength = MaxLinesLength,
            Hint = "每行一个：排放口编号、项目、采样日期、数值，可从网页或表格复制；未公开任何结果时无需填写"
        )]
            string? Lines = null
    );

    public static void Map(RouteGroupBuilder plans) =>
        plans.MapPost("/units/{id}/published", Handle).Requires(Permission.CheckOrders).WithSummary("登记或者更正企业公开的自行监测结果");

    public static string DescribeLine(PublishedValue line) => $"{line.Outlet} {line.FactorName} {line.Day:yyyy-MM-dd} {line.Value}";

    [Signals("manual-results")]
    private static async Task<Refusal?> Handle(string id, Request request, MonitoringDb db, ISources sources, FactorWords words, CancellationToken ct)
    {
        if (await sources.FindEnterprise(id, ct) is not { } firm)
            return Refusal.NotFound;
        if (FormFields.Validate(request, db.Today) is { } fault)
            return fault;
        if (request.Year < 2000 || request.Year > request.CheckedOn.Year)
            return Refusal.OfField("published-year", "checkedOn", "核对日期不能早于所核对的年度。");
        var (outlets, lines) = (await sources.OutletsOf(id, ct), new List<PublishedValue>());
        foreach (var (at, lineText) in (request.Lines ?? "").Split('\n').Index().Where(each => !string.IsNullOrWhiteSpace(each.Item)))
            if (ParseLine(lineText, request, outlets, words).Try(out var line, out var why))
                lines.Add(line);
            else
                return Refusal.OfField("published-line", "lines", $"第{at + 1}行：{why.Message}");
        var check = await db.Set<PublicationCheck>().SingleOrDefaultAsync(each => each.EnterpriseId == id && each.Year == request.Year, ct);
        if (check is null)
            db.Add(
                check = new PublicationCheck
                {
                    Id = $"{id}-{request.Year}",
                    EnterpriseId = id,
                    Division = firm.Division,
                    Year = request.Year,
                }
            );
        else
            db.ExpectVersion(check, request.Version);
        var removedLines = string.Join('；', check.Lines.Except(lines).Select(DescribeLine).Take(50));
        (check.Address, check.CheckedOn, check.CheckedBy, check.Lines) = (request.Address.Trim(), request.CheckedOn, db.Caller.Name, lines);
        var title = $"核对{firm.Name}{request.Year}年自行监测的公开情况：公开{lines.Count}项";
        await db.Commit(
            new AuditRecord("self-monitoring.check", "source", id, title) { Reason = removedLines.Length == 0 ? null : $"更正或去掉：{removedLines}" },
            ct
        );
        return null;
    }

    private static Outcome<PublishedValue> ParseLine(string lineText, Request request, IReadOnlyList<SourceOutlet> outlets, FactorWords words)
    {
        var cells = lineText.Split(['\t', ' ', '　', '，', '\r'], StringSplitOptions.RemoveEmptyEntries);
        if (cells.Length < 4)
            return Refusal.Of("published-line", "须包含排放口编号、项目、采样日期和数值，例如“DW001 总磷 2026-03-05 0.32”。");
        if (outlets.FirstOrDefault(each => UserInput.NameKey(each.Code) == UserInput.NameKey(cells[0]) || each.Name == cells[0]) is not { } outlet)
            return Refusal.Of("published-line", $"该企业没有排放口“{cells[0]}”，请核对。");
        if (!words.Code(cells[1], outlet.Medium).Try(out var code, out var why))
            return why;
        if (!UserInput.ReadDay(cells[2]).Try(out var day, out _) || day.Year != request.Year || day > request.CheckedOn)
            return Refusal.Of("published-line", $"采样日期“{cells[2]}”应在{request.Year}年内，并且不晚于核对日期。");
        var value = string.Join(' ', cells[3..]);
        if (!UserInput.ReadMeasuredValue(value).Try(out _, out _))
            return Refusal.Of("published-line", $"数值“{value}”无法识别，请填写为12.5、0.06L或未检出。");
        return new PublishedValue(outlet.Code, code, cells[1], day, value);
    }
}
