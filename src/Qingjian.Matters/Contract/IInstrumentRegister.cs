namespace Qingjian.Matters.Contract;

/// <summary>The register of equipment, for whoever measures with it. Scoped to the caller.</summary>
public interface IInstrumentRegister
{
    /// <summary>The instruments that an organisation had on a Beijing day, ordered by number, without those lost or scrapped before it.</summary>
    Task<IReadOnlyList<RegisteredInstrument>> ListInstruments(string organisationId, DateOnly day, CancellationToken ct);
}

/// <summary>A piece of equipment as it stood on one day.</summary>
/// <param name="KindCode">Its kind in the standards of equipment, e.g. L01.</param>
/// <param name="Certificate">Number of the calibration that held; null where none did, or none is needed.</param>
/// <param name="CalibratedUntil">Last day of that calibration.</param>
/// <param name="Unfit">Why nothing could be measured with it, in Chinese; null when it could.</param>
public sealed record RegisteredInstrument(
    string Id,
    string Number,
    string KindCode,
    string KindName,
    string Model,
    string? Certificate,
    DateOnly? CalibratedUntil,
    string? Unfit
);
