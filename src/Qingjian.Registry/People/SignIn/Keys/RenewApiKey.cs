namespace Qingjian.Registry.People.SignIn.Keys;

/// <summary>续期: another last day for the same secret.</summary>
internal sealed class RenewApiKey : EntityAction<ApiKey, RenewApiKey.Request>
{
    private const int MaxYears = 2;

    internal sealed record Request(long Version, [FormField("有效期至", Hint = "最长两年")] DateOnly LastDay) : IRequest;

    public override Task<Refusal?> Execute(ApiKey entity, Request request, UnitOfWork work)
    {
        work.AddHistory($"有效期改至{BeijingTime.InChinese(request.LastDay)}");
        return Task.FromResult(SetLastDay(entity, request.LastDay, work.Today));
    }

    internal static Refusal? SetLastDay(ApiKey key, DateOnly lastDay, DateOnly today)
    {
        if (lastDay < today || lastDay > today.AddYears(MaxYears))
            return Refusal.OfField("key-days", "lastDay", "有效期应在今天到两年以内，请改正。");
        key.LastDay = lastDay;
        return null;
    }
}
