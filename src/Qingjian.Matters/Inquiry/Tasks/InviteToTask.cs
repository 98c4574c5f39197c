namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>协同或抄送: somebody of any unit of the city comes along, takes samples, or is kept informed.</summary>
internal sealed class InviteToTask(MattersDb db, IOfficers officers) : EntityAction<FieldTask, InviteToTask.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("协同事项")] Joining Joining,
        [FormField(
            "人员",
            Code = "companion-unknown",
            Hint = "如未找到该人员，请安全管理员先将其登记到人员名录。其他部门没有账号的人员，派发时写在协同单位中。"
        )]
            string PersonId
    ) : IRequest;

    internal sealed record Colleague(string PersonId, string Name, string Unit, string JobTitle);

    public static void Map(RouteGroupBuilder tasks) =>
        tasks.MapGet("/{id}/colleagues", ListColleagues).Requires(Permission.DispatchTasks).WithSummary("可以邀请参加任务的人员");

    private static async Task<Outcome<List<Colleague>>> ListColleagues(string id, MattersDb db, InviteToTask invite, CancellationToken ct) =>
        await db.Tasks.AsNoTracking().InDivision(db.Caller.DivisionCode).SingleOrDefaultAsync(each => each.Id == id, ct) is { } task
            ? (await invite.ListInvitable(task, ct)).ConvertAll(each => new Colleague(each.PersonId, each.Name, each.Organisation.ShortName, each.JobTitle))
            : Refusal.NotFound;

    public override async Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        if ((await ListInvitable(entity, work.Cancellation)).Find(each => each.PersonId == request.PersonId) is not { } person)
            return Refusal.OfField("companion-unknown", "personId", "请从列表中选择：本市在岗、未申报回避、尚未参加该项任务的人员。");
        if (await db.IsSealedFrom(entity.Id, person.PersonId, work.Cancellation))
            return Refusal.OfField("not-member", "personId", $"该项任务属于保密的专案，请先将{person.Name}加入专案组。");
        entity.Companions =
        [
            .. entity.Companions,
            new(person.PersonId, person.Name, person.Organisation.ShortName, person.Organisation.Division, request.Joining),
        ];
        entity.Guests = NameList.Of(entity.Companions.Where(each => !each.FromElsewhere).Select(each => each.PersonId));
        work.AddHistory($"{request.Joining.InChinese()}：{person.Organisation.ShortName}{person.Name}");
        return null;
    }

    private async Task<List<PersonCard>> ListInvitable(FieldTask task, CancellationToken ct)
    {
        HashSet<string> excludedIds =
        [
            .. (await db.LoadRecusalReasons(task.EnterpriseId, ct)).Keys,
            .. task.Crew.Select(each => each.PersonId),
            .. task.Companions.Select(each => each.PersonId),
        ];
        return [.. (await officers.ListColleagues(task.Division, ct)).Where(each => !excludedIds.Contains(each.PersonId))];
    }
}
