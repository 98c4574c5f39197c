using Qingjian.Judgement.Sampling;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Commands;

namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>Makes a sample of each bottle that a logger reports, once, and ties it to the order that it answers.</summary>
internal sealed class RecordBottle(MonitoringDb db, GatewayDb gateway, Workflow<Sample> samples, LinkBoard links, LiveSignals live)
{
    // The upload does not name its order, so the time of sampling decides. These bounds are the project's own; the first allows for a slow clock.
    private static readonly TimeSpan BeforeOrder = TimeSpan.FromMinutes(5),
        AfterOrder = TimeSpan.FromHours(1);

    /// <summary>Records the uploads of one logger that are not recorded yet. A logger nearly always has only one sampler.</summary>
    public async Task RecordUploads(IReadOnlyList<Sampler> samplers, IReadOnlyList<BottleUpload> uploads, SamplingRule rule, CancellationToken ct)
    {
        if (uploads.Count == 0)
            return;
        var (ids, since) = (
            samplers.Select(each => each.Id).ToList(),
            uploads.Min(each => each.SampledAt < each.ReceivedAt ? each.SampledAt : each.ReceivedAt).AddDays(-1)
        );
        var tasks = await db.Set<SampleTask>().Where(each => ids.Contains(each.SamplerId) && each.RequestedAt >= since).ToListAsync(ct);
        // The conversation that is still going on may bring the same bottle.
        if (tasks.Exists(each => each is { State: SampleTaskState.Asked, Qn: null }))
            return;
        var numbers = await db.Set<Sample>()
            .Where(each => ids.Contains(each.SamplerId) && each.SampledAt >= since)
            .Select(each => each.Number)
            .ToHashSetAsync(ct);
        var clockDifference = links.Find(samplers[0].Mn)?.TakeSnapshot(station: null, db.Now).ClockDifference ?? TimeSpan.Zero;
        foreach (var upload in uploads.Where(each => samplers.Any(sampler => each.ReceivedAt >= sampler.CreatedAt)))
        {
            if (!numbers.Add(NumberOf(samplers[0], upload.VaseNo, upload.SampledAt)) || tasks.Exists(each => AlreadyRecorded(each, upload)))
                continue;
            var order = await FindOrder(upload, tasks, ct) ?? await FindOrder(upload with { SampledAt = upload.SampledAt - clockDifference }, tasks, ct);
            var sampler = samplers.First(each => order is null || each.Id == order.SamplerId);
            // An impossible bottle number does not complete the order.
            var task = order is not null && HasBottle(sampler, upload.VaseNo) ? order : db.Add(BuildUnorderedTask(sampler, upload)).Entity;
            if (order is null && samplers.Count > 1)
                await Reject(task, sampler, upload.VaseNo, $"数采仪上报了{upload.VaseNo}号瓶，但其接有多台采样器，无法确定具体采样器，请到现场核对。", ct);
            else
                await CreateSample(task, sampler, rule, upload.VaseNo, upload.SampledAt, ct);
        }
    }

    // Whether the task has already recorded this bottle. Within a conversation a logger may use its own QN and give no time, in which case the sample's number
    // differs.
    private static bool AlreadyRecorded(SampleTask task, BottleUpload upload) =>
        task.VaseNo == upload.VaseNo
        && (task.Qn == upload.Qn || task.ConversationId is not null && upload.ReceivedAt >= task.RequestedAt && upload.ReceivedAt <= task.EndedAt);

    private async Task<SampleTask?> FindOrder(BottleUpload upload, List<SampleTask> tasks, CancellationToken ct)
    {
        var open = tasks
            .Where(task => task.VaseNo is null && upload.ReceivedAt >= task.RequestedAt)
            .Where(task => task.Qn == upload.Qn || upload.SampledAt >= task.AskedAt - BeforeOrder && upload.SampledAt <= task.AskedAt + AfterOrder);
        foreach (var task in open.OrderByDescending(each => each.AskedAt))
            if (
                !await gateway.Conversations.AnyAsync(
                    each => each.Id == task.ConversationId && (each.State == ConversationState.Refused || each.State == ConversationState.Failed),
                    ct
                )
            )
                return task;
        return null;
    }

    private static SampleTask BuildUnorderedTask(Sampler sampler, BottleUpload upload) =>
        new()
        {
            Id = NewId.Make(),
            SamplerId = sampler.Id,
            EnterpriseId = sampler.EnterpriseId,
            Division = sampler.Division,
            Kind = SampleKind.Unordered,
            RequestedBy = "现场上报",
            RequestedAt = upload.ReceivedAt,
            Why = "数采仪上报了留样信息，没有与之对应的留样指令",
            Qn = upload.Qn,
        };

    /// <summary>Ends a task with its bottle.</summary>
    public async Task CreateSample(SampleTask task, Sampler sampler, SamplingRule rule, int vase, DateTimeOffset at, CancellationToken ct)
    {
        if (!HasBottle(sampler, vase))
        {
            await Reject(task, sampler, vase, $"上报的留样瓶号{vase}不在1至{sampler.Bottles}之内，请到现场核对。", ct);
            return;
        }
        var overwritten = await db.Set<Sample>()
            .Where(each => each.SamplerId == sampler.Id && each.VaseNo == vase && (each.State == SampleState.Full || each.State == SampleState.Expired))
            .ToListAsync(ct);
        // The report of an earlier filling may come after that of a later one.
        var now = db.Now;
        var refilled =
            await db.Set<Sample>().AnyAsync(each => each.SamplerId == sampler.Id && each.VaseNo == vase && each.SampledAt > at && each.SampledAt <= now, ct)
            && task.State != SampleTaskState.Asked;
        var sample = new Sample
        {
            Id = NewId.Make(),
            SamplerId = sampler.Id,
            TaskId = task.Id,
            EnterpriseId = sampler.EnterpriseId,
            EnterpriseName = sampler.EnterpriseName,
            OutletName = sampler.OutletName,
            Division = sampler.Division,
            Number = NumberOf(sampler, vase, at),
            VaseNo = vase,
            SampledAt = at,
            KeepsUntil = at + rule.KeepFor(task.Factor),
            VerdictId = task.VerdictId,
            Factor = task.Factor,
            FactorName = task.FactorName,
            Value = task.Value,
            Unit = task.Unit,
            Custody = [new(at, sampler.Name, $"采样器留样，{vase}号瓶", To: null, SealNo: null, Note: null, [])],
        };
        db.Add(sample);
        (task.State, task.VaseNo, task.EndedAt, task.Outcome) = (SampleTaskState.Done, vase, db.Now, $"已留样，{vase}号瓶，样品编号{sample.Number}");
        var work = samples
            .BeginCreate(sample, "retained", task.Outcome, ct)
            .AddEvidenceDetail(
                new
                {
                    sample.Number,
                    sample.VaseNo,
                    sample.SampledAt,
                    task.Qn,
                    task.ConversationId,
                    task.VerdictId,
                    task.Factor,
                    task.Value,
                }
            );
        foreach (var before in overwritten.Where(_ => !refilled))
            await work.RunAction<Sample, OverwriteSample, string>(before, "同一瓶号再次留样，原样品被覆盖");
        await samples.Commit(sample, work);
        if (refilled)
            await samples.Run<OverwriteSample, string>(sample, "瓶号迟报，同一瓶号此后已再次留样", ct);
    }

    private async Task Reject(SampleTask task, Sampler sampler, int vase, string why, CancellationToken ct)
    {
        (task.State, task.VaseNo, task.EndedAt, task.Outcome) = (SampleTaskState.Failed, vase, db.Now, why);
        await db.Commit(new AuditRecord("sample.follow", "sample-task", task.Id, $"{sampler.EnterpriseName} {sampler.OutletName}留样失败：{why}"), ct);
        live.Raise("samplers");
    }

    private static bool HasBottle(Sampler sampler, int vase) => vase >= 1 && vase <= sampler.Bottles;

    private static string NumberOf(Sampler sampler, int vase, DateTimeOffset at) =>
        string.Create(CultureInfo.InvariantCulture, $"LY{BeijingTime.ClockOf(at):yyyyMMddHHmm}-{sampler.Mn[^Math.Min(4, sampler.Mn.Length)..]}-{vase:00}");
}
