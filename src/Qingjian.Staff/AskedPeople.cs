namespace Qingjian.Staff;

/// <summary>Whom a list is about.</summary>
internal static class AskedPeople
{
    /// <summary>The one who is named, also after he has left; else everybody on the roll in the area that is asked.</summary>
    public static async Task<List<Employee>> Asked(this IPersonnel personnel, string? personId, ListQuery query, CancellationToken ct)
    {
        if (!string.IsNullOrEmpty(personId))
            return await personnel.Find(personId, ct) is { } one ? [one] : [];
        var area = DivisionScope.Prefix(query.Division ?? "");
        return [.. (await personnel.Present(ct)).Where(person => person.Division.StartsWith(area, StringComparison.Ordinal))];
    }
}
