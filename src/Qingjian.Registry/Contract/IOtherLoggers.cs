namespace Qingjian.Registry.Contract;

/// <summary>Loggers that a higher-level module manages and that belong to no enterprise. The gateway admits and answers them like any other, and their readings
/// are stored; they belong to no outlet and are not among <see cref="IStations.All"/>.</summary>
public interface IOtherLoggers
{
    /// <summary>A value that changes whenever one of the loggers does; it is read often.</summary>
    Task<long> ReadStamp(CancellationToken ct);

    /// <summary>All of them, each with <see cref="Station.NoEnterprise"/>.</summary>
    Task<IReadOnlyList<Station>> Read(CancellationToken ct);
}
