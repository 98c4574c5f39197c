using Microsoft.EntityFrameworkCore.ChangeTracking;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Records what commits touched, from the rows before and after. Live signals use it to find their readers; it never leaves the
/// installation.</summary>
internal sealed class Change
{
    // More ids would not fit into a notification between processes.
    private const int MaxIds = 150;
    private const int IdLength = 32;

    /// <summary>Division codes; an empty one stands for the whole installation.</summary>
    public HashSet<string> Areas { get; init; } = [];

    /// <summary>The ids of the rows and of all that they refer to: entities, firms, people and guests.</summary>
    public HashSet<string> Ids { get; init; } = [];

    /// <summary>The addressees whose inbox contained or contains one of the entities.</summary>
    public HashSet<Addressee> Turns { get; init; } = [];

    /// <summary>An entity was deleted or left its firm, so the stored rows no longer say which pages show it.</summary>
    public bool Removes { get; set; }

    /// <summary>Whether the change names its areas and was small enough to be recorded completely.</summary>
    internal bool IsKnown => Areas.Count > 0 && Ids.Count <= MaxIds;

    /// <summary>Notes a commit that is about to be saved.</summary>
    public void Add(ModuleDb db, IReadOnlyList<EntityEntry> changed, IEnumerable<string> actedOn, IReadOnlyList<TurnRow> entries)
    {
        Ids.UnionWith(actedOn.TakeWhile(_ => Ids.Count <= MaxIds));
        foreach (var entry in changed.TakeWhile(_ => Ids.Count <= MaxIds))
            Add(entry);
        if (Ids.Count > MaxIds)
            return;
        // An action may have changed only the dependent rows of its entity.
        foreach (var entry in db.ChangeTracker.Entries<IStateful>().Where(each => each.State == EntityState.Unchanged && Ids.Contains(each.Entity.Id)))
            Add(entry);
        foreach (var inboxEntry in entries)
        {
            var before = db.Entry(inboxEntry) is { State: EntityState.Modified } entry ? (TurnRow)entry.OriginalValues.ToObject() : inboxEntry;
            Removes |= before.EnterpriseId != inboxEntry.EnterpriseId;
            Turns.UnionWith(
                from row in new[] { before, inboxEntry }
                where row.Box != InboxBox.Done
                select new Addressee(row.Division, row.EnterpriseId, row.Duty, row.People, row.Roles, row.OrganisationId)
            );
        }
    }

    private void Add(EntityEntry entry)
    {
        Removes |= entry is { State: EntityState.Deleted, Entity: IStateful };
        if (entry.Entity is IDivisionScoped scoped)
            Areas.Add(scoped.Division);
        foreach (var property in entry.Metadata.GetProperties().Where(each => each.ClrType == typeof(string)))
        foreach (var value in new[] { entry.CurrentValues[property], entry.OriginalValues[property] }.OfType<string>())
            if (property.Name == nameof(IDivisionScoped.Division))
                Areas.Add(value);
            else if (property.Name == nameof(IShared.Guests))
                Ids.UnionWith(NameList.Split(value));
            else if (value.Length > 0 && (property.Name.EndsWith("Id", StringComparison.Ordinal) || LooksLikeId(value)))
                Ids.Add(value);
    }

    private static bool LooksLikeId(string value) => value.Length == IdLength && value.All(char.IsAsciiHexDigitLower);

    /// <summary>The conditions of an inbox entry that decide to whom it is shown.</summary>
    internal sealed record Addressee(string Division, string? EnterpriseId, Permission? Duty, string People, string Roles, string? OrganisationId)
    {
        public bool MatchesPost(Caller post) =>
            (Division.Length == 0 || Division.StartsWith(post.Division, StringComparison.Ordinal))
            && post.Sees(EnterpriseId)
            && (Duty is not { } permission || post.May(permission))
            && (People.Length == 0 || post.IsAmong(NameList.Split(People)))
            && (Roles.Length == 0 || Roles.Contains($"|{post.Role}|", StringComparison.Ordinal))
            && (OrganisationId is null || OrganisationId == post.OrganisationId);
    }
}
