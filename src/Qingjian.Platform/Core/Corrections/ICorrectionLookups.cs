using Qingjian.Platform.Core.Access;

namespace Qingjian.Platform.Core.Corrections;

/// <summary>An enterprise that a correction names.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Name">Its name.</param>
/// <param name="Division">Where it lies.</param>
/// <param name="Facts">What tells it from one with a similar name, each with its label.</param>
public sealed record CorrectedFirm(string Id, string Name, string Division, IReadOnlyList<(string Label, string Text)> Facts);

/// <summary>What corrections need from the module that stores sources, places and posts.</summary>
public interface ICorrectionLookups
{
    /// <summary>An enterprise of the caller's area; null for any other.</summary>
    Task<CorrectedFirm?> FindFirm(string id, CancellationToken ct);

    /// <summary>Name of a division; null where there is none of this code.</summary>
    string? FindCountyName(string code);

    /// <summary>Names of those besides the caller who hold a permission in a division, the nearest posts first.</summary>
    Task<IReadOnlyList<string>> ListOtherHolders(Permission permission, string division, CancellationToken ct);
}
