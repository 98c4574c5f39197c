namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>Finds anomalies in the time and place of a note. The note is marked but never dropped, because a browser cannot detect a false position, while a
/// reader can.</summary>
internal static class Oddities
{
    /// <param name="previousNote">The last note before it that had a place.</param>
    /// <param name="site">Where the source lies; null when that is not known.</param>
    public static IEnumerable<string> ListMarks(FieldNote note, DateTimeOffset receivedAt, FieldNote? previousNote, Coordinates? site, FieldRules rules)
    {
        var tolerance = TimeSpan.FromSeconds(rules.ClockSeconds);
        if (note.Clock.Offset is not { } offset)
            yield return "手机的时钟在上次联网后被调过";
        else if (Math.Abs((double)offset) > tolerance.TotalMilliseconds)
            yield return $"手机的时钟{(offset > 0 ? "慢" : "快")} {Math.Abs((double)offset) / 60_000:0} 分钟，已按服务器校正";
        if (note.At - receivedAt > tolerance)
            yield return "记录的时间晚于服务器收到的时间";
        // Only photos are checked, because a film is recorded for minutes before it is stored.
        if (note.Exhibit is { Medium: ExhibitMedium.Photo } photo && note.Clock.Device - photo.MadeAt > tolerance * 10)
            yield return $"文件是 {BeijingTime.ClockOf(photo.MadeAt):yyyy-MM-dd HH:mm} 生成的，不是当场拍摄";
        if (note.Exhibit is { Whole: false })
            yield return "保存中断，仅有前一部分";
        if (note.Fix is not { } fix)
        {
            yield return "无定位";
            yield break;
        }
        var here = new Coordinates(fix.Longitude, fix.Latitude);
        if (fix.Accuracy > rules.AccuracyMetres)
            yield return $"定位误差 {fix.Accuracy:0} 米";
        if (site?.MetresTo(here) is { } distance && distance - fix.Accuracy > rules.SiteMetres)
            yield return $"距检查对象 {distance / 1000:0.#} 公里";
        if (
            previousNote?.Fix is { } last
            && here.MetresTo(new(last.Longitude, last.Latitude)) - fix.Accuracy - last.Accuracy
                > rules.SpeedKmh / 3.6 * (note.At - previousNote.At).Duration().TotalSeconds
        )
            yield return $"位置跳变，快于每小时 {rules.SpeedKmh} 公里";
    }
}
