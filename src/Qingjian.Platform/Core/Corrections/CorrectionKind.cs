using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Rules;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Masking;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Core.Corrections;

/// <summary>A field with the value that it is to get; empty text empties it.</summary>
internal sealed record CorrectionEntry(string Key, string Value);

/// <summary>What is to be done to one entity.</summary>
/// <param name="ObjectId">Id of the entity.</param>
/// <param name="Purpose">更正 or 撤回.</param>
/// <param name="Values">The fields that change.</param>
/// <param name="Declined">What was offered to decide and is not wanted.</param>
/// <param name="Reason">Why.</param>
internal sealed record CorrectionWish(
    string ObjectId,
    CorrectionPurpose Purpose,
    IReadOnlyList<CorrectionEntry> Values,
    IReadOnlyList<string> Declined,
    string Reason
)
{
    /// <summary>It is only tried, to show what it would do.</summary>
    public bool IsPreview { get; init; }
}

/// <summary>A correction that was made on the tracked rows, and is not committed.</summary>
internal sealed record TriedCorrection(CorrectionRun Run, InboxSummary Standing, string Division, string State, long Version, string Line, bool Secret);

/// <summary>The corrections of one entity type, for code that serves all types.</summary>
internal interface ICorrectionKind
{
    /// <summary>Null where this installation does not have the kind.</summary>
    IStateMachine? StateMachine { get; }

    bool IsAllowedFor(Caller caller);

    /// <summary>Whether the text of a field may quote an informant.</summary>
    bool MayQuoteInformant(string key);

    /// <summary>The correction workflow on the entity's database context, so that correction and entity commit together.</summary>
    Workflow<Correction> GetWorkflow(IServiceProvider services);

    Task<CorrectionOffer?> BuildOffer(IServiceProvider services, string id, bool withFields, CancellationToken ct);

    /// <summary>Why a waiting request no longer fits its entity; null while it does.</summary>
    Task<string?> CheckStale(IServiceProvider services, Correction request, CancellationToken ct);

    /// <summary>Changes the tracked rows. The caller commits or forgets them.</summary>
    Task<Outcome<TriedCorrection>> Try(IServiceProvider services, string id, CorrectionWish wish, bool approved, CancellationToken ct);
}

internal sealed record CorrectionsOf<T>(Action<CorrectionRules<T>> Declare)
    where T : class, IStateful;

internal sealed class CorrectionKind<T>(IEnumerable<StateMachine<T>> stateMachines, IEnumerable<CorrectionsOf<T>> declarations) : ICorrectionKind
    where T : class, IStateful
{
    private readonly StateMachine<T>? stateMachine = stateMachines.FirstOrDefault();

    // Built at first use, so that the start-up does not pay for every kind.
    private readonly Lazy<CorrectionRules<T>> rules = new(() =>
    {
        var all = new CorrectionRules<T>();
        foreach (var each in declarations)
            each.Declare(all);
        return all;
    });

    public IStateMachine? StateMachine => stateMachine;
    public CorrectionRules<T> Rules => rules.Value;

    public bool IsAllowedFor(Caller caller) => caller is { EnterpriseId: null, IsOutside: false } && Rules.Permissions.Exists(caller.May);

    public bool MayQuoteInformant(string key) =>
        stateMachine is not null
        && StoredTextMasking.InformantTypes.Contains(stateMachine.Type)
        && Rules.Fields.Exists(each => each.Key == key && each.Guarded);

    public Workflow<Correction> GetWorkflow(IServiceProvider services) => services.GetRequiredService<Workflow<T>>().For(CorrectionStateMachine.Table);

    public async Task<CorrectionOffer?> BuildOffer(IServiceProvider services, string id, bool withFields, CancellationToken ct)
    {
        var (db, lookups) = (services.GetRequiredService<Workflow<T>>().Db, services.GetRequiredService<ICorrectionLookups>());
        if (await db.Set<T>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } entity)
            return null;
        var withdrawn = entity is IWithdrawable && await db.Withdrawals.AnyAsync(mark => mark.Id == id, ct);
        var allowed = !withdrawn && IsAllowedFor(db.Caller) && IsOwn(entity, db.Caller);
        var bar = allowed ? CheckBars(entity, db.Caller) : null;
        var openFields = allowed && bar is null ? (await ListFields(services, entity, ct)).FindAll(field => field.IsOpen(entity, db.Caller)) : [];
        var withdrawalBar = allowed && bar is null ? CheckWithdrawalBars(entity) : null;
        var offer = new CorrectionOffer(withdrawn, openFields.Count > 0, allowed && Rules.CanWithdraw && bar is null && withdrawalBar is null)
        {
            Advice = withdrawn || !db.Caller.May(Permission.ReadCases) ? [] : [.. new[] { bar, withdrawalBar }.Concat(ListAdvice()).OfType<string>()],
        };
        if (!withFields || !allowed)
            return offer;
        var fields = new List<CorrectionOffer.Input>();
        foreach (var field in openFields)
        {
            var choices = await field.ListChoices(services, entity, ct);
            var shown = await FormatForDisplay(field, entity, choices, lookups, ct);
            var (value, formField) = (field.ValueOf(entity), field.Asks);
            fields.Add(
                new(field.Key, field.Label, field.Input, value, shown, !formField.Optional, formField.MaxLength, choices, formField.Picker)
                {
                    Of = field.Part?.Of,
                }
            );
        }
        var firstStep = await db.Set<Step>().AsNoTracking().Where(step => step.ObjectId == id).OrderBy(step => step.Position).FirstOrDefaultAsync(ct);
        var summary = entity.DescribeForInbox();
        return offer with
        {
            Thing = new(stateMachine!.Label, summary.Title, summary.State, summary.Path, entity.Version, firstStep?.PersonName, firstStep?.At, fields),
        };
    }

    public async Task<string?> CheckStale(IServiceProvider services, Correction request, CancellationToken ct)
    {
        if (await services.GetRequiredService<Workflow<T>>().All.FirstOrDefaultAsync(each => each.Id == request.ObjectId, ct) is not { } entity)
            return $"该{stateMachine!.Label}已经撤回，或不在您的管辖范围内";
        if (request.Purpose == CorrectionPurpose.Withdraw)
            return $"{stateMachine!.StateOf(entity)}" == request.ObjectState
                ? null
                : $"提出申请后，{stateMachine.Label}已继续办理，现在是“{stateMachine.StateLabelOf(entity)}”";
        var fields = await ListFields(services, entity, ct);
        var changedSince = request.Changes.FirstOrDefault(change =>
            change.Key.Length > 0 && fields.Find(field => field.Key == change.Key)?.ValueOf(entity) != change.OldValue
        );
        return changedSince is null ? null : $"提出申请后，{changedSince.Label}已被修改";
    }

    public async Task<Outcome<TriedCorrection>> Try(IServiceProvider services, string id, CorrectionWish wish, bool approved, CancellationToken ct)
    {
        var workflow = services.GetRequiredService<Workflow<T>>();
        if (!approved)
            workflow.Db.SwitchToPostThat(IsAllowedFor);
        var (db, caller) = (workflow.Db, workflow.Db.Caller);
        // A caller who may not correct this kind may not be allowed to read it either, so the answer does not reveal what the id names.
        if (await db.Set<T>().FirstOrDefaultAsync(each => each.Id == wish.ObjectId, ct) is not { } entity || !(approved || IsAllowedFor(caller)))
            return Refusal.Of(CorrectionsModule.NotFoundCode, "未找到该条记录，可能已撤回，或不在您的管辖范围内。");
        if (!approved && !IsOwn(entity, caller))
            return Refusal.OfCaller("correction-others", $"该{stateMachine!.Label}不由您的岗位或单位登记，请联系登记人{wish.Purpose.InChinese()}。");
        // The checks that depend on the person were already made for the requester.
        var asker = approved ? Caller.System : caller;
        if (CheckBars(entity, asker) is { } bar)
            return Refusal.Of("correction-barred", bar);
        var (summary, division, state, version) = (entity.DescribeForInbox(), entity.Division, $"{stateMachine!.StateOf(entity)}", entity.Version);
        var run = new CorrectionRun(id, services, wish.Declined, ct)
        {
            Reason = UserInput.Text(wish.Reason),
            Word = stateMachine.Label,
            IsPreview = wish.IsPreview,
            IsApproved = approved,
        };
        if (StoredTextMasking.InformantTypes.Contains(stateMachine.Type) && InformantMask.IsNeededFor(run.Reason))
            run.Reason = InformantMask.Plain.Hide(run.Reason);
        run.Reliances.AddRange(Rules.Reliances.Select(why => why(entity)).OfType<string>());
        var correction = new CorrectionContext<T>(run, entity);
        var withdraws = wish.Purpose == CorrectionPurpose.Withdraw;
        if ((withdraws ? await Withdraw(correction, run) : await Correct(correction, run, wish, asker)) is { } refused)
            return refused;
        if (!approved && await FindApprovalReason(db, entity.Id, withdraws, ct) is { } approvalReason)
            run.Reliances.Add(approvalReason);
        var papers = await db.Set<Paper>().CountAsync(paper => paper.OwnerId == entity.Id, ct);
        if (papers > 0)
            correction.NoteUnchanged("已出具的文书", $"{papers}份文书保持原样，不会改写");
        correction.NoteUnchanged("编号和办理记录", withdraws ? "编号不再使用；原记录保留，随时可查" : "编号不变；原内容保留在办理记录中");
        return new TriedCorrection(run, summary, division, state, version, correction.DescribeChange(), correction.Secrets.Count > 0);
    }

    // The parts are made anew each time, so each may hold its new value.
    private async Task<List<CorrectedField<T>>> ListFields(IServiceProvider services, T entity, CancellationToken ct)
    {
        List<CorrectedField<T>> fields = [.. Rules.Fields];
        foreach (var parts in Rules.PartSources)
            fields.AddRange((await parts(services, entity, ct)).Select(CorrectedField<T>.Of));
        return fields;
    }

    private async Task<Refusal?> Withdraw(CorrectionContext<T> correction, CorrectionRun run)
    {
        if (!Rules.CanWithdraw)
            return Refusal.Of("correction-barred", $"{stateMachine!.Label}不在此处撤回。{string.Concat(ListAdvice())}");
        if (CheckWithdrawalBars(correction.Entity) is { } withdrawalBar)
            return Refusal.Of("correction-barred", withdrawalBar);
        await RunAfterAction(correction, run);
        foreach (var follow in Rules.AfterWithdrawal)
            if (await follow(correction) is { } why)
                return why;
        correction.Withdraw();
        if (run.Services.GetRequiredService<Workflow<T>>().Db.Withdrawals.Local.Any(mark => mark.Id == correction.Entity.Id))
            correction.NoteConsequence("待办、台账和统计", $"该{stateMachine!.Label}不再计时，不再列入清单、导出、统计和企业档案");
        return null;
    }

    private async Task<Refusal?> Correct(CorrectionContext<T> correction, CorrectionRun run, CorrectionWish wish, Caller asker)
    {
        var (entity, lookups) = (correction.Entity, run.Services.GetRequiredService<ICorrectionLookups>());
        var requested = new List<(CorrectedField<T> Field, IReadOnlyList<CorrectionChoice>? Choices, object? Value, string Old, string OldValue)>();
        var fields = await ListFields(run.Services, entity, run.Stop);
        // All values are read against the entity as it was, before any is set.
        foreach (var entry in wish.Values.DistinctBy(each => each.Key))
        {
            if (fields.Find(each => each.Key == entry.Key) is not { } field || !field.IsOpen(entity, asker))
                return Refusal.Of(
                    "correction-field",
                    $"{stateMachine!.Label}现在是“{stateMachine.StateLabelOf(entity)}”，有一项不能在此处更正。请刷新后重新选择。"
                );
            var choices = await field.ListChoices(run.Services, entity, run.Stop);
            if (!field.IsSecret && entry.Value == field.ValueOf(entity))
                continue;
            if (field.Read(entry.Value, choices, correction.Work.Today, out var value) is { } invalid)
                return invalid;
            requested.Add((field, choices, value, await FormatForDisplay(field, entity, choices, lookups, run.Stop), field.ValueOf(entity)));
        }
        var bindingRules = new List<Rule<T>>();
        foreach (var rule in Rules.RuleLists.SelectMany(list => list(correction)))
            if (requested.Exists(each => each.Field.Key == rule.Field) || await rule.Check(entity) is null)
                bindingRules.Add(rule);
        // The enterprise comes last: its name and county replace what was typed.
        foreach (var each in requested.OrderBy(each => each.Field.Control == "firm"))
            if (await SetField(correction, run, each.Field, each.Value, lookups) is { } why)
                return why;
        // Compared before masking: "nothing has changed" would confirm a name that was typed in place of its mask.
        requested.RemoveAll(each => !each.Field.IsSecret && each.Field.ValueOf(entity) == each.OldValue);
        if (await bindingRules.Check(entity) is { } broken)
            return broken;
        await RunAfterAction(correction, run);
        foreach (var field in requested.Select(each => each.Field).Where(each => each.Part is not null))
            correction.Entered[field.Key] = field.Part!.Value;
        if (requested.Count == 0)
            return Refusal.Of("correction-same", "尚未修改任何内容。");
        if (correction.Secrets.Count > 0 && correction.Secrets.Count < requested.Count)
            return Refusal.Of("correction-secret", "封存的信息请单独更正，不和其他内容一起提交。");
        foreach (var follow in Rules.AfterCorrection)
            if (await follow(correction) is { } why)
                return why;
        foreach (var (at, (field, choices, _, old, oldValue)) in requested.Index())
        {
            var now = field.IsSecret ? "已重新封存" : await FormatForDisplay(field, entity, choices, lookups, run.Stop);
            run.Changes.Insert(at, new(field.Key, field.Label, old, now, oldValue, field.ValueOf(entity)));
            correction.AddHistory(field.Label, old, now, field.Guarded);
        }
        return null;
    }

    private async Task<Refusal?> SetField(
        CorrectionContext<T> correction,
        CorrectionRun run,
        CorrectedField<T> field,
        object? value,
        ICorrectionLookups lookups
    )
    {
        if (field.Part is { } part)
        {
            field.Part = part with { Value = value ?? "" };
            return null;
        }
        if (field.Property is null)
        {
            correction.Secrets[field.Key] = (string)value!;
            return null;
        }
        var row = correction.Work.Db.Entry(correction.Entity);
        if (field.Control == "county" && value is string code)
            if (lookups.FindCountyName(code) is null || !code.StartsWith(correction.Work.Caller.Division, StringComparison.Ordinal))
                return field.Refuse("请选择管辖范围内的区县。");
        if (field.Control == "firm")
        {
            var old = field.ValueOf(correction.Entity) is { Length: > 0 } was ? await lookups.FindFirm(was, run.Stop) : null;
            var firm = value is string id ? await lookups.FindFirm(id, run.Stop) : null;
            if (value is string { Length: > 0 } && firm is null)
                return field.Refuse("未找到该企业，或不在您的管辖范围内。");
            if (firm is not null)
            {
                value = firm.Id;
                row.Property(nameof(IDivisionScoped.Division)).CurrentValue = firm.Division;
                if (field.Name is not null)
                    row.Property(field.Name.Name).CurrentValue = firm.Name;
                foreach (var (label, text) in firm.Facts)
                    run.Changes.Add(new("", label, old?.Facts.FirstOrDefault(fact => fact.Label == label).Text ?? "未填写", text));
            }
            string?[] moves = [old is null ? null : $"从{old.Name}的档案移出", firm is null ? null : $"记入{firm.Name}的档案"];
            correction.NoteConsequence("一源一档", $"该{stateMachine!.Label}{string.Join("，", moves.OfType<string>())}");
        }
        row.Property(field.Property.Name).CurrentValue = value;
        return null;
    }

    // What applies to every action on the entity applies here too: a complaint hides its informant in the new texts and in the reason.
    private static async Task RunAfterAction(CorrectionContext<T> correction, CorrectionRun run)
    {
        if (run.IsPreview || run.Services.GetServices<IAfterEachAction<T>>().ToList() is not [_, ..] hooks)
            return;
        foreach (var after in hooks)
            await after.Run(correction.Entity, correction.Work);
        run.Reason = correction.Work.Audit.Reason ?? "";
    }

    private static async Task<string> FormatForDisplay(
        CorrectedField<T> field,
        T entity,
        IReadOnlyList<CorrectionChoice>? choices,
        ICorrectionLookups lookups,
        CancellationToken ct
    ) =>
        field is { Control: "firm", Name: null } && field.ValueOf(entity) is { Length: > 0 } id
            ? (await lookups.FindFirm(id, ct))?.Name ?? "辖区以外的企业"
            : field.FormatForDisplay(entity, choices, lookups);

    // A user's own entry mistake is corrected at once, as long as nobody has relied on the entry. A head may also correct what others entered, but not withdraw
    // it alone.
    private async Task<string?> FindApprovalReason(ModuleDb db, string id, bool withdraws, CancellationToken ct)
    {
        var steps = await db.Set<Step>()
            .Where(step => step.ObjectId == id)
            .OrderBy(step => step.Position)
            .Select(step => new { step.PersonId, step.PersonName })
            .ToListAsync(ct);
        if (steps.Skip(1).FirstOrDefault(step => !db.Caller.Is(step.PersonId) && step.PersonId != Caller.System.PersonId) is { } other)
            return $"{(other.PersonName.Length > 0 ? other.PersonName : "他人")}已经办理过该{stateMachine!.Label}";
        var entered = steps.Count > 0 && db.Caller.Is(steps[0].PersonId);
        return entered || (!withdraws && db.Caller.SeesPlannedVisits) ? null : $"该{stateMachine!.Label}不是申请人登记的";
    }

    // Guests of a shared entity may only view it.
    private static bool IsOwn(T entity, Caller caller) => entity is IInstallationWide || entity.Division.StartsWith(caller.Division, StringComparison.Ordinal);

    private string? CheckBars(T entity, Caller caller) => Rules.Bars.Select(why => why(entity, caller)).FirstOrDefault(why => why is not null);

    private string? CheckWithdrawalBars(T entity) => Rules.WithdrawalBars.Select(why => why(entity)).FirstOrDefault(why => why is not null);

    private IEnumerable<string?> ListAdvice()
    {
        yield return Rules.CorrectingActs.Count == 0 ? null : $"如填写有误，可使用：{DescribeActs(Rules.CorrectingActs)}。";
        yield return Rules.WhyNotCorrected;
        yield return Rules.WithdrawingActs.Count == 0 ? null : $"如不应办理，可使用：{DescribeActs(Rules.WithdrawingActs)}。";
        yield return Rules.WhyNotWithdrawn;
    }

    private string DescribeActs(List<string> acts) =>
        string.Join("、", stateMachine!.Actions.Where(row => acts.Contains(row.Name)).Select(row => row.Label).Distinct());
}
