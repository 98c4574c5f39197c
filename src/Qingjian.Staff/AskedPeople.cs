namespace Qingjian.Staff;

/// <summary>Selects the people that a list covers.</summary>
internal static class AskedPeople
{
    /// <summary>The named person, even after leaving; otherwise everybody on the roll in the requested area.</summary>
    public static async Task<List<Employee>> ListRequested(this IPersonnel personnel, string? personId, ListQuery query, CancellationToken ct)
    {
        if (!string.IsNullOrEmpty(personId))
            return await personnel.Find(personId, ct) is { } one ? [one] : [];
        var area = DivisionScope.Prefix(query.Division ?? "");
        return [.. (await personnel.ListPresent(ct)).Where(person => person.Division.StartsWith(area, StringComparison.Ordinal))];
    }
}
