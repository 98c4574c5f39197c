namespace Qingjian.Cases.Oversight;

/// <summary>明确责任人: the agency states who will rectify the finding, how and by when. It cannot extend the deadline that it was given.</summary>
internal sealed class AssignFinding(IPersonnel personnel) : EntityAction<OversightFinding, AssignFinding.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("整改责任人")] string OwnerId,
        [FormField("整改措施", MaxLength = 1000)] string Measures,
        [FormField("计划完成日期", Hint = "不晚于整改期限")] DateOnly DueOn
    ) : IRequest;

    public override Task<Refusal?> Guard(OversightFinding entity, UnitOfWork work) => Task.FromResult(entity.CheckIsInspected(work.Caller));

    public override async Task<Refusal?> Execute(OversightFinding entity, Request request, UnitOfWork work)
    {
        if (await personnel.Find(request.OwnerId, work.Cancellation) is not { Left: false } owner || !entity.Units.Contains(owner.OrganisationId))
            return Refusal.OfField("oversight-owner", "ownerId", "责任人须是本单位的在岗人员，请重新选择。");
        var deadline = entity.MendBy!.Value;
        if (deadline >= work.Today && (request.DueOn < work.Today || request.DueOn > deadline))
            return Refusal.OfField("oversight-due", "dueOn", $"请选择今天至整改期限{BeijingTime.InChinese(deadline)}之间的日期。");
        if (deadline >= work.Today)
            entity.SetDueDay(request.DueOn);
        (entity.OwnerId, entity.OwnerName, entity.Measures, entity.ActedAt) = (owner.Id, owner.Name, UserInput.Text(request.Measures), work.Now);
        work.AddHistory($"明确责任人{owner.Name}，{(deadline >= work.Today ? $"计划{BeijingTime.InChinese(request.DueOn)}完成" : "已过整改期限")}")
            .WithReason(entity.Measures);
        return null;
    }
}
