namespace Qingjian.Matters.Rectification;

/// <summary>交办: sets who rectifies the problem, how, and by when. If the unit or the demand is left out, each problem gets its own default, so that many can be
/// assigned at once.</summary>
[Issues("PROBLEM")]
internal sealed class AssignProblem(IUnits units, IOfficers officers) : EntityAction<Problem, AssignProblem.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("整改期限", DaysAhead = 1825, Code = "problem-due")] DateOnly MendBy,
        [FormField<Problem>(Optional = true, Hint = "不填时，各问题默认为：针对“（问题的内容）”的问题，按期完成整改，并提交整改前后的照片。")]
            string? Demand = null,
        [FormField<Problem>(Optional = true, Hint = "不选时，交给存在问题的企业；如对象不是企业，则交给所在区县的分局")] string? Owner = null
    ) : IRequest;

    public override async Task<Refusal?> Execute(Problem entity, Request request, UnitOfWork work)
    {
        var owner = UserInput.Text(request.Owner) is { Length: > 0 } named ? named : await FindDefaultOwner(entity, work.Cancellation);
        if (owner is null)
            return Refusal.OfField("problem-owner", "owner", "该区县未登记分局，请选择责任单位。");
        var book = await units.LoadBook(work.Cancellation);
        if (owner != entity.Target && book.CheckKnown("owner", owner, entity.Division, work) is { } unknown)
            return unknown;
        entity.HandTo(owner, book.Find(owner, entity.Division));
        var demand = string.IsNullOrWhiteSpace(request.Demand) ? ProblemPapers.DraftDemand(entity.Matter, entity.Target) : request.Demand.Trim();
        (entity.Demand, entity.MendBy, entity.AssignedIn) = (demand, request.MendBy, work.Caller.DivisionCode);
        work.AddHistory($"交办{entity.Owner}，{request.MendBy:yyyy-MM-dd}前整改");
        return await work.Issue("PROBLEM", ProblemPapers.BuildFields(entity, ("整改要求", entity.Demand), ("整改期限", PaperWords.Of(request.MendBy))));
    }

    private async Task<string?> FindDefaultOwner(Problem entity, CancellationToken ct) =>
        entity.EnterpriseId is not null ? entity.Target : (await officers.FindCovering(entity.Division, OrganisationKind.Branch, ct))?.Name;
}
