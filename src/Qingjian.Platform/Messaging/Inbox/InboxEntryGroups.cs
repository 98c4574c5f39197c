using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>Which open turns are asked for. Of each thing only the first fitting turn in a box counts.</summary>
/// <param name="Addressed">Looks only at the box, the kind and type, the area and whose turn it is.</param>
/// <param name="Now">Turns that do not show at this time are left out.</param>
/// <param name="Most">So many of the first turns are wanted beside the counts.</param>
internal sealed record InboxEntryQuery(Func<TurnRow, bool> Addressed, DateTimeOffset Now, int Most)
{
    /// <summary>Turns that name only other people are left out; null for none.</summary>
    public string[]? PersonIds { get; init; }

    /// <summary>Turns that no longer show count too.</summary>
    public bool EvenLapsed { get; init; }

    public bool OnlyOverdue { get; init; }
}

/// <summary>How many turns of a kind lie in a box, and those that are due first. Nobody may change the rows.</summary>
internal sealed record FoundInboxEntries(InboxBox Box, string Kind, int Count, List<TurnRow> First);

/// <summary>Open turns, grouped by everything that decides who is shown them. A head has tens of thousands, and his bell counts them after each act in his
/// area. Not for several threads at once.</summary>
internal sealed class InboxEntryGroups
{
    private const string Anybody = "";

    private readonly Dictionary<string, TurnRow[]> entities = [];
    private readonly Dictionary<Address, Pile> piles = [];
    private readonly Dictionary<string, HashSet<Pile>> ofPerson = [];

    private sealed record Address(InboxBox Box, string Type, string Kind, string Division, Permission? Duty, string People, string Not, string Roles, string? Unit);

    /// <summary>The times stand beside the row, so that counting need not fetch it from memory.</summary>
    /// <param name="Earlier">The earlier turns of its thing in the same box; null for none.</param>
    private readonly record struct Line(TurnRow Row, Pile Pile, long From, long Until, long Due, Line[]? Earlier);

    public IEnumerable<string> Ids => entities.Keys;

    /// <summary>The order of every box of open work.</summary>
    public static IOrderedEnumerable<TurnRow> Sorted(IEnumerable<TurnRow> rows) =>
        rows.OrderBy(DueOf).ThenBy(row => row.Since.UtcTicks).ThenBy(row => row.ObjectId, StringComparer.Ordinal);

    public TurnRow[] Of(string id) => entities.GetValueOrDefault(id, []);

    /// <summary>One answer for each pile that has fitting turns, without those of some hidden things.</summary>
    public List<FoundInboxEntries> Find(InboxEntryQuery asked, HashSet<string> hidden)
    {
        var candidates = asked.PersonIds is { } people ? people.Prepend(Anybody).Distinct().SelectMany(PilesOf) : piles.Values;
        var chosen = candidates.Where(pile => asked.Addressed(pile.Sample)).ToHashSet();
        var typesHidden = hidden.SelectMany(Of).Select(row => row.ObjectType).ToHashSet();
        var now = asked.Now.UtcTicks;
        Predicate<Line> fits = line => Shows(line) && chosen.Contains(line.Pile);
        return [.. chosen.Select(In).Where(found => found.Count > 0)];

        bool Shows(in Line line) => line.From <= now && (asked.EvenLapsed || line.Until > now);

        FoundInboxEntries In(Pile pile)
        {
            var (count, first, hides) = (0, new List<TurnRow>(), typesHidden.Contains(pile.Sample.ObjectType));
            foreach (ref readonly var line in (pile.Lines ??= [.. Sorted(pile.Rows).Select(LineOf)]).AsSpan())
            {
                if (asked.OnlyOverdue && line.Due >= now)
                    break;
                if (!Shows(line) || (line.Earlier is { } earlier && Array.Exists(earlier, fits)) || (hides && hidden.Contains(line.Row.ObjectId)))
                    continue;
                if (count++ < asked.Most)
                    first.Add(line.Row);
            }
            return new(pile.Sample.Box, pile.Sample.Kind, count, first);
        }
    }

    /// <summary>Takes all open turns of a thing that has none here.</summary>
    public void Add(TurnRow[] entries)
    {
        entities.Add(entries[0].ObjectId, entries);
        foreach (var row in entries)
        {
            if (!piles.TryGetValue(AddressOf(row), out var pile))
            {
                pile = piles[AddressOf(row)] = new(row);
                foreach (var person in PeopleOf(row))
                    PilesOf(person).Add(pile);
            }
            pile.Rows.Add(row);
            pile.Lines = null;
        }
    }

    public void Remove(string id)
    {
        entities.Remove(id, out var entries);
        foreach (var row in entries ?? [])
        {
            var pile = piles[AddressOf(row)];
            pile.Rows.Remove(row);
            pile.Lines = null;
            if (pile.Rows.Count > 0)
                continue;
            piles.Remove(AddressOf(row));
            foreach (var person in PeopleOf(row))
                PilesOf(person).Remove(pile);
        }
    }

    private static long DueOf(TurnRow row) => row.DueAt?.UtcTicks ?? long.MaxValue;

    private static string[] PeopleOf(TurnRow row) => row.People.Length == 0 ? [Anybody] : row.People.Split('|', StringSplitOptions.RemoveEmptyEntries);

    private static Address AddressOf(TurnRow row) =>
        new(row.Box, row.ObjectType, row.Kind, row.Division, row.Duty, row.People, row.NotPeople, row.Roles, row.OrganisationId);

    private HashSet<Pile> PilesOf(string person) => ofPerson.TryGetValue(person, out var own) ? own : ofPerson[person] = [];

    private Line LineOf(TurnRow row)
    {
        var earlier = Array.FindAll(entities[row.ObjectId], other => other.ObjectType == row.ObjectType && other.Box == row.Box && other.Ordinal < row.Ordinal);
        return Alone(row) with { Earlier = earlier.Length == 0 ? null : Array.ConvertAll(earlier, Alone) };

        Line Alone(TurnRow one) => new(one, piles[AddressOf(one)], one.ShowsFrom?.UtcTicks ?? 0, one.ShowsUntil?.UtcTicks ?? long.MaxValue, DueOf(one), null);
    }

    private sealed class Pile(TurnRow sample)
    {
        public TurnRow Sample => sample;
        public HashSet<TurnRow> Rows { get; } = [];

        /// <summary>The rows in their order; null after a change.</summary>
        public Line[]? Lines { get; set; }
    }
}
