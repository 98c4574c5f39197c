using Qingjian.Platform.Core.Law;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Ambient.Forecasts;

/// <summary>正式预报, one area and day a row.</summary>
internal sealed partial class ImportOfficialForecasts(
    AmbientDb db,
    IDivisions divisions,
    ForecastReader reader,
    LawTable<ForecastRules> rules,
    Workflow<OfficialForecast> workflow,
    LiveSignals live
) : IImportKind
{
    private const string Area = "地区",
        Day = "预报日期",
        Range = "AQI范围",
        Grade = "级别",
        Primary = "首要污染物",
        Words = "预报说明",
        Issuer = "发布单位",
        Issued = "发布时间",
        Low = "AQI下限",
        High = "AQI上限";

    private static readonly Dictionary<string, string> Titles = new()
    {
        ["division"] = Area,
        ["day"] = Day,
        ["range"] = Range,
        ["grade"] = Grade,
        ["primary"] = Primary,
        ["words"] = Words,
        ["issuer"] = Issuer,
        ["issuedAt"] = Issued,
    };

    public string Key => "official-forecasts";
    public string Name => "空气质量正式预报";
    public Permission Duty => Permission.WriteReports;
    public int Order => 89;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Area, "市或区县的名称。", Required: true) { Also = ["城市", "城市名称", "地市", "区县", "县区", "区域", "预报区域"] },
            new(Day, "预报针对的日期。", Required: true, Example: "2026-12-01") { Also = ["日期"] },
            new(Range, "与级别至少填一项。", Example: "80～110") { Also = ["AQI", "AQI预报范围", "AQI区间", "AQI指数", "空气质量指数", "空气质量指数范围"] },
            new(Grade, "不填则按AQI范围定级。", Example: "良至轻度污染")
            {
                Also = ["等级", "空气质量", "空气质量等级", "空气质量级别", "空气质量类别", "污染等级"],
            },
            new(Primary, "多项用顿号隔开。", Example: "PM2.5") { Also = ["首污", "主要污染物"] },
            new(Words, "向社会公开。", Width: 40) { Also = ["形势分析", "预报意见", "扩散条件", "健康提示"] },
            new(Issuer, "作出预报的单位，会商的可填写多家。", Required: true, Width: 30) { Also = ["预报单位", "发布机构"] },
            new(Issued, "不填默认为导入的时间。", Example: "2026-11-30 16:00") { Also = ["发布日期", "起报时间", "起报日期", "制作时间"] },
            new(Low, "范围分成两列时填写。") { Also = ["AQI最小值", "AQI低值"] },
            new(High, "范围分成两列时填写。") { Also = ["AQI最大值", "AQI高值"] },
        ]);

    public Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var (storedByDay, placeByKey, now) = (
            new Dictionary<DateOnly, List<OfficialForecast>>(),
            new Dictionary<(string, DateOnly, string, DateTimeOffset), string>(),
            db.Now
        );
        return Task.FromResult<CheckRow>(async row =>
        {
            var cells = new Cells(columns, row);
            if (ReadForecastRow(cells, now) is not { } forecast)
                return cells.ToCheckedRow(Titles, () => Task.FromResult<AuditRecord?>(null));
            if (!storedByDay.TryGetValue(forecast.Day, out var ofDay))
                storedByDay[forecast.Day] = ofDay = await db.OfficialForecasts.AsNoTracking().Where(each => each.Day == forecast.Day).ToListAsync(ct);
            var (wording, key) = (forecast.Wordings[0], (forecast.Division, forecast.Day, forecast.Issuer, forecast.IssuedAt));
            var (others, hasIssueTime) = (ofDay.FindAll(each => each.Division == forecast.Division), cells.Optional(Issued) is not null);
            var existing = FindExisting(forecast, others, hasIssueTime);
            var differences = existing is null ? null : ListDifferences(existing.Wordings[^1], wording);
            if (existing?.WithdrawnAt is not null)
                cells.MarkKnown(Area, "该预报已经撤回；如需重新发布，请在页面上录入。");
            else if (differences is not [] && !placeByKey.TryAdd(key, row.DescribePlace()))
                cells.AddFault(Day, $"{placeByKey[key]}已经有该地区该日的预报；如为不同的两期，请填写各自的发布时间。");
            else if (differences is { Count: > 0 } && !changes)
                cells.AddFault(Area, "该预报已经录入，内容不同；如需按文件订正，请勾选“更改已登记的内容”。");
            else if (existing is null && !hasIssueTime && others.Exists(each => each.Issuer == forecast.Issuer && each.Wordings.Any(wording.HasSameContent)))
                cells.AddFault(Issued, "与一份已被取代、订正或撤回的预报相同，可能是旧表；如确为新一期，请填写发布时间。");
            cells.Effect =
                forecast.Day < db.Today ? "日期已过，只存档，不计入预报检验"
                : OfficialForecast.FindInForce(others, now)?.IssuedAt > forecast.IssuedAt ? "已有发布时间更晚的一期，只存档；如需以本期为准，请填写发布时刻"
                : now > rules.On(forecast.Day).Body.Deadline(forecast.Day, 0) ? "立即向社会公开，录入过晚，不计入预报检验"
                : "立即向社会公开";
            return cells.ToCheckedRow(Titles, () => StoreForecast(forecast, existing)) with { Changes = differences };
        });
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise(OfficialForecast.Topic);
        return Task.CompletedTask;
    }

    // Finds the stored forecast that a row repeats. A row without an issue time is matched by its content.
    private OfficialForecast? FindExisting(OfficialForecast imported, List<OfficialForecast> ofDay, bool hasIssueTime)
    {
        var inForce = hasIssueTime ? null : OfficialForecast.FindInForce(ofDay, db.Now);
        var same = ofDay
            .Where(each => each.Issuer == imported.Issuer && (each.IssuedAt == imported.IssuedAt || each == inForce))
            .OrderBy(each => each.State)
            .ToList();
        return same.Find(each => each.Wordings[^1].HasSameContent(imported.Wordings[0]))
            ?? same.Find(each => each.WithdrawnAt is null && each.IssuedAt == imported.IssuedAt);
    }

    private Task<AuditRecord?> StoreForecast(OfficialForecast forecast, OfficialForecast? existing)
    {
        var wording = forecast.Wordings[0];
        if (existing is null)
            workflow.AddNew(forecast, "enter", $"导入：{wording.InWords()}", wording);
        else
            workflow.AddNew(db.Attach(existing).Entity, "revise", existing.Revise(wording), wording, "按导入的表格");
        return Task.FromResult<AuditRecord?>(null);
    }

    private OfficialForecast? ReadForecastRow(Cells cells, DateTimeOffset now)
    {
        var issuedAt = cells.Moment(Issued) is { } clock ? BeijingTime.InstantOf(clock) : now;
        cells.ReportFilled(Issued, "导入的时间");
        var day = ReadDay(cells, BeijingTime.DayOf(issuedAt));
        if (day is null)
            cells.AddFault(Day, "请填写预报日期。");
        var line = new ForecastReader.Line(day ?? BeijingTime.DayOf(issuedAt), ReadRange(cells), cells.Text(Grade), cells.Text(Primary), cells.Text(Words));
        var forecast = reader.Read(cells.ReadDivision(Area, divisions, db.Caller.Division), cells.Text(Issuer), issuedAt, line, cells.Faults);
        if (forecast?.Wordings[0] is { } wording)
        {
            cells.ReportStored(Range, wording.FormatRange());
            cells.ReportStored(Grade, wording.FormatGrades(), cells.Optional(Grade) is null ? "按AQI范围定级。" : null);
            cells.ReportStored(Primary, wording.FormatPollutants());
        }
        return forecast;
    }

    // Forecast dates are usually written without the year, so the year is derived from the issue date.
    private static DateOnly? ReadDay(Cells cells, DateOnly issued)
    {
        foreach (var year in (int[])[issued.Year, issued.Year + 1])
            if (
                cells.Text(Day).Contains('月', StringComparison.Ordinal)
                && UserInput.ReadDay($"{year}年{cells.Text(Day)}").Try(out var day, out _)
                && day.DayNumber - issued.DayNumber is >= 0 and <= OfficialForecast.MaxLead
            )
            {
                cells.ReportStored(Day, $"{day:O}", "年份按发布时间补上。");
                return day;
            }
        return cells.Day(Day);
    }

    private static string? ReadRange(Cells cells)
    {
        if (cells.Optional(Range) is not { } text)
            return cells.Optional(Low) is null && cells.Optional(High) is null ? null : $"{cells.Text(Low)}-{cells.Text(High)}";
        return RecoverRange(text) is { } typed
            ? cells.AskWhich(Range, [typed], each => each, "可能被表格软件转换为日期。", $"“{text}”可能被表格软件转换为日期，请按原件填写为{typed}的格式。")
            : text;
    }

    // Recovers a range that a spreadsheet turned into a date: 10-30 becomes 30 October, and 10-40 becomes 1 October 1940.
    private static string? RecoverRange(string text)
    {
        if (MonthAndNumber().Match(text) is { Success: true } part)
        {
            var month = DateOnly.TryParseExact(
                $"{part.Groups["month"].Value} 2000",
                ["MMM yyyy", "M yyyy"],
                CultureInfo.InvariantCulture,
                DateTimeStyles.None,
                out var first
            );
            return month ? $"{first.Month}～{part.Groups["high"].Value}" : null;
        }
        return UserInput.ReadDay(text).Try(out var day, out _) ? $"{day.Month}～{day.Day}" : null;
    }

    private static List<CellChange> ListDifferences(ForecastWording was, ForecastWording now)
    {
        CellChange[] all =
        [
            new(2, was.FormatRange(), now.FormatRange()),
            new(3, was.FormatGrades(), now.FormatGrades()),
            new(4, was.FormatPollutants(), now.FormatPollutants()),
            new(5, was.Words, now.Words),
        ];
        return [.. all.Where(each => each.From != each.To)];
    }

    [GeneratedRegex(
        "^((?<month>[0-9]{1,2})月(?<high>[0-9]{1,2})日|(19|20)(?<high>[3-9][0-9])[-/年](?<month>[0-9]{1,2})(月|[-/]0?1)"
            + "|(?<month>[A-Za-z]{3})-(?<high>[0-9]{2})|(?<high>[0-9]{1,2})-(?<month>[A-Za-z]{3}))$"
    )]
    private static partial Regex MonthAndNumber();
}
