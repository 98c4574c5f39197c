namespace Qingjian.Registry.Contract;

/// <summary>Loggers that a higher room keeps and that belong to no enterprise. The gateway admits and answers them as any other, and their readings are
/// stored; they speak for no outlet and are not among <see cref="IStations.All"/>.</summary>
public interface IOtherLoggers
{
    /// <summary>Changes whenever one of them does; asked often.</summary>
    Task<long> Stamp(CancellationToken ct);

    /// <summary>All of them, each with <see cref="Station.NoEnterprise"/>.</summary>
    Task<IReadOnlyList<Station>> Read(CancellationToken ct);
}
