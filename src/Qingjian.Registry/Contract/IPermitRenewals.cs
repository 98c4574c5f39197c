namespace Qingjian.Registry.Contract;

/// <summary>Applications to renew a permit, of which the file knows nothing until the new permit is entered.</summary>
public interface IPermitRenewals
{
    /// <summary>Those about which the caller has nothing more to do, by source and by the year in which the application is due.</summary>
    Task<IReadOnlySet<(string EnterpriseId, int Year)>> Settled(CancellationToken ct);
}
