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
        var own = files.SelectMany(file => OfFile(record, file, rule));
        var timed = files.FindAll(file => file is { StartedAt: not null, Milliseconds: > 0 });
        var during = timed.FindAll(file => Touches(record, file));
        if (during.Count == 0)
            return new(timed.Count > 0 && record.EndedAt is not null ? 0 : null, [.. own]);

        var (holes, reached) = (new List<Mismatch>(), record.StartedAt);
        foreach (var (index, file) in during.Index())
        {
            if (file.StartedAt > reached)
                holes.Add(Hole(index == 0 ? MismatchKind.LateStart : MismatchKind.Gap, reached, file.StartedAt.Value));
            if (file.EndedAt > reached)
                reached = file.EndedAt.Value;
        }
        if (record.EndedAt > reached)
            holes.Add(Hole(MismatchKind.EarlyEnd, reached, record.EndedAt.Value));

        var missed = holes.Sum(hole => (hole.To!.Value - hole.From!.Value).Ticks);
        int? percent = record.EndedAt - record.StartedAt is { Ticks: > 0 and var all } ? (int)(100 * (decimal)(all - missed) / all) : null;
        return new(percent, [.. holes.Where(hole => hole.To - hole.From > Allowed(hole.Kind, rule)), .. own]);
    }

    private static IEnumerable<Mismatch> OfFile(Inspection record, Recording file, RecordingRule rule)
    {
        if (file.StartedAt is not { } start)
            yield return new(MismatchKind.NoStart, $"{file.Name} 没有记载开始时间，请补填。");
        else if (!Touches(record, file))
            yield return new(MismatchKind.Outside, $"{file.Name} 摄于 {Clock(start)}，不在检查时间内；请核对文件和设备的时钟。");
        if (file is { NamedAt: { } named, StartedAt: { } within } && !RecorderWords.Agree(named, within))
            yield return new(MismatchKind.ClocksDiffer, $"{file.Name} 的文件名是 {Clock(named)}，文件记载的是 {Clock(within)}。");
        if (file.AddedAt - record.EndedAt is { } waited && waited > TimeSpan.FromHours(rule.StoreWithinHours))
            yield return new(MismatchKind.StoredLate, $"{file.Name} 在检查结束 {Span(waited)}后才存储，时限是 {rule.StoreWithinHours} 小时。");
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

    private static bool Touches(Inspection record, Recording file) => file.EndedAt >= record.StartedAt && !(file.StartedAt > record.EndedAt);

    private static TimeSpan Allowed(MismatchKind hole, RecordingRule rule) =>
        TimeSpan.FromMinutes(
            hole switch
            {
                MismatchKind.LateStart => rule.LateStartMinutes,
                MismatchKind.EarlyEnd => rule.EarlyEndMinutes,
                _ => rule.LongestBreakMinutes,
            }
        );

    private static Mismatch Hole(MismatchKind kind, DateTimeOffset from, DateTimeOffset to) =>
        new(
            kind,
            kind switch
            {
                MismatchKind.LateStart => $"记录从 {Clock(to)} 开始，比笔录的开始时间晚 {Span(to - from)}。",
                MismatchKind.EarlyEnd => $"记录到 {Clock(from)} 为止，比笔录的结束时间早 {Span(to - from)}。",
                _ => $"记录自 {Clock(from)} 起中断 {Span(to - from)}。",
            },
            from,
            to
        );

    private static string Clock(DateTimeOffset at) => BeijingTime.ClockOf(at).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);

    private static string Span(TimeSpan span) =>
        Math.DivRem((long)Math.Round(span.TotalMinutes), 60) switch
        {
            (0, var minutes) => $"{minutes} 分钟",
            (var hours, 0) => $"{hours} 小时",
            var (hours, minutes) => $"{hours} 小时 {minutes} 分钟",
        };
}
