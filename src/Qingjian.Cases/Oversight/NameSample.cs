namespace Qingjian.Cases.Oversight;

/// <summary>指定案卷: adds a file by its number, either as the subject of a directed oversight or because another oversight came across it.</summary>
internal sealed class NameSample(MattersDb db, AgencyWork agencyWork) : InspectorAction<NameSample.Request>
{
    internal sealed record Request(long Version, [FormField("立案文号或检查笔录编号", MaxLength = 60, Hint = "须是被稽查单位的人员办理的")] string Number)
        : IRequest;

    protected override async Task<Refusal?> Change(OversightRound round, Request request, UnitOfWork work)
    {
        if (await agencyWork.FindByNumber(round, request.Number, work.Cancellation) is not var (kind, id))
            return Refusal.OfField("oversight-sample-unknown", "number", $"{round.OrganisationName}没有该编号的案件或已封存的笔录，请核对编号。");
        var sampledIds = await db.Set<OversightSample>()
            .IgnoreQueryFilters()
            .Where(each => each.RoundId == round.Id)
            .Select(each => each.ObjectId)
            .ToListAsync(work.Cancellation);
        if (sampledIds.Contains(id))
            return Refusal.OfField("oversight-sample-twice", "number", "该案卷已在稽查范围中。");
        var sample = await agencyWork.AddSample(round, kind, id, sampledIds.Count, drawn: false, work.Cancellation);
        work.AddHistory($"指定第{sample.Place + 1}件：{kind.InChinese()}");
        return null;
    }
}
