namespace Qingjian.Platform.Core.Storage;

/// <summary>A row that belongs to an administrative division (6 to 12 digits). Foreign rows are invisible.</summary>
public interface IDivisionScoped
{
    /// <summary>Division code of the object.</summary>
    string Division { get; }
}

/// <summary>An installation-wide row, such as a rule: it has no area, and every holder of the permission sees it.</summary>
public interface IInstallationWide : IDivisionScoped
{
    string IDivisionScoped.Division => "";
}

/// <summary>A row that belongs to one enterprise: enterprise users see only their own.</summary>
public interface IOfEnterprise
{
    /// <summary>Id of the enterprise; null when it belongs to none.</summary>
    string? EnterpriseId { get; }
}

/// <summary>A row that two people may edit at once: the second writer gets a conflict, and nothing is overwritten.</summary>
public interface IVersioned
{
    /// <summary>Counts writes from 1. A request sends the version it was shown.</summary>
    long Version { get; set; }
}

/// <summary>A row whose order of writing matters, even after the clock was set back. Its table needs an index on <c>position</c>.</summary>
public interface ISequenced
{
    /// <summary>The position of a row that waits for its commit, which sorts it after all stored ones.</summary>
    const long Pending = long.MaxValue;

    /// <summary>Set by the commit, above that of all rows stored before. Rows of earlier versions have 0, so order by time next.</summary>
    long Position { get; }
}

/// <summary>Makes object ids: random, 128 bits, so that unpublished ones cannot be guessed.</summary>
public static class NewId
{
    /// <summary>32 lower-case hexadecimal digits.</summary>
    public static string Make() => Convert.ToHexStringLower(System.Security.Cryptography.RandomNumberGenerator.GetBytes(16));
}
