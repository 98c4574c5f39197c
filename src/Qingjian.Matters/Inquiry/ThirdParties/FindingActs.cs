namespace Qingjian.Matters.Inquiry.ThirdParties;

/// <summary>上报问题. The third party types the name of the source: it is not shown the register.</summary>
internal static class ReportThirdPartyFinding
{
    internal sealed record Request(
        [FormField("单位名称", MaxLength = 100, Hint = "请填写全称；无法确定单位时，请填写点位名称")] string Target,
        [FormField("所在区县")] string Division,
        [FormField("地点", MaxLength = 200)] string Place,
        [FormField("发现时间")] DateTimeOffset FoundAt,
        [FormField("环境要素")] FindingElement Element,
        [FormField("发现的问题", MaxLength = 2000, Hint = "观察或监测到的情况；不作违法认定")] string Content,
        [FormField("照片和报告", Optional = true)] IReadOnlyList<string>? FileIds = null
    );

    internal sealed record Reported(string Id);

    public static async Task<Outcome<Reported>> Handle(
        [Validated] Request request,
        MattersDb db,
        IThirdParties thirdParties,
        IDivisions divisions,
        FileStore files,
        Workflow<ThirdPartyFinding> workflow,
        CancellationToken ct
    )
    {
        if (await files.CheckFileIds(request.FileIds, ct) is { } fault)
            return fault;
        if (db.Caller.OrganisationId is not { } body || !(await thirdParties.NamesById(ct)).TryGetValue(body, out var name))
            return Refusal.Of("third-party-barred", "贵机构不在册或处于禁入期，不能上报，请联系生态环境局。");
        if (divisions.Find(request.Division) is null || !request.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.OfField("finding-division", "division", "请选择服务范围内的区县。");
        if (request.FoundAt > db.Now || request.FoundAt < db.Now.AddYears(-1))
            return Refusal.OfField("finding-time", "foundAt", "发现时间应在一年以内，不能晚于当前时间。");
        var (target, content) = (UserInput.Line(request.Target), request.Content.Trim());
        var since = request.FoundAt.AddDays(-1);
        await db.ClaimUnique(["third party finding", target, content], ct);
        var reportedFindings = db.Set<ThirdPartyFinding>().Where(each => each.State == ThirdPartyFindingState.Reported);
        if (await reportedFindings.AnyAsync(each => each.Target == target && each.Content == content && each.FoundAt > since, ct))
            return Refusal.OfField("finding-double", "content", "该问题已经上报过；如需补充，请打开原记录更正。");
        var finding = new ThirdPartyFinding
        {
            Id = NewId.Make(),
            Division = request.Division,
            BodyId = body,
            BodyName = name,
            Target = target,
            Place = request.Place.Trim(),
            Element = request.Element,
            Content = content,
            FileIds = request.FileIds ?? [],
            FoundAt = request.FoundAt,
            ReportedBy = db.Caller.Name,
            ReportedAt = db.Now,
        };
        await workflow.Commit(
            finding,
            workflow.BeginCreate(finding, "report", "上报问题", ct).Publish(new ThirdPartyReported(finding.Id, Further: null, Reason: null))
        );
        return new Reported(finding.Id);
    }
}

/// <summary>更正 by the third party. The correction is noted on the clue, and the bureau decides what follows.</summary>
internal sealed class AmendThirdPartyFinding : EntityAction<ThirdPartyFinding, AmendThirdPartyFinding.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("单位名称", MaxLength = 100)] string Target,
        [FormField("地点", MaxLength = 200)] string Place,
        [FormField("发现的问题", MaxLength = 2000)] string Content,
        [FormField("理由", MaxLength = 500)] string Reason
    ) : IRequest, IHasReason;

    public override Task<Refusal?> Execute(ThirdPartyFinding entity, Request request, UnitOfWork work)
    {
        (string Label, string Old, string Now)[] fields =
        [
            ("单位名称", entity.Target, UserInput.Line(request.Target)),
            ("地点", entity.Place, request.Place.Trim()),
            ("问题", entity.Content, request.Content.Trim()),
        ];
        var changes = string.Join('；', fields.Where(each => each.Old != each.Now).Select(each => $"{each.Label}“{each.Old}”改为“{each.Now}”"));
        if (changes.Length == 0)
            return Task.FromResult<Refusal?>(Refusal.Of("finding-same", "内容未作修改。"));
        (entity.Target, entity.Place, entity.Content) = (fields[0].Now, fields[1].Now, fields[2].Now);
        work.AddHistory($"更正：{changes}").Publish(new ThirdPartyReported(entity.Id, $"更正：{changes}", request.Reason.Trim()));
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>撤回 by the third party. This does not end the clue, because the reported firm might have asked for the withdrawal.</summary>
internal sealed class WithdrawThirdPartyFinding : EntityAction<ThirdPartyFinding, ReasonRequest>
{
    public override Task<Refusal?> Execute(ThirdPartyFinding entity, ReasonRequest request, UnitOfWork work)
    {
        work.Publish(new ThirdPartyReported(entity.Id, "撤回了该项上报，是否继续核实由本局决定", request.Reason.Trim()));
        return Task.FromResult<Refusal?>(null);
    }
}
