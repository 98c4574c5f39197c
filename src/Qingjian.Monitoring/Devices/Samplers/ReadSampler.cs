namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>One sampler with its bottles, samples and orders; and the samples of a verdict.</summary>
internal static class ReadSampler
{
    internal sealed record Photo(string Id, string Name);

    internal sealed record StepView(DateTimeOffset At, string By, string Act, string? To, string? SealNo, string? Note, IReadOnlyList<Photo> Files);

    internal sealed record SampleView(
        string Id,
        string SamplerId,
        string Number,
        int VaseNo,
        SampleState State,
        DateTimeOffset SampledAt,
        DateTimeOffset KeepsUntil,
        string? VerdictId,
        string? FactorName,
        decimal? Value,
        string? Unit,
        string? SealNo,
        decimal? ResultValue,
        string? ResultUnit,
        string? ReportNo,
        IReadOnlyList<StepView> Custody,
        long Version,
        IReadOnlyList<NextAction> Next
    );

    internal sealed record TaskView(
        string Id,
        SampleKind Kind,
        SampleTaskState State,
        string RequestedBy,
        DateTimeOffset RequestedAt,
        string Why,
        string? VerdictId,
        string? ConversationId,
        string? Qn,
        int? VaseNo,
        DateTimeOffset? EndedAt,
        string Outcome
    );

    /// <param name="SampleId">What is in it; null when empty.</param>
    internal sealed record BottleView(int VaseNo, SampleState? State, string? SampleId);

    internal sealed record File(
        ListSamplers.Row Sampler,
        IReadOnlyList<BottleView> Bottles,
        bool Filling,
        IReadOnlyList<SampleView> Samples,
        IReadOnlyList<TaskView> Tasks
    );

    public static void Map(RouteGroupBuilder samplers)
    {
        samplers.MapGet("/{id}", Read).Requires(Permission.ReadReadings).WithSummary("自动采样器详情");
        samplers.MapGet("/samples/of-verdict/{verdict}", ListForVerdict).Requires(Permission.ReadVerdicts).WithSummary("一次超标判定的留样");
    }

    private static async Task<Outcome<File>> Read(
        [ById<MonitoringDb>] Sampler sampler,
        MonitoringDb db,
        FileStore files,
        Workflow<Sample> workflow,
        CancellationToken ct
    )
    {
        var samples = await db.Set<Sample>()
            .AsNoTracking()
            .Where(each => each.SamplerId == sampler.Id)
            .OrderByDescending(each => each.SampledAt)
            .Take(100)
            .ToListAsync(ct);
        var tasks = await db.Set<SampleTask>()
            .AsNoTracking()
            .Where(each => each.SamplerId == sampler.Id)
            .OrderByDescending(each => each.RequestedAt)
            .Take(50)
            .ToListAsync(ct);
        var sampleByBottle = samples
            .Where(each => each.State is SampleState.Full or SampleState.Expired)
            .GroupBy(each => each.VaseNo)
            .ToDictionary(group => group.Key, group => group.First());
        return new File(
            (await ListSamplers.Views([sampler], db, ct))[0],
            [
                .. Enumerable
                    .Range(1, sampler.Bottles)
                    .Select(no => new BottleView(no, sampleByBottle.GetValueOrDefault(no)?.State, sampleByBottle.GetValueOrDefault(no)?.Id)),
            ],
            tasks.Exists(task => task.State is SampleTaskState.Queued or SampleTaskState.Asked),
            await ToViews(samples, files, workflow, ct),
            tasks.ConvertAll(task => new TaskView(
                task.Id,
                task.Kind,
                task.State,
                task.RequestedBy,
                task.RequestedAt,
                task.Why,
                task.VerdictId,
                task.ConversationId,
                task.Qn,
                task.VaseNo,
                task.EndedAt,
                task.Outcome
            ))
        );
    }

    private static async Task<Ok<IReadOnlyList<SampleView>>> ListForVerdict(
        string verdict,
        MonitoringDb db,
        FileStore files,
        Workflow<Sample> workflow,
        CancellationToken ct
    ) =>
        TypedResults.Ok(
            await ToViews(
                await db.Set<Sample>().AsNoTracking().Where(each => each.VerdictId == verdict).OrderBy(each => each.SampledAt).ToListAsync(ct),
                files,
                workflow,
                ct
            )
        );

    private static async Task<IReadOnlyList<SampleView>> ToViews(List<Sample> samples, FileStore files, Workflow<Sample> workflow, CancellationToken ct)
    {
        var fileNames = (await files.Find([.. samples.SelectMany(sample => sample.Custody).SelectMany(step => step.FileIds).Distinct()], ct)).ToDictionary(
            file => file.Id,
            file => file.Name
        );
        var views = new List<SampleView>();
        foreach (var s in samples)
            views.Add(
                new(
                    s.Id,
                    s.SamplerId,
                    s.Number,
                    s.VaseNo,
                    s.State,
                    s.SampledAt,
                    s.KeepsUntil,
                    s.VerdictId,
                    s.FactorName,
                    s.Value,
                    s.Unit,
                    s.SealNo,
                    s.ResultValue,
                    s.ResultUnit,
                    s.ReportNo,
                    [
                        .. s.Custody.Select(step => new StepView(
                            step.At,
                            step.By,
                            step.Act,
                            step.To,
                            step.SealNo,
                            step.Note,
                            [.. step.FileIds.Where(fileNames.ContainsKey).Select(id => new Photo(id, fileNames[id]))]
                        )),
                    ],
                    s.Version,
                    await workflow.NextActions(s, ct)
                )
            );
        return views;
    }
}
