namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>试算: requests a comparison of a draft with the rules in force over a stretch of past days. The work runs in the background and shows its
/// progress.</summary>
internal sealed class TryDraft(MonitoringDb db) : EntityAction<RuleDraft, TryDraft.Request>
{
    private const int MaxDays = 366;

    internal sealed record Request([FormField("起始日")] DateOnly From, [FormField("截止日", Hint = "早于今天")] DateOnly To);

    internal sealed record Asked(string TrialId);

    public static void Map(RouteGroupBuilder drafts) =>
        drafts.MapPost("/{id}/trials", Handle).Requires(Permission.ConfirmRules).WithSummary("在历史数据上试算规则草案");

    private static async Task<Outcome<Asked>> Handle(string id, Request request, MonitoringDb db, Workflow<RuleDraft> workflow, CancellationToken ct) =>
        (await workflow.RunForUser<TryDraft, Request>(id, request, ct)).Try(out _, out var problem)
            ? new Asked(db.Set<DraftTrial>().Local.Single().Id)
            : problem;

    public override async Task<Refusal?> Guard(RuleDraft entity, UnitOfWork work) =>
        entity is { Uploaded: true, Kind: not "limits" } ? Refusal.OfCaller("nothing-to-try", "该规则不影响超标判定，无需试算。")
        : await db.Set<DraftTrial>().AnyAsync(trial => trial.DraftId == entity.Id && trial.DoneAt == null, work.Cancellation)
            ? Refusal.Of("trial-running", "该草案正在试算，请等待其完成。")
        : null;

    public override Task<Refusal?> Execute(RuleDraft entity, Request request, UnitOfWork work)
    {
        if (Validate(request, work.Today) is { } fault)
            return Task.FromResult<Refusal?>(fault);
        db.Add(
            new DraftTrial
            {
                Id = NewId.Make(),
                DraftId = entity.Id,
                From = request.From,
                To = request.To,
                Division = work.Caller.Division,
                AskedByName = work.Caller.Name,
                AskedAt = work.Now,
            }
        );
        work.AddHistory($"申请试算（{request.From:yyyy-MM-dd}至{request.To:yyyy-MM-dd}）");
        return Task.FromResult<Refusal?>(null);
    }

    private static Refusal? Validate(Request request, DateOnly today) =>
        request.To < request.From || request.To.DayNumber - request.From.DayNumber >= MaxDays
            ? Refusal.OfField("period", "from", $"请选择一段不超过{MaxDays}天的日期，起始日不晚于截止日。")
        : request.To >= today ? Refusal.OfField("period-open", "to", "截止日须早于今天：当天的数据尚未收齐。")
        : null;
}
