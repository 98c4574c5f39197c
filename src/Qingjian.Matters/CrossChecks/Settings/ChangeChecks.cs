using Qingjian.Matters.CrossChecks.Comparing;
using Qingjian.Matters.CrossChecks.Tables;

namespace Qingjian.Matters.CrossChecks.Settings;

/// <summary>Changes tolerances and the bureau's own checks.</summary>
internal static class ChangeChecks
{
    private const int MaxOwnChecks = 50;

    /// <param name="Code">Null for a new check of the bureau.</param>
    /// <param name="Tolerances">For a shipped check, by name; an omitted tolerance keeps the file's value.</param>
    internal sealed record Request(string? Code = null, IReadOnlyDictionary<string, decimal>? Tolerances = null, CheckPlan? Own = null, bool Paused = false);

    internal sealed record Saved(string Code);

    /// <param name="ExportedOn">Null for a table that was never imported.</param>
    internal sealed record Table(string Name, DateOnly? ExportedOn, IReadOnlyList<PlanField> Fields);

    public static void Map(RouteGroupBuilder checks)
    {
        checks.MapGet("/tables", Tables).Requires(Permission.ReadClues).WithSummary("可以比对的表和它们的列");
        checks.MapPost("/", Save).Requires(Permission.DispatchTasks).WithSummary("修改容差，停用比对，或者保存本局自建的比对");
    }

    private static async Task<Ok<List<Table>>> Tables(MattersDb db, CancellationToken ct)
    {
        var coverage = (await Coverage.Read(db, ct)).ForArea(db.Caller.Division);
        var tables = coverage.Tables.Imported.Append(CrossTables.Sources);
        return TypedResults.Ok(tables.Select(table => new Table(table.Name, coverage.ExportedOn(table), PlanField.ListOf(table))).ToList());
    }

    [Signals("cross-hits")]
    private static async Task<Outcome<Saved>> Save(
        Request request,
        MattersDb db,
        CrossLaw law,
        Rulebook book,
        IServiceScopeFactory scopes,
        CancellationToken ct
    )
    {
        var coverage = await Coverage.Read(db, ct);
        if (coverage.Batches.Any(batch => !batch.Area.StartsWith(db.Caller.Division, StringComparison.Ordinal)))
            return Refusal.OfCaller("cross-shared", "比对规则各区县共用，请市局执法机构的负责人修改。");
        if (request.Own is { } plan && FindFault(plan, book, db) is { } fault)
            return fault;
        if (!(await ResolveCheck(request, db, law, ct)).Try(out var resolved, out var why))
            return why;
        var check = resolved.Check;
        if (request.Own is not null && !request.Paused && !(await Run(check, coverage, scopes, ct)).Try(out _, out why))
            return why;
        if (await db.FindAsync<CrossSetting>([check.Id], ct) is not { } setting)
            db.Add(setting = new() { Id = check.Id });
        var shippedTolerances = law.On(db.Today).FirstOrDefault(file => file.Body.Id == check.Id)?.Body.Tolerances;
        setting.Tolerances = check.Tolerances.Except(shippedTolerances ?? []).ToDictionary(each => each.Name, each => each.Value);
        (setting.Own, setting.Paused, setting.ChangedBy, setting.ChangedAt) = (
            shippedTolerances is null ? request.Own ?? setting.Own : null,
            request.Paused,
            db.Caller.Name,
            db.Now
        );
        var title = $"{(request.Paused ? "停用" : "修改")}比对“{check.Title}”";
        await db.Commit(
            new AuditRecord("cross-check.change", "cross-check", check.Id, title).AddEvidence(
                "config",
                new { rule = HitWords.DescribeRule(check), request.Paused }
            ),
            ct
        );
        return new Saved(check.Id);
    }

    private static async Task<Outcome<FindHits.Found>> Run(CrossCheck check, Coverage coverage, IServiceScopeFactory scopes, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        await using var store = await CrossStore.Open(scope.ServiceProvider, ct);
        return await FindHits.Run(check, store, coverage);
    }

    // A trial needs none of this, so that it can run while the check is being built.
    private static Refusal? FindFault(CheckPlan plan, Rulebook book, MattersDb db) =>
        UserInput.Line(plan.Title).Length == 0 ? Refusal.OfField("cross-rule", "title", "请填写比对的名称。")
        : plan.Steps.All(step => step.With is null && step.Tests.Count == 0) ? Refusal.Of("cross-rule", "请至少添加一个条件，否则表中每一行都会命中。")
        : plan.Causes.FirstOrDefault(code => !CheckFiles.IsCause(code, book, db)) is { } unknown
            ? Refusal.Of("cross-rule", $"案由库中没有案由“{unknown}”，请重新选择。")
        : null;

    public static async Task<Outcome<CompiledCheck>> ResolveCheck(Request request, MattersDb db, CrossLaw law, CancellationToken ct)
    {
        var all = await law.LoadInForce(db, ct);
        var (known, own) = (all.Find(each => each.Check.Id == request.Code), all.Count(each => each.Shipped is null));
        if (known is null && (request.Code is not null || request.Own is null))
            return Refusal.Of("cross-unknown", "未找到该比对，请刷新后重新选择。");
        if (known?.Shipped?.Body is { } shipped)
            return request.Tolerances?.Any(each => each.Value is < 0 or > 100_000_000 || shipped.Tolerances.All(one => one.Name != each.Key)) == true
                ? Refusal.OfField("cross-tolerance", "tolerances", "容差请填写0到1亿之间的数。")
                : new CompiledCheck(CheckInForce.WithTolerances(shipped, request.Tolerances));
        if (request.Own is null)
            return new CompiledCheck(known!.Check);
        if (known is null && own >= MaxOwnChecks)
            return Refusal.Of("cross-too-many", $"自建的比对最多{MaxOwnChecks}项，请改用一项已经停用的。");
        if (FormFields.Validate(request.Own) is { } fault)
            return fault;
        try
        {
            return CompilePlan.Compile(request.Own, request.Code ?? $"B{own + 1}", (await CrossTables.Load(db, ct)).ForArea(db.Caller.Division));
        }
        catch (FormatException formatError)
        {
            return Refusal.Of("cross-rule", formatError.Message);
        }
    }
}
