using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Corrections;

/// <summary>Moves the days of clocks, running or ended, and says of each what became of it.</summary>
/// <param name="db">Holds the clocks.</param>
/// <param name="book">Counts them.</param>
/// <param name="follows">Is told the name of a clock and its change.</param>
internal sealed partial class Redating(MattersDb db, Rulebook book, Action<string, string> follows)
{
    [GeneratedRegex("（逾期[0-9]+(?:日|小时)）$")]
    private static partial Regex Lateness { get; }

    /// <summary>It runs from another Beijing day.</summary>
    public Refusal? Start(DeadlineInstance clock, DateOnly from)
    {
        db.Entry(clock).Property(each => each.StartOn).CurrentValue = from;
        return Recount(clock);
    }

    /// <summary>A limit in hours runs from another instant.</summary>
    public Refusal? Start(DeadlineInstance clock, DateTimeOffset at)
    {
        db.Entry(clock).Property(each => each.StartAt).CurrentValue = at.ToUniversalTime();
        return Start(clock, BeijingTime.DayOf(at));
    }

    /// <summary>Works its last day out again, and whether it was done late.</summary>
    public Refusal? Recount(DeadlineInstance clock)
    {
        var was = clock.Shown;
        if (Clocks.Recount(clock, book, db.Today, "更正登记的日期") is { } why)
            return why;
        // A closing takes no time from the party.
        if (clock is { DoneOn: { } closed, Result: "已结案" } && clock.Outlasts(closed))
            (clock.DoneOn, clock.Result) = (null, null);
        if (clock is { DoneOn: { } done, DueAt: null })
            Finish(clock, done, db.Now);
        if (clock.Shown != was)
            follows(clock.Name, $"期限由{was}改为{clock.Shown}");
        return null;
    }

    /// <summary>It ended on another Beijing day.</summary>
    public void End(DeadlineInstance clock, DateOnly on)
    {
        if (clock.DoneOn == on)
            return;
        Finish(clock, on, db.Now);
        follows(clock.Name, $"{BeijingTime.InChinese(on)}{clock.Result}");
    }

    /// <summary>Says anew whether it was late. The instant counts for a limit in hours.</summary>
    public static void Finish(DeadlineInstance clock, DateOnly on, DateTimeOffset at)
    {
        clock.End(on, Lateness.Replace(clock.Result ?? "", ""), at);
        // The police may let this time pass, but not send a case back after it.
        if (clock is { Key: "detention_return", Result: "已退回", DueOn: { } last } && on > last)
            clock.Result = $"已退回（逾期{on.DayNumber - last.DayNumber}日）";
    }

    /// <summary>Where the days that are not counted for a reason began or ended on a Beijing day, they do so on another.</summary>
    public Refusal? Pauses(DeadlineInstance clock, string reasonCode, DateOnly was, DateOnly now, bool begins = false)
    {
        var moved = clock.Pauses.ConvertAll(pause =>
            pause.ReasonCode != reasonCode ? pause
            : begins ? (pause.From == was ? pause with { From = pause.Until < now ? pause.Until!.Value : now } : pause)
            : pause.Until == was ? pause with { Until = now > pause.From ? now : pause.From }
            : pause
        );
        if (moved.SequenceEqual(clock.Pauses))
            return null;
        clock.Pauses = moved;
        return Recount(clock);
    }
}
