namespace Qingjian.Cases.Oversight;

/// <summary>提交稽查意见, once every file is examined.</summary>
internal sealed class ConcludeOversight(MattersDb db) : InspectorAction<ConcludeOversight.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("总体评价", MaxLength = 2000, Hint = "各项问题由系统列入稽查意见书，不必重复")] string Opinion,
        [FormField("整改期限", Optional = true)] DateOnly? MendBy = null
    ) : IRequest;

    public override async Task<Refusal?> Guard(OversightRound entity, UnitOfWork work)
    {
        if (await base.Guard(entity, work) is { } refused)
            return refused;
        var unexaminedCount = await db.Set<OversightSample>().CountAsync(each => each.RoundId == entity.Id && each.ExaminedBy == null, work.Cancellation);
        return unexaminedCount > 0 ? Refusal.Of("oversight-unexamined", $"还有{unexaminedCount}件未查毕。如组内成员均参与过办理，请增加成员。") : null;
    }

    protected override Task<Refusal?> Change(OversightRound round, Request request, UnitOfWork work)
    {
        (round.Opinion, round.MendBy) = (UserInput.Text(request.Opinion), round.Unmended > 0 ? request.MendBy : null);
        return Task.FromResult(round.Unmended > 0 ? ValidateDeadline(request.MendBy, work.Today) : null);
    }

    public static Refusal? ValidateDeadline(DateOnly? mendBy, DateOnly today) =>
        mendBy > today && mendBy <= today.AddYears(1) ? null : Refusal.OfField("oversight-mend-by", "mendBy", "请选择整改期限，须在明天起一年之内。");
}
