namespace Qingjian.Registry.Contract;

/// <summary>Applications to renew a permit, of which the file knows nothing until the new permit is entered.</summary>
public interface IPermitRenewals
{
    /// <summary>Lists the applications that need no further action from the caller, by source and by the year in which the application is due.</summary>
    Task<IReadOnlySet<(string EnterpriseId, int Year)>> ListSettled(CancellationToken ct);
}
