namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Enters the government's 检查码 of a visit and the departments that checked with it. Entered once more, it corrects both.</summary>
internal sealed class NoteVisit(MattersDb db) : EntityAction<FieldTask, NoteVisit.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("政府平台的检查码", MaxLength = 100, Optional = true, Hint = "在当地政府的行政检查平台上为本次检查领取的检查码")]
            string? OfficialCode = null,
        [FormField("联合检查的部门", MaxLength = 200, Optional = true, Picker = Picker.Units, Hint = "同一次入企、分别检查各自事项的其他部门")]
            string? JointWith = null
    ) : IRequest;

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) =>
        Task.FromResult(work.Caller.May(Permission.DispatchTasks) ? null : entity.NotOfCrew(work.Caller));

    public override async Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        var (code, joint) = (
            UserInput.Optional(UserInput.ToHalfWidth(UserInput.TextOrEmpty(request.OfficialCode))),
            UserInput.Optional(UserInput.Line(UserInput.TextOrEmpty(request.JointWith)))
        );
        if ((code, joint) == (entity.OfficialCode, entity.JointWith))
            return Refusal.Of("visit-same", "未修改任何内容。");
        if (code is not null)
            await db.ClaimUnique(["visit code", code], work.Cancellation);
        if (
            code is not null
            && await db
                .Tasks.Where(other => other.OfficialCode == code && other.Id != entity.Id)
                .Select(other => other.Number)
                .FirstOrDefaultAsync(work.Cancellation)
                is { } otherTaskNumber
        )
            return Refusal.OfField("visit-code-used", "officialCode", $"该检查码已经登记在{otherTaskNumber}上，请核对。");
        (entity.OfficialCode, entity.JointWith) = (code, joint);
        work.AddHistory($"检查码：{code ?? "未登记"}；联合检查：{joint ?? "无"}");
        return null;
    }
}
