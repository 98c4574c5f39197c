using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Recordings;

internal enum MismatchKind
{
    [Label("开始晚", Tone.Near)]
    LateStart,

    [Label("中断", Tone.Near)]
    Gap,

    [Label("结束早", Tone.Near)]
    EarlyEnd,

    [Label("不在检查时间内", Tone.Bad)]
    Outside,

    [Label("缺开始时间", Tone.Near)]
    NoStart,

    [Label("时间不一致", Tone.Near)]
    ClocksDiffer,

    [Label("逾期存储", Tone.Bad)]
    StoredLate,

    [Label("远离现场", Tone.Bad)]
    FarAway,
}

/// <summary>A disagreement between the recordings and the record.</summary>
/// <param name="Sentence">Chinese.</param>
/// <param name="From">The start of a period that no file covers.</param>
/// <param name="To">Its end.</param>
internal sealed record Mismatch(MismatchKind Kind, string Sentence, DateTimeOffset? From = null, DateTimeOffset? To = null);

/// <summary>All files of a visit together, compared with its record. Pure.</summary>
/// <param name="Percent">The share of the visit that some file covers, rounded down; null while the visit has no end, or no film or sound has a start.</param>
internal sealed record Coverage(int? Percent, IReadOnlyList<Mismatch> Mismatches)
{
    public static Coverage Of(Inspection record, IEnumerable<Recording> recordings, RecordingRule rule)
    {
        var files = recordings
            .Where(file => file.WithdrawnFor is null)
            .OrderBy(file => file.StartedAt)
            .ThenBy(file => file.Name, StringComparer.Ordinal)
            .ToList();
        var fileMismatches = files.SelectMany(file => CheckFile(record, file, rule));
        var timedFiles = files.FindAll(file => file is { StartedAt: not null, Milliseconds: > 0 });
        var filesInVisit = timedFiles.FindAll(file => OverlapsVisit(record, file));
        if (filesInVisit.Count == 0)
            return new(timedFiles.Count > 0 && record.EndedAt is not null ? 0 : null, [.. fileMismatches]);

        var (gaps, coveredUntil) = (new List<Mismatch>(), record.StartedAt);
        foreach (var (index, file) in filesInVisit.Index())
        {
            if (file.StartedAt > coveredUntil)
                gaps.Add(BuildGap(index == 0 ? MismatchKind.LateStart : MismatchKind.Gap, coveredUntil, file.StartedAt.Value));
            if (file.EndedAt > coveredUntil)
                coveredUntil = file.EndedAt.Value;
        }
        if (record.EndedAt > coveredUntil)
            gaps.Add(BuildGap(MismatchKind.EarlyEnd, coveredUntil, record.EndedAt.Value));

        var missedTicks = gaps.Sum(gap => (gap.To!.Value - gap.From!.Value).Ticks);
        int? percent = record.EndedAt - record.StartedAt is { Ticks: > 0 and var visitTicks }
            ? (int)(100 * (decimal)(visitTicks - missedTicks) / visitTicks)
            : null;
        return new(percent, [.. gaps.Where(gap => gap.To - gap.From > GetTolerance(gap.Kind, rule)), .. fileMismatches]);
    }

    private static IEnumerable<Mismatch> CheckFile(Inspection record, Recording file, RecordingRule rule)
    {
        if (file.StartedAt is not { } start)
            yield return new(MismatchKind.NoStart, $"{file.Name} 未记载开始时间，请补填。");
        else if (!OverlapsVisit(record, file))
            yield return new(MismatchKind.Outside, $"{file.Name} 摄于 {FormatTime(start)}，不在检查时间内；请核对文件和设备的时钟。");
        if (file is { NamedAt: { } timeInName, StartedAt: { } timeInFile } && !RecorderWords.IsSameMinute(timeInName, timeInFile))
            yield return new(MismatchKind.ClocksDiffer, $"{file.Name} 的文件名是 {FormatTime(timeInName)}，文件记载的是 {FormatTime(timeInFile)}。");
        if (file.AddedAt - record.EndedAt is { } waited && waited > TimeSpan.FromHours(rule.StoreWithinHours))
            yield return new(MismatchKind.StoredLate, $"{file.Name} 在检查结束 {FormatDuration(waited)}后才存储，时限是 {rule.StoreWithinHours} 小时。");
        if (
            file is { Longitude: { } east, Latitude: { } north }
            && record.Content is { Longitude: { } siteEast, Latitude: { } siteNorth }
            && new Coordinates(east, north).MetresTo(new(siteEast, siteNorth)) is var metres
            && metres > rule.FromSiteMetres
        )
            yield return new(
                MismatchKind.FarAway,
                string.Create(CultureInfo.InvariantCulture, $"{file.Name} 的拍摄位置距笔录的定位 {metres / 1000:0.0} 千米。")
            );
    }

    private static bool OverlapsVisit(Inspection record, Recording file) => file.EndedAt >= record.StartedAt && !(file.StartedAt > record.EndedAt);

    private static TimeSpan GetTolerance(MismatchKind gap, RecordingRule rule) =>
        TimeSpan.FromMinutes(
            gap switch
            {
                MismatchKind.LateStart => rule.LateStartMinutes,
                MismatchKind.EarlyEnd => rule.EarlyEndMinutes,
                _ => rule.LongestBreakMinutes,
            }
        );

    private static Mismatch BuildGap(MismatchKind kind, DateTimeOffset from, DateTimeOffset to) =>
        new(
            kind,
            kind switch
            {
                MismatchKind.LateStart => $"记录从 {FormatTime(to)} 开始，比笔录的开始时间晚 {FormatDuration(to - from)}。",
                MismatchKind.EarlyEnd => $"记录到 {FormatTime(from)} 为止，比笔录的结束时间早 {FormatDuration(to - from)}。",
                _ => $"记录自 {FormatTime(from)} 起中断 {FormatDuration(to - from)}。",
            },
            from,
            to
        );

    private static string FormatTime(DateTimeOffset at) => BeijingTime.ClockOf(at).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);

    private static string FormatDuration(TimeSpan span) =>
        Math.DivRem((long)Math.Round(span.TotalMinutes), 60) switch
        {
            (0, var minutes) => $"{minutes} 分钟",
            (var hours, 0) => $"{hours} 小时",
            var (hours, minutes) => $"{hours} 小时 {minutes} 分钟",
        };
}
