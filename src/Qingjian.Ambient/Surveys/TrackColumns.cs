namespace Qingjian.Ambient.Surveys;

/// <summary>What a column of an instrument's file is taken for.</summary>
internal enum TrackUse
{
    [Says("不读")]
    Unread,

    [Says("浓度")]
    Factor,

    [Says("时间")]
    Time,

    [Says("日期")]
    Day,

    [Says("经度")]
    Longitude,

    [Says("纬度")]
    Latitude,

    [Says("风向")]
    WindFrom,

    [Says("风速")]
    WindSpeed,
}

/// <summary>A person's word on one column.</summary>
/// <param name="At">Column of the file, from 0.</param>
internal sealed record TrackChoice(int At, TrackUse Use);

/// <summary>A column of the file.</summary>
/// <param name="At">From 0.</param>
internal sealed record TrackHeading(int At, string Name, string Unit, TrackUse Use);

/// <summary>The table that an instrument saved, and which of its columns is what: time, place and wind by their headings, every other column of measured
/// values a factor, unless a person says otherwise. Pure.</summary>
/// <param name="Rows">Those below the headings.</param>
/// <param name="OtherSheets">Sheets that are not read.</param>
internal sealed partial record TrackColumns(IReadOnlyList<TrackHeading> Headings, List<SheetRow> Rows, IReadOnlyList<string> OtherSheets)
{
    /// <summary>Instruments write their settings above the headings.</summary>
    private const int MostLinesAbove = 50;

    /// <summary>By these it is told which of several columns of time is the clock.</summary>
    private const int RowsTried = 100;

    public TrackHeading? this[TrackUse use] => Headings.FirstOrDefault(heading => heading.Use == use);

    public static Outcome<TrackColumns> Read(Stream content, IReadOnlyList<TrackChoice>? chosen)
    {
        if (!SheetReader.ReadAll(content).Try(out var tables, out var why))
            return why;
        var heads = tables.SelectMany(table => table.Rows.Take(MostLinesAbove).Select((row, line) => (Table: table, Line: line, Row: row))).ToList();
        // Where no heading names the place, the widest row without numbers is shown, for a person to say what is what.
        var head = heads.Find(each => NamesPlace(each.Row)) is { Row: not null } named ? named : heads.MaxBy(each => Words(each.Row));
        var headings = head.Row.Cells.Select(HeadingOf).Where(heading => heading.Name.Length > 0).ToList();
        var rows = head.Table.Rows.Skip(head.Line + 1).Where(row => !row.IsEmpty).ToList();
        // A second row of headings holds the units.
        if (rows is [var units, ..] && !units.Cells.Any(cell => cell is [>= '0' and <= '9', ..]))
            (headings, rows) = (headings.ConvertAll(one => one.Unit.Length > 0 ? one : one with { Unit = UnitOf(units, one) }), rows[1..]);
        var uses = Proposed(headings, rows);
        foreach (var choice in chosen ?? [])
            if (choice is null || !Enum.IsDefined(choice.Use) || !headings.Exists(heading => heading.At == choice.At))
                return Refusal.Of("survey-headings", "指定的列不在文件里，请重新选择文件。");
            else
                uses[choice.At] = choice.Use;
        return new TrackColumns(
            headings.ConvertAll(heading => heading with { Use = uses.GetValueOrDefault(heading.At) }),
            rows,
            [.. tables.Where(table => !ReferenceEquals(table, head.Table)).Select(table => table.Name)]
        );

        static int Words(SheetRow row) => row.Cells.Any(cell => cell is [>= '0' and <= '9', ..]) ? 0 : row.Cells.Count(cell => cell.Length > 0);
    }

    private static bool NamesPlace(SheetRow row) =>
        row.Cells.Select(HeadingOf).ToList() is var headings
        && headings.Find(one => Longitude().IsMatch(one.Name)) is { } east
        && headings.Exists(one => one != east && Latitude().IsMatch(one.Name));

    private static Dictionary<int, TrackUse> Proposed(List<TrackHeading> headings, List<SheetRow> rows)
    {
        var uses = new Dictionary<int, TrackUse>();
        var day = headings.Find(heading => Day().IsMatch(heading.Name));
        // The log of a drone counts the time since its start beside the clock.
        var clock = headings
            .Where(heading => Clock().IsMatch(heading.Name))
            .MaxBy(heading => rows.Take(RowsTried).Count(row => TrackFile.Moment(row, day, heading) is not null));
        Take(clock ?? day, TrackUse.Time);
        Take(day, TrackUse.Day);
        Take(Named(Longitude()), TrackUse.Longitude);
        Take(Named(Latitude()), TrackUse.Latitude);
        Take(Named(WindFrom()), TrackUse.WindFrom);
        Take(Named(WindSpeed()), TrackUse.WindSpeed);
        var measured = headings
            .Where(heading => !uses.ContainsKey(heading.At) && !NoConcentration().IsMatch(heading.Name))
            // A mass spectrometer writes its sum behind a hundred species.
            .OrderByDescending(heading => heading.Name.Contains("VOC", StringComparison.OrdinalIgnoreCase))
            .Where(heading => rows.Select(row => row.Cell(heading.At)).Distinct().Any(cell => cell.Length > 0 && Typed.Reading(cell).Try(out _, out _)))
            .DistinctBy(heading => heading.Name);
        foreach (var factor in measured.Take(TrackRows.MostFactors).ToList())
            Take(factor, TrackUse.Factor);
        return uses;

        TrackHeading? Named(Regex name) => headings.Find(heading => !uses.ContainsKey(heading.At) && name.IsMatch(heading.Name));

        void Take(TrackHeading? heading, TrackUse use)
        {
            if (heading is not null)
                uses.TryAdd(heading.At, use);
        }
    }

    private static TrackHeading HeadingOf(string cell, int column) =>
        Typed.Narrow(cell) is var text && WithUnit().Match(text) is { Success: true } parts
            ? new(column, parts.Groups["name"].Value.Trim(), parts.Groups["unit"].Value.Trim(), TrackUse.Unread)
            : new(column, text, "", TrackUse.Unread);

    private static string UnitOf(SheetRow units, TrackHeading heading) => Typed.Filled(Typed.Narrow(units.Cell(heading.At)).Trim('(', ')', '[', ']'));

    [GeneratedRegex(@"^(?<name>.+?)([(\[](?<unit>[^()\[\]]*)[)\]]|[ _/](?<unit>pp[mbt]v?|[mnuμµ]g/(m[3³]|L)))$", RegexOptions.IgnoreCase)]
    private static partial Regex WithUnit();

    [GeneratedRegex(@"经度|^(gps[ _.]?)?(lon|lng|long|longitude)$", RegexOptions.IgnoreCase)]
    private static partial Regex Longitude();

    [GeneratedRegex(@"纬度|^(gps[ _.]?)?(lat|latitude)$", RegexOptions.IgnoreCase)]
    private static partial Regex Latitude();

    [GeneratedRegex("日期$|^date$", RegexOptions.IgnoreCase)]
    private static partial Regex Day();

    [GeneratedRegex("时间|时刻|time", RegexOptions.IgnoreCase)]
    private static partial Regex Clock();

    [GeneratedRegex("风向|^wd$|^wind[ _]?dir", RegexOptions.IgnoreCase)]
    private static partial Regex WindFrom();

    [GeneratedRegex("风速|^ws$|^wind[ _]?speed", RegexOptions.IgnoreCase)]
    private static partial Regex WindSpeed();

    [GeneratedRegex(
        "序号|编号|时间|经度|纬度|高度|海拔|[车航]速|速度|航向|方向|卫星|温|湿度|气压|电[量压]|水深|里程|状态|俯仰|横滚|^(no\\.?|id|index|seq|rh|gps.*)$"
            + "|time|(^|[ _])(alt|height|speed|heading|course|sat|temp|humi|press|batt|volt|depth|dist|status|hdop|serial|pitch|roll|yaw)",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex NoConcentration();
}
