using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Rules;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Numbers;
using Qingjian.Platform.Documents.Papers.Templates;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>An act that needs a reason: empty, it is refused before anything else is looked at.</summary>
public interface IHasReason
{
    /// <summary>Why; kept on the time line.</summary>
    string Reason { get; }
}

/// <summary>An act that takes no more than the version.</summary>
/// <param name="Version">Version the page was shown.</param>
public sealed record EmptyRequest(long Version) : IRequest;

/// <summary>An act that takes a reason alone.</summary>
/// <param name="Version">Version the page was shown.</param>
/// <param name="Reason">Why; kept on the time line.</param>
[StableSchema("ReasonRequest")]
public sealed record ReasonRequest(long Version, string Reason) : IRequest, IHasReason;

/// <summary>
/// A command on an entity that has a state machine: its guard (<see cref="Guard"/>) and its effect (<see cref="Execute"/>). The same class serves a person, a
/// scheduled job and another module, and gets its services through its constructor. It changes tracked rows but does not save them: <see cref="Workflow{T}"/>
/// commits once.
/// </summary>
/// <typeparam name="T">The thing.</typeparam>
/// <typeparam name="TRequest">What is asked.</typeparam>
public abstract class EntityAction<T, TRequest>
    where T : class, IStateful
{
    /// <summary>Whether there is anything to do it to yet. Where not, it is not offered; whoever asks all the same is answered by the act.</summary>
    public virtual Task<bool> IsOffered(T entity, UnitOfWork work) => Task.FromResult(true);

    /// <summary>
    /// The guard: says why the act cannot be done now, whatever the request holds, or null when it can. The page shows this beside the button.
    /// </summary>
    public virtual Task<Refusal?> Guard(T entity, UnitOfWork work) => Task.FromResult<Refusal?>(null);

    /// <summary>The effect: changes the rows, or returns a refusal, in which case the changes are discarded.</summary>
    public abstract Task<Refusal?> Execute(T entity, TRequest request, UnitOfWork work);

    /// <summary>What it says in a state that does not allow it, where the words of the life do not say enough.</summary>
    public virtual Refusal? StateRefusal(T entity) => null;
}

/// <summary>An act that does no more than move the thing, with its reason.</summary>
public sealed class StateChange<T, TRequest> : EntityAction<T, TRequest>
    where T : class, IStateful
{
    /// <inheritdoc/>
    public override Task<Refusal?> Execute(T entity, TRequest request, UnitOfWork work) => Task.FromResult<Refusal?>(null);
}

/// <summary>The unit of work of one running command: who acts, when, and what else is written in the same transaction.</summary>
public sealed class UnitOfWork
{
    private readonly IServiceProvider services;
    private readonly IStateful entity;
    private readonly List<object> born = [];

    internal UnitOfWork(ModuleDb db, IServiceProvider services, IStateful entity, AuditRecord audit, CancellationToken ct) =>
        (Db, this.services, this.entity, Audit, Cancellation) = (db, services, entity, audit, ct);

    internal ModuleDb Db { get; }

    /// <summary>Who acts.</summary>
    public Caller Caller => Db.Caller;

    /// <summary>The present instant.</summary>
    public DateTimeOffset Now => Db.Now;

    /// <summary>The present Beijing day.</summary>
    public DateOnly Today => BeijingTime.DayOf(Db.Now);

    /// <summary>Cancels.</summary>
    public CancellationToken Cancellation { get; }

    /// <summary>The part of the thing that is acted on, e.g. a paper of a case; null for the thing itself.</summary>
    public object? Part { get; internal init; }

    /// <summary>The act as trail, time line and log will keep it.</summary>
    public AuditRecord Audit { get; private set; }

    internal string? Sha256 { get; private set; }
    internal string? Path { get; private set; }
    internal object? Detail { get; private set; }

    /// <summary>The papers that it issued, with those of the things that moved along.</summary>
    internal List<Paper> Papers { get; } = [];

    /// <summary>Topics of live signals that the commit is to raise.</summary>
    internal HashSet<string> Topics { get; init; } = ["inbox"];

    /// <summary>The refusal of the first broken rule that binds the caller, or null.</summary>
    public Task<Refusal?> Check<TSubject>(IEnumerable<Rule<TSubject>> rules, TSubject subject) => Db.Check(rules, subject);

    /// <summary>The same for rules that read no database.</summary>
    public Refusal? CheckNow<TSubject>(IEnumerable<Rule<TSubject>> rules, TSubject subject) => Db.CheckNow(rules, subject);

    /// <summary>The line of the time line, where the act's own word does not say enough.</summary>
    public UnitOfWork AddHistory(string title)
    {
        Audit = Audit with { Title = title };
        return this;
    }

    /// <summary>Open pages are not told to count their inbox again: for an act that a crowd takes at once, each on a thing of his own.</summary>
    public UnitOfWork WithoutInboxSignal()
    {
        Topics.Remove("inbox");
        return this;
    }

    /// <summary>The reason, where it is not in the request's <see cref="IHasReason.Reason"/>.</summary>
    public UnitOfWork WithReason(string? reason)
    {
        Audit = Audit with { Reason = UserInput.Optional(reason) };
        return this;
    }

    /// <summary>Tells a fact to whoever listens, after the commit.</summary>
    public UnitOfWork Publish(object message)
    {
        Audit.Publish(message);
        return this;
    }

    /// <summary>The step fixed something (a paper, a sealed record): its digest stands on the time line.</summary>
    public UnitOfWork AttachDigest(string sha256)
    {
        Sha256 = sha256;
        return this;
    }

    /// <summary>Page that tells more, shown on the time line.</summary>
    public UnitOfWork LinkTo(string path)
    {
        Path = path;
        return this;
    }

    /// <summary>Adds a detail to the evidence entry of the step, e.g. the decided amount. Unlike <see cref="Workflow{T}.Commit"/> it does not commit.</summary>
    public UnitOfWork AddEvidenceDetail(object detail)
    {
        Detail = detail;
        return this;
    }

    /// <summary>What the <see cref="PaperOutline.Words"/> of a template stand for in the papers of this act.</summary>
    public Dictionary<string, string> Names { get; } = [];

    /// <summary>What began with it or was made by it, for the answer of its route.</summary>
    public IReadOnlyList<object> Created => born;

    /// <summary>It made something that has no life of its own, e.g. a paper.</summary>
    public UnitOfWork AddResult(object made)
    {
        born.Add(made);
        return this;
    }

    /// <summary>Issues a paper of the thing that is a form of facts, in their order: numbered, frozen, and in the evidence log with the commit of the
    /// act.</summary>
    /// <param name="code">Code in <c>law/documents</c>.</param>
    /// <param name="facts">Label and value of each, with the signature below it where somebody signs.</param>
    /// <param name="number">Number it has already; null takes the next of its series.</param>
    /// <returns>Which facts are missing that the law asks for; null when the paper is issued.</returns>
    public async Task<Refusal?> Issue(string code, IReadOnlyList<Field> facts, string? number = null)
    {
        if (FactForm.Missing(services.GetRequiredService<PaperIssuer>().KindOf(code, Today), facts) is { } why)
            return why;
        await Issue(code, head => FactForm.Blocks(head, facts), number: number);
        return null;
    }

    /// <summary>Issues a paper of the thing in words of its own.</summary>
    /// <param name="code">Code in <c>law/documents</c>.</param>
    /// <param name="words">The text, made when the number is known.</param>
    /// <param name="agency">In whose name; the bureau of the thing's division when null.</param>
    /// <param name="number">Number it has already; null takes the next of its series.</param>
    /// <param name="correctsId">Paper that it corrects.</param>
    /// <param name="title">Where the name of its kind says either-or, such as 查封/扣押: makes of it the one thing that this paper is.</param>
    public async Task<Paper> Issue(
        string code,
        Func<PaperHead, IReadOnlyList<Block>> words,
        Agency? agency = null,
        string? number = null,
        string? correctsId = null,
        Func<string, string>? title = null
    )
    {
        var draft = new PaperDraft(code, entity.Division, words)
        {
            Agency = agency,
            Number = number,
            Title = title,
            CorrectsId = correctsId,
            Guests = (entity as IShared)?.Guests ?? "",
            Names = Names,
        };
        return await Issue(draft);
    }

    /// <summary>Files a paper that was made and handed over on site, with the words, number and Beijing day that it bore there.</summary>
    public Task<Paper> FileHandedOver(string code, IReadOnlyList<Block> words, Agency agency, string number, DateOnly day) =>
        Issue(
            new PaperDraft(code, entity.Division, _ => words)
            {
                Agency = agency,
                Number = number,
                MadeOn = day,
            }
        );

    /// <summary>The same under a number of the agency's own series, which <see cref="NumberBook.Reserve"/> gave for it.</summary>
    public Task<Paper> FileHandedOver(string code, IReadOnlyList<Block> words, Agency agency, PaperNumber reserved, DateOnly day)
    {
        reserved.CancelledReason = null;
        return Issue(
            new PaperDraft(code, entity.Division, _ => words)
            {
                Id = reserved.PaperId,
                Agency = agency,
                Number = reserved.Number,
                MadeOn = day,
            }
        );
    }

    private async Task<Paper> Issue(PaperDraft draft)
    {
        var paper = await services.GetRequiredService<PaperIssuer>().Issue(Db, draft, Audit, Cancellation);
        AttachDigest(paper.DocxSha256).AddResult(paper).Papers.Add(paper);
        return paper;
    }

    /// <summary>Another thing begins with this act: its own first line, entry and record, all in the same commit. It stands in its first state by
    /// now.</summary>
    /// <param name="other">The thing; added to the context when it is not yet.</param>
    /// <param name="name">Name of the act it begins by, e.g. <c>issue</c>.</param>
    /// <param name="title">Chinese line.</param>
    /// <param name="detail">What else its evidence entry is to keep.</param>
    public UnitOfWork Create<TOther>(TOther other, string name, string title, object? detail = null)
        where TOther : class, IStateful
    {
        Topics.UnionWith(services.GetRequiredService<Workflow<TOther>>().AddNew(other, name, title, detail, Audit.Reason));
        born.Add(other);
        return this;
    }

    /// <summary>What the caller may do next with a thing, for the answer of a route.</summary>
    public Task<IReadOnlyList<NextAction>> NextActions<TOther>(TOther entity)
        where TOther : class, IStateful => services.GetRequiredService<Workflow<TOther>>().NextActions(entity, Cancellation);

    /// <summary>Another thing moves with this one: its own table decides, its own line, entry and record are written, all in the same commit.</summary>
    /// <returns>Why it may not move; null when it did.</returns>
    public Task<Refusal?> RunAction<TOther, TAction, TRequest>(TOther other, TRequest request)
        where TOther : class, IStateful
        where TAction : EntityAction<TOther, TRequest> => services.GetRequiredService<Workflow<TOther>>().Join<TAction, TRequest>(this, other, request);

    /// <summary>The same on a part of the other thing.</summary>
    public Task<Refusal?> RunAction<TOther, TAction, TRequest>(TOther other, object part, TRequest request)
        where TOther : class, IStateful
        where TAction : EntityAction<TOther, TRequest> => services.GetRequiredService<Workflow<TOther>>().Join<TAction, TRequest>(this, other, request, part);
}
