namespace Qingjian.Ambient.Ranking;

/// <summary>填写工作要求. The figures cannot be edited.</summary>
internal sealed class EditBulletin : EntityAction<QualityBulletin, EditBulletin.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("工作要求", MaxLength = 2000, Optional = true, Hint = "印在通报末尾，并向社会公开")] string Remarks = ""
    ) : IRequest;

    public override Task<Refusal?> Execute(QualityBulletin entity, Request request, UnitOfWork work)
    {
        entity.Remarks = UserInput.Text(request.Remarks);
        entity.AddWriter(work.Caller);
        return Task.FromResult<Refusal?>(null);
    }
}
