using System.Diagnostics;
using System.Globalization;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry;
using static Qingjian.Bench.Asking;

namespace Qingjian.Bench;

/// <summary>A province's registry: 70,000 sources listed, filtered, searched, on the map and as a file, and 5,300,000 vehicles found by plate. The same first
/// page in plain SQL is measured beside them.</summary>
internal static class SourceBench
{
    public static int Run(string[] args) =>
        Measure(
                args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 70_000,
                args.Length > 2 ? int.Parse(args[2], CultureInfo.InvariantCulture) : 5_300_000
            )
            .GetAwaiter()
            .GetResult();

    private static async Task<int> Measure(int sources, int vehicles)
    {
        await using var installation = await CrowdInstallation.Open(
            1,
            new Dictionary<string, string?> { ["Schedule:Enabled"] = "false", ["Web:Root"] = Path.GetFullPath("web/dist") }
        );
        await using var scope = installation.Services.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = Caller.System;
        var db = scope.ServiceProvider.GetRequiredService<RegistryDb>();
        db.Database.SetCommandTimeout(600);
        await Fill(db, sources, vehicles);
        using var page = await installation.As(Role.SupervisionOfficer);
        var file = await db.Enterprises.Select(e => e.Id).FirstAsync();
        Console.WriteLine(FormattableString.Invariant($"{sources} sources, {vehicles} vehicles; {Times} calls each"));
        await Say("the first page in plain SQL", null, async () =>
            await db
                .Database.SqlQueryRaw<string>("SELECT id AS \"Value\" FROM registry_enterprise WHERE division LIKE '6110%' ORDER BY name LIMIT 20")
                .ToListAsync()
        );
        foreach (
            var (what, limit, path) in new[]
            {
                ("list", 100, "/api/sources?size=20"),
                ("filter by industry", 100, "/api/sources?industry=3011&size=20"),
                ("filter by label and county", 100, "/api/sources?tag=%E9%87%8D%E7%82%B9&division=611002&size=20"),
                ("search by half a name", 100, $"/api/search?q={Uri.EscapeDataString("测量4217")}"),
                ("file", 300, $"/api/sources/{file}"),
                ("its history", 300, $"/api/sources/{file}/history"),
                ("vehicle by plate", 200, $"/api/vehicles?q={Uri.EscapeDataString("陕H4217")}"),
                ("every point of the map", 2_000, "/api/sources/map"),
                ("the same in columns, as the page reads it", 2_000, "/api/sources/map/columns"),
            }
        )
            await Say(what, limit, () => page.GetByteArrayAsync(path));
        using var browser = Process.Start(
            new ProcessStartInfo("node", "bench/map-paint.mjs")
            {
                Environment =
                {
                    ["QINGJIAN_URL"] = $"{page.BaseAddress}".TrimEnd('/'),
                    ["QINGJIAN_TOKEN"] = page.DefaultRequestHeaders.GetValues("Cookie").Single().Split('=')[1],
                },
            }
        )!;
        await browser.WaitForExitAsync();
        return browser.ExitCode;
    }

    private static async Task Fill(RegistryDb db, int sources, int vehicles)
    {
        await db.Database.ExecuteSqlRawAsync(
            """
            WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < {0})
            INSERT INTO registry_enterprise (id, name, division, industry, address, legal_representative, contact_name, contact_phone, longitude, latitude,
              datum, tags, state, note, search_text, created_at, version, kind, since)
            SELECT 'bench' || i, '测量' || i || '号水泥有限公司', substr('611002611021611022611023611024611025611026', 1 + (i % 7) * 6, 6),
              CASE i % 3 WHEN 0 THEN '3011' WHEN 1 THEN '4620' ELSE '2614' END, '测量路' || i || '号', '甲某', '乙某', '13900000001',
              109 + (i * 7919 % 20000) / 10000.0, 33 + (i * 104729 % 12000) / 10000.0, 'Cgcs2000', CASE i % 10 WHEN 0 THEN '["重点"]' ELSE '[]' END,
              'Operating', '', '测量' || i || '号水泥有限公司 cl' || i || 'hsnyxgs', 1600000000000, 1, 'industry', 0 FROM n
            """,
            sources
        );
        await db.Database.ExecuteSqlRawAsync(
            """
            WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < {0})
            INSERT INTO registry_vehicle (plate, division, kind, fuel, stage, owner, passed)
            SELECT '陕H' || i, '611002', '重型货车', '柴油', '国五', '甲某', CASE i % 50 WHEN 0 THEN 0 ELSE 1 END FROM n
            """,
            vehicles
        );
    }
}
