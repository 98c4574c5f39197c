using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Sources;

/// <summary>A source comes to another area, by a correction or a merge. What describes it goes along, in the commit of that act. Clues, visits and cases
/// stay with the bureau that conducts them, so the people of the enterprise have to reach both.</summary>
internal sealed class MoveSource(RegistryDb db, IEnumerable<SourceTables> rooms, IDivisions divisions)
{
    private static readonly SourceTables Own = new(
        ["registry_camera_state", "registry_camera_picture", "registry_camera_setup", "registry_camera_health", "registry_camera_clip"],
        ["registry_credit_rating"]
    );

    /// <summary>After its file was changed, or a change was taken back.</summary>
    public async Task Corrected(string from, Enterprise source, CancellationToken ct)
    {
        if (from == source.Division)
            return;
        await Move(db.Outlets);
        await Move(db.Monitors);
        await Move(db.Entries);
        await Move(db.Listings);
        await Move(db.Disclosures);
        await Move(db.Ratings);
        // Within a county its bureau still sees the rest, and a list that only adds townships stays quick.
        if (from[..6] != source.Division[..6])
            await Run(from, source, ct);

        // By the context, so that the file can be read as it stood before.
        async Task Move<T>(IQueryable<T> parts)
            where T : class, IDivisionScoped, IOfEnterprise
        {
            foreach (var part in await parts.Where(part => part.EnterpriseId == source.Id).ToListAsync(ct))
                db.Entry(part).Property(nameof(IDivisionScoped.Division)).CurrentValue = source.Division;
        }
    }

    /// <summary>Its posts, and the accounts that are named after it, take its new name.</summary>
    public async Task Renamed(string from, Enterprise source, CancellationToken ct)
    {
        if (from == source.Name)
            return;
        await db.BeginTransaction(ct);
        await db.Database.ExecuteSqlAsync(
            $"UPDATE registry_post SET organisation_name = {source.Name} WHERE enterprise_id = {source.Id} AND organisation_name = {from}",
            ct
        );
        await db.Database.ExecuteSqlAsync(
            $"""
            UPDATE registry_account SET display_name = {source.Name}
            WHERE display_name = {from} AND person_id IN (SELECT person_id FROM registry_post WHERE enterprise_id = {source.Id})
            """,
            ct
        );
    }

    /// <summary>Called once the file names its new area, and everything names the file.</summary>
    public async Task Run(string from, Enterprise source, CancellationToken ct)
    {
        if (from == source.Division)
            return;
        await db.BeginTransaction(ct);
        foreach (var room in rooms.Append(Own))
        {
            foreach (var table in room.Plain.Concat(room.Living))
                await Move(table, "enterprise_id = {1}");
            foreach (var table in room.Living)
                await Move("platform_turn", $"object_id IN (SELECT id FROM {table} WHERE enterprise_id = {{1}})");
        }

        var both = Above(from, source.Division);
        var (name, within) = (divisions.NameOf(both), $"{DivisionScope.Prefix(both)}%");
        await db.Database.ExecuteSqlAsync(
            $"UPDATE registry_post SET division = {both}, division_name = {name} WHERE enterprise_id = {source.Id} AND division LIKE {within}",
            ct
        );

        Task Move(string table, string rows)
        {
            var update = $"UPDATE {table} SET division = {{0}} WHERE division <> {{0}} AND {rows}";
            return db.Database.ExecuteSqlRawAsync(update, [source.Division, source.Id], ct);
        }
    }

    // The county, city or province that holds both.
    private static string Above(string one, string other) => one[..(Math.Min(6, one.AsSpan().CommonPrefixLength(other)) / 2 * 2)].PadRight(6, '0');
}
