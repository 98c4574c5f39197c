namespace Qingjian.Staff.Experts;

internal sealed class AmendExpert(ExpertForm form, TalentLaw law) : EntityAction<Expert, AmendExpert.Request>
{
    internal sealed record Request(long Version, ExpertForm.Facts? Facts = null) : IRequest;

    public override async Task<Refusal?> Execute(Expert entity, Request request, UnitOfWork work)
    {
        var oldGrade = entity.Grade;
        if (await form.Fill(entity, request.Facts, work.Cancellation) is { } fault)
            return fault;
        if (entity.Grade != oldGrade)
            work.AddHistory(law.NameOf(entity.Grade) is { } grade ? $"列为{grade}" : "不再列入梯队");
        return null;
    }
}
