using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Health;

/// <summary>The beats of all programs over the last hours, in as many steps as a chart can show.</summary>
internal static class ReadCurves
{
    private const int UsualHours = 3,
        MaxSteps = 336;

    internal sealed record View(DateTimeOffset From, DateTimeOffset Until, int StepMinutes, IReadOnlyList<Curve> Programs);

    /// <param name="Points">Oldest first; none for a step in which it did not run.</param>
    internal sealed record Curve(string Id, string Name, IReadOnlyList<Point> Points);

    /// <summary>Packets and processor are means of a step; the others are its worst minute, so that no peak is smoothed away.</summary>
    internal sealed record Point(
        DateTimeOffset At,
        double? Packets,
        long? AnswerMillis,
        long? Backlog,
        long FreeBytes,
        long MemoryBytes,
        double Cpu,
        double StoreMillis
    );

    /// <param name="hours">How far back, from 1 to 168.</param>
    public static async Task<Ok<View>> Handle(int? hours, PlatformDb db, CancellationToken ct)
    {
        var (now, span) = (db.Now, TimeSpan.FromHours(Math.Clamp(hours ?? UsualHours, 1, (int)Beat.Retention.TotalHours)));
        var minutes = (int)Math.Ceiling(span.TotalMinutes / MaxSteps);
        var (since, step) = ((now - span).ToUnixTimeMilliseconds(), minutes * 60_000L);
        List<Curve> curves = [];
        foreach (var program in await ProcessHealth.LoadReports(db, ct))
        {
            var points = await db.Set<Beat>()
                .Where(beat => beat.Program == program.Id && beat.At >= since)
                .GroupBy(beat => beat.At / step)
                .OrderBy(stepBeats => stepBeats.Key)
                .Select(stepBeats => new Point(
                    DateTimeOffset.FromUnixTimeMilliseconds(stepBeats.Max(beat => beat.At)),
                    stepBeats.Average(beat => (double?)beat.Packets),
                    stepBeats.Max(beat => beat.AnswerMillis),
                    stepBeats.Max(beat => beat.Backlog),
                    stepBeats.Min(beat => beat.FreeBytes),
                    stepBeats.Max(beat => beat.MemoryBytes),
                    stepBeats.Average(beat => (double)beat.Cpu),
                    stepBeats.Max(beat => beat.StoreMillis)
                ))
                .ToListAsync(ct);
            curves.Add(new(program.Id, program.Machine, points));
        }
        return TypedResults.Ok(new View(now - span, now, minutes, curves));
    }
}
