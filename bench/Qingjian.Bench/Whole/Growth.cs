using Microsoft.Extensions.Options;
using Qingjian.Platform.Core.Storage;
using static Qingjian.Bench.Whole.Copies;

namespace Qingjian.Bench.Whole;

/// <summary>Enlarges the seeded installation while it is stopped: its sources to 70,000, its week to ten years, its matters to 200,000 of each kind.</summary>
internal static class Growth
{
    private const int Sources = 70_000;

    public static async Task Run(Place place, int percent)
    {
        var options = new StorageOptions
        {
            Folder = place.Folder,
            Kind = place.Postgres is null ? StorageKind.Embedded : StorageKind.Postgres,
            ConnectionString = place.Postgres,
        };
        using var store = new MainDatabase(Options.Create(options));
        await using var db = await store.Open(default);
        var (copies, seed) = (new Copies(db), Seed.Of(place));
        await copies.Run(
            copies.OnPostgres
                ? "SET synchronous_commit = off; SET session_replication_role = replica; SET jit = off; SET temp_buffers = '256MB'; SET maintenance_work_mem = '2GB'"
                : "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA foreign_keys = OFF; PRAGMA cache_size = -2000000"
        );
        await Registry(copies, Math.Max(Place.Cities, (int)Math.Ceiling(Sources * percent / 100.0 / 60)));
        await new PastMonitoring(copies, seed.Today, 522 * percent / 100).Grow();
        await new PastReadings(copies, store, seed.Today, 522 * percent / 100).Grow();
        await new PastMatters(copies, 200_000 * percent / 100).Grow(seed);
        await PastFiles.Grow(copies, place.Folder, 1_000_000 * percent / 100);
        await copies.MakeIndexes();
        // The copies are neither in the evidence log nor in its batches of the audit log, and must not enter them now.
        await copies.Run(
            "INSERT INTO platform_audit_batch SELECT position, '', 0, '' FROM platform_audit WHERE position > (SELECT max(position) - 10000 FROM platform_audit) "
                + "AND position NOT IN (SELECT row_position FROM platform_audit_batch)"
        );
        // Triggers saw the copies on SQLite only. On both engines the jobs now find them as after an upgrade.
        if (await store.HasTable("platform_job_item", default))
            await copies.Run("DELETE FROM platform_job_item; DELETE FROM platform_job_pass");
        await copies.Run(copies.OnPostgres ? "VACUUM ANALYZE" : "PRAGMA journal_mode = WAL");
    }

    /// <summary>Copies of the demo city: the same rows under other ids.</summary>
    public static Series Cities(int count) => new([$"{Down(count - 1, 1)} SELECT i FROM r"], (column, _) => column switch
            {
                "id" or "enterprise_id" or "outlet_id" or "monitor_id" or "order_id" or "object_id" => Tagged(column, "n.i"),
                "mn" => "'A' || n.i || substr(one.mn, 3)",
                "number" => "one.number || '-' || n.i",
                "enterprise_name" => "one.enterprise_name || n.i || '厂'",
                _ => null,
            });

    private static async Task Registry(Copies copies, int cities)
    {
        var all = Cities(cities);
        await copies.Rows(
            "registry_enterprise",
            "TRUE",
            all,
            ("name", "one.name || n.i || '厂'"),
            ("search_text", "one.name || n.i || '厂 ' || one.search_text"),
            ("credit_code", Tagged("credit_code", "n.i", 8)),
            ("permit_no", Tagged("permit_no", "n.i", 8)),
            ("longitude", "one.longitude + (n.i * 7919 % 2000) / 10000.0"),
            ("latitude", "one.latitude + (n.i * 104729 % 1200) / 10000.0")
        );
        foreach (var table in new[] { "entry", "disclosure", "credit_rating", "risk_score", "labelled", "outlet", "factor" })
            await copies.Rows($"registry_{table}", "TRUE", all);
        // Else it would have twice as many furnaces as the whole country.
        await copies.Rows("registry_outlet_standard", "standard_no NOT LIKE 'GB 1848%'", all);
        await copies.Rows("registry_outlet_standard", "standard_no LIKE 'GB 1848%'", Cities(Place.Cities));
        foreach (var table in new[] { "platform_step", "platform_turn" })
            await copies.Rows(table, "object_type = 'credit-rating'", all);
        foreach (var table in new[] { "registry_monitor", "registry_binding", "monitoring_link" })
            await copies.Rows(table, "TRUE", Cities(Place.Cities));
    }
}
