using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Sources;

/// <summary>Moves a source to another area, after a correction or a merge. The data that describe the source move too, in the commit of that action. Clues,
/// visits and cases stay with the bureau that conducts them, so the people of the enterprise have to reach both areas.</summary>
internal sealed class MoveSource(RegistryDb db, IEnumerable<SourceTables> moduleTables, IDivisions divisions)
{
    private static readonly SourceTables RegistryTables = new(
        ["registry_camera_state", "registry_camera_picture", "registry_camera_setup", "registry_camera_health", "registry_camera_clip"],
        ["registry_credit_rating"]
    );

    /// <summary>Moves a source's data after the division in its file was changed, or that change was undone.</summary>
    public async Task ApplyDivisionChange(string oldDivision, Enterprise source, CancellationToken ct)
    {
        if (oldDivision == source.Division)
            return;
        await MoveEntities(db.Outlets);
        await MoveEntities(db.Monitors);
        await MoveEntities(db.Entries);
        await MoveEntities(db.Listings);
        await MoveEntities(db.Disclosures);
        await MoveEntities(db.Ratings);
        // Other modules' rows move only when the county changes: within a county its bureau still sees them, and an import that only adds townships stays fast.
        if (oldDivision[..6] != source.Division[..6])
            await Run(oldDivision, source, ct);

        // Moves the rows through the context, so that the file can be read as it stood before.
        async Task MoveEntities<T>(IQueryable<T> parts)
            where T : class, IDivisionScoped, IOfEnterprise
        {
            foreach (var part in await parts.Where(part => part.EnterpriseId == source.Id).ToListAsync(ct))
                db.Entry(part).Property(nameof(IDivisionScoped.Division)).CurrentValue = source.Division;
        }
    }

    /// <summary>Gives the source's new name to its posts and to the accounts that are named after it.</summary>
    public async Task ApplyRename(string oldName, Enterprise source, CancellationToken ct)
    {
        if (oldName == source.Name)
            return;
        await db.BeginTransaction(ct);
        await db.Database.ExecuteSqlAsync(
            $"UPDATE registry_post SET organisation_name = {source.Name} WHERE enterprise_id = {source.Id} AND organisation_name = {oldName}",
            ct
        );
        await db.Database.ExecuteSqlAsync(
            $"""
            UPDATE registry_account SET display_name = {source.Name}
            WHERE display_name = {oldName} AND person_id IN (SELECT person_id FROM registry_post WHERE enterprise_id = {source.Id})
            """,
            ct
        );
    }

    /// <summary>Call this after the file has its new division and all rows refer to that file.</summary>
    public async Task Run(string oldDivision, Enterprise source, CancellationToken ct)
    {
        if (oldDivision == source.Division)
            return;
        await db.BeginTransaction(ct);
        foreach (var tables in moduleTables.Append(RegistryTables))
        {
            foreach (var table in tables.Plain.Concat(tables.Living))
                await MoveRows(table, "enterprise_id = {1}");
            foreach (var table in tables.Living)
                await MoveRows("platform_turn", $"object_id IN (SELECT id FROM {table} WHERE enterprise_id = {{1}})");
        }

        var commonDivision = FindCommonDivision(oldDivision, source.Division);
        var (name, divisionPattern) = (divisions.NameOf(commonDivision), $"{DivisionScope.Prefix(commonDivision)}%");
        await db.Database.ExecuteSqlAsync(
            $"UPDATE registry_post SET division = {commonDivision}, division_name = {name} WHERE enterprise_id = {source.Id} AND division LIKE {divisionPattern}",
            ct
        );

        Task MoveRows(string table, string condition)
        {
            var update = $"UPDATE {table} SET division = {{0}} WHERE division <> {{0}} AND {condition}";
            return db.Database.ExecuteSqlRawAsync(update, [source.Division, source.Id], ct);
        }
    }

    // The county, city or province that contains both divisions.
    private static string FindCommonDivision(string one, string other) => one[..(Math.Min(6, one.AsSpan().CommonPrefixLength(other)) / 2 * 2)].PadRight(6, '0');
}
