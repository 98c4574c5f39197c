namespace Qingjian.Registry.Contract;

/// <summary>Environmental service bodies, for forms that name one. An unregistered name is accepted too.</summary>
public interface IThirdParties
{
    /// <summary>Who is barred today.</summary>
    Task<Bars> LoadBars(CancellationToken ct);

    /// <summary>The names to offer: those of all bodies that are not barred today.</summary>
    Task<IReadOnlyList<string>> ListOfferedNames(CancellationToken ct);

    /// <summary>The names to offer, by the id of their body.</summary>
    Task<IReadOnlyDictionary<string, string>> NamesById(CancellationToken ct);

    /// <summary>Ids of the registered bodies, by the key of each present or former name.</summary>
    Task<IReadOnlyDictionary<string, string>> LoadIdsByName(CancellationToken ct);
}
