using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>
/// A history entry, one line of the time line of an entity: who did what, when, and why. It is appended with the act and never changed.
/// <see cref="ModuleDb.Commit"/> also enters it into the evidence log and the audit trail.
/// </summary>
public sealed class Step
{
    /// <summary>Counts steps in the order they were written.</summary>
    public long Position { get; init; }

    /// <summary>Random id.</summary>
    public required string Id { get; init; }

    /// <summary>Kind of the thing, e.g. <c>order</c>, <c>task</c>, <c>case</c>.</summary>
    public required string ObjectType { get; init; }

    /// <summary>Id of the thing.</summary>
    [UnderSeal, NamesVisit]
    public required string ObjectId { get; init; }

    /// <summary>Server time of the act.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>Person, or <c>system</c>.</summary>
    public required string PersonId { get; init; }

    /// <summary>Name then.</summary>
    public required string PersonName { get; init; }

    /// <summary>Title of the post then.</summary>
    public required string Post { get; init; }

    /// <summary>The act, e.g. <c>task.dispatch</c>.</summary>
    public required string Kind { get; init; }

    /// <summary>Chinese line shown to people.</summary>
    public required string Title { get; init; }

    /// <summary>Reason given.</summary>
    public string? Reason { get; init; }

    /// <summary>State before; null where the thing began or has none.</summary>
    public string? FromState { get; init; }

    /// <summary>State after.</summary>
    public string? ToState { get; init; }

    /// <summary>Digest of what the step fixed (a sealed record, a paper), hexadecimal SHA-256.</summary>
    public string? Sha256 { get; init; }

    /// <summary>Page of the console that tells more, for officers.</summary>
    public string? Path { get; init; }

    /// <summary>Id of its entry in the evidence log.</summary>
    public string? EntryId { get; set; }

    /// <summary>What else the evidence entry keeps of the moment, beside the line itself.</summary>
    internal object? Detail { get; init; }

    /// <summary>Taken through the table of the thing's life.</summary>
    internal bool Declared { get; init; }

    /// <summary>The line as the audit trail shows it, where things of all kinds stand together.</summary>
    internal string TrailTitle { get; init; } = "";
}

/// <summary>What a page shows of a step.</summary>
public sealed record StepView(
    string ObjectType,
    string ObjectId,
    DateTimeOffset At,
    string PersonName,
    string Post,
    string Kind,
    string Title,
    string? Reason,
    string? FromState,
    string? ToState,
    string? Sha256
)
{
    /// <summary>The line, without an informant.</summary>
    public string Title { get; init; } = KeptLines.Shown(ObjectType, Kind, Title);

    /// <summary>The reason, without an informant.</summary>
    public string? Reason { get; init; } = KeptLines.Shown(ObjectType, Kind, Reason);
}

/// <summary>Somebody who did earlier and elsewhere what the caller now brings in.</summary>
public sealed record OriginalActor(string PersonId, string Name, string Post);

/// <summary>Writing and reading time lines.</summary>
public static class EntityHistory
{
    /// <summary>How the line of a step ends that its doer did not enter himself.</summary>
    internal const string EnteredForAnother = "代为录入";

    private const string ObjectionEntered = "credit-rating.enter-objection";
    private const string ObjectionWithdrawn = "credit-rating.withdraw-objection";

    /// <summary>The lines of these acts name their doer, and after their words who brought them in. Rights, audit trail and the actor of the entries stay
    /// the caller's.</summary>
    public static async Task<T> DoneBy<T>(this ModuleDb db, OriginalActor doer, Func<Task<T>> acts)
    {
        ArgumentNullException.ThrowIfNull(db);
        ArgumentNullException.ThrowIfNull(doer);
        ArgumentNullException.ThrowIfNull(acts);
        var before = db.Doer;
        db.Doer = db.Caller.Is(doer.PersonId) ? null : doer;
        try
        {
            return await acts();
        }
        finally
        {
            db.Doer = before;
        }
    }

    /// <summary>Puts the act on the time line of its object; the next <see cref="ModuleDb.Commit"/> writes it with entry and audit record.</summary>
    /// <param name="db">Context of the module.</param>
    /// <param name="audit">The act; its kind, title and reason are the line.</param>
    /// <param name="from">State before.</param>
    /// <param name="to">State after.</param>
    /// <param name="sha256">Digest of what the step fixed.</param>
    /// <param name="path">Page that tells more.</param>
    /// <param name="detail">What else the evidence entry is to keep.</param>
    /// <param name="line">The line, where the act's title names the thing and the page of the thing need not.</param>
    public static Step Note(
        this ModuleDb db,
        AuditRecord audit,
        object? from = null,
        object? to = null,
        string? sha256 = null,
        string? path = null,
        object? detail = null,
        string? line = null
    ) => db.Note(audit, from, to, sha256, path, detail, line, declared: false);

    internal static Step Note(this ModuleDb db, AuditRecord audit, object? from, object? to, string? sha256, string? path, object? detail, string? line, bool declared)
    {
        ArgumentNullException.ThrowIfNull(db);
        ArgumentNullException.ThrowIfNull(audit);
        var who = db.Doer ?? new(db.Caller.PersonId, db.Caller.Name, db.Caller.PostTitle);
        var step = new Step
        {
            Id = NewId.Make(),
            ObjectType = audit.ObjectType,
            ObjectId = audit.ObjectId,
            At = db.Now,
            PersonId = who.PersonId,
            PersonName = who.Name,
            Post = who.Post,
            Kind = audit.Kind,
            Title = (line ?? audit.Title) + (db.Doer is null ? "" : $"，由{db.Caller.Name}{EnteredForAnother}"),
            TrailTitle = audit.Title,
            Reason = audit.Reason,
            FromState = from?.ToString(),
            ToState = to?.ToString(),
            Sha256 = sha256,
            Path = path,
            Detail = detail,
            Declared = declared,
        };
        db.Add(step);
        return step;
    }

    /// <summary>The steps without those that begin or name a planned visit of which the caller may not know. An enterprise does not read an
    /// objection that was entered in its name and withdrawn, or the withdrawal: they tell of another enterprise.</summary>
    public static IQueryable<Step> KnownSteps(this ModuleDb db)
    {
        ArgumentNullException.ThrowIfNull(db);
        var withheld = db.WithheldVisits();
        var all = db.Set<Step>();
        var known = all.AsNoTracking().Where(step => !withheld.Any(visit => step.Title.Contains(visit.Number) || step.Path == "/tasks/" + visit.ObjectId));
        if (db.Caller.EnterpriseId is null)
            return known;
        return known.Where(step =>
            (step.Kind != ObjectionEntered && step.Kind != ObjectionWithdrawn)
            || !all.Any(later => later.ObjectId == step.ObjectId && later.Kind == ObjectionWithdrawn && later.Position >= step.Position)
        );
    }

    /// <summary>The time line of some objects, newest first.</summary>
    public static IQueryable<StepView> Of(this IQueryable<Step> steps, IReadOnlyCollection<string> objectIds) =>
        steps
            .Where(s => objectIds.Contains(s.ObjectId))
            .OrderByDescending(s => s.Position)
            .Select(s => new StepView(s.ObjectType, s.ObjectId, s.At, s.PersonName, s.Post, s.Kind, s.Title, s.Reason, s.FromState, s.ToState, s.Sha256));
}
