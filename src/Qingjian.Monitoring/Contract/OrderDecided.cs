namespace Qingjian.Monitoring.Contract;

/// <summary>A supervision order was accepted, upheld or withdrawn.</summary>
/// <param name="OrderId">The order.</param>
/// <param name="OutletId">Its outlet.</param>
/// <param name="Trigger">Word of the supervision rules.</param>
/// <param name="Factor">HJ 212 code; empty where it is about the whole outlet.</param>
/// <param name="Day">The natural day of the data.</param>
/// <param name="Sentence">Chinese: which order it is and who decided it.</param>
[StoredName("Qingjian.Monitoring.Contract.OrderDecided")]
public sealed record OrderDecided(string OrderId, string OutletId, string Trigger, string Factor, DateOnly Day, string Sentence);
