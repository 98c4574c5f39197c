namespace Qingjian.Registry.Contract;

/// <summary>The roll of those who may enforce, as it is published. Scoped to the caller.</summary>
public interface IOfficerRoll
{
    /// <summary>Everybody on post whose certificate holds somewhere on a Beijing day and has not lapsed, by name. Who is away stays on the roll.</summary>
    Task<IReadOnlyList<Officer>> ListOnRoll(DateOnly day, CancellationToken ct);
}
