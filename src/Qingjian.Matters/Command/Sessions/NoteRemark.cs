namespace Qingjian.Matters.Command.Sessions;

internal sealed class NoteRemark : EntityAction<JointSession, NoteRemark.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("发言人", Picker = Picker.Person, MaxLength = 60)] string Speaker,
        [FormField("发言要点", MaxLength = 2000)] string Text
    ) : IRequest;

    public override Task<Refusal?> Execute(JointSession entity, Request request, UnitOfWork work)
    {
        var remark = new SessionRemark(NewId.Make(), UserInput.Text(request.Speaker), request.Text.Trim());
        entity.Remarks = [.. entity.Remarks, remark];
        work.AddHistory($"记录{remark.Speaker}的发言");
        return Task.FromResult<Refusal?>(null);
    }
}
