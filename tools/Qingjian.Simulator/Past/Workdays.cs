namespace Qingjian.Simulator.Past;

/// <summary>Counts by the bureau's working calendar.</summary>
internal sealed class Workdays(Func<DateOnly, bool> isWorked)
{
    public bool Has(DateOnly day) => isWorked(day);

    /// <summary>So many working days later, or earlier for a negative count.</summary>
    public DateOnly After(DateOnly day, int count)
    {
        for (var left = Math.Abs(count); left > 0; left -= Has(day) ? 1 : 0)
            day = day.AddDays(Math.Sign(count));
        return day;
    }
}
