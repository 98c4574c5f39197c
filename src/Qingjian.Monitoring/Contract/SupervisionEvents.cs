namespace Qingjian.Monitoring.Contract;

/// <summary>An event to which the supervision rules may respond with a warning, a dispatch or a handling order. A new trigger needs a row in
/// <c>law/supervision</c> and this event, published by the code that detects it. An event repeated for the same outlet, factor and trigger within a natural day
/// joins the existing order.</summary>
/// <param name="EventId">Stable id of what was found; the same id is the same event.</param>
/// <param name="Trigger">Word of the supervision rules, e.g. <c>low_temperature</c>. A word that the rules do not know leads to nothing.</param>
/// <param name="OutletId">Outlet (排放口).</param>
/// <param name="Factor">HJ 212 code, or what tells one furnace from another; empty where it is about the whole outlet.</param>
/// <param name="FactorName">Its Chinese name.</param>
/// <param name="From">Beginning of what happened.</param>
/// <param name="To">Its end so far, exclusive.</param>
/// <param name="Sentence">Chinese sentence an enterprise understands.</param>
/// <param name="Colour">blue, yellow, orange, red.</param>
/// <param name="Trust">Weakest trust of the rules used: text, second-hand, memory.</param>
[StoredName("Qingjian.Monitoring.Contract.SupervisionEvent")]
public sealed record SupervisionEvent(
    string EventId,
    string Trigger,
    string OutletId,
    string Factor,
    string FactorName,
    DateTimeOffset From,
    DateTimeOffset To,
    string Sentence,
    string Colour,
    string Trust
)
{
    /// <summary>Measured or counted value, where there is one.</summary>
    public decimal? Value { get; init; }

    /// <summary>The limit that the value is compared with, as its source writes it.</summary>
    public string? Limit { get; init; }

    /// <summary>The source of the limit.</summary>
    public string? LimitName { get; init; }

    /// <summary>The unit of the value and the limit.</summary>
    public string? Unit { get; init; }
}

/// <summary>The situation that a <see cref="SupervisionEvent"/> reported is over: a warning closes automatically, while an order keeps waiting for its
/// answer.</summary>
/// <param name="Trigger">Word of the supervision rules.</param>
/// <param name="OutletId">Outlet.</param>
/// <param name="Factor">As given in the original event.</param>
/// <param name="At">When it ended.</param>
/// <param name="Sentence">Chinese sentence for the history.</param>
[StoredName("Qingjian.Monitoring.Contract.SupervisionEventEnded")]
public sealed record SupervisionEventEnded(string Trigger, string OutletId, string Factor, DateTimeOffset At, string Sentence);
