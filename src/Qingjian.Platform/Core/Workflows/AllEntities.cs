using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>An entity with a state machine, as lists of all kinds show it.</summary>
public sealed class EntityLine
{
    /// <summary>Type of the entity, as in its history entries.</summary>
    public required string Type { get; init; }

    /// <summary>Its id.</summary>
    public required string Id { get; init; }

    /// <summary>Chinese word for its kind.</summary>
    public required string Kind { get; init; }

    /// <summary>Number and target.</summary>
    public required string Title { get; init; }

    /// <summary>Chinese word for its state.</summary>
    public required string State { get; init; }

    /// <summary>Its page in the console.</summary>
    public required string Path { get; init; }
}

/// <summary>A step that waits for certain people.</summary>
/// <param name="Id">Id of the entity.</param>
/// <param name="Kind">Chinese word for its kind.</param>
/// <param name="Title">Number and target.</param>
/// <param name="Step">What is to be done.</param>
/// <param name="Since">Since when the step has been waiting.</param>
/// <param name="DueAt">When it is due, or null.</param>
/// <param name="Path">Its page in the console.</param>
/// <param name="People">Ids of those whose turn it is.</param>
public sealed record NamedInboxEntry(
    string Id,
    string Kind,
    string Title,
    string Step,
    DateTimeOffset Since,
    DateTimeOffset? DueAt,
    string Path,
    IReadOnlyList<string> People
);

/// <summary>Entities of every type, to be joined with rows that the caller may see.</summary>
public static class AllEntities
{
    /// <summary>Each entity once.</summary>
    public static IQueryable<EntityLine> EachEntity(this ModuleDb db)
    {
        ArgumentNullException.ThrowIfNull(db);
        return db.Set<TurnRow>()
            .Where(row => row.Ordinal == 0)
            .Select(row => new EntityLine
            {
                Type = row.ObjectType,
                Id = row.ObjectId,
                Kind = row.Kind,
                Title = row.Title,
                State = row.State,
                Path = row.Path,
            });
    }

    /// <summary>The steps in the caller's area that are assigned by name to one of the given people, earliest due first.</summary>
    public static async Task<IReadOnlyList<NamedInboxEntry>> ListStepsWaitingFor(this ModuleDb db, IReadOnlyList<string> people, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(db);
        var (area, personMarks) = (db.Caller.Division, people.Select(person => NameList.Of([person])).ToList());
        var rows = await db.Set<TurnRow>()
            .AsNoTracking()
            .Where(row => row.Box == InboxBox.Todo && row.People != "" && row.Division.StartsWith(area) && personMarks.Any(mark => row.People.Contains(mark)))
            .ToListAsync(ct);
        return
        [
            .. rows.OrderBy(row => row.DueAt ?? DateTimeOffset.MaxValue)
                .ThenBy(row => row.ObjectId, StringComparer.Ordinal)
                .DistinctBy(row => row.ObjectId)
                .Select(row => new NamedInboxEntry(row.ObjectId, row.Kind, row.Title, row.Step, row.Since, row.DueAt, row.Path, NameList.Split(row.People))),
        ];
    }

    /// <summary>Whether any entity on which a person has acted, in any area, waits for a step that this person may not take.</summary>
    public static Task<bool> AwaitsAnotherThan(this ModuleDb db, string personId, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(db);
        var (mark, steps) = (NameList.Of([personId]), db.Set<Step>().Where(step => step.PersonId == personId));
        return db.Set<TurnRow>()
            .IgnoreQueryFilters()
            .AnyAsync(row => row.Box == InboxBox.Todo && row.NotPeople.Contains(mark) && steps.Any(step => step.ObjectId == row.ObjectId), ct);
    }

    /// <summary>The entities that the caller has acted on, or that wait for him by name.</summary>
    public static IQueryable<EntityLine> OwnEntities(this ModuleDb db)
    {
        ArgumentNullException.ThrowIfNull(db);
        var (person, personMark) = (db.Caller.PersonId, $"|{db.Caller.PersonId}|");
        return db.EachEntity()
            .Where(entity =>
                db.Set<Step>().Any(step => step.ObjectId == entity.Id && step.PersonId == person)
                || db.Set<TurnRow>().Any(row => row.ObjectId == entity.Id && row.People.Contains(personMark))
            );
    }
}
