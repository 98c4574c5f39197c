using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>A query for open inbox entries. For each entity only the first matching entry in a box counts.</summary>
/// <param name="Addressed">A filter that may read only the box, the kind and type, the area and whose turn it is.</param>
/// <param name="Now">Entries that are not visible at this time are left out.</param>
/// <param name="Most">How many of the first entries to return besides the counts.</param>
internal sealed record InboxEntryQuery(Func<TurnRow, bool> Addressed, DateTimeOffset Now, int Most)
{
    /// <summary>Entries addressed only to other people are left out; null leaves out none.</summary>
    public string[]? PersonIds { get; init; }

    public bool OnlyOverdue { get; init; }
}

/// <summary>How many inbox entries of a kind are in a box, and those that are due first. The rows must not be changed.</summary>
internal sealed record FoundInboxEntries(InboxBox Box, string Kind, int Count, List<TurnRow> First);

/// <summary>Open inbox entries, grouped by everything that decides who sees them. A head has tens of thousands, and his notification bell counts them after
/// each action in his area. Not thread-safe.</summary>
internal sealed class InboxEntryGroups
{
    private const string Anybody = "";

    private readonly Dictionary<string, TurnRow[]> entities = [];
    private readonly Dictionary<Address, EntryGroup> groups = [];
    private readonly Dictionary<string, HashSet<EntryGroup>> groupsByPerson = [];

    private sealed record Address(
        InboxBox Box,
        string Type,
        string Kind,
        string Division,
        Permission? Duty,
        string People,
        string Not,
        string Roles,
        string? Unit,
        bool IsOptional
    );

    /// <summary>The times are copied beside the row, so that counting need not dereference the row.</summary>
    /// <param name="Earlier">The earlier inbox entries of the same entity in the same box; null for none.</param>
    private readonly record struct Line(TurnRow Row, EntryGroup Pile, long From, long Until, long Due, Line[]? Earlier);

    public IEnumerable<string> Ids => entities.Keys;

    /// <summary>The order of every box of open work.</summary>
    public static IOrderedEnumerable<TurnRow> SortByDue(IEnumerable<TurnRow> rows) =>
        rows.OrderBy(DueOf).ThenBy(row => row.Since.UtcTicks).ThenBy(row => row.ObjectId, StringComparer.Ordinal);

    public TurnRow[] GetEntries(string id) => entities.GetValueOrDefault(id, []);

    /// <summary>One result for each group that has matching inbox entries, without those of the given hidden entities.</summary>
    public List<FoundInboxEntries> Find(InboxEntryQuery query, HashSet<string> hidden)
    {
        var candidates = query.PersonIds is { } people ? people.Prepend(Anybody).Distinct().SelectMany(GroupsOf) : groups.Values;
        var chosen = candidates.Where(entryGroup => query.Addressed(entryGroup.Sample)).ToHashSet();
        var typesHidden = hidden.SelectMany(GetEntries).Select(row => row.ObjectType).ToHashSet();
        var now = query.Now.UtcTicks;
        Predicate<Line> fits = line => IsVisible(line) && chosen.Contains(line.Pile);
        return [.. chosen.Select(FindInGroup).Where(found => found.Count > 0)];

        bool IsVisible(in Line line) => line.From <= now && line.Until > now;

        FoundInboxEntries FindInGroup(EntryGroup entryGroup)
        {
            var (count, first, mayBeHidden) = (0, new List<TurnRow>(), typesHidden.Contains(entryGroup.Sample.ObjectType));
            foreach (ref readonly var line in (entryGroup.Lines ??= [.. SortByDue(entryGroup.Rows).Select(LineOf)]).AsSpan())
            {
                if (query.OnlyOverdue && line.Due >= now)
                    break;
                if (!IsVisible(line) || (line.Earlier is { } earlier && Array.Exists(earlier, fits)) || (mayBeHidden && hidden.Contains(line.Row.ObjectId)))
                    continue;
                if (count++ < query.Most)
                    first.Add(line.Row);
            }
            return new(entryGroup.Sample.Box, entryGroup.Sample.Kind, count, first);
        }
    }

    /// <summary>Adds all open inbox entries of an entity that has none here.</summary>
    public void Add(TurnRow[] entries)
    {
        entities.Add(entries[0].ObjectId, entries);
        foreach (var row in entries)
        {
            if (!groups.TryGetValue(AddressOf(row), out var entryGroup))
            {
                entryGroup = groups[AddressOf(row)] = new(row);
                foreach (var person in PeopleOf(row))
                    GroupsOf(person).Add(entryGroup);
            }
            entryGroup.Rows.Add(row);
            entryGroup.Lines = null;
        }
    }

    public void Remove(string id)
    {
        entities.Remove(id, out var entries);
        foreach (var row in entries ?? [])
        {
            var entryGroup = groups[AddressOf(row)];
            entryGroup.Rows.Remove(row);
            entryGroup.Lines = null;
            if (entryGroup.Rows.Count > 0)
                continue;
            groups.Remove(AddressOf(row));
            foreach (var person in PeopleOf(row))
                GroupsOf(person).Remove(entryGroup);
        }
    }

    private static long DueOf(TurnRow row) => row.DueAt?.UtcTicks ?? long.MaxValue;

    private static string[] PeopleOf(TurnRow row) => row.People.Length == 0 ? [Anybody] : row.People.Split('|', StringSplitOptions.RemoveEmptyEntries);

    private static Address AddressOf(TurnRow row) =>
        new(row.Box, row.ObjectType, row.Kind, row.Division, row.Duty, row.People, row.NotPeople, row.Roles, row.OrganisationId, row.IsOptional);

    private HashSet<EntryGroup> GroupsOf(string person) => groupsByPerson.TryGetValue(person, out var own) ? own : groupsByPerson[person] = [];

    private Line LineOf(TurnRow row)
    {
        var earlier = Array.FindAll(entities[row.ObjectId], other => other.ObjectType == row.ObjectType && other.Box == row.Box && other.Ordinal < row.Ordinal);
        return CreateLine(row) with { Earlier = earlier.Length == 0 ? null : Array.ConvertAll(earlier, CreateLine) };

        Line CreateLine(TurnRow one) =>
            new(one, groups[AddressOf(one)], one.ShowsFrom?.UtcTicks ?? 0, one.ShowsUntil?.UtcTicks ?? long.MaxValue, DueOf(one), Earlier: null);
    }

    private sealed class EntryGroup(TurnRow sample)
    {
        public TurnRow Sample => sample;
        public HashSet<TurnRow> Rows { get; } = [];

        /// <summary>The rows in their order; null after a change.</summary>
        public Line[]? Lines { get; set; }
    }
}
