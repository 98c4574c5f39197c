namespace Qingjian.Monitoring.Contract;

/// <summary>The alarms that the 24-hour watch has not answered, in the caller's area.</summary>
public interface IOpenAlarms
{
    /// <summary>The open alarms of the last 24 hours.</summary>
    Task<IReadOnlyList<OpenAlarm>> ListRecent(CancellationToken ct);
}

/// <summary>警情 as other modules see it.</summary>
/// <param name="Division">Division code.</param>
/// <param name="EnterpriseId">The source.</param>
/// <param name="EnterpriseName">Its name.</param>
/// <param name="OutletId">The outlet.</param>
/// <param name="Gravity">From 1 for blue to 4 for red.</param>
/// <param name="Title">The most serious description that was given of the event.</param>
/// <param name="Sentence">All descriptions of the event, one per line.</param>
/// <param name="Path">Page that tells more.</param>
/// <param name="At">When it was raised.</param>
public sealed record OpenAlarm(
    string Division,
    string? EnterpriseId,
    string EnterpriseName,
    string OutletId,
    int Gravity,
    string Title,
    string Sentence,
    string Path,
    DateTimeOffset At
);
