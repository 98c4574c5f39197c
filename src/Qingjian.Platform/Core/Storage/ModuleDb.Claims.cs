namespace Qingjian.Platform.Core.Storage;

/// <summary>A value that a check for duplicates has looked for. Of two commits that claim it at the same time, only the first succeeds.</summary>
internal sealed class Claim : IVersioned
{
    /// <summary>The SHA-256 of the value.</summary>
    public required string Id { get; init; }
    public long Version { get; set; }
}

public abstract partial class ModuleDb
{
    /// <summary>Supports a check for duplicates that no unique index can express. Call it before the check reads: a concurrent write of the same value is then
    /// either seen by the check, or makes the next commit fail with 409.</summary>
    /// <param name="value">The entity type and all values that must be unique together, e.g. <c>["recusal", personId, enterpriseId]</c>.</param>
    /// <param name="ct">Cancels.</param>
    public async Task ClaimUnique(string[] value, CancellationToken ct)
    {
        var id = Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(value)));
        if (await Set<Claim>().FindAsync([id], ct) is not { } claim)
            Add(new Claim { Id = id });
        else if (Entry(claim).State == EntityState.Unchanged)
            Entry(claim).State = EntityState.Modified;
    }
}
