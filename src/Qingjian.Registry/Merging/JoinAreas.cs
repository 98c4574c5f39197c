using Microsoft.EntityFrameworkCore;
using Qingjian.Platform.Access;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Merging;

/// <summary>A merge of files of two areas, within its transaction. What describes the source goes to the area of the file that stays. Clues, visits and cases
/// stay with the bureau that conducts them, so the people of the enterprise have to reach both.</summary>
internal sealed class JoinAreas(RegistryDb db, IEnumerable<SourceTables> rooms, IDivisions divisions)
{
    private static readonly SourceTables Own = new(["registry_camera_state", "registry_camera_picture"], ["registry_credit_rating"]);

    /// <summary>Called once everything names the file that stays.</summary>
    public async Task Run(Enterprise doubled, Enterprise kept, CancellationToken stop)
    {
        if (doubled.Division == kept.Division)
            return;
        foreach (var room in rooms.Append(Own))
        {
            foreach (var table in room.Plain.Concat(room.Living))
                await Move(table, "enterprise_id = {1}");
            foreach (var table in room.Living)
                await Move("platform_turn", $"object_id IN (SELECT id FROM {table} WHERE enterprise_id = {{1}})");
        }

        var both = Above(doubled.Division, kept.Division);
        var (name, within) = (divisions.NameOf(both), $"{DivisionScope.Prefix(both)}%");
        await db.Database.ExecuteSqlAsync(
            $"UPDATE registry_post SET division = {both}, division_name = {name} WHERE enterprise_id = {kept.Id} AND division LIKE {within}",
            stop
        );

        Task Move(string table, string rows)
        {
            var update = $"UPDATE {table} SET division = {{0}} WHERE division <> {{0}} AND {rows}";
            return db.Database.ExecuteSqlRawAsync(update, [kept.Division, kept.Id], stop);
        }
    }

    // The county, city or province that holds both.
    private static string Above(string one, string other) => one[..(Math.Min(6, one.AsSpan().CommonPrefixLength(other)) / 2 * 2)].PadRight(6, '0');
}
