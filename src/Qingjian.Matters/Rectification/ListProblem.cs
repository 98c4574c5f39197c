namespace Qingjian.Matters.Rectification;

/// <summary>列入清单, by hand or by what finds problems: inspections, campaigns, imports.</summary>
internal sealed class ListProblem(MattersDb db, IOfficers officers)
{
    internal sealed record Request(
        [FormField<Problem>] ProblemSource Source,
        [FormField<Problem>] string Matter,
        [FormField<Problem>(Optional = true, Hint = "不涉及企业的留空，填写以下三项")] string? EnterpriseId = null,
        [FormField<Problem>(Optional = true, Example = "例如：某施工工地")] string? Target = null,
        [FormField<Problem>(Optional = true)] string? Division = null,
        [FormField<Problem>(Optional = true)] string? Place = null,
        [FormField<Problem>(Optional = true, Code = "problem-found")] DateOnly? FoundOn = null,
        [FormField("整改前照片", Files = true, Optional = true)] IReadOnlyList<string>? BeforeIds = null
    );

    internal sealed record Listed(string Id, string Number);

    /// <summary>What is known of a problem when it is listed.</summary>
    internal sealed record NewProblem(ProblemSource Source, string Division, string? EnterpriseId, string Target, string Place, string Matter, DateOnly FoundOn)
    {
        public IReadOnlyList<string> BeforeIds { get; init; } = [];
        public string? TaskId { get; init; }
        public string? CampaignId { get; init; }
        public string? RecurrenceOf { get; init; }
    }

    public static void Map(RouteGroupBuilder problems) => problems.MapPost("/", Handle).Requires(Permission.CheckOrders).WithSummary("把问题列入清单");

    /// <summary>Builds the problem with its number; the caller starts its workflow.</summary>
    public async Task<Problem> Make(NewProblem details, CancellationToken ct)
    {
        var bureau = await officers.FindCovering(details.Division, OrganisationKind.Bureau, ct);
        var (series, year) = (bureau?.Division ?? details.Division, db.Today.Year);
        return new Problem
        {
            Id = NewId.Make(),
            Number = await db.NextWrittenNumber<Problem>($"{bureau?.DocumentPrefix ?? series}问题", "problem", series, year, ct),
            Division = details.Division,
            Source = details.Source,
            EnterpriseId = details.EnterpriseId,
            Target = details.Target,
            Place = details.Place,
            Matter = details.Matter,
            BeforeIds = details.BeforeIds,
            FoundOn = details.FoundOn,
            ListedAt = db.Now,
            ListedBy = db.Caller.Name,
            TaskId = details.TaskId,
            CampaignId = details.CampaignId,
            RecurrenceOf = details.RecurrenceOf,
        };
    }

    private static async Task<Outcome<Listed>> Handle(
        [Validated] Request request,
        MattersDb db,
        ISources sources,
        IDivisions divisions,
        ListProblem list,
        ProblemRules rules,
        Workflow<Problem> workflow,
        CancellationToken ct
    )
    {
        var firm = string.IsNullOrEmpty(request.EnterpriseId) ? null : await sources.FindEnterprise(request.EnterpriseId, ct);
        if (!string.IsNullOrEmpty(request.EnterpriseId) && firm is null)
            return Refusal.OfField("problem-firm", "enterpriseId", "未找到该企业，或不在您的管辖范围内。");
        var (division, target) = (firm?.Division ?? request.Division ?? "", firm is null ? UserInput.Text(request.Target) : null);
        if (rules.All.FindFirstRefusal(new(target, division, request.Matter, request.Place, request.FoundOn)) is { } refusal)
            return refusal;
        var place = UserInput.Text(request.Place) is { Length: > 0 } typed ? typed : firm?.Address ?? divisions.NameOf(division);
        var problem = await list.Make(
            new(request.Source, division, firm?.Id, firm?.Name ?? target!, place, request.Matter.Trim(), request.FoundOn ?? db.Today)
            {
                BeforeIds = request.BeforeIds ?? [],
            },
            ct
        );
        await workflow.Commit(problem, workflow.BeginCreate(problem, "list", "列入问题清单", ct));
        return new Listed(problem.Id, problem.Number);
    }
}
