using Qingjian.Judgement.Exceedance;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>A stretch of an outlet's data that an accepted mark explains.</summary>
/// <param name="OutletId">Outlet.</param>
/// <param name="Name">Chinese name of the kind.</param>
/// <param name="Note">Reason given.</param>
/// <param name="Factors">Factor codes; empty means all.</param>
/// <param name="FromAt">Beginning.</param>
/// <param name="ToAt">End, exclusive.</param>
/// <param name="Effect">What it does to the data; null when it only explains.</param>
/// <param name="MadeBy">Who made it.</param>
/// <param name="AcceptedBy">Officer who decided; empty when nobody had to.</param>
internal sealed record Overlay(
    string OutletId,
    string Name,
    string Note,
    IReadOnlyList<string> Factors,
    DateTimeOffset FromAt,
    DateTimeOffset ToAt,
    MarkEffect? Effect,
    string MadeBy,
    string AcceptedBy
);

/// <summary>Lets the ingestion ask the judging which stretches of data are marked.</summary>
internal interface IOverlays
{
    /// <summary>Lists the overlays in effect that overlap a period.</summary>
    /// <param name="outletIds">Outlets; null for all of the caller's.</param>
    /// <param name="from">Beginning.</param>
    /// <param name="until">End, exclusive; null for no end.</param>
    /// <param name="ct">Cancels.</param>
    Task<IReadOnlyList<Overlay>> ListBetween(IReadOnlyCollection<string>? outletIds, DateTimeOffset from, DateTimeOffset? until, CancellationToken ct);
}
