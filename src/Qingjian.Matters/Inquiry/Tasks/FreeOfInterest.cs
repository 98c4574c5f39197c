namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Who has declared an interest in an enterprise and must keep away (回避).</summary>
internal static class FreeOfInterest
{
    /// <summary>Person id and reason of every recusal that stands for the enterprise.</summary>
    public static async Task<IReadOnlyDictionary<string, string>> Recused(this MattersDb db, string? enterpriseId, CancellationToken stop) =>
        enterpriseId is null
            ? new Dictionary<string, string>()
            : (await db.StandingRecusals(enterpriseId, stop)).GroupBy(r => r.PersonId).ToDictionary(g => g.Key, g => g.First().Row.Reason);

    /// <summary>The recusal that keeps one of a task's officers away; null for none.</summary>
    public static Recusal? Against(this List<(string PersonId, Recusal Row)> standing, FieldTask task) =>
        standing.Find(each => each.Row.EnterpriseId == task.EnterpriseId && task.Crew.Exists(member => member.PersonId == each.PersonId)).Row;
}
