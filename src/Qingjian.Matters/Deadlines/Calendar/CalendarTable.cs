namespace Qingjian.Matters.Deadlines.Calendar;

/// <summary>A day as an administrator's table names it.</summary>
internal sealed record NamedDay(DateOnly Date, bool Workday, string Name);

/// <summary>Reads an administrator's calendar: any table of days, or a public list of holidays in JSON.</summary>
internal static class CalendarTable
{
    private const int MaxFaultsShown = 20,
        MaxHeaderRows = 10;

    private static readonly string[] DateHeadings = ["date", "日期", "时间", "day"];
    private static readonly string[] KindHeadings =
    [
        "is_workday",
        "isworkday",
        "workday",
        "kind",
        "type",
        "是否工作日",
        "是否上班",
        "类型",
        "安排",
        "状态",
        "班休",
    ];

    // Headings of columns in which a yes means a day off.
    private static readonly string[] DayOffHeadings =
    [
        "isoffday",
        "is_off_day",
        "offday",
        "is_holiday",
        "isholiday",
        "是否放假",
        "是否休息",
        "是否节假日",
        "是否休息日",
    ];
    private static readonly string[] NameHeadings = ["name", "source", "名称", "节日", "说明", "备注", "节假日名称"];

    /// <summary>The named days, in order; refused with the places that cannot be read.</summary>
    public static Outcome<IReadOnlyList<NamedDay>> Read(byte[] file)
    {
        if (EncodedText.Read(file) is not { } text)
            return ReadTable(file);
        return string.IsNullOrWhiteSpace(text) ? Refusal.OfField("calendar-empty", "text", "文件是空的，请选择工作日历文件。")
            : text.AsSpan().TrimStart()[0] is '[' or '{' ? ReadJson(text)
            : ReadTable(file);
    }

    private static Outcome<IReadOnlyList<NamedDay>> ReadTable(byte[] file)
    {
        using var content = new MemoryStream(file);
        if (!SheetReader.ReadAll(content).Try(out var tables, out var why))
            return why;
        foreach (var rows in tables.Select(table => table.Rows))
        foreach (var (head, at) in rows.Take(MaxHeaderRows).Select((row, at) => (row.Cells.Select(Key).ToList(), at)))
        {
            var (date, kind, off, name) = (Column(head, DateHeadings), Column(head, KindHeadings), Column(head, DayOffHeadings), Column(head, NameHeadings));
            if (date >= 0 && (kind >= 0 || off >= 0))
                return ParseDays(
                    rows.Skip(at + 1).Select(row => ($"第{row.Number}行", row.Cell(date), row.Cell(kind >= 0 ? kind : off), kind < 0, row.Cell(name)))
                );
        }
        return Refusal.OfField(
            "calendar-columns",
            "text",
            $"前{MaxHeaderRows}行中没有列名 date（日期）和 is_workday 或 kind（是否工作日、类型），可有 name（名称）；文件的第一行是：{string.Join('、', tables[0].Rows[0].Cells)}。"
        );

        static int Column(List<string> head, string[] names) => head.FindIndex(names.Contains);

        static string Key(string title) => title.Replace(" ", "", StringComparison.Ordinal).ToLowerInvariant();
    }

    private static Outcome<IReadOnlyList<NamedDay>> ReadJson(string text)
    {
        try
        {
            using var json = JsonDocument.Parse(text);
            var list = json.RootElement.ValueKind == JsonValueKind.Object && json.RootElement.TryGetProperty("days", out var days) ? days : json.RootElement;
            if (list.ValueKind != JsonValueKind.Array)
                return Refusal.OfField(
                    "calendar-columns",
                    "text",
                    "JSON 应为日期的数组，或含有 days 数组的对象，每项有 date、workday（或 isOffDay、kind）、name。"
                );
            return ParseDays(
                list.EnumerateArray()
                    .Select(
                        (item, i) =>
                            Text(item, KindHeadings) is { } kind
                                ? ($"第{i + 1}项", Text(item, DateHeadings) ?? "", kind, false, Text(item, NameHeadings) ?? "")
                                : ($"第{i + 1}项", Text(item, DateHeadings) ?? "", Text(item, DayOffHeadings) ?? "", true, Text(item, NameHeadings) ?? "")
                    )
                    .ToList()
            );
        }
        catch (JsonException fault)
        {
            return Refusal.OfField("calendar-json", "text", $"JSON 无法解析（第{fault.LineNumber + 1}行），请检查文件。");
        }
        // An unpaired surrogate is noticed only when its text is read.
        catch (InvalidOperationException)
        {
            return Refusal.OfField("calendar-json", "text", "JSON 中有不完整的字符，请检查文件。");
        }

        static string? Text(JsonElement item, string[] names) =>
            item.ValueKind != JsonValueKind.Object
                ? null
                : item.EnumerateObject()
                    .Where(property => names.Contains(property.Name.ToLowerInvariant()))
                    .Select(property => property.Value.ToString())
                    .FirstOrDefault();
    }

    private static Outcome<IReadOnlyList<NamedDay>> ParseDays(IEnumerable<(string At, string Date, string Kind, bool IsOff, string Name)> rows)
    {
        var (days, faults) = (new Dictionary<DateOnly, NamedDay>(), new List<string>());
        foreach (var (at, date, kind, isOff, name) in rows)
        {
            if (!UserInput.ReadDay(date).Try(out var day, out var why))
                faults.Add($"{at}：{why.Message.TrimEnd('。')}");
            else if ((isOff ? !UserInput.Flag(kind) ?? ParseWorkday(kind) : ParseWorkday(kind)) is not { } workday || kind.Length == 0)
                faults.Add(kind.Length == 0 ? $"{at}：未注明是否为工作日" : $"{at}：“{kind}”无法判断是否为工作日，请填写 1 或 0、工作日或休息日");
            else if (!days.TryAdd(day, new(day, workday, name)))
                faults.Add($"{at}：{date} 重复");
        }
        if (faults.Count > 0)
            return Refusal.OfField(
                "calendar-rows",
                "text",
                $"{string.Join("；", faults.Take(MaxFaultsShown))}{(faults.Count > MaxFaultsShown ? $"；另有{faults.Count - MaxFaultsShown}处" : "")}。请改正后重新载入，本次未载入任何内容。"
            );
        return days.Values.OrderBy(day => day.Date).ToList();
    }

    // 调休 alone is not accepted, because it is used both for the day off and for the day that makes up for it.
    private static bool? ParseWorkday(string kind) =>
        UserInput.ToHalfWidth(kind).ToLowerInvariant() switch
        {
            "1" or "true" or "是" or "y" or "workday" or "makeup" or "工作日" or "法定工作日" or "上班" or "班" or "补班" or "调休上班" or "正常上班" => true,
            "0" or "false" or "否" or "n" or "holiday" or "weekend" or "restday" or "非工作日" or "不上班" or "放假调休" or "调休放假" => false,
            "休息日" or "节假日" or "法定节假日" or "放假" or "休息" or "休" or "假" or "假日" or "公休" or "公休日" or "周末" => false,
            _ => null,
        };
}
