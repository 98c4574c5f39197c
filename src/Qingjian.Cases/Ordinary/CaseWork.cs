using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Judgement.Deadlines;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Documents.OfficialSeals.Seals;
using Qingjian.Platform.Documents.OfficialSeals.Signatures;

namespace Qingjian.Cases.Ordinary;

/// <summary>One act on a case or its side track, while it is asked about or done: the work with the papers, clocks, roles and evidence of the case.</summary>
internal sealed class CaseWork(CaseServices services, Case caseFile, UnitOfWork work, SubProcedure? actedOn = null)
{
    // The papers that impose something on the party, or say what will be imposed.
    private static readonly string[] Titled = ["DOC15", "DOC16", "DOC18", "DOC18H", "DOC25", "DOC26", "DOC28"];

    private readonly Dictionary<Type, object?> read = [];

    public MattersDb Db => services.Db;
    public Case Case => caseFile;
    public Caller Caller => work.Caller;
    public CaseLaw Law => services.Law;
    public CaseServices Office => services;
    public DateTimeOffset Now => work.Now;
    public DateOnly Today => work.Today;
    public Clocks Clocks => services.Clocks;
    public IExpertAdvice Advice => services.Advice;
    public ILaboratoryRecords Laboratory => services.Laboratory;
    public FileStore Files => services.Files;
    public IOfficials Officials => services.Officials;

    /// <summary>The statutory limits of today, as a paper made now tells them.</summary>
    public DeadlineTable Limits => Clocks.Limits(Today);
    public CancellationToken Cancellation => work.Cancellation;
    public AuditRecord Audit => work.Audit;

    /// <summary>The paper or piece of evidence that is acted on; null for the case itself.</summary>
    public object? Part => work.Part;

    /// <summary>The same in an act on a paper.</summary>
    public Paper Sheet => (Paper)Part!;

    /// <summary>The unit of work, for what moves along with the case.</summary>
    public UnitOfWork UnitOfWork => work;

    /// <summary>The paper the act made last.</summary>
    public Paper? Paper { get; private set; }

    /// <summary>What was ticked for the act; null where it asks for no ticks.</summary>
    public Approval? Approval { get; private set; }

    /// <summary>Whether the caller is one of the two officers of the case.</summary>
    public bool ByHandler => caseFile.IsHandledBy(Caller.PersonId);

    /// <summary>What the time line says beyond the act's own name.</summary>
    public void AddHistory(string title, string? reason = null)
    {
        work.AddHistory(title);
        if (reason is not null)
            work.WithReason(reason);
    }

    /// <summary>Keeps why a step that an article orders is not taken, in the place of an earlier reason.</summary>
    public void Forgo(string step, string article, string reason) =>
        caseFile.Forgone = [.. caseFile.Forgone.Where(each => (each.Step, each.Article) != (step, article)), new(step, article, reason.Trim(), Caller.Name, Today)];

    /// <summary>Tells that what came of the supervision orders behind its clues is settled; nothing for a case that no order began.</summary>
    public async Task Ends(string result)
    {
        var orders = await Db.Clues.Where(clue => clue.CaseId == caseFile.Id).Select(clue => clue.OrderId).ToListAsync(Cancellation);
        var established = caseFile.Decision is { } decision
            ? !decision.NoPenalty || (await CaseGround.Pardoned(Db, caseFile.Id, Cancellation)).Count > 0
            : caseFile.Closing?.Ground == ClosingGrounds.Transferred;
        foreach (var order in orders.Prepend(caseFile.OrderId).OfType<string>().Distinct())
            work.Publish(new MatterEnded(order, result, $"/cases/{caseFile.Id}", established));
    }

    /// <summary>A task begins with this act.</summary>
    public void CreateTask(FieldTask task, string title) => work.Create(task, "initiate", title).LinkTo($"/tasks/{task.Id}");

    /// <summary>Another thing moves with the case.</summary>
    public Task<Refusal?> RunAction<TOther, TAction, TRequest>(TOther other, TRequest request)
        where TOther : class, IStateful
        where TAction : EntityAction<TOther, TRequest> => work.RunAction<TOther, TAction, TRequest>(other, request);

    /// <summary>The refusal of the first broken rule that binds the caller, or null.</summary>
    public Task<Refusal?> Check(IEnumerable<Rule<CaseWork>> rules) => work.Check(rules, this);

    /// <summary>The same for rules about something that the act has worked out.</summary>
    public Task<Refusal?> Check<T>(IEnumerable<Rule<T>> rules, T subject) => work.Check(rules, subject);

    /// <summary>Reads something once for all the rules that look at it. It is told apart by its type.</summary>
    public async Task<T> Once<T>(Func<Task<T>> reading)
    {
        if (!read.TryGetValue(typeof(T), out var value))
            read[typeof(T)] = value = await reading();
        return (T)value!;
    }

    /// <summary>The evidence on the file in its order, without what was excluded.</summary>
    public async Task<IReadOnlyList<CaseEvidence>> Evidence() =>
        await Once(() => Db.Set<CaseEvidence>().AsNoTracking().Where(e => e.CaseId == caseFile.Id && e.Excluded == null).OrderBy(e => e.Ordinal).ToListAsync(Cancellation));

    /// <summary>Keeps the ticks of a request that has some, or says which item stands in the way.</summary>
    public async Task<Refusal?> Tick(object? request)
    {
        if (request is not ITicked ticked)
            return null;
        if (!(await services.Approvals.Tick(ticked, caseFile.Id, caseFile.Division, work)).Try(out var approval, out var why))
            return why;
        Approval = approval;
        return null;
    }

    /// <summary>Issues a paper of this case, in the name of its agency; under a title of its own where the name of its kind says either-or.</summary>
    public async Task<Paper> Issue(string code, Func<PaperHead, IReadOnlyList<Block>> words, string? correctsId = null, string? title = null)
    {
        await services.Refresh(caseFile, Cancellation);
        foreach (var (name, word) in CaseOutlines.Words)
            work.Names[name] = word(caseFile);
        var ticks = await services.Approvals.Printed(code, caseFile.Id, work);
        return Paper = await work.Issue(
            code,
            head =>
            {
                var written = correctsId is null ? caseFile.Party.Addressed(words(head)) : words(head);
                var blocks = services.Quotation.Into([.. written, .. ticks], caseFile, Titled.Contains(code));
                return Titled.Contains(code) ? services.Quotation.Titled(blocks, caseFile) : blocks;
            },
            caseFile.Agency,
            correctsId: correctsId,
            title: kind => title ?? actedOn?.TitleOf(kind) ?? kind
        );
    }

    /// <summary>Puts a paper of this act before those who sign it, by their ids; null for any one head of the agency.</summary>
    public Task AskToSign(Paper paper, string capacity, IEnumerable<string>? people) => work.AskToSign(paper, capacity, people);

    /// <summary>Starts a clock of what is acted on, the case or its side track, on a Beijing day, by the law of the paper that begins it.</summary>
    public Task StartClock(string key, DateOnly on, Paper? paper = null) => Clocks.Start(Owner, key, on, paper?.Id, paper?.PrintedOn, Cancellation);

    /// <summary>The same for a limit in hours, from an instant.</summary>
    public Task StartClock(string key, DateTimeOffset at) => Clocks.Start(Owner, key, at, Cancellation);

    /// <summary>What a clock of the case or track waited for has happened, today unless a Beijing day is given.</summary>
    public Task EndClock(string key, string result, DateOnly? on = null) => Clocks.End(Owner.Id, key, on ?? Today, result, Cancellation);

    /// <summary>A side track begins with this act on the case. Papers and clocks come with an act of its own: see <see cref="RunAction"/>.</summary>
    /// <param name="procedure">In its first state.</param>
    /// <param name="name">Name of the act it begins by, e.g. <c>propose</c>.</param>
    /// <param name="title">Chinese line.</param>
    public void Create<T>(T procedure, string name, string title)
        where T : SubProcedure
    {
        procedure.Join(caseFile, Now);
        procedure.Acted(Now, []);
        Approval?.OwnerId = procedure.Id;
        caseFile.Tracks = [.. caseFile.Tracks, new(services.Tracks.TypeOf(procedure), procedure.Id)];
        work.Create(procedure, name, title, new { procedure.CaseId }).LinkTo(procedure.DescribeForInbox().Path);
    }

    /// <summary>Another case begins with this act.</summary>
    public void CreateCase(Case other, string title) => work.Create(other, "propose-filing", title, new { from = caseFile.Id }).LinkTo($"/cases/{other.Id}");

    /// <summary>The side tracks of the case, in the order in which they began.</summary>
    public Task<IReadOnlyList<SubProcedure>> SubProcedures() => services.Tracks.Of(caseFile, Cancellation);

    /// <summary>Why a side track stands in the way of deciding on this penalty, or on none.</summary>
    public async Task<Refusal?> HeldBack(Penalty? penalty) =>
        (await SubProcedures()).Select(procedure => procedure.BeforeDeciding(penalty)).OfType<Refusal>().FirstOrDefault();

    /// <summary>Why a side track has ruled a fine out for good.</summary>
    public async Task<Refusal?> FineBarred() => (await SubProcedures()).Select(procedure => procedure.BarsFine()).OfType<Refusal>().FirstOrDefault();

    /// <summary>Tells the side track whose paper it is that it was received on a Beijing day.</summary>
    public Task<Refusal?> Served(Paper paper, DateOnly on) => services.Tracks.Served(this, paper, on);

    private ClockOwner Owner => new(Audit.ObjectType, Audit.ObjectId, caseFile.Division);

    /// <summary>The party's time to be heard is over.</summary>
    public async Task EndWindow(string result)
    {
        foreach (var key in new[] { "statement", "hearing_request" })
            await Clocks.End(caseFile.Id, key, Today, result, Cancellation);
    }

    /// <summary>Enters the caller in a role, unless separation of duties says no.</summary>
    public Refusal? AssignRole(CaseRoleKind role) => AssignRole(Caller.PersonId, Caller.Name, role, Caller.PostTitle);

    /// <summary>Enters a person in a role, unless separation of duties says no.</summary>
    public Refusal? AssignRole(string personId, string name, CaseRoleKind role, string post)
    {
        if (CaseSeparation.Check(caseFile.Roles, personId, role) is { } why)
            return why;
        if (!caseFile.Roles.Any(r => r.PersonId == personId && r.Role == role))
            caseFile.Roles = [.. caseFile.Roles, new CaseRole(personId, name, role, null, post, Today)];
        return null;
    }

    /// <summary>For the acts of side tracks: the caller is an officer of the case, and both officers may enforce today.</summary>
    public Task<Refusal?> Uncertified() => Check(CaseRules.Officers);

    /// <summary>Why an officer of the case may not enforce in its division today, or null.</summary>
    public async Task<Refusal?> UnfitOfficer()
    {
        foreach (var officer in caseFile.Investigators)
            if (await services.Uncertified(officer.PersonId, caseFile.Division, Cancellation) is { } why)
                return why with { Message = why.Message.Replace("请另选人员", "请局领导“更换承办人”", StringComparison.Ordinal) };
        return null;
    }
}
