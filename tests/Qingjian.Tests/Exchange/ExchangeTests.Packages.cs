using System.IO.Compression;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Exchange;

public abstract partial class ExchangeTests
{
    private const string November = "from=2026-11-01&to=2026-11-30";

    private static async Task<(JsonNode Resource, List<Dictionary<string, string>> Rows)> Package(HttpClient who, string key, string slice)
    {
        using var zip = new ZipArchive(new MemoryStream(await who.GetByteArrayAsync($"/api/packages/{key}/file?{slice}")));
        var resource = JsonNode.Parse(zip.GetEntry("datapackage.json")!.Open())!["resources"]![0]!;
        using var csv = new Microsoft.VisualBasic.FileIO.TextFieldParser(zip.GetEntry($"{resource["path"]}")!.Open()) { Delimiters = [","] };
        zip.GetEntry($"{resource["path"]}")!.Open().ReadByte().ShouldBeLessThan(128, "no byte order mark");
        var (names, rows) = (csv.ReadFields()!, new List<Dictionary<string, string>>());
        string.Join(' ', names).ShouldBe(Each(resource["schema"]!["fields"], "name"));
        names.ShouldBeUnique(key);
        while (csv.ReadFields() is { } cells)
            rows.Add(names.Zip(cells).ToDictionary());
        resource["rows"]!.GetValue<int>().ShouldBe(rows.Count);
        return (resource, rows);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_slice_of_any_table_comes_as_a_data_package_that_describes_it()
    {
        var kiln = await SupervisionScene.Kiln(Host);
        kiln.Dust(8, 35.2m);
        await kiln.Judge();
        await Site("611023", "=1+1,\"站\"", 110, "a34004", (At(23, 15), 1), (At(0, 16), 2), (At(23, 16), 3.5m), (At(0), 4));
        using var city = await Host.As(Role.BureauLeader, name: "导出人");
        using var county = await Host.As(Role.BureauLeader, "611026");
        using var firm = await kiln.Enterprise();

        var (described, values) = await Package(city, "site-hours", "division=611023&from=2026-11-16&to=2026-11-16");
        values
            .Select(row => $"{row["site"]} {row["time"]} {row["factor_name"]} {row["value"]} {row["unit"]}")
            .ShouldBe(["'=1+1,\"站\" 2026-11-16T00:00:00+08:00 PM2.5 2 μg/m³", "'=1+1,\"站\" 2026-11-16T23:00:00+08:00 PM2.5 3.5 μg/m³"]);
        Each(described["schema"]!["fields"], "type").ShouldBe("string string string string datetime string string string number");
        var dust = (await Package(city, "outlet-hours", November)).Rows.Single(row => row["outlet_id"] == kiln.OutletId && row["factor"] == "a34013");
        (dust["converted"], dust["unit"], dust["min"], dust["flag"], dust["late"]).ShouldBe(("35.2", "mg/m³", "", "N", "false"));
        await Import(kiln, "2026-11-02 03:00,4.5");
        (await Package(city, "outlet-hours", $"{November}&place={kiln.OutletId}&factor=ａ３４０１３，"))
            .Rows.Select(row => $"{row["time"]} {row["factor"]} {row["imported"]}")
            .ShouldBe(["2026-11-02T03:00:00+08:00 a34013 true", "2026-11-18T08:00:00+08:00 a34013 false"]);
        // The register does not know this factor at the kiln.
        kiln.Hour(9, "a21024:Avg=3");
        (await Package(city, "outlet-hours", $"{November}&factor=氯化氢"))
            .Rows.Select(row => (row["outlet_id"], row["value"]))
            .ShouldBe([(kiln.OutletId, "3")]);
        (await Package(city, "site-hours", $"{November}&place=1%2B1&factor=pm2.5")).Rows.Count.ShouldBe(4);
        (await Refusal(city, $"/api/packages/site-hours/file?{November}&factor=PM2.5,灰尘")).ShouldBe("422 package-factor");
        (await Refusal(city, $"/api/packages/site-hours/file?{November}&place=无此站")).ShouldBe("422 package-place");
        var order = (await Package(city, "orders", November)).Rows.Single(row => row["enterprise_id"] == kiln.EnterpriseId);
        (order["day"], order["industry"], order["measure_count"]).ShouldBe(("2026-11-18", "3011", "1"));
        (
            await Host.InScope(all =>
                all.GetRequiredService<PlatformDb>().Audit.Where(row => row.PersonName == "导出人").Select(row => row.Title).ToListAsync()
            )
        ).ShouldContain("导出数据包：环境点位小时值（行政区 611023，自2026-11-16，至2026-11-16）");

        var keys = Each((await Ask(city, "/api/packages"))["tables"], "key").Split(' ');
        keys.ShouldBeUnique();
        Each(await Ask(city, "/api/datasets"), "key").Split(' ').ShouldBeSubsetOf(keys);
        foreach (var key in keys)
            (await Package(county, key, November)).Rows.Where(row => !row["division"].StartsWith("611026", StringComparison.Ordinal)).ShouldBeEmpty(key);

        (await Refusal(city, "/api/packages/outlet-minutes/file?from=1990-01-01&to=2026-11-30")).ShouldBe("422 package-too-many");
        (await Refusal(city, "/api/packages/outlet-hours/file")).ShouldBe("422 package-days");
        (await Refusal(city, "/api/packages/orders/file?to=9999-12-31")).ShouldBe("422 package-days");
        (await Refusal(county, "/api/packages/orders/file?division=611002")).ShouldBe("422 package-area");
        (await Refusal(firm, $"/api/packages/site-hours/file?{November}")).ShouldBe("403 no-duty");
    }
}
