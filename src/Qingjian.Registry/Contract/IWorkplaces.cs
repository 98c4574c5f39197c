namespace Qingjian.Registry.Contract;

/// <summary>Where people work, for counting their work by organisation.</summary>
public interface IWorkplaces
{
    /// <summary>By person id, the organisation that each belongs to now or belonged to last; whatever the caller's area.</summary>
    Task<IReadOnlyDictionary<string, Workplace>> LoadByPerson(CancellationToken ct);
}

/// <summary>An organisation as figures name it.</summary>
/// <param name="Id">Object id.</param>
/// <param name="Name">Short name.</param>
/// <param name="Division">Division code.</param>
public sealed record Workplace(string Id, string Name, string Division);
