namespace Qingjian.Monitoring.Contract;

/// <summary>流量基准: the state in which the loggers of gas outlets send their flow.</summary>
public interface IFlowBases
{
    /// <summary>A function that is given an hour of the outlet and its volume as sent, and answers the dry standard m³. It answers null where no basis is
    /// recorded for that day, or where the conversion lacks a parameter.</summary>
    Task<Func<Reading, decimal, decimal?>> LoadConversion(string outletId, CancellationToken ct);
}
