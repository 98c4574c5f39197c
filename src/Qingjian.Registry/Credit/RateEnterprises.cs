using Qingjian.Registry.Listings;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Credit;

/// <summary>初评: the result of a year for one enterprise, or for all key units of the area that have none yet.</summary>
internal static class RateEnterprises
{
    /// <summary>More at once would keep the page waiting for minutes.</summary>
    public const int MaxPerRequest = 500;

    /// <param name="Year">Calendar year that is over.</param>
    /// <param name="EnterpriseId">One enterprise; null for all key units.</param>
    internal sealed record Request([FormField("评价年度", Hint = "为管辖范围内尚未评价的重点排污单位计分")] int Year, string? EnterpriseId = null);

    /// <param name="Rated">How many results there are now.</param>
    /// <param name="Left">Key units that still have none.</param>
    /// <param name="WithoutAccount">Names of those rated that have no account, and must be told on paper.</param>
    internal sealed record Made(int Rated, int Left, IReadOnlyList<string> WithoutAccount);

    public static async Task<Outcome<Made>> Handle(
        Request request,
        RegistryDb db,
        SignInDb signIn,
        CreditLaw law,
        Rate rate,
        Workflow<CreditRating> workflow,
        CancellationToken ct
    )
    {
        var today = db.Today;
        // What happens until the last day of a year counts in it.
        if (request.Year >= today.Year)
            return Refusal.OfField("rating-year", "year", $"{request.Year}年尚未结束，年内的处罚和超标均须计分，请在次年1月1日以后评价。");
        if (request.Year < 2014)
            return Refusal.OfField("rating-year", "year", $"请选择2014年至{today.Year - 1}年之间的年度。");
        var ratedIds = db.Ratings.Where(r => r.Year == request.Year).Select(r => r.EnterpriseId);
        var unrated = (request.EnterpriseId is { } one ? db.Enterprises.Where(e => e.Id == one) : KeyUnits.Query(db, request.Year))
            .AsNoTracking()
            .Where(e => !ratedIds.Contains(e.Id));
        var unratedCount = await unrated.CountAsync(ct);
        if (unratedCount == 0)
            return Refusal.Of(
                "rating-none",
                request.EnterpriseId is null ? $"{request.Year}年度没有尚未评价的重点排污单位。" : $"该企业{request.Year}年度已经评价过，或不在管辖范围内。"
            );
        var firms = await unrated.OrderBy(e => e.Id).Take(MaxPerRequest).ToListAsync(ct);
        var lastDay = Rate.LastDay(request.Year);
        var deductions = await rate.LoadDeductions([.. firms.Select(e => e.Id)], new(request.Year, 1, 1), lastDay, ct);
        var table = law.GetTable(lastDay);
        var idsWithAccount = await signIn.QueryActivePosts().Where(post => post.Role == Role.Enterprise).Select(post => post.EnterpriseId).ToHashSetAsync(ct);
        UnitOfWork? work = null;
        CreditRating? first = null;
        foreach (var rating in firms.Select(BuildRating))
            if (work is null)
                work = workflow.BeginCreate(first = rating, "rate", DescribeRating(rating), ct);
            else
                work.Create(rating, "rate", DescribeRating(rating));
        await workflow.Commit(first!, work!);
        return new Made(firms.Count, unratedCount - firms.Count, [.. firms.Where(e => !idsWithAccount.Contains(e.Id)).Select(e => e.Name)]);

        string DescribeRating(CreditRating rating) =>
            $"初评{rating.Year}年度：{rating.Points}分，{rating.Level.InChinese()}" + (rating.WithoutAccount ? "。企业没有账号，系统未能告知，须书面告知" : "");

        CreditRating BuildRating(Enterprise firm)
        {
            List<Deduction> firmDeductions = [.. deductions[firm.Id]];
            var (points, level) = table.Score(firmDeductions);
            return new()
            {
                Id = NewId.Make(),
                Division = firm.Division,
                EnterpriseId = firm.Id,
                EnterpriseName = firm.Name,
                Year = request.Year,
                Deductions = firmDeductions,
                Points = points,
                Level = level,
                RatedBy = db.Caller.PersonId,
                RatedAt = db.Now,
                WithoutAccount = !idsWithAccount.Contains(firm.Id),
                ObjectUntil = today.AddDays(table.ObjectionDays),
            };
        }
    }
}
