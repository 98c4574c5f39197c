using Microsoft.EntityFrameworkCore.ChangeTracking;
using Qingjian.Platform.Core.Events;

namespace Qingjian.Platform.Core.Storage;

/// <summary>A row whose earlier states are stored, so that its file can be read as it was at any moment (<see cref="ModuleDb.AsOf"/>). Its type must have a
/// <see cref="StoredNameAttribute"/>.</summary>
public interface IKeepsHistory
{
    /// <summary>Random id.</summary>
    string Id { get; }

    /// <summary>The file to which the row belongs, by which former states are found: the enterprise of an outlet, the outlet of a limit.</summary>
    string FileId { get; }

    /// <summary>Since when the installation has known the present state; the earliest possible time for rows from before past states were stored.</summary>
    DateTimeOffset Since { get; set; }
}

/// <summary>The state of a row until somebody changed or removed it.</summary>
internal sealed class FormerRow
{
    public required string Id { get; init; }

    /// <summary>Stored name of its type.</summary>
    public required string Kind { get; init; }
    public required string ObjectId { get; init; }
    public required string FileId { get; init; }
    public DateTimeOffset Since { get; init; }

    /// <summary>The moment at which this state ended.</summary>
    public DateTimeOffset Until { get; init; }

    /// <summary>The row as JSON.</summary>
    public required string Row { get; init; }

    /// <summary>Timestamps all rows of a commit that keep history, and returns the previous states of the changed and removed ones.</summary>
    public static IReadOnlyList<FormerRow> CaptureStates(ChangeTracker changes, DateTimeOffset now)
    {
        var former = new List<FormerRow>();
        foreach (var entry in changes.Entries<IKeepsHistory>())
        {
            if (entry.State == EntityState.Deleted || (entry.State == EntityState.Modified && HasRealChange(entry)))
                former.Add(FromEntry(entry, now));
            // A new row that already has an earlier time keeps it.
            else if (entry.State != EntityState.Added || entry.Entity.Since != default)
                continue;
            entry.Property(row => row.Since).CurrentValue = now;
        }
        return former;
    }

    public T Read<T>() => (T)Read(typeof(T));

    public object Read(Type type) => JsonSerializer.Deserialize(Row, type, StoredJson.Options)!;

    private static FormerRow FromEntry(EntityEntry<IKeepsHistory> entry, DateTimeOffset now)
    {
        var row = (IKeepsHistory)entry.OriginalValues.ToObject();
        return new()
        {
            Id = NewId.Make(),
            Kind = StoredNameAttribute.Of(row.GetType()),
            ObjectId = row.Id,
            FileId = row.FileId,
            Since = row.Since,
            Until = now,
            Row = JsonSerializer.Serialize(row, row.GetType(), StoredJson.Options),
        };
    }

    // An edit that changes nothing still marks the whole row as modified.
    private static bool HasRealChange(EntityEntry entry) =>
        entry.Properties.Any(property =>
            property.Metadata.Name is not nameof(IVersioned.Version) and not nameof(IKeepsHistory.Since)
            && !property.Metadata.GetValueComparer().Equals(property.OriginalValue, property.CurrentValue)
        );
}
