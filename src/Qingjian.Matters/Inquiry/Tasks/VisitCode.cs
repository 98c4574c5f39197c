namespace Qingjian.Matters.Inquiry.Tasks;

internal enum VisitRating
{
    [Label("规范", Tone.Good)]
    Proper,

    [Label("一般", Tone.Near)]
    Middling,

    [Label("不规范", Tone.Bad)]
    Improper,
}

/// <summary>扫码入企 (国办发〔2024〕54号): the officers show a code at the door; whoever scans it sees who they are, why they come and that the visit was
/// approved, and may say afterwards how it went.</summary>
internal static class VisitCode
{
    /// <param name="On">Beijing day of the visit.</param>
    /// <param name="Approval">Number of the approval.</param>
    internal sealed record VisitDetails(
        string Agency,
        string Target,
        string Matter,
        DateOnly On,
        IReadOnlyList<Visitor> Visitors,
        string? Approval,
        bool Over,
        VisitRating? Rating
    );

    internal sealed record Visitor(string Name, string Certificate, string Unit);

    public static void Map(RouteGroupBuilder tasks, RouteGroupBuilder publicRoutes)
    {
        tasks.MapGet("/{id}/door-code", Code).Requires(Permission.HandleTasks).WithSummary("任务的入企二维码");
        publicRoutes.MapGet("/{code}", ShowVisit).Open().LimitPerHour(300, "查询过于频繁，请稍后再扫码。").WithSummary("扫码入企：核对执法人员和检查事由");
        publicRoutes.MapPost("/{code}/rate", Rate).Open().LimitPerHour(60, "操作过于频繁，请稍后再试。").WithSummary("企业评价一次入企检查");
    }

    // Only the officers who make the visit may show the code.
    private static async Task<Outcome<FileContentHttpResult>> Code(string id, MattersDb db, PublicSite site, CancellationToken ct)
    {
        if (await db.Tasks.AsNoTracking().SingleOrDefaultAsync(task => task.Id == id, ct) is not { VisitCode: { } code } task)
            return Refusal.NotFound;
        if (task.NotOfCrew(db.Caller) is { } why)
            return why;
        var address = site.AddressOnScreen($"/public/visit/{code}");
        return TypedResults.File(PublicSite.ToQrCode(address), "image/png");
    }

    private static Task<FieldTask?> Find(IServiceProvider system, string code, CancellationToken ct)
    {
        var typed = CodeText.Normalise(code, out _);
        return system.GetRequiredService<MattersDb>().Tasks.SingleOrDefaultAsync(task => task.VisitCode == typed && task.VisitCode != null, ct);
    }

    private static async Task<Outcome<VisitDetails>> ShowVisit(string code, IServiceScopeFactory scopes, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var system = scope.ServiceProvider;
        if (await Find(system, code, ct) is not { } task)
            return Refusal.NotFound;
        if (task.ScannedAt is null && await system.GetRequiredService<Workflow<FieldTask>>().Run<ScanVisit, ScanVisit.Seen>(task, new(), ct) is { } refusal)
            return refusal;
        var approval = (await system.GetRequiredService<MattersDb>().Papers(task.Id, ct)).LastOrDefault(paper => paper.Code == PaperCode.VisitApproval);
        return new VisitDetails(
            (await system.GetRequiredService<IOfficers>().FindCovering(task.Division, OrganisationKind.Bureau, ct))?.Name ?? task.Crew[0].Unit,
            task.Target,
            task.ClueId is null && task.ProblemId is null ? "按计划检查遵守生态环境法律法规的情况" : "按线索核实生态环境问题",
            task.VisitOn!.Value,
            [.. task.Crew.Select(each => new Visitor(each.Name, each.Certificate, each.Unit))],
            approval?.Number,
            task.FeedbackAt is not null,
            task.Rating
        );
    }

    private static async Task<Refusal?> Rate(string code, [Validated] RateVisit.Request request, IServiceScopeFactory scopes, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        if (await Find(scope.ServiceProvider, code, ct) is not { } task)
            return Refusal.NotFound;
        return await scope.ServiceProvider.GetRequiredService<Workflow<FieldTask>>().Run<RateVisit, RateVisit.Request>(task, request, ct);
    }
}

/// <summary>The enterprise scanned the code for the first time.</summary>
internal sealed class ScanVisit : EntityAction<FieldTask, ScanVisit.Seen>
{
    internal sealed record Seen;

    public override Task<Refusal?> Execute(FieldTask entity, Seen request, UnitOfWork work)
    {
        entity.ScannedAt = work.Now;
        work.AddHistory("企业扫码核验了检查人员");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>评价 of the visit by the enterprise; once, when it is over.</summary>
internal sealed class RateVisit : EntityAction<FieldTask, RateVisit.Request>
{
    internal sealed record Request(VisitRating Rating, [FormField("说明", MaxLength = 500, Optional = true)] string? Remark = null);

    private static readonly Rule<FieldTask>[] Rules = [new("visit-rated", "只评价一次", "", it => it.Rating is not null, "您已评价，谢谢。")];

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) => Rules.Check(entity);

    public override Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        (entity.Rating, entity.RatingRemark) = (request.Rating, UserInput.Text(request.Remark) is { Length: > 0 } remark ? remark : null);
        work.WithReason(entity.RatingRemark).AddHistory($"企业评价本次检查：{request.Rating.InChinese()}");
        return Task.FromResult<Refusal?>(null);
    }
}
