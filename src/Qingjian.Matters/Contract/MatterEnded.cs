using System.Text.Json.Serialization;

namespace Qingjian.Matters.Contract;

/// <summary>What came of a supervision order is settled: its clue was rejected, or its case is over.</summary>
/// <param name="OrderId">The order.</param>
/// <param name="Result">Chinese sentence for the order's history.</param>
/// <param name="Path">Page of the case or clue.</param>
/// <param name="Established">The exceedance stands: it was penalised, pardoned as minor, or passed to another authority.</param>
[StoredName("Qingjian.Matters.Contract.MatterEnded")]
public sealed record MatterEnded(string OrderId, string Result, string Path, [property: JsonPropertyName("penalised")] bool Established = false);
