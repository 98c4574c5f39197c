namespace Qingjian.Ambient.Surveys;

/// <summary>Reads the points from the table that an instrument saved. Anything that is skipped or adjusted is counted and reported in the notes. It has no side
/// effects.</summary>
internal static partial class TrackFile
{
    private const int MaxNamesShown = 8;

    /// <param name="choices">Overrides for how columns are interpreted.</param>
    public static Outcome<TrackRows> Read(Stream content, IReadOnlyList<TrackChoice>? choices = null) =>
        TrackColumns.Read(content, choices).Try(out var table, out var why) ? Read(table) : why;

    public static Outcome<TrackRows> Read(TrackColumns table)
    {
        var singleUseColumns = table.Headings.Where(heading => heading.Use is not (TrackUse.Unread or TrackUse.Factor));
        if (singleUseColumns.GroupBy(heading => heading.Use).FirstOrDefault(same => same.Count() > 1) is { } duplicates)
            return Refusal.Of("survey-headings", $"{FormatNames(duplicates.Select(one => one.Name))}均被选为{duplicates.Key.InChinese()}，请仅保留一列。");
        if ((table[TrackUse.Longitude], table[TrackUse.Latitude]) is not ({ } east, { } north))
            return Refusal.Of("survey-headings", "文件中未找到“经度”和“纬度”两列，请核对表头，或指定对应的两列。");
        var (day, direction, speed) = (table[TrackUse.Day], table[TrackUse.WindFrom], table[TrackUse.WindSpeed]);
        if ((table[TrackUse.Time] ?? day) is not { } time)
            return Refusal.Of("survey-headings", "文件中未找到“时间”一列，请核对表头，或指定对应的列。");
        var factors = table
            .Headings.Where(heading => heading.Use == TrackUse.Factor)
            .OrderByDescending(heading => heading.Name.Contains("VOC", StringComparison.OrdinalIgnoreCase))
            .ToList();
        if (factors.Count == 0)
            return Refusal.Of("survey-values", "文件中没有浓度的列，请核对：每个因子一列，表头如“TVOC（ppb）”。");
        if (factors.Count > TrackRows.MaxFactors)
            return Refusal.Of("survey-factors", $"一次最多读入{TrackRows.MaxFactors}个因子，已选{factors.Count}个，请将不需要的列设为不读取。");
        var timed = table.Rows.Select(row => (Row: row, At: ReadMoment(row, day, time))).Where(each => each.At is not null).ToList();
        if (timed.Count == 0)
            return Refusal.Of("survey-time", $"“{time.Name}”一列无法识别日期和时刻，请按2026-01-31 10:00:05的格式填写。");

        var (rows, notes) = (timed.ConvertAll(each => each.Row), new List<string>());
        if (rows.Count < table.Rows.Count)
            notes.Add($"有{table.Rows.Count - rows.Count}行的时间无法识别，未计入。");
        var measured = factors.ConvertAll(factor => ReadColumn(factor, rows, notes));
        if (measured.Sum(column => column.Undetected) is > 0 and var undetected)
            notes.Add($"有{undetected}个值低于检出限，按0计。");
        var speeds = speed is null ? null : ReadColumn(speed, rows, notes).Values;
        var winds = rows.ConvertAll(row => direction is null ? null : ReadNumber(row, direction) ?? Compass.ToDegrees(row.Cell(direction.At)));
        if (direction is not null)
            NoteUnreadable(direction, [.. rows.Where((row, at) => winds[at] is null && row.Cell(direction.At) is not ("静风" or "C"))], notes);
        if (table.Headings.Where(heading => heading.Use == TrackUse.Unread).ToList() is { Count: > 0 } unread)
            notes.Add($"未读取的列：{FormatNames(unread.Select(heading => heading.Name))}。");
        if (table.OtherSheets.Count > 0)
            notes.Add($"未读取的工作表：{FormatNames(table.OtherSheets)}。");
        return new TrackRows(
            measured.ConvertAll(column => column.Factor),
            [
                .. timed.Select(
                    (each, at) =>
                        new StableSurveyPoint(
                            IsUtcClockTime(each.Row, time) ? each.At!.Value + BeijingTime.Offset : each.At!.Value,
                            ReadDegrees(each.Row, east),
                            ReadDegrees(each.Row, north),
                            measured.ConvertAll(column => column.Values[at]),
                            winds[at],
                            speeds?[at]
                        )
                ),
            ],
            notes
        )
        {
            RangeEnds = measured.SelectMany(column => column.RangeEnds, (column, end) => (column.Factor.Name, end)).ToHashSet(),
        };
    }

    /// <summary>The first characters of a cell, for quoting in a message.</summary>
    public static string Excerpt(string cell) => string.Concat(UserInput.Line(cell).EnumerateRunes().Take(24));

    private static (StableSurveyFactor Factor, double?[] Values, int Undetected, HashSet<double> RangeEnds) ReadColumn(
        TrackHeading heading,
        List<SheetRow> rows,
        List<string> notes
    )
    {
        var (unit, values, undetected) = (heading.Unit, new double?[rows.Count], 0);
        var (aboveRangeRows, unread) = (new List<int>(), new List<SheetRow>());
        foreach (var (at, row) in rows.Index().Where(row => UserInput.TextOrEmpty(row.Item.Cell(heading.At)).Length > 0))
            if (!UserInput.ReadMeasuredValue(row.Cell(heading.At)).Try(out var read, out _) || FindUnitRatio(read.Unit) is not { } times)
                unread.Add(row);
            // If undetected values were left out, clean air would be missing from the background, and the plume would be mistaken for the background.
            else if (read.Bound == Bound.Below)
                (values[at], undetected) = (0, undetected + 1);
            else
            {
                values[at] = (double?)read.Value * times;
                if (read.Bound == Bound.Above)
                    aboveRangeRows.Add(at);
            }
        // An over-range mark without a number counts as at least the highest value that the instrument did report.
        var highest = values.Max();
        aboveRangeRows.ForEach(at => values[at] ??= highest);
        var rangeEnds = aboveRangeRows.Select(at => values[at]).OfType<double>().ToHashSet();
        if (rangeEnds.Count > 0)
            notes.Add(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{heading.Name}有{aboveRangeRows.Count}个值超出量程，按至少{rangeEnds.Min():0.######}{unit}计，实际值更高。"
                )
            );
        else
            unread.AddRange(aboveRangeRows.Select(at => rows[at]));
        NoteUnreadable(heading, unread, notes);
        return (new(heading.Name, unit), values, undetected, rangeEnds);

        // If the heading has no unit, the first unit found in a cell becomes the column's unit.
        double? FindUnitRatio(string typed)
        {
            if (unit.Length == 0)
                unit = typed;
            return typed.Length == 0 || typed.Equals(unit, StringComparison.OrdinalIgnoreCase)
                ? 1
                : (double?)Amounts.Ratio(UnitText.Normalise(typed), UnitText.Normalise(unit));
        }
    }

    private static void NoteUnreadable(TrackHeading heading, List<SheetRow> rows, List<string> notes)
    {
        if (rows.FindAll(row => UserInput.TextOrEmpty(row.Cell(heading.At)).Length > 0) is [var first, ..] filled)
            notes.Add($"{heading.Name}有{filled.Count}个值无法识别，如第{first.Number}行的“{Excerpt(first.Cell(heading.At))}”，按未测计。");
    }

    private static string FormatNames(IEnumerable<string> names) =>
        names.ToList() is var all && all.Count > MaxNamesShown
            ? $"{string.Join('、', all.Take(MaxNamesShown).Select(Excerpt))}等{all.Count}个"
            : string.Join('、', all.Select(Excerpt));

    private static double? ReadNumber(SheetRow row, TrackHeading heading) =>
        row.Cell(heading.At) is { Length: > 0 } text && UserInput.ReadNumber(text.TrimEnd('°')).Try(out var number, out _) ? (double)number : null;

    // Unix times and those that name their offset are instants already.
    private static bool IsUtcClockTime(SheetRow row, TrackHeading time) =>
        UtcPattern().IsMatch($"{time.Name} {time.Unit}") && !OffsetPattern().IsMatch(row.Cell(time.At)) && ReadNumber(row, time) is not (> 1e9 and < 2e12);

    private static double ReadDegrees(SheetRow row, TrackHeading heading) =>
        ReadNumber(row, heading) ?? (UserInput.ReadDegrees(row.Cell(heading.At)).Try(out var degrees, out _) ? degrees : 0);

    public static DateTimeOffset? ReadMoment(SheetRow row, TrackHeading? day, TrackHeading time) =>
        ParseMoment(row.Cell(time.At)) ?? (day is null ? null : ParseMoment($"{row.Cell(day.At)} {row.Cell(time.At)}"));

    // Lists made by people stop at minutes, but an instrument also records seconds.
    private static DateTimeOffset? ParseMoment(string text) =>
        DateTime.TryParseExact(text, "yyyyMMddHHmmss", CultureInfo.InvariantCulture, DateTimeStyles.None, out var compact) && compact.Year > 1900
            ? BeijingTime.InstantOf(compact)
        : double.TryParse(text, CultureInfo.InvariantCulture, out var count)
            ? count switch
            {
                > 36_526 and < 80_000 => BeijingTime.InstantOf(new DateTime(1899, 12, 30).AddSeconds(Math.Round(count * 86_400))),
                > 1e9 and < 2e9 => DateTimeOffset.FromUnixTimeSeconds((long)count),
                > 1e12 and < 2e12 => DateTimeOffset.FromUnixTimeMilliseconds((long)count),
                _ => null,
            }
        : UserInput.HasTimeOfDay(text) && UserInput.ReadMoment(text).Try(out var clock, out _) && clock.Year > 1900 ? BeijingTime.InstantOf(clock)
        : null;

    [GeneratedRegex(@"(utc|gmt)(?!\s*\+\s*0?8)", RegexOptions.IgnoreCase)]
    private static partial Regex UtcPattern();

    [GeneratedRegex(@":\d{2}(\.\d+)?(Z|[+-]\d{2}:?\d{2})$")]
    private static partial Regex OffsetPattern();
}
