namespace Qingjian.Registry.Contract;

/// <summary>Environmental service bodies, for whoever names one. A name that nobody registered is as good.</summary>
public interface IThirdParties
{
    /// <summary>Who is barred today.</summary>
    Task<Bars> Now(CancellationToken ct);

    /// <summary>Names to offer: of all that are not barred today.</summary>
    Task<IReadOnlyList<string>> Offered(CancellationToken ct);

    /// <summary>The same with their ids.</summary>
    Task<IReadOnlyDictionary<string, string>> NamesById(CancellationToken ct);

    /// <summary>Ids of the registered bodies by the key of each name that they bear or bore.</summary>
    Task<IReadOnlyDictionary<string, string>> ByName(CancellationToken ct);
}
