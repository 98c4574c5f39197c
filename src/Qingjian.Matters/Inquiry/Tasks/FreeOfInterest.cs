namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Who has declared an interest in an enterprise and must keep away (回避).</summary>
internal static class FreeOfInterest
{
    /// <summary>Person id and reason of every recusal that stands for the enterprise.</summary>
    public static async Task<IReadOnlyDictionary<string, string>> Recused(this MattersDb db, string? enterpriseId, CancellationToken stop) =>
        enterpriseId is null
            ? new Dictionary<string, string>()
            : (await db.StandingRecusals(enterpriseId, stop)).GroupBy(r => r.PersonId).ToDictionary(g => g.Key, g => g.First().Row.Reason);
}
