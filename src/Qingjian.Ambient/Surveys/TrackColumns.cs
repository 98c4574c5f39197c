namespace Qingjian.Ambient.Surveys;

/// <summary>How a column of an instrument's file is interpreted.</summary>
internal enum TrackUse
{
    [Label("不读")]
    Unread,

    [Label("浓度")]
    Factor,

    [Label("时间")]
    Time,

    [Label("日期")]
    Day,

    [Label("经度")]
    Longitude,

    [Label("纬度")]
    Latitude,

    [Label("风向")]
    WindFrom,

    [Label("风速")]
    WindSpeed,
}

/// <summary>A person's choice of how to interpret one column.</summary>
/// <param name="At">Column of the file, from 0.</param>
internal sealed record TrackChoice(int At, TrackUse Use);

/// <summary>A column of the file.</summary>
/// <param name="At">From 0.</param>
internal sealed record TrackHeading(int At, string Name, string Unit, TrackUse Use);

/// <summary>The table that an instrument saved, and the use of each column. Time, place and wind are recognised by their headings, and a factor by a heading
/// that names a pollutant or has a concentration unit, unless a person chooses otherwise. It has no side effects.</summary>
/// <param name="Rows">The rows below the headings.</param>
/// <param name="OtherSheets">Sheets that are not read.</param>
internal sealed partial record TrackColumns(IReadOnlyList<TrackHeading> Headings, List<SheetRow> Rows, IReadOnlyList<string> OtherSheets)
{
    /// <summary>Instruments write their settings above the headings.</summary>
    private const int MaxLinesAbove = 50;

    /// <summary>The number of rows examined to decide which of several time columns holds the clock time.</summary>
    private const int RowsTried = 100;

    public TrackHeading? this[TrackUse use] => Headings.FirstOrDefault(heading => heading.Use == use);

    public static Outcome<TrackColumns> Read(Stream content, IReadOnlyList<TrackChoice>? choices)
    {
        if (!SheetReader.ReadAll(content).Try(out var tables, out var why))
            return why;
        var headerCandidates = tables.SelectMany(table => table.Rows.Take(MaxLinesAbove).Select((row, line) => (Table: table, Line: line, Row: row))).ToList();
        // If no row has coordinate headings, the widest row without numbers is used, so that a person can assign the columns.
        var head = headerCandidates.Find(each => HasCoordinateHeadings(each.Row)) is { Row: not null } named
            ? named
            : headerCandidates.MaxBy(each => CountWords(each.Row));
        var headings = head.Row.Cells.Select(ParseHeading).Where(heading => heading.Name.Length > 0).ToList();
        var rows = head.Table.Rows.Skip(head.Line + 1).Where(row => !row.IsEmpty).ToList();
        // A second row of headings holds the units.
        if (rows is [var units, ..] && !units.Cells.Any(cell => cell is [>= '0' and <= '9', ..]))
            (headings, rows) = (headings.ConvertAll(one => one.Unit.Length > 0 ? one : one with { Unit = UnitOf(units, one) }), rows[1..]);
        var uses = ProposeUses(headings, rows);
        foreach (var choice in choices ?? [])
            if (choice is null || !Enum.IsDefined(choice.Use) || !headings.Exists(heading => heading.At == choice.At))
                return Refusal.Of("survey-headings", "指定的列不在文件中，请重新选择文件。");
            else
                uses[choice.At] = choice.Use;
        return new TrackColumns(
            headings.ConvertAll(heading => heading with { Use = uses.GetValueOrDefault(heading.At) }),
            rows,
            [.. tables.Where(table => !ReferenceEquals(table, head.Table)).Select(table => table.Name)]
        );

        static int CountWords(SheetRow row) => row.Cells.Any(cell => cell is [>= '0' and <= '9', ..]) ? 0 : row.Cells.Count(cell => cell.Length > 0);
    }

    private static bool HasCoordinateHeadings(SheetRow row) =>
        row.Cells.Select(ParseHeading).ToList() is var headings
        && headings.Find(one => LongitudePattern().IsMatch(one.Name)) is { } east
        && headings.Exists(one => one != east && LatitudePattern().IsMatch(one.Name));

    private static Dictionary<int, TrackUse> ProposeUses(List<TrackHeading> headings, List<SheetRow> rows)
    {
        var uses = new Dictionary<int, TrackUse>();
        var day = headings.Find(heading => DayPattern().IsMatch(heading.Name));
        // A drone's log has a column for the time since its start as well as the clock time.
        var clock = headings
            .Where(heading => TimePattern().IsMatch(heading.Name))
            .MaxBy(heading => rows.Take(RowsTried).Count(row => TrackFile.ReadMoment(row, day, heading) is not null));
        AssignUse(clock ?? day, TrackUse.Time);
        AssignUse(day, TrackUse.Day);
        AssignUse(FindUnassigned(LongitudePattern()), TrackUse.Longitude);
        AssignUse(FindUnassigned(LatitudePattern()), TrackUse.Latitude);
        AssignUse(FindUnassigned(WindFromPattern()), TrackUse.WindFrom);
        AssignUse(FindUnassigned(WindSpeedPattern()), TrackUse.WindSpeed);
        var pollutantColumns = headings
            .Where(heading => !uses.ContainsKey(heading.At) && IsPollutant(heading))
            // A mass spectrometer writes its total after a hundred species, so VOC columns are taken first.
            .OrderByDescending(heading => heading.Name.Contains("VOC", StringComparison.OrdinalIgnoreCase))
            .Where(heading =>
                rows.Select(row => row.Cell(heading.At)).Distinct().Any(cell => cell.Length > 0 && UserInput.ReadMeasuredValue(cell).Try(out _, out _))
            )
            .DistinctBy(heading => heading.Name);
        foreach (var factor in pollutantColumns.Take(TrackRows.MaxFactors).ToList())
            AssignUse(factor, TrackUse.Factor);
        return uses;

        TrackHeading? FindUnassigned(Regex name) => headings.Find(heading => !uses.ContainsKey(heading.At) && name.IsMatch(heading.Name));

        void AssignUse(TrackHeading? heading, TrackUse use)
        {
            if (heading is not null)
                uses.TryAdd(heading.At, use);
        }
    }

    // A first column named NO is the row number, not nitric oxide.
    private static bool IsPollutant(TrackHeading heading) =>
        ConcentrationUnitPattern().IsMatch(heading.Unit)
        || (PollutantPattern().IsMatch(heading.Name) && !InstrumentStatePattern().IsMatch(heading.Name) && heading is not { At: 0, Name: "NO" });

    private static TrackHeading ParseHeading(string cell, int column) =>
        UserInput.ToHalfWidth(cell) is var text && NameAndUnitPattern().Match(text) is { Success: true } parts
            ? new(column, parts.Groups["name"].Value.Trim(), parts.Groups["unit"].Value.Trim(), TrackUse.Unread)
            : new(column, text, "", TrackUse.Unread);

    private static string UnitOf(SheetRow units, TrackHeading heading) =>
        UserInput.TextOrEmpty(UserInput.ToHalfWidth(units.Cell(heading.At)).Trim('(', ')', '[', ']'));

    [GeneratedRegex(@"^(?<name>.+?)([(\[](?<unit>[^()\[\]]*)[)\]]|[ _/](?<unit>pp[mbt]v?|[mnuμµ]g/(m[3³]|L)))$", RegexOptions.IgnoreCase)]
    private static partial Regex NameAndUnitPattern();

    [GeneratedRegex(@"经度|^(gps[ _.]?)?(lon|lng|long|longitude)$", RegexOptions.IgnoreCase)]
    private static partial Regex LongitudePattern();

    [GeneratedRegex(@"纬度|^(gps[ _.]?)?(lat|latitude)$", RegexOptions.IgnoreCase)]
    private static partial Regex LatitudePattern();

    [GeneratedRegex("日期$|^date$", RegexOptions.IgnoreCase)]
    private static partial Regex DayPattern();

    [GeneratedRegex("时间|时刻|time", RegexOptions.IgnoreCase)]
    private static partial Regex TimePattern();

    [GeneratedRegex("风向|^wd$|^wind[ _]?dir", RegexOptions.IgnoreCase)]
    private static partial Regex WindFromPattern();

    [GeneratedRegex("风速|^ws$|^wind[ _]?speed", RegexOptions.IgnoreCase)]
    private static partial Regex WindSpeedPattern();

    [GeneratedRegex(@"^(pp[mbt][vc]?(·?m)?|[mnuμµ](g|mol) ?/ ?(N?m[3³]|L|mol)|[毫微]克/(立方米|升)|NTU|[mnuμµ](Sv|Gy)/h|dB.*)$", RegexOptions.IgnoreCase)]
    private static partial Regex ConcentrationUnitPattern();

    [GeneratedRegex(
        "浓度|[苯烷烯炔醇醛酮酯醚酚胺氨氮硫氯氟磷碳烃氰腈汞铅砷铬镉萘酸臭尘]|有机物|颗粒|浊度|溶解氧|需氧量|电导率|叶绿素|藻|石油|悬浮物|噪声|声级|剂量率"
            + @"|(?i:VOC|conc|benz|tolu|xylen|styren|(meth|eth|prop|but|pent|hex)(an|en|yl)|aceton|aldehyde|isopren"
            + "|ammonia|ozone|sul(f|ph)|chlor|dust|turbid|m/z"
            + @"|(?<![a-z])(PM[ _]?[0-9]|(TSP|NMHC|THC|PID|FID|[CBT]O[DC]|NOx|[SNC]O[2₂]|CO|O[3₃]|CH[4₄]|NH[3₃]|H[2₂]S|HCl|HCHO|BTEX|pH|Leq)(?![a-z])))"
            + @"|^(NO|DO|TP|TN|OU|BC|HF|C[0-9]*H[0-9]+\w*)$"
    )]
    private static partial Regex PollutantPattern();

    [GeneratedRegex("状态|标[记志识]|温度|流量|电[压流]|量程|报警|时间|status|flag|temp|volt|flow|range|alarm|time", RegexOptions.IgnoreCase)]
    private static partial Regex InstrumentStatePattern();
}
