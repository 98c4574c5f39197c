namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Who has declared an interest in an enterprise and must keep away (回避).</summary>
internal static class FreeOfInterest
{
    /// <summary>Person id and reason of every recusal that stands for the enterprise.</summary>
    public static async Task<IReadOnlyDictionary<string, string>> LoadRecusalReasons(this MattersDb db, string? enterpriseId, CancellationToken ct) =>
        enterpriseId is null
            ? new Dictionary<string, string>()
            : (await db.ListStandingRecusals(enterpriseId, ct)).GroupBy(r => r.PersonId).ToDictionary(g => g.Key, g => g.First().Row.Reason);

    /// <summary>The name of an officer of the task who is recused, and the time of the declaration; null if there is none.</summary>
    public static (string Name, DateTimeOffset DeclaredAt)? FindRecusedOfficer(this List<(string PersonId, Recusal Row)> recusals, FieldTask task)
    {
        foreach (var (person, row) in recusals)
            if (row.EnterpriseId == task.EnterpriseId && task.Crew.Find(member => member.PersonId == person) is { } officer)
                return (officer.Name, row.DeclaredAt);
        return null;
    }
}
