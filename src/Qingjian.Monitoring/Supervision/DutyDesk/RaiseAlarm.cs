using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Options;
using Qingjian.Judgement;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Platform.Facts;
using Qingjian.Platform.Live;
using Qingjian.Platform.Messages;
using Qingjian.Platform.Schedule;
using Qingjian.Platform.Storage;
using Qingjian.Registry.Contract;
using Qingjian.Vocabulary;

namespace Qingjian.Monitoring.Supervision.DutyDesk;

/// <summary>Puts on the desk's board what the supervision rules answer, the moment it is known; history that is sent later stays off it.</summary>
[StoredName("Qingjian.Monitoring.DutyDesk.RaiseAlarm", Title = "生成值守警情")]
internal sealed class RaiseAlarm(MonitoringDb db, Rulebook book, ISources sources, ICameras cameras, IOptions<JudgementOptions> options, LiveSignals live)
    : IHear<VerdictReached>,
        IHear<LinkSilent>,
        IHear<SupervisionEvent>,
        IHear<OrderUnanswered>,
        IHear<AlarmConditionRaised>
{
    private const int MostSentences = 5;
    private static readonly string[] OfValues = ["verdict", "condition"];

    public Task Hear(VerdictReached fact, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(fact);
        var end = fact.Period == "day" ? fact.Start.AddDays(1) : fact.Start.AddHours(1);
        return Raise(
            "verdict",
            fact.VerdictId,
            fact.Trigger,
            fact.OutletId,
            fact.Colour,
            (fact.Factor, fact.FactorName),
            fact.Sentence,
            $"/verdicts/{fact.VerdictId}",
            end,
            stop
        );
    }

    public Task Hear(LinkSilent fact, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(fact);
        return Raise(
            "silence",
            fact.SilenceId,
            "silence",
            fact.OutletId,
            "blue",
            ("", ""),
            $"数采仪{fact.Mn}自{BeijingTime.ClockOf(fact.Since):yyyy年M月d日HH:mm}起没有任何数据上传。",
            $"/links/{fact.MonitorId}",
            db.Now,
            stop
        );
    }

    public Task Hear(SupervisionEvent fact, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(fact);
        return Raise(
            "event",
            fact.EventId,
            fact.Trigger,
            fact.OutletId,
            fact.Colour,
            (fact.Factor, fact.FactorName),
            fact.Sentence,
            $"/outlets/{fact.OutletId}/verdicts",
            fact.To,
            stop
        );
    }

    public async Task Hear(OrderUnanswered fact, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(fact);
        await Add("unanswered", fact.OrderId, "督办逐级升级后仍未反馈", null, fact.OutletId, "red", fact.Summary, $"/orders/{fact.OrderId}", stop);
    }

    public async Task Hear(AlarmConditionRaised fact, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(fact);
        await Add("condition", fact.StepId, fact.Title, fact.Factor, fact.OutletId, fact.Colour, fact.Sentence, $"/alarm-conditions/{fact.ConditionId}", stop);
    }

    private async Task Raise(
        string kind,
        string source,
        string trigger,
        string outlet,
        string colour,
        (string Code, string Name) factor,
        string sentence,
        string path,
        DateTimeOffset until,
        CancellationToken stop
    )
    {
        if (book.SupervisionOn(db.Today)?.Answer(trigger) is not var (known, _) || db.Now - until > options.Value.OrderWithin)
            return;
        await Add(
            kind,
            source,
            SupervisionOrder.VerdictTriggers.Contains(trigger) || trigger == "trend" ? factor.Name + known.Name : known.Name,
            factor.Code.Length > 0 ? factor.Code : null,
            outlet,
            colour,
            sentence,
            path,
            stop
        );
    }

    private async Task Add(
        string kind,
        string source,
        string title,
        string? factor,
        string outletId,
        string colour,
        string sentence,
        string path,
        CancellationToken stop
    )
    {
        if (await db.Alarms.AnyAsync(a => a.Kind == kind && a.SourceId == source, stop) || await sources.Outlet(outletId, stop) is not { } outlet)
            return;
        if (await Open(kind, title, outletId, stop) is { } open)
        {
            Grow(open, title, factor, colour, sentence, path);
            await db.Commit(new Act("duty.alarm.again", "duty-alarm", open.Id, $"警情再次发生（第{open.Times}次）：{outlet.EnterpriseName} {title}"), stop);
            live.Raise("duty");
            return;
        }
        var alarm = new DutyAlarm
        {
            Id = NewId.Make(),
            Kind = kind,
            SourceId = source,
            Division = outlet.Division,
            EnterpriseId = outlet.EnterpriseId,
            EnterpriseName = outlet.EnterpriseName,
            OutletId = outletId,
            Colour = colour,
            Title = title,
            Factor = factor,
            Sentence = sentence,
            Path = path,
            At = db.Now,
        };
        db.Alarms.Add(alarm);
        await db.Commit(new Act("duty.alarm", "duty-alarm", alarm.Id, $"警情：{outlet.EnterpriseName} {title}"), stop);
        await cameras.Want(alarm.Id, outletId, stop);
        live.Raise("duty");
    }

    // What values come to, by the law and by the bureau's own conditions, is one event of the outlet while nobody has answered it: warned, then exceeded.
    // Other things are the same event when they are called the same.
    private Task<DutyAlarm?> Open(string kind, string title, string outletId, CancellationToken stop)
    {
        var today = BeijingTime.StartOf(db.Today);
        var open = db.Alarms.Where(a => a.OutletId == outletId && a.AcknowledgedAt == null && a.At >= today);
        return (OfValues.Contains(kind) ? open.Where(a => OfValues.Contains(a.Kind)) : open.Where(a => a.Title == title))
            .OrderBy(a => a.Position)
            .FirstOrDefaultAsync(stop);
    }

    private static void Grow(DutyAlarm open, string title, string? factor, string colour, string sentence, string path)
    {
        open.Times++;
        open.Sentence = string.Join('\n', open.Sentence.Split('\n').Prepend(sentence).Distinct().Take(MostSentences));
        if (Rank(colour) < Rank(open.Colour))
            return;
        (open.Colour, open.Title, open.Factor, open.Path) = (colour, title, factor, path);
    }

    internal static int Rank(string colour) =>
        colour switch
        {
            "blue" => 1,
            "yellow" => 2,
            "orange" => 3,
            "red" => 4,
            _ => 0,
        };
}

/// <summary>Tells those who subscribed of an alarm that the desk has not answered for too long.</summary>
[Job("无人处置的警情外发")]
internal sealed class TellUnattended(MonitoringDb db, IOptions<DutyOptions> options) : IRecurring
{
    public async Task Run(CancellationToken stop)
    {
        var before = db.Now.AddMinutes(-options.Value.UnattendedMinutes);
        foreach (
            var alarm in await db
                .Alarms.Where(a => a.AcknowledgedAt == null && a.ToldAt == null && a.At < before)
                .OrderBy(a => a.Position)
                .Take(100)
                .ToListAsync(stop)
        )
        {
            alarm.ToldAt = db.Now;
            await db.Commit(
                new Act(
                    "duty.unattended",
                    "duty-alarm",
                    alarm.Id,
                    $"警情{options.Value.UnattendedMinutes}分钟无人处置：{alarm.EnterpriseName} {alarm.Title}"
                ).Tell(new OutsideNotice("duty.unattended", alarm.Colour, $"警情{alarm.Position}", alarm.Division, alarm.EnterpriseId, ["county", "city"])),
                stop
            );
        }
    }
}
