using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision.DutyDesk;

/// <summary>Puts what the supervision rules answer on the board of the 24-hour watch, the moment it is known; past data that are sent later stay off the
/// board.</summary>
[StoredName("Qingjian.Monitoring.DutyDesk.RaiseAlarm", Title = "生成值守报警")]
internal sealed class RaiseAlarm(
    MonitoringDb db,
    Rulebook book,
    ISources sources,
    ICameras cameras,
    IOptions<JudgementOptions> options,
    LiveSignals live,
    ILogger<RaiseAlarm> log
) : IHandle<VerdictReached>, IHandle<LinkSilent>, IHandle<SupervisionEvent>, IHandle<OrderUnanswered>, IHandleMany<AlarmConditionRaised>
{
    private const int MaxSentences = 5;
    private static readonly string[] ValueKinds = ["verdict", "condition"];

    /// <summary>What an alarm is raised for.</summary>
    private sealed record Cause(string SourceId, string Title, string? Factor, string OutletId, string Colour, string Sentence, string Path)
    {
        /// <summary>Its line in <see cref="DutyAlarm.AwaitedOrders"/>: empty for a warning, which nobody has to decide; null without an order.</summary>
        public string? Order { get; init; }

        /// <summary>The verdict replaces an exceedance or a warning of the same hour or day, so it is not a new occurrence.</summary>
        public bool JudgedAgain { get; init; }
    }

    public Task HandleEvent(VerdictReached message, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(message);
        var end = message.Period == "day" ? message.Start.AddDays(1) : message.Start.AddHours(1);
        return Raise(
            "verdict",
            message.VerdictId,
            message.Trigger,
            message.OutletId,
            message.Colour,
            (message.Factor, message.FactorName),
            message.Sentence,
            $"/verdicts/{message.VerdictId}",
            message.Start,
            end,
            ct
        );
    }

    public Task HandleEvent(LinkSilent message, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(message);
        return Raise(
            "silence",
            message.SilenceId,
            "silence",
            message.OutletId,
            "blue",
            ("", ""),
            $"数采仪{message.Mn}自{BeijingTime.ClockOf(message.Since):yyyy年M月d日HH:mm}起没有任何数据上传。",
            $"/links/{message.MonitorId}",
            message.Since,
            db.Now,
            ct
        );
    }

    public Task HandleEvent(SupervisionEvent message, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(message);
        return Raise(
            "event",
            message.EventId,
            message.Trigger,
            message.OutletId,
            message.Colour,
            (message.Factor, message.FactorName),
            message.Sentence,
            $"/outlets/{message.OutletId}/verdicts",
            message.From,
            message.To,
            ct
        );
    }

    public async Task HandleEvent(OrderUnanswered message, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(message);
        var cause = new Cause(message.OrderId, "督办逐级升级后仍未反馈", Factor: null, message.OutletId, "red", message.Summary, $"/orders/{message.OrderId}");
        await Add("unanswered", [cause with { Order = message.OrderId }], ct);
    }

    public Task HandleEvents(IReadOnlyList<AlarmConditionRaised> messages, CancellationToken ct) =>
        Add(
            "condition",
            [
                .. messages.Select(fact => new Cause(
                    fact.StepId,
                    fact.Title,
                    fact.Factor,
                    fact.OutletId,
                    fact.Colour,
                    fact.Sentence,
                    $"/alarm-conditions/{fact.ConditionId}"
                )),
            ],
            ct
        );

    private async Task Raise(
        string kind,
        string source,
        string trigger,
        string outlet,
        string colour,
        (string Code, string Name) factor,
        string sentence,
        string path,
        DateTimeOffset since,
        DateTimeOffset until,
        CancellationToken ct
    )
    {
        if (book.SupervisionOn(db.Today)?.FindTrigger(trigger) is not var (triggerRule, orderClass) || db.Now - until > options.Value.OrderWithin)
            return;
        // Factors that move together are answered like a constant value, but are none. The sentence of such a finding begins with its name.
        var title =
            SupervisionOrder.VerdictTriggers.Contains(trigger) || trigger == "trend" ? factor.Name + triggerRule.Name
            : trigger == "constant_value" && factor.Code.Length == 0 && sentence.Split('：') is [var finding, _, ..] ? finding
            : triggerRule.Name;
        var order = orderClass.NeedsAnswer ? DutyAlarm.OrderKey(trigger, factor.Code, BeijingTime.DayOf(since)) : "";
        var judgedAgain =
            kind == "verdict"
            && await db
                .Verdicts.Where(v => v.OutletId == outlet && v.Factor == factor.Code && v.StartAt == since && v.SupersededBy == source)
                .AnyAsync(v => v.Outcome == VerdictOutcome.Exceeded || v.Outcome == VerdictOutcome.Warning, ct);
        var cause = new Cause(source, title, factor.Code.Length > 0 ? factor.Code : null, outlet, colour, sentence, path);
        await Add(kind, [cause with { Order = order, JudgedAgain = judgedAgain }], ct);
    }

    private async Task Add(string kind, List<Cause> causes, CancellationToken ct)
    {
        var (ids, outletIds) = (causes.ConvertAll(cause => cause.SourceId), causes.Select(cause => cause.OutletId).Distinct().ToList());
        var knownSources = await db.Alarms.Where(a => a.Kind == kind && ids.Contains(a.SourceId)).Select(a => a.SourceId).ToHashSetAsync(ct);
        var outlets = await sources.LoadOutlets(outletIds, ct);
        causes.RemoveAll(cause => !knownSources.Add(cause.SourceId) || !outlets.ContainsKey(cause.OutletId));
        if (causes.Count == 0)
            return;
        var today = BeijingTime.StartOf(db.Today);
        var open = await db
            .Alarms.Where(a => outletIds.Contains(a.OutletId) && a.AcknowledgedAt == null && a.At >= today)
            .OrderBy(a => a.Position)
            .ToListAsync(ct);
        var countBefore = open.Count;
        await using (var transaction = await db.Database.BeginTransactionAsync(ct))
        {
            // The first cause of every outlet, then the second: each audit record digests the alarm as its own cause left it.
            foreach (var round in causes.GroupBy(cause => cause.OutletId).SelectMany(own => own.Index()).GroupBy(each => each.Index, each => each.Item))
                await db.CommitAll([.. round.Select(cause => AddOrExtendAlarm(kind, cause, outlets[cause.OutletId], open))], ct);
            await transaction.CommitAsync(ct);
        }
        live.Raise("duty");
        foreach (var alarm in open.Skip(countBefore))
            try
            {
                await cameras.RequestPictures(alarm.Id, alarm.OutletId, ct);
            }
            // The receipts are stored, so the later alarms would get no second chance.
            catch (Exception fault) when (!ct.IsCancellationRequested)
            {
                log.LogError(fault, "No pictures could be ordered for alarm {Alarm}.", alarm.Id);
            }
    }

    // Alarms about values, by the law and by the bureau's own conditions, are one event of the outlet while nobody has answered it: warned, then exceeded.
    // Other alarms are the same event when they have the same title.
    private AuditRecord AddOrExtendAlarm(string kind, Cause cause, SourceOutlet outlet, List<DutyAlarm> open)
    {
        if (open.Find(a => a.OutletId == outlet.Id && (ValueKinds.Contains(kind) ? ValueKinds.Contains(a.Kind) : a.Title == cause.Title)) is { } sameEvent)
        {
            ExtendAlarm(sameEvent, cause);
            var title = cause.JudgedAgain ? "报警的数据已重新判定" : $"报警再次发生（第{sameEvent.Times}次）";
            return new("duty.alarm.again", "duty-alarm", sameEvent.Id, $"{title}：{outlet.EnterpriseName} {cause.Title}") { Rows = [sameEvent] };
        }
        var alarm = new DutyAlarm
        {
            Id = NewId.Make(),
            Kind = kind,
            SourceId = cause.SourceId,
            Division = outlet.Division,
            EnterpriseId = outlet.EnterpriseId,
            EnterpriseName = outlet.EnterpriseName,
            OutletId = outlet.Id,
            Colour = cause.Colour,
            Title = cause.Title,
            Factor = cause.Factor,
            Sentence = cause.Sentence,
            Path = cause.Path,
            AwaitedOrders = cause.Order,
            At = db.Now,
        };
        db.Alarms.Add(alarm);
        open.Add(alarm);
        return new("duty.alarm", "duty-alarm", alarm.Id, $"报警：{outlet.EnterpriseName} {cause.Title}") { Rows = [alarm] };
    }

    private static void ExtendAlarm(DutyAlarm open, Cause cause)
    {
        if (!cause.JudgedAgain)
            open.Times++;
        open.AwaitedOrders =
            open.AwaitedOrders is { } awaited && cause.Order is { } order ? string.Join('\n', awaited.Split('\n').Append(order).Distinct()) : null;
        // The first sentence belongs to the cause that gives the title. The others follow it, the latest first.
        var leads = MessageLevel.Rank(cause.Colour) >= MessageLevel.Rank(open.Colour);
        var sentences = open.Sentence.Split('\n').ToList();
        sentences.Insert(leads ? 0 : 1, cause.Sentence);
        open.Sentence = string.Join('\n', sentences.Distinct().Take(MaxSentences));
        if (leads)
            (open.Colour, open.Title, open.Factor, open.Path) = (cause.Colour, cause.Title, cause.Factor, cause.Path);
    }
}

/// <summary>Notifies subscribers of an alarm that the 24-hour watch has left unanswered for too long.</summary>
[Job("无人处置的报警外发")]
internal sealed class TellUnattended(MonitoringDb db, IOptions<DutyOptions> options) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var countBefore = db.Now.AddMinutes(-options.Value.UnattendedMinutes);
        foreach (
            var alarm in await db
                .Alarms.Where(a => a.AcknowledgedAt == null && a.ToldAt == null && a.At < countBefore)
                .OrderBy(a => a.Position)
                .Take(100)
                .ToListAsync(ct)
        )
        {
            alarm.ToldAt = db.Now;
            await db.Commit(
                new AuditRecord(
                    "duty.unattended",
                    "duty-alarm",
                    alarm.Id,
                    $"报警{options.Value.UnattendedMinutes}分钟无人处置：{alarm.EnterpriseName} {alarm.Title}"
                ).Publish(new OutsideNotice("duty.unattended", alarm.Colour, $"报警{alarm.Position}", alarm.Division, alarm.EnterpriseId, ["county", "city"])),
                ct
            );
        }
    }
}
