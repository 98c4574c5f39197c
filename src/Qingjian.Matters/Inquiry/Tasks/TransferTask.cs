namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>转办 to another unit, which sends officers of its own.</summary>
internal sealed class TransferTask(IOfficers officers, TaskClock clock) : EntityAction<FieldTask, TransferTask.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("接收单位", Code = "unit-unknown")] string OrganisationId,
        [FormField("理由", MaxLength = FormFieldAttribute.Paragraphs)] string Reason
    ) : IRequest, IHasReason;

    private static readonly Rule<(FieldTask Task, OrganisationCard Unit)>[] Rules =
    [
        new("unit-elsewhere", "接收单位的辖区包含任务所在地", "", it =>
            it.Task.Division.StartsWith(DivisionScope.Prefix(it.Unit.Division), StringComparison.Ordinal)
                ? null
                : $"{it.Unit.ShortName}的辖区不包含任务所在地，不能向其转办。"
        )
        {
            Field = "organisationId",
        },
        new("unit-same", "转给另一个单位", "", it => it.Unit.Id == it.Task.OrganisationId ? $"任务已经在{it.Unit.ShortName}，无需转办。" : null)
        {
            Field = "organisationId",
        },
    ];

    public override async Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        if (await officers.FindOrganisation(request.OrganisationId, work.Cancellation) is not { } unit)
            return Refusal.OfField("unit-unknown", "organisationId", "未找到该单位，请重新选择。");
        if (Rules.FindFirstRefusal((entity, unit)) is { } why)
            return why;
        (entity.OrganisationId, entity.OrganisationName) = (unit.Id, unit.ShortName);
        (entity.Crew, entity.LeadPersonId, entity.SecondPersonId, entity.VisitOn) = ([], null, null, null);
        // The state does not change, so the clock is restarted here to give the other unit its own time to dispatch.
        if (entity.State == TaskState.Triaged)
            clock.Start(entity, work.Now);
        work.AddHistory($"任务转办至{unit.ShortName}");
        return null;
    }
}
