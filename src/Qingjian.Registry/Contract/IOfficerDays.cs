namespace Qingjian.Registry.Contract;

/// <summary>What <see cref="IOfficers.ListQualified"/> says of one day, for some people on many days: for planning visits weeks ahead.</summary>
public interface IOfficerDays
{
    /// <summary>Reads what is known of these people on these Beijing days.</summary>
    /// <returns>A function of person id, division and one of the days. It says what keeps him from going there then, or null.</returns>
    Task<Func<string, string, DateOnly, Hindrance?>> LoadHindrances(
        IReadOnlyCollection<string> personIds,
        IReadOnlyCollection<DateOnly> days,
        CancellationToken ct
    );
}

/// <summary>Why an officer cannot be sent on a day.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="Words">Chinese, with his name and without advice.</param>
public sealed record Hindrance(HindranceKind Kind, string Words);

/// <summary>Kinds of <see cref="Hindrance"/>.</summary>
public enum HindranceKind
{
    /// <summary>He has no certificate that holds there and then.</summary>
    [Label("执法证失效")]
    Certificate,

    /// <summary>He is on leave or away.</summary>
    [Label("请假或外出")]
    Leave,

    /// <summary>He has left the unit, or cannot sign in any more.</summary>
    [Label("调离")]
    Left,

    /// <summary>He is lent out, or his training has lapsed.</summary>
    [Label("借调或培训过期")]
    Barred,
}
