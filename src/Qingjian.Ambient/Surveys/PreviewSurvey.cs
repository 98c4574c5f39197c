namespace Qingjian.Ambient.Surveys;

/// <summary>Shows how each column of an instrument's file is interpreted, and the resulting track. Nothing is stored.</summary>
internal static class PreviewSurvey
{
    private const int MaxPointsShown = 2000;

    /// <param name="FileId">As uploaded.</param>
    /// <param name="Columns">Overrides for how columns are interpreted.</param>
    internal sealed record Request(string FileId, Datum Datum, IReadOnlyList<TrackChoice>? Columns = null);

    /// <param name="At">Column of the file, from 0.</param>
    /// <param name="Samples">Its first values.</param>
    internal sealed record Column(int At, string Name, string Unit, TrackUse Use, IReadOnlyList<string> Samples);

    /// <param name="Line">Longitude and latitude, CGCS2000; thinned where the track is long.</param>
    internal sealed record TrackPreview(
        DateTimeOffset FromAt,
        DateTimeOffset UntilAt,
        int Points,
        int Metres,
        IReadOnlyList<double[]> Line,
        IReadOnlyList<string> Notes
    );

    /// <param name="Region">The division whose borders are shown under the track.</param>
    /// <param name="Fault">Why these columns make no track; null where they do.</param>
    internal sealed record View(string Region, IReadOnlyList<Column> Columns, TrackPreview? Track, string? Fault);

    public static async Task<Outcome<View>> Handle(Request request, AmbientDb db, FileStore files, CancellationToken ct)
    {
        if (await files.Find([request.FileId], ct) is not [var file])
            return Refusal.Of("survey-file", "未找到该文件，请重新上传。");
        await using var content = files.Open(file);
        if (!TrackColumns.Read(content, request.Columns).Try(out var table, out var why))
            return why;
        List<Column> columns = [.. table.Headings.Select(one => new Column(one.At, one.Name, one.Unit, one.Use, ListSamples(table, one)))];
        var region = db.Caller.Division.PadRight(6, '0');
        if (!TrackFile.Read(table).Try(out var rawRows, out why) || !rawRows.CleanTrack(request.Datum, db.Now).Try(out var track, out why))
            return new View(region, columns, Track: null, why.Message);
        var shownRows = track.Rows.Chunk((track.Rows.Count / MaxPointsShown) + 1).Select(few => few[0]).Append(track.Rows[^1]);
        var preview = new TrackPreview(track.Rows[0].At, track.Rows[^1].At, track.Rows.Count, track.Metres, ToLine(shownRows), track.Notes);
        return new View(region, columns, preview, Fault: null);
    }

    private static List<string> ListSamples(TrackColumns table, TrackHeading heading) =>
        [.. table.Rows.Take(200).Select(row => row.Cell(heading.At)).Where(cell => cell.Length > 0).Distinct().Take(2).Select(TrackFile.Excerpt)];

    private static List<double[]> ToLine(IEnumerable<StableSurveyPoint> rows) => [.. rows.Select(row => new[] { row.Longitude, row.Latitude })];
}
