using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Corrections;

/// <summary>Moves the dates of clocks, running or ended, and reports the effect on each.</summary>
/// <param name="db">Holds the clocks.</param>
/// <param name="book">Calculates their deadlines.</param>
/// <param name="reportChange">Receives the name of a clock and a description of its change.</param>
internal sealed partial class Redating(MattersDb db, Rulebook book, Action<string, string> reportChange)
{
    [GeneratedRegex("（逾期[0-9]+(?:日|小时)）$")]
    private static partial Regex LatenessSuffix { get; }

    /// <summary>Moves the clock's start to another Beijing day.</summary>
    public Refusal? MoveStart(DeadlineInstance clock, DateOnly from)
    {
        db.Entry(clock).Property(each => each.StartOn).CurrentValue = from;
        return Recount(clock);
    }

    /// <summary>Moves the start of a limit in hours to another instant.</summary>
    public Refusal? MoveStart(DeadlineInstance clock, DateTimeOffset at)
    {
        db.Entry(clock).Property(each => each.StartAt).CurrentValue = at.ToUniversalTime();
        return MoveStart(clock, BeijingTime.DayOf(at));
    }

    /// <summary>Recalculates the clock's last day, and whether it was done late.</summary>
    public Refusal? Recount(DeadlineInstance clock)
    {
        var was = clock.Shown;
        if (Clocks.Recount(clock, book, db.Today, "更正登记的日期") is { } why)
            return why;
        // Closing the case does not shorten a period that the party still has.
        if (clock is { DoneOn: { } closed, Result: "已结案" } && clock.Outlasts(closed))
            (clock.DoneOn, clock.Result) = (null, null);
        if (clock is { DoneOn: { } done, DueAt: null })
            RecordEnd(clock, done, db.Now);
        if (clock.Shown != was)
            reportChange(clock.Name, $"期限由{was}改为{clock.Shown}");
        return null;
    }

    /// <summary>Moves the clock's end to another Beijing day.</summary>
    public void MoveEnd(DeadlineInstance clock, DateOnly on)
    {
        if (clock.DoneOn == on)
            return;
        RecordEnd(clock, on, db.Now);
        reportChange(clock.Name, $"{BeijingTime.InChinese(on)}{clock.Result}");
    }

    /// <summary>Ends the clock and recalculates whether it was late. The instant is used for a limit in hours.</summary>
    public static void RecordEnd(DeadlineInstance clock, DateOnly on, DateTimeOffset at)
    {
        clock.End(on, LatenessSuffix.Replace(clock.Result ?? "", ""), at);
        // The police may let this period pass, but may not send a case back after it.
        if (clock is { Key: "detention_return", Result: "已退回", DueOn: { } last } && on > last)
            clock.Result = $"已退回（逾期{on.DayNumber - last.DayNumber}日）";
    }

    /// <summary>Moves the start or the end of the pauses with a given reason from one Beijing day to another.</summary>
    public Refusal? MovePauses(DeadlineInstance clock, string reasonCode, DateOnly was, DateOnly now, bool begins = false)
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
