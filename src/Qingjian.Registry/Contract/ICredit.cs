namespace Qingjian.Registry.Contract;

/// <summary>Published environmental credit, for other modules.</summary>
public interface ICredit
{
    /// <summary>Published results of an enterprise, latest year first.</summary>
    Task<IReadOnlyList<PublishedCredit>> ListPublished(string enterpriseId, CancellationToken ct);
}

/// <param name="Year">Calendar year that was rated.</param>
/// <param name="Level">Chinese level, e.g. 环保良好（蓝牌）.</param>
/// <param name="On">Beijing day of publication.</param>
public sealed record PublishedCredit(int Year, string Level, DateOnly On);
