namespace Qingjian.Matters.Command.Sessions;

/// <summary>Records a decision. It is not assigned to its owner until the record is concluded.</summary>
internal sealed class NoteMotion(Attendees attendees, ISources sources, IListings listings) : EntityAction<JointSession, NoteMotion.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<Resolution>(Example = "例如：调取中控记录，核对脱硫设施的运行时间")] string Text,
        [FormField("负责人")] string OwnerId,
        [FormField("完成期限")] DateOnly DueOn,
        [FormField("需要现场检查", Optional = true, Hint = "同时发起对涉及企业的检查任务，计入其年度检查频次")] bool Visit = false
    ) : IRequest;

    public override async Task<Refusal?> Execute(JointSession entity, Request request, UnitOfWork work)
    {
        if (!(await attendees.ValidateOwner(request.OwnerId, request.DueOn, work.Cancellation)).Try(out var owner, out var why))
            return why;
        if (request.Visit && await CheckVisitPossible(entity, work.Cancellation) is { } obstacle)
            return Refusal.OfField("resolution-visit", "visit", obstacle);
        entity.Motions =
        [
            .. entity.Motions,
            new(NewId.Make(), request.Text.Trim(), owner.PersonId, $"{owner.Name}（{owner.Unit}）", request.DueOn, request.Visit),
        ];
        entity.UpdateGuests();
        work.AddHistory($"记录议定事项，由{owner.Name}负责");
        return null;
    }

    private async Task<string?> CheckVisitPossible(JointSession session, CancellationToken ct)
    {
        if (session.EnterpriseId is null || await sources.FindEnterprise(session.EnterpriseId, ct) is not { State: not EnterpriseState.Closed } firm)
            return "本次会商没有涉及辖区内在册的企业，不能发起检查任务；如有线索，请登记线索。";
        return await listings.FindExemptingList(firm.Id, ct) is { } list ? $"{firm.Name}在{list}内，没有线索的不安排现场检查；如有线索，请登记线索。" : null;
    }
}
