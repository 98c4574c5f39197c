using Qingjian.Judgement;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>下达留样: an officer orders a bottle to be filled remotely.</summary>
internal static class OrderSample
{
    /// <param name="Reason">Why.</param>
    /// <param name="Factor">HJ 212-2017 code in question, or null.</param>
    internal sealed record Request(string Reason, string? Factor = null);

    public static void Map(RouteGroupBuilder samplers) =>
        samplers.MapPost("/{id}/order", Handle).Requires(Permission.CheckOrders).WithSummary("指令采样器留样");

    private static async Task<Outcome<string>> Handle(
        string id,
        Request request,
        MonitoringDb db,
        SamplingGuard guard,
        Rulebook book,
        LiveSignals live,
        CancellationToken ct
    )
    {
        if (await db.Set<Sampler>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } sampler)
            return Refusal.NotFound;
        if (string.IsNullOrWhiteSpace(request.Reason))
            return Refusal.OfField("reason-missing", "reason", "请填写留样的原因。");
        if (await guard.CheckCanSample(sampler, ct) is { } refusal)
            return refusal.WithStatus(StatusCodes.Status409Conflict);
        var task = new SampleTask
        {
            Id = NewId.Make(),
            SamplerId = sampler.Id,
            EnterpriseId = sampler.EnterpriseId,
            Division = sampler.Division,
            Kind = SampleKind.Order,
            State = SampleTaskState.Queued,
            RequestedBy = db.Caller.Name,
            RequestedAt = db.Now,
            Why = request.Reason.Trim(),
            Factor = request.Factor,
            FactorName = request.Factor is { } code ? book.FactorOn(code, db.Today)?.Name : null,
        };
        db.Add(task);
        await db.Commit(
            new AuditRecord("sample.order", "sampler", id, $"下达留样：{sampler.EnterpriseName} {sampler.OutletName}") { Reason = task.Why }.AddEvidence(
                "evidence.add",
                new
                {
                    task.Id,
                    task.SamplerId,
                    task.Why,
                    task.Factor,
                    at = db.Now,
                }
            ),
            ct
        );
        live.Raise("samplers");
        return task.Id;
    }
}

/// <summary>超标自动留样: a verdict with one of the rule's triggers fills a bottle of the outlet's sampler. An order that a guard refuses is stored too.</summary>
[StoredName("Qingjian.Monitoring.Samplers.RetainSample", Title = "超标留样")]
internal sealed class RetainSample(MonitoringDb db, SamplingGuard guard, Rulebook book, LiveSignals live) : IHandle<VerdictReached>
{
    public async Task HandleEvent(VerdictReached message, CancellationToken ct)
    {
        if (book.SamplingOn(db.Today) is not { } rule || !rule.Triggers.Contains(message.Trigger))
            return;
        if (await db.Set<Sampler>().AsNoTracking().FirstOrDefaultAsync(each => each.OutletId == message.OutletId && each.Automatic, ct) is not { } sampler)
            return;
        // Skip old verdicts, because the water they refer to is gone.
        if (db.Now - message.Start > TimeSpan.FromHours(message.Period == "day" ? 48 : 3))
            return;
        if (await db.Set<SampleTask>().AnyAsync(each => each.VerdictId == message.VerdictId, ct))
            return;
        var refusal = await guard.CheckCanSample(sampler, ct);
        db.Add(
            new SampleTask
            {
                Id = NewId.Make(),
                SamplerId = sampler.Id,
                EnterpriseId = sampler.EnterpriseId,
                Division = sampler.Division,
                Kind = SampleKind.Exceedance,
                State = refusal is null ? SampleTaskState.Queued : SampleTaskState.Refused,
                RequestedBy = "系统",
                RequestedAt = db.Now,
                Why = message.Sentence,
                VerdictId = message.VerdictId,
                Factor = message.Factor,
                FactorName = message.FactorName,
                Value = message.Value,
                Unit = message.Unit,
                EndedAt = refusal is null ? null : db.Now,
                Outcome = refusal?.Message ?? "",
            }
        );
        await db.Commit(
            new AuditRecord(
                "sample.order",
                "sampler",
                sampler.Id,
                $"超标自动留样：{sampler.EnterpriseName} {message.FactorName}{(refusal is null ? "" : $"未下发（{refusal.Message}）")}"
            ),
            ct
        );
        live.Raise("samplers");
        live.RaiseFor(db, "inbox");
    }
}

/// <summary>The guards before every order: time since the last one, and empty bottles.</summary>
internal sealed class SamplingGuard(MonitoringDb db, Rulebook book)
{
    public async Task<Refusal?> CheckCanSample(Sampler sampler, CancellationToken ct)
    {
        var day = db.Today;
        if (book.SamplingOn(day) is not { } rule)
            return Refusal.Of("no-rule-on-day", $"{day:yyyy-MM-dd}没有施行中的自动留样设置，请系统管理员核对服务器的日期。");
        var lastOrderAt = await db.Set<SampleTask>()
            .Where(each => each.SamplerId == sampler.Id && each.State != SampleTaskState.Refused && each.State != SampleTaskState.Failed)
            // Unordered samples are ignored; otherwise a plant could block orders by filling bottles itself.
            .Where(each => each.Kind != SampleKind.Unordered)
            .OrderByDescending(each => each.RequestedAt)
            .Select(each => (DateTimeOffset?)each.RequestedAt)
            .FirstOrDefaultAsync(ct);
        var usedBottles = await db.Set<Sample>()
            .CountAsync(each => each.SamplerId == sampler.Id && (each.State == SampleState.Full || each.State == SampleState.Expired), ct);
        return rule.CheckOrder(lastOrderAt, sampler.Bottles - usedBottles, db.Now);
    }
}
