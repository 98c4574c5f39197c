using System.Linq.Expressions;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Messaging.Live;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>What the caller may do next with an entity, and what still blocks it.</summary>
/// <param name="Act">Name of the action in camelCase, e.g. <c>sendBack</c>.</param>
/// <param name="Word">Chinese word for the button.</param>
/// <param name="Blocked">Why it cannot be done yet; null when it can.</param>
/// <param name="Asks">What has to be filled in for it.</param>
public sealed record NextAction(string Act, string Word, string? Blocked, InputKind Asks)
{
    /// <summary>Console address of the form in which the blocking problem can be fixed; null if there is none.</summary>
    public string? MendPath { get; init; }

    /// <summary>The action's papers can be previewed before it is taken.</summary>
    public bool Previews { get; init; }

    /// <summary>Where the action's request body is sent to preview its papers; null where there are none, or the caller may not read papers.</summary>
    public string? PreviewPath { get; init; }

    /// <summary>Where the known values for the action's form are read; null if no field of the form names a fact.</summary>
    public string? KnownPath { get; init; }
}

/// <summary>The input that an action needs from the user.</summary>
public enum InputKind
{
    /// <summary>Nothing: a click is enough.</summary>
    Nothing,

    /// <summary>The reason alone.</summary>
    Reason,

    /// <summary>Fields of its own.</summary>
    Form,
}

/// <summary>The command handler of one entity type. It loads the row as far as the caller may see it, and checks state, version, reason and guard in this
/// order. Then it runs the action and commits the change with its history entry, audit record, evidence, inbox entries and events in one transaction.</summary>
/// <typeparam name="T">The entity type.</typeparam>
public sealed partial class Workflow<T>
    where T : class, IStateful
{
    private readonly ModuleDb db;
    private readonly StateMachine<T> stateMachine;
    private readonly IServiceProvider services;
    private readonly AuditTrail auditTrail;
    private readonly LiveSignals live;

    internal Workflow(ModuleDb db, StateMachine<T> stateMachine, IServiceProvider services, AuditTrail auditTrail, LiveSignals live) =>
        (this.db, this.stateMachine, this.services, this.auditTrail, this.live) = (db, stateMachine, services, auditTrail, live);

    /// <summary>Runs and commits an action requested by the program itself, such as by an event handler or another module, on a row that is already
    /// loaded.</summary>
    /// <returns>The refusal, or null when the action was taken. A refusal discards every pending change of the module's context.</returns>
    /// <exception cref="DbUpdateConcurrencyException">Somebody else changed the entity meanwhile; nothing was written.</exception>
    public async Task<Refusal?> Run<TAction, TRequest>(T entity, TRequest request, CancellationToken ct)
        where TAction : EntityAction<T, TRequest>
        where TRequest : notnull => (await RunAndCommit(stateMachine.FindAction(typeof(TAction), entity), entity, part: null, request, ct)).Refused;

    /// <summary>Checks the state only: says why it does not allow the action, or null when it does. Call it before storing something that the action
    /// needs.</summary>
    public async Task<Refusal?> StateRefusal<TAction>(T entity, CancellationToken ct) =>
        stateMachine.FindAction(typeof(TAction), entity) is var row && row.IsAllowedFor(entity) ? null : await RefuseForState(row, entity, ct);

    /// <summary>Runs one action on many entities, each in its own commit. Entities that another process handled meanwhile, or for which the action is refused,
    /// are skipped.</summary>
    /// <param name="ids">Ids of the entities.</param>
    /// <param name="request">Builds the request for an entity; a null result skips that entity.</param>
    /// <param name="ct">Cancels.</param>
    /// <returns>How many were done.</returns>
    public Task<int> RunOnEach<TAction, TRequest>(IEnumerable<string> ids, Func<T, TRequest?> request, CancellationToken ct)
        where TAction : EntityAction<T, TRequest>
        where TRequest : class => RunOnEach<TAction, TRequest>(db.Set<T>(), ids, request, ct);

    /// <summary>Runs one action on many entities, which are looked up in the given query instead of among the rows that the caller may see.</summary>
    public Task<int> RunOnEach<TAction, TRequest>(IQueryable<T> among, IEnumerable<string> ids, Func<T, TRequest?> request, CancellationToken ct)
        where TAction : EntityAction<T, TRequest>
        where TRequest : class
    {
        ArgumentNullException.ThrowIfNull(ids);
        ArgumentNullException.ThrowIfNull(request);
        return ProcessEach(ids, async id =>
            await among.FirstOrDefaultAsync(each => each.Id == id, ct) is { } entity
            && request(entity) is { } actionRequest
            && await Run<TAction, TRequest>(entity, actionRequest, ct) is null
        );
    }

    /// <summary>Applies a change that leaves the state as it is to many entities, each in its own commit, if they meet <paramref name="stillApplies"/>. The
    /// change returns its history text, or null if nothing changed.</summary>
    internal Task<int> AmendEach(IEnumerable<string> ids, Expression<Func<T, bool>> stillApplies, string name, Func<T, string?> change, CancellationToken ct) =>
        ProcessEach(ids, async id =>
        {
            if (await db.Set<T>().Where(stillApplies).FirstOrDefaultAsync(entity => entity.Id == id, ct) is not { } entity || change(entity) is not { } line)
            {
                await db.DiscardChanges();
                return false;
            }
            await Commit(entity, BeginChange(entity, name, line, ct));
            return true;
        });

    private async Task<int> ProcessEach(IEnumerable<string> ids, Func<string, Task<bool>> process)
    {
        var (done, trackedBefore) = (0, db.ChangeTracker.Entries().Select(entry => entry.Entity).ToHashSet(ReferenceEqualityComparer.Instance));
        foreach (var id in ids)
        {
            try
            {
                if (await process(id))
                    done++;
            }
            catch (DbUpdateConcurrencyException)
            {
                await db.DiscardChanges();
            }
            // A commit scans everything that the context tracks. Without detaching, the thousandth entity would pay for all those before it.
            foreach (
                var newlyTracked in db
                    .ChangeTracker.Entries()
                    .Where(entry => entry.State == EntityState.Unchanged && !trackedBefore.Contains(entry.Entity))
                    .ToList()
            )
                newlyTracked.State = EntityState.Detached;
        }
        return done;
    }

    /// <summary>Starts the creation of an entity with its first history entry. <see cref="Commit"/> commits it.</summary>
    /// <param name="entity">The entity; added to the context if it is not there yet.</param>
    /// <param name="name">Name of the action, e.g. <c>issue</c>.</param>
    /// <param name="title">Chinese line.</param>
    /// <param name="ct">Cancels.</param>
    public UnitOfWork BeginCreate(T entity, string name, string title, CancellationToken ct)
    {
        if (db.Entry(entity).State == EntityState.Detached)
            db.Add(entity);
        db.SwitchToEnterpriseOf(entity);
        return CreateWork(entity, name, title, ct);
    }

    /// <summary>Starts a change that leaves the state as it is and has its own history entry. <see cref="Commit"/> commits it.</summary>
    public UnitOfWork BeginChange(T entity, string name, string title, CancellationToken ct) => CreateWork(entity, name, title, ct);

    /// <summary>Commits what <see cref="BeginCreate"/> or <see cref="BeginChange"/> started.</summary>
    public async Task Commit(T entity, UnitOfWork work)
    {
        ArgumentNullException.ThrowIfNull(work);
        var state = stateMachine.StateOf(entity);
        Note(entity, work, db.Entry(entity).State == EntityState.Added ? null : state, state);
        await Save(work);
    }

    /// <summary>What the caller may do with the entity now. What he may not do, or the state does not allow, is not offered.</summary>
    public Task<IReadOnlyList<NextAction>> NextActions(T entity, CancellationToken ct) => NextActions(entity, part: null, ct);

    /// <summary>What the caller may do next with a part of the entity.</summary>
    public async Task<IReadOnlyList<NextAction>> NextActions(T entity, object? part, CancellationToken ct)
    {
        var next = new List<NextAction>();
        if (await IsWithdrawn(entity, ct))
            return next;
        var originalCaller = db.Caller;
        db.SwitchToEnterpriseOf(entity);
        db.Caller = db.Caller.InAllPosts();
        try
        {
            foreach (
                var row in stateMachine.Actions.Where(row =>
                    row.OfPart == (part is not null) && row.IsPermittedFor(db.Caller) && row.IsAllowedFor(entity) && !IsViewOnlyGuest(row, entity)
                )
            )
            {
                var (_, useful, blocked) = await FindBestPost(row, entity, part, ct);
                if (useful && blocked?.OfPerson != true)
                    next.Add(
                        new(ToCamelCase(row.Name), row.Label, blocked?.Message, row.Asks)
                        {
                            Previews = row.Previews,
                            PreviewPath = PreviewPath(row, entity),
                            KnownPath = BuildKnownPath(row, entity),
                            MendPath = blocked?.Path,
                        }
                    );
            }
        }
        finally
        {
            db.Caller = originalCaller;
        }
        return next;
    }

    /// <summary>Loads the row, then runs and commits an action that a user requested through a hand-written endpoint.</summary>
    /// <param name="id">Id of the entity; an entity outside the caller's area gives a 404.</param>
    /// <param name="request">The request. Its version is checked if it is an <see cref="IRequest"/>.</param>
    /// <param name="ct">Cancels.</param>
    public Task<Outcome<(T Entity, UnitOfWork Work)>> RunForUser<TAction, TRequest>(string id, TRequest request, CancellationToken ct)
        where TAction : EntityAction<T, TRequest>
        where TRequest : notnull => RunForUser<TAction, TRequest>(id, part: null, request, ct);

    /// <summary>Runs a user's action on a part of the entity; the part is null where it does not exist, which the action then reports.</summary>
    public async Task<Outcome<(T Entity, UnitOfWork Work)>> RunForUser<TAction, TRequest>(string id, object? part, TRequest request, CancellationToken ct)
        where TAction : EntityAction<T, TRequest>
        where TRequest : notnull =>
        await Find(id, ct) is { } entity ? await RunForUser(stateMachine.FindAction(typeof(TAction), entity), entity, part, request, ct) : Refusal.NotFound;

    internal async Task<Outcome<(T Entity, UnitOfWork Work)>> RunForUser(ActionDefinition<T> row, string id, IRequest request, CancellationToken ct) =>
        await Find(id, ct) is { } entity ? await RunForUser(row, entity, part: null, request, ct) : Refusal.NotFound;

    private async Task<Outcome<(T Entity, UnitOfWork Work)>> RunForUser(ActionDefinition<T> row, T entity, object? part, object request, CancellationToken ct)
    {
        db.SwitchToEnterpriseOf(entity);
        var shownVersion = db.IsSigning ? entity.Version : (request as IRequest)?.Version ?? entity.Version;
        if (!row.IsAllowedFor(entity))
            return await RefuseForState(row, entity, ct);
        if (entity.Version != shownVersion)
            return Refusal.ChangedByOther;
        db.ExpectVersion(entity, shownVersion);
        await SwitchToBestPost(row, entity, part, ct);
        var (work, refused) = await RunAndCommit(row, entity, part, request, ct);
        return refused is null ? (entity, work) : refused;
    }

    /// <summary>The papers that an action would issue now. The action runs in full, and all its changes are discarded: no number is used up.</summary>
    /// <param name="id">Id of the entity; an entity outside the caller's area gives a 404.</param>
    /// <param name="act">Name of the action, as in <see cref="NextAction"/>.</param>
    /// <param name="body">The request body that would be sent with the action.</param>
    /// <param name="json">How bodies are read.</param>
    /// <param name="ct">Cancels.</param>
    internal async Task<Outcome<IReadOnlyList<ReadPaper.PaperSheet>>> Preview(
        string id,
        string act,
        JsonElement body,
        JsonSerializerOptions json,
        CancellationToken ct
    )
    {
        var rows = stateMachine.Actions.Where(row => row.Previews && ToCamelCase(row.Name) == act && row.IsPermittedFor(db.Caller.InAllPosts())).ToList();
        if (await Find(id, ct) is not { } entity || (rows.Find(row => row.IsAllowedFor(entity)) ?? rows.FirstOrDefault()) is not { } row)
            return Refusal.NotFound;
        await SwitchToBestPost(row, entity, part: null, ct);
        var work = CreateWork(entity, row.Name, row.Label, ct);
        try
        {
            return await TryExecute(row, entity, row.ReadRequest(body, json), work) is { } why
                ? why
                : (IReadOnlyList<ReadPaper.PaperSheet>)
                    [
                        .. work.Papers.Select(paper =>
                            ReadPaper.PaperSheet.Of(PaperContent.FromJson(paper.Content)) with
                            {
                                Number = null,
                                Head = null,
                                Margins = null,
                            }
                        ),
                    ];
        }
        finally
        {
            await db.DiscardChanges();
        }
    }

    /// <summary>Runs an action on an entity as part of another entity's action, whose commit writes it.</summary>
    internal async Task<Refusal?> Join<TAction, TRequest>(UnitOfWork outerWork, T entity, TRequest request, object? part = null)
        where TAction : EntityAction<T, TRequest>
    {
        var row = stateMachine.FindAction(typeof(TAction), entity);
        var work = CreateWork(entity, row.Name, row.Label, outerWork.Cancellation, part);
        if (await TryExecute(row, entity, request!, work) is { } why)
            return why;
        outerWork.Topics.UnionWith(work.Topics);
        outerWork.Audit.Merge(work.Audit);
        outerWork.Papers.AddRange(work.Papers);
        return null;
    }

    /// <summary>Writes the history entry of a change that <see cref="BeginChange"/> started, as part of another entity's action.</summary>
    internal void AddChange(UnitOfWork outerWork, T entity, UnitOfWork work)
    {
        Note(entity, work, stateMachine.StateOf(entity), stateMachine.StateOf(entity));
        outerWork.Topics.UnionWith(work.Topics);
        outerWork.Audit.Merge(work.Audit);
    }

    /// <summary>The workflow of another entity type on this workflow's database context.</summary>
    internal Workflow<TOther> For<TOther>(StateMachine<TOther> other)
        where TOther : class, IStateful => new(db, other, services, auditTrail, live);

    internal ModuleDb Db => db;

    /// <summary>Creates an entity within a commit that other code makes outside any act, such as a job that finds several at once.</summary>
    /// <param name="entity">In its first state; added to the context when it is not yet.</param>
    /// <param name="name">Name of the action that creates the entity.</param>
    /// <param name="title">Chinese line.</param>
    /// <param name="detail">Further data to store in its evidence entry.</param>
    /// <param name="reason">Why.</param>
    /// <returns>Topics of live signals to raise after the commit.</returns>
    public IReadOnlySet<string> AddNew(T entity, string name, string title, object? detail = null, string? reason = null)
    {
        if (db.Entry(entity).State == EntityState.Detached)
            db.Add(entity);
        var work = CreateWork(entity, name, title, default).WithReason(reason);
        if (detail is not null)
            work.AddEvidenceDetail(detail);
        Note(entity, work, from: null, stateMachine.StateOf(entity));
        return work.Topics;
    }

    private async Task<(UnitOfWork Work, Refusal? Refused)> RunAndCommit(ActionDefinition<T> row, T entity, object? part, object request, CancellationToken ct)
    {
        var work = CreateWork(entity, row.Name, row.Label, ct, part);
        if (await TryExecute(row, entity, request, work) is { } why)
        {
            await db.DiscardChanges();
            if (why.OfPerson)
                await auditTrail.RecordRefusal(work.Audit, why.Message, ct);
            return (work, why);
        }
        await Save(work);
        return (work, null);
    }

    private async Task<Refusal?> TryExecute(ActionDefinition<T> row, T entity, object request, UnitOfWork work)
    {
        if (!row.IsAllowedFor(entity))
            return await RefuseForState(row, entity, work.Cancellation);
        if (IsViewOnlyGuest(row, entity))
            return RefuseGuest(row);
        if (request is IHasReason { Reason: var reason })
        {
            if (string.IsNullOrWhiteSpace(reason))
                return Refusal.OfField("reason-missing", "reason", $"请填写{row.Label}的理由，理由将记入办理经过。");
            work.WithReason(reason);
        }
        if (await row.Guard(services, entity, work) is { } blocked)
            return blocked;
        if (FormFields.Validate(request, work.Today) is { } invalid)
            return invalid;
        var previousState = stateMachine.StateOf(entity);
        if ((await row.Execute(services, entity, request, work) ?? work.PaperRefusal) is { } refused)
            return refused;
        foreach (var after in services.GetServices<IAfterEachAction<T>>())
            await after.Run(entity, work);
        row.MoveToTarget(entity, previousState);
        Note(entity, work, previousState, stateMachine.StateOf(entity));
        return null;
    }

    private string? PreviewPath(ActionDefinition<T> row, T entity) =>
        row.Previews && db.Caller.May(ReadPaper.Reads) ? PreviewAction.PathOf(stateMachine.Type, entity.Id, ToCamelCase(row.Name)) : null;

    private Refusal RefuseGuest(ActionDefinition<T> row) =>
        Refusal.OfCaller("guest-watches", $"该{stateMachine.Label}由其他单位主办，您可以查看，不能{row.Label}。");

    private bool IsViewOnlyGuest(ActionDefinition<T> row, T entity) =>
        entity is IShared && !row.ForGuests && !entity.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal);

    private async Task<Refusal> RefuseForState(ActionDefinition<T> row, T entity, CancellationToken ct) =>
        row.FindStateRefusal(services, entity)
        ?? stateMachine.StateRefusal(
            row,
            entity,
            [.. (await NextActions(entity, ct)).Where(next => next.Blocked is null).Select(next => next.Word).Distinct()]
        );

    private void Note(T entity, UnitOfWork work, object? from, object to)
    {
        if (!to.Equals(from))
            stateMachine.Entered?.Invoke(services, entity, work.Now);
        var line = work.Audit.Title;
        var summary = entity.DescribeForInbox();
        work.AddHistory($"{summary.AuditTitle ?? summary.Title} {line}");
        db.Note(work.Audit, from, to, work.Sha256, work.Path, work.Detail, line, declared: true);
    }

    private async Task Save(UnitOfWork work)
    {
        await db.Commit(work.Audit, work.Cancellation);
        live.RaiseFor(db, work.Topics);
    }

    private UnitOfWork CreateWork(T entity, string name, string title, CancellationToken ct, object? part = null) =>
        new(db, services, entity, new AuditRecord($"{stateMachine.AuditPrefix}.{name}", stateMachine.Type, entity.Id, title), ct)
        {
            Topics = { stateMachine.Topic },
            Part = part,
        };

    /// <summary>The entities in the caller's area, read-only.</summary>
    internal IQueryable<T> All => db.Set<T>().AsNoTracking();

    internal async Task<IReadOnlyList<PaperLink>> LoadPapers(T entity, CancellationToken ct) =>
        db.Caller.May(ReadPaper.Reads) ? await db.Papers(entity.Id, ct) : [];

    internal async Task<List<StepView>> ReadHistory(T entity, CancellationToken ct)
    {
        var steps = await db.KnownSteps().ToHistory([entity.Id, .. (entity as IAccompanied)?.GetCompanionIds() ?? []]).ToListAsync(ct);
        // An action that changes both the entity and a companion is listed once.
        var ownTitles = steps.Where(step => step.ObjectId == entity.Id).Select(step => step.Title).ToHashSet();
        return steps.FindAll(step => step.ObjectId == entity.Id || !ownTitles.Contains(step.Title));
    }

    // Searches in all of the caller's posts, because one post may know of a planned visit that another does not.
    private async Task<T?> Find(string id, CancellationToken ct)
    {
        var post = db.Caller;
        db.Caller = post.InAllPosts();
        try
        {
            return await db.Set<T>().FirstOrDefaultAsync(entity => entity.Id == id, ct);
        }
        finally
        {
            db.Caller = post;
        }
    }

    internal static string ToCamelCase(string name) =>
        string.Concat(name.Split('-').Select((part, at) => at == 0 ? part : char.ToUpperInvariant(part[0]) + part[1..]));
}
