using Qingjian.Platform.Core.Overview;

namespace Qingjian.Monitoring.Contract;

/// <summary>Counts of a period for reports, within what the caller may see.</summary>
public interface ISupervisionFigures
{
    /// <summary>Counts of the Beijing days from <paramref name="from"/> to <paramref name="to"/>, both inclusive.</summary>
    /// <param name="division">Area: a division code; everything below it counts.</param>
    /// <param name="from">First day of the data, and of issue for orders.</param>
    /// <param name="to">Last day.</param>
    /// <param name="ct">Cancels.</param>
    Task<SupervisionFigures> Count(string division, DateOnly from, DateOnly to, CancellationToken ct);

    /// <summary>Returns the counts, each with its definition and a link to the rows that it counted.</summary>
    /// <param name="figures">As <see cref="Count"/> gave them for this area and these days.</param>
    /// <param name="division">Area.</param>
    /// <param name="from">First day.</param>
    /// <param name="to">Last day.</param>
    CountedFigures ExplainCounts(SupervisionFigures figures, string division, DateOnly from, DateOnly to);
}

/// <summary>The counts of a period as people read them.</summary>
/// <param name="Sums">Of the whole area.</param>
/// <param name="Orders">Orders by kind, by county and together.</param>
public sealed record CountedFigures(IReadOnlyList<Figure> Sums, IReadOnlyList<FigureRow> Orders);

/// <summary>Orders of one group.</summary>
/// <param name="Name">Chinese.</param>
/// <param name="Figures">Its counts, in the same order for every group.</param>
/// <param name="AnsweredRate">Percent answered; null for none to answer.</param>
/// <param name="OnTimeRate">Percent answered in time; null for none to answer.</param>
/// <param name="ClosedRate">Percent closed; null for none that is closed or overdue.</param>
public sealed record FigureRow(string Name, IReadOnlyList<Figure> Figures, decimal? AnsweredRate, decimal? OnTimeRate, decimal? ClosedRate);

/// <summary>What happened in a period.</summary>
/// <param name="Orders">All orders issued, withdrawn ones left out.</param>
/// <param name="ByClass">By the three kinds.</param>
/// <param name="ByTrigger">By trigger, only those that occurred.</param>
/// <param name="ByCounty">By county.</param>
/// <param name="Days">Each day of the period up to today.</param>
/// <param name="Factors">Exceedances by factor, most first.</param>
/// <param name="Enterprises">Enterprises with exceedances, most days first.</param>
/// <param name="HoursExceeded">Hour values judged as exceedances that stand.</param>
/// <param name="DaysExceeded">Day values judged as exceedances that stand.</param>
/// <param name="Silences">Loggers that fell silent.</param>
/// <param name="SilentHours">Hours of silence that lie in the period.</param>
/// <param name="Alarms">Alarms on the board of the 24-hour watch.</param>
/// <param name="AlarmsAnswered">Of these, answered with a note.</param>
/// <param name="AnswerMinutes">Median minutes from alarm to answer; null for none.</param>
public sealed record SupervisionFigures(
    OrderFigures Orders,
    IReadOnlyList<OrderFigures> ByClass,
    IReadOnlyList<OrderFigures> ByTrigger,
    IReadOnlyList<OrderFigures> ByCounty,
    IReadOnlyList<DayFigures> Days,
    IReadOnlyList<FactorFigures> Factors,
    IReadOnlyList<EnterpriseFigures> Enterprises,
    int HoursExceeded,
    int DaysExceeded,
    int Silences,
    decimal SilentHours,
    int Alarms,
    int AlarmsAnswered,
    decimal? AnswerMinutes
)
{
    /// <summary>Outlets that sent values in the period which nobody has judged.</summary>
    public int Unjudged { get; init; }

    /// <summary>No value of the period has arrived from the area, so that its counts of exceedances say nothing.</summary>
    public bool NothingArrived { get; init; }
}

/// <summary>Orders of one group.</summary>
/// <param name="Key">Class, trigger or division code.</param>
/// <param name="Name">Chinese.</param>
/// <param name="Issued">Issued.</param>
/// <param name="Needed">Of these, asking for an answer.</param>
/// <param name="Answered">Answered.</param>
/// <param name="OnTime">First answered within the first limit.</param>
/// <param name="Closed">Closed.</param>
public sealed record OrderFigures(string Key, string Name, int Issued, int Needed, int Answered, int OnTime, int Closed)
{
    /// <summary>Percent answered of those that are answered or overdue; null for none.</summary>
    public decimal? AnsweredRate => Rate(Answered, Needed - AnswerNotDue);

    /// <summary>Percent answered in time of the orders that are answered or overdue.</summary>
    public decimal? OnTimeRate => Rate(OnTime, Needed - AnswerNotDue);

    /// <summary>Percent closed of those that are closed or overdue; null for none.</summary>
    public decimal? ClosedRate => Rate(Closed, Issued - CloseNotDue);

    /// <summary>Unanswered, and the first limit has not passed. Reports of earlier versions did not count them, and keep their rates.</summary>
    public int AnswerNotDue { get; init; }

    /// <summary>Open, and its limit has not passed.</summary>
    public int CloseNotDue { get; init; }

    private static decimal? Rate(int part, int whole) => whole <= 0 ? null : Math.Round(100m * part / whole, 2, MidpointRounding.ToEven);
}

/// <summary>One day.</summary>
/// <param name="Day">Beijing day.</param>
/// <param name="Exceeded">Hour and day values over the limit.</param>
/// <param name="Enterprises">Enterprises concerned.</param>
/// <param name="Issued">Orders issued.</param>
public sealed record DayFigures(DateOnly Day, int Exceeded, int Enterprises, int Issued)
{
    /// <summary>No value of this day has arrived from the area, so that its count of exceedances says nothing.</summary>
    public bool NothingArrived { get; init; }
}

/// <summary>One factor.</summary>
/// <param name="Factor">HJ 212 code.</param>
/// <param name="Name">Chinese.</param>
/// <param name="Exceeded">Hour and day values over the limit.</param>
public sealed record FactorFigures(string Factor, string Name, int Exceeded);

/// <summary>One enterprise.</summary>
/// <param name="Id">Object id.</param>
/// <param name="Name">Name.</param>
/// <param name="Division">Division code.</param>
/// <param name="DivisionName">Its name.</param>
/// <param name="Factors">Names of the factors over the limit.</param>
/// <param name="Hours">Hour values over the limit.</param>
/// <param name="Days">Day values over the limit.</param>
/// <param name="MostMultiple">Greatest multiple; null where none applies.</param>
public sealed record EnterpriseFigures(
    string Id,
    string Name,
    string Division,
    string DivisionName,
    IReadOnlyList<string> Factors,
    int Hours,
    int Days,
    decimal? MostMultiple
);
