using Qingjian.Judgement;
using Qingjian.Judgement.Sampling;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Commands;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>留样跟踪: sends orders to the loggers, follows each conversation until the bottle number arrives, and marks samples whose storage time has
/// expired.</summary>
[Job("留样跟踪")]
internal sealed partial class FollowSampling(
    MonitoringDb db,
    GatewayDb gateway,
    IStationCommands commands,
    IStations stations,
    LinkBoard links,
    BottleUploads uploads,
    RecordBottle bottles,
    Rulebook book,
    Workflow<Sample> samples,
    LiveSignals live
) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(5);

    public async Task Run(CancellationToken ct)
    {
        if (book.SamplingOn(db.Today) is not { } rule)
            return;
        foreach (
            var task in await db.Set<SampleTask>()
                .Where(each => each.State == SampleTaskState.Queued || each.State == SampleTaskState.Asked)
                .OrderBy(each => each.RequestedAt)
                .ToListAsync(ct)
        )
            if (await db.Set<Sampler>().FirstOrDefaultAsync(each => each.Id == task.SamplerId, ct) is { } sampler)
                await (task.State == SampleTaskState.Queued ? Send(task, sampler, rule, ct) : Follow(task, sampler, rule, ct));
        foreach (var loggerSamplers in (await db.Set<Sampler>().AsNoTracking().OrderBy(each => each.Id).ToListAsync(ct)).GroupBy(each => each.Mn))
            if (uploads.MayHaveNew(loggerSamplers.Key, db.Now))
                await bottles.RecordUploads([.. loggerSamplers], uploads.ListRecent(loggerSamplers.Key, db.Now), rule, ct);
        await Expire(ct);
    }

    private async Task Send(SampleTask task, Sampler sampler, SamplingRule rule, CancellationToken ct)
    {
        // 2017: 3015 without fields; 2025 dropped it and has 3022 with the factor.
        var isEdition2025 = stations.Find(sampler.Mn)?.Edition switch
        {
            ProtocolEdition.Auto => links.Find(sampler.Mn)?.TakeSnapshot(station: null, db.Now).LastVersion == Hj212.ProtocolVersion.V2025,
            var edition => edition == ProtocolEdition.Edition2025,
        };
        var fields = isEdition2025 ? new Dictionary<string, string> { ["PolId"] = task.Factor ?? "w01018" } : [];
        var sent = await commands.Send(sampler.Mn, isEdition2025 ? 3022 : 3015, fields, task.RequestedBy, ct);
        if (sent.Try(out var conversation, out var why))
        {
            (task.State, task.ConversationId, task.AskedAt) = (SampleTaskState.Asked, conversation, db.Now);
            await CommitTask(task, $"已向{sampler.EnterpriseName}的数采仪下发留样命令", ct);
        }
        // A busy logger or a lost connection is temporary, so sending is retried; after the time set by the rule it is too late to sample this water.
        else if (db.Now - task.RequestedAt >= rule.AnswerWithin)
            await Fail(task, sampler, why.Message, ct);
    }

    private async Task Follow(SampleTask task, Sampler sampler, SamplingRule rule, CancellationToken ct)
    {
        var conversation = await gateway.Conversations.AsNoTracking().FirstOrDefaultAsync(each => each.Id == task.ConversationId, ct);
        if (conversation is null || conversation.EndedAt is null)
        {
            if (db.Now - task.AskedAt >= rule.AnswerWithin)
                await Fail(task, sampler, "命令未结束，请到现场核对。", ct);
            return;
        }
        task.Qn = conversation.Qn;
        if (conversation.State != ConversationState.Done)
        {
            await Fail(task, sampler, conversation.Outcome, ct);
            return;
        }
        var upload = conversation.Steps.Where(step => !step.Down).Select(step => BottleRegex().Match(step.Frame)).FirstOrDefault(match => match.Success);
        if (upload is null)
        {
            // Since 2025 the bottle comes afterwards, in an upload of its own.
            if (db.Now - task.AskedAt >= rule.AnswerWithin)
                await Fail(task, sampler, "采样器执行成功，但未上报留样瓶号，请到现场核对；如瓶号延迟上报，将自动补登。", ct);
            else if (task.Outcome.Length == 0)
            {
                task.Outcome = "采样器已执行，等待上报留样瓶号";
                await CommitTask(task, $"{sampler.EnterpriseName}的{task.Outcome}", ct);
            }
            return;
        }
        var vase = int.Parse(upload.Groups["vase"].Value, CultureInfo.InvariantCulture);
        var at = DateTime.TryParseExact(upload.Groups["time"].Value, "yyyyMMddHHmmss", CultureInfo.InvariantCulture, DateTimeStyles.None, out var local)
            ? BeijingTime.InstantOf(local)
            : conversation.EndedAt.Value;
        await bottles.CreateSample(task, sampler, rule, vase, at, ct);
    }

    private Task Fail(SampleTask task, Sampler sampler, string why, CancellationToken ct)
    {
        (task.State, task.EndedAt, task.Outcome) = (SampleTaskState.Failed, db.Now, why);
        return CommitTask(task, $"{sampler.EnterpriseName} {sampler.OutletName}留样失败：{why}", ct);
    }

    private async Task CommitTask(SampleTask task, string title, CancellationToken ct)
    {
        await db.Commit(new AuditRecord("sample.follow", "sample-task", task.Id, title), ct);
        live.Raise("samplers");
    }

    private async Task Expire(CancellationToken ct)
    {
        var now = db.Now;
        var ids = await db.Set<Sample>().Where(each => each.State == SampleState.Full && each.KeepsUntil < now).Select(each => each.Id).ToListAsync(ct);
        await samples.RunOnEach<NoteSample, string>(ids, _ => "超过保存期，未取走", ct);
    }

    [GeneratedRegex(@"CN=30(?:15|22);(?=(?:.*?DataTime=(?<time>[0-9]{14}))?).*?VaseNo=(?<vase>[0-9]{1,3})")]
    private static partial Regex BottleRegex();
}
