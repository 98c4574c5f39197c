using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Exchange.SensorThings;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Sources;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Exchange;

// The requests are the examples of OGC 18-088, chapters 9 and 13, with our ids, years and places in the stead of its own.
public abstract partial class ExchangeTests
{
    [Fact]
    [Trait("run", "quick")]
    public async Task The_examples_of_the_standard_are_answered_as_it_writes_them()
    {
        var site = await Site("611021", "Sensor Things", 110, "a34004", (At(1), 1), (At(2), 32.4m), (At(3), 3.5m), (At(4), 1200), (At(5), 20));
        for (var other = 1; other <= 5; other++)
            await Site("611021", $"test {other}", 110 + other * 0.3, "a34004");
        using var reader = await Host.As(Role.SuperiorReader, "611021");
        var (root, stream) = ($"{Host.Address}api/sta/v1.1", $"Datastreams('{site}.a34004.hour')");
        var first = $"Observations('{site}.a34004.hour.20261117010000')";
        Task<JsonNode> Get(string path) => Ask(reader, $"{Sta}/{path}");
        async Task<string> Of(string path, string field) => Each((await Get(path))["value"], field);
        static string Keys(JsonNode? entity) => string.Join(' ', entity!.AsObject().Select(field => field.Key));

        // Usages 1 to 8 of resource paths.
        var service = await Ask(reader, Sta);
        Each(service["value"], "name").ShouldBe("Things Locations HistoricalLocations Datastreams Sensors Observations ObservedProperties FeaturesOfInterest");
        $"{service["serverSettings"]!["conformance"]![0]}".ShouldBe("http://www.opengis.net/spec/iot_sensing/1.1/req/datamodel");
        foreach (var set in service["value"]!.AsArray())
        foreach (var entity in (await Ask(reader, $"{set!["url"]}?$top=1"))["value"]!.AsArray())
        {
            JsonNode.DeepEquals(await Ask(reader, $"{entity!["@iot.selfLink"]}"), entity).ShouldBeTrue();
            foreach (var link in entity.AsObject().Where(field => field.Key.EndsWith("@iot.navigationLink", StringComparison.Ordinal)))
                await Ask(reader, $"{link.Value}");
        }
        Keys(await Get("ObservedProperties('a34004')")).ShouldBe("@iot.selfLink @iot.id name definition description Datastreams@iot.navigationLink");
        (await Get($"{first}/result")).ToJsonString().ShouldBe("""{"result":1}""");
        (await reader.GetStringAsync($"{Sta}/{first}/phenomenonTime/$value")).ShouldBe("2026-11-17T01:00:00+08:00/2026-11-17T02:00:00+08:00");
        (await reader.GetAsync($"{Sta}/{stream}/{first}/resultTime")).StatusCode.ShouldBe(HttpStatusCode.NoContent);
        (await reader.GetStringAsync($"{Sta}/{stream}/unitOfMeasurement/symbol/$value")).ShouldBe("μg/m³");
        (await Of($"{stream}/Observations", "result")).ShouldBe("1 32.4 3.5 1200 20");
        (await Get($"{stream}/Observations/$ref"))["value"]![0]!
            .AsObject()
            .Select(field => $"{field.Key} {field.Value}")
            .ShouldBe([$"@iot.selfLink {root}/{first}"]);
        (await Get($"{stream}/{first}/FeatureOfInterest"))["feature"]!.ToJsonString().ShouldBe("""{"type":"Point","coordinates":[110,34]}""");

        // $expand and $select.
        (await Get("Things?$expand=Datastreams/ObservedProperty"))["value"]![5]!["Datastreams"]![0]!["ObservedProperty"]!["name"].ShouldNotBeNull();
        var expanded = await Get($"{stream}?$expand=Observations,ObservedProperty");
        (Each(expanded["Observations"], "result"), $"{expanded["ObservedProperty"]!["name"]}").ShouldBe(("1 32.4 3.5 1200 20", "PM2.5"));
        Each((await Get($"{stream}?$expand=Observations($filter=result eq 1)"))["Observations"], "result").ShouldBe("1");
        Keys((await Get("Observations?$select=result,resultTime"))["value"]![0]).ShouldBe("resultTime result");
        var chosen = await Get($"{stream}?$select=id,Observations&$expand=Observations/FeatureOfInterest");
        Keys(chosen).ShouldBe("@iot.id Observations@iot.navigationLink Observations");
        $"{chosen["Observations"]![4]!["FeatureOfInterest"]!["@iot.id"]}".ShouldBe(site);
        Keys((await Get($"{stream}?$expand=Observations($select=result)"))["Observations"]![0]).ShouldBe("result");
        var nested = await Get($"{stream}?$expand=Observations($top=2;$count=true;$orderby=result desc),Observations/Datastream($select=name)");
        (Each(nested["Observations"], "result"), (int)nested["Observations@iot.count"]!).ShouldBe(("1200 32.4", 5));
        Each((await Ask(reader, $"{nested["Observations@iot.nextLink"]}"))["value"], "result").ShouldBe("20 3.5");
        (await Get($"{stream}/ObservedProperty?$expand=Datastreams($count=true)"))["Datastreams@iot.count"]!.GetValue<int>().ShouldBe(12);

        // $orderby, $top, $skip, $count and pages.
        (await Of("Observations?$orderby=ID&$top=10", "result")).ShouldBe("1 32.4 3.5 1200 20");
        (await Of("Observations?$orderby=result", "result")).ShouldBe("1 3.5 20 32.4 1200");
        (await Of("Observations?$expand=Datastream&$orderby=Datastreams/id desc, phenomenonTime", "result")).ShouldBe("1 32.4 3.5 1200 20");
        (await Of("Observations?$top=5&$orderby=phenomenonTime desc", "result")).ShouldBe("20 1200 3.5 32.4 1");
        var five = await Get("Things?$top=5");
        $"{five["@iot.nextLink"]}".ShouldBe($"{root}/Things?$top=5&$skip=5");
        $"{Each(five["value"], "name")} {await Of("Things?$skip=5", "name")}".ShouldBe(await Of("Things", "name"));
        var counted = await Get("Things?$count=true");
        (Keys(counted), (int)counted["@iot.count"]!).ShouldBe(("@iot.count value", 6));

        // $filter: the operators and the mathematical functions.
        foreach (
            var (filter, results) in new[]
            {
                ("result lt 10.00", "1 3.5"),
                ($"Datastream/id eq '{site}.a34004.hour'", "1 32.4 3.5 1200 20"),
                ("Datastream/@iot.id eq '1'", ""),
                ("result gt 20.0", "32.4 1200"),
                ("result ge 20.0", "32.4 1200 20"),
                ("result lt 100", "1 32.4 3.5 20"),
                ("result le 100", "1 32.4 3.5 20"),
                ($"result le 3.5 and FeatureOfInterest/id eq '{site}'", "1 3.5"),
                ("result gt 20 or result le 3.5", "1 32.4 3.5 1200"),
                ("result add 5 gt 10", "32.4 1200 20"),
                ("result sub 5 gt 10", "32.4 1200 20"),
                ("result mul 2 gt 2000", "1200"),
                ("result div 2 gt 4", "32.4 1200 20"),
                ("result mod 2 eq 0", "1200 20"),
                ("(result sub 5) gt 10", "32.4 1200 20"),
                ("result sub 1 mul 2 eq -1", "1"),
                ("result sub 5 sub 2 eq 13", "20"),
                ("round(result) eq 32", "32.4"),
                ("floor(result) eq 32", "32.4"),
                ("ceiling(result) eq 33", "32.4"),
                ("phenomenonTime ge 2026-11-17T02:00:00+08:00 and phenomenonTime le 2026-11-16T20:00:00Z", "32.4 3.5"),
                ("phenomenonTime gt 2026-11-16T20:00:00Z or 2026-11-16T18:00:00Z gt phenomenonTime", "1 20"),
                ("phenomenonTime eq 2026-11-16T19:30:00Z", "3.5"),
                ("not (phenomenonTime gt now() sub duration'P1DT7H')", "1 32.4 3.5"),
                ("st_within(Datastream/Thing/Locations/location, geography'POLYGON ((111 33, 112 33, 112 35, 111 35, 111 33))')", ""),
            }
        )
            (await Of($"Observations?$filter={filter}", "result")).ShouldBe(results, filter);
        (await Of("ObservedProperties?$filter=unitOfMeasurement/name eq '℃'", "@iot.id")).ShouldBe("a01001");
        (await Of("ObservedProperties?$filter=unitOfMeasurement/name ne '℃'", "@iot.id")).ShouldNotContain("a01001");
        (await Of("Datastreams?$filter=unitOfMeasurement/name eq 'mg/m³' and Observations/result gt 0", "name")).ShouldBe("");
        (await Of("Datastreams?$filter=unitOfMeasurement/name ne 'mg/m³' and Observations/result gt 0", "name")).ShouldBe("Sensor Things PM2.5 小时值");
        (await Get("Datastreams?$count=true&$filter=concat(concat(unitOfMeasurement/symbol,', '), unitOfMeasurement/name) eq '℃, ℃'"))["@iot.count"]!
            .GetValue<int>()
            .ShouldBe(12);

        // The functions of texts and of shapes. The sites lie 0.3 degrees apart, from west to east.
        const string square = "geography'POLYGON ((109 33, 110.1 33, 110.1 35, 109 35, 109 33))'",
            line = "geography'LINESTRING (110 34, 109 30, 100 40)'";
        foreach (
            var filter in new[]
            {
                "not startswith(name,'test')",
                "substringof('Sensor Things',name)",
                "endswith(name,'Things')",
                "startswith(name,'Sensor')",
                "length(name) eq 13",
                "indexof(name,'Sensor') eq 1",
                "substring(name,1) eq 'ensor Things'",
                "substring(name,2,4) eq 'nsor'",
                "tolower(name) eq 'sensor things'",
                "toupper(name) eq 'SENSOR THINGS'",
                "trim(concat(name,' ')) eq 'Sensor Things'",
                "geo.distance(location, geography'POINT (110 33.9) ') lt 0.11",
                "geo.length(geography'LINESTRING (0 0, 3 4, 3 12) ') eq length(name)",
                $"geo.intersects(location, {square})",
                "st_equals(location, geography'POINT (110 34)')",
                $"not st_disjoint(location, {square})",
                $"st_touches(location, {line})",
                $"st_within(location, {square})",
                $"st_intersects(location, {line}) and not st_overlaps(location, {square}) and not st_crosses(location, {line})",
                "st_contains(location, geography'POINT (110 34)')",
                $"st_relate(location, {square}, 'T********')",
            }
        )
            (await Of($"Locations?$filter={filter}", "name")).ShouldBe("Sensor Things", filter);
        (await Of("Things?$orderby=name&$filter=geo.distance(Locations/location, geography'POINT(110 34)') gt 1", "name")).ShouldBe("test 4 test 5");
        (await Of("Things?$orderby=name&$filter=geo.distance(Locations/location, geography'POINT(110, 34)') gt 1", "name")).ShouldBe("test 4 test 5");

        // Data arrays.
        var array = (await Get($"{stream}/Observations?$resultFormat=dataArray"))["value"]!.AsArray().ShouldHaveSingleItem()!;
        Keys(array).ShouldBe("Datastream@iot.navigationLink components dataArray@iot.count dataArray");
        ($"{array["Datastream@iot.navigationLink"]}", (int)array["dataArray@iot.count"]!).ShouldBe(($"{root}/{stream}", 5));
        array["components"]!.ToJsonString().ShouldBe("""["id","phenomenonTime","resultTime","result"]""");
        (await Get("Observations?$resultFormat=dataArray&$select=result&$top=2"))["value"]![0]!["dataArray"]!.ToJsonString().ShouldBe("[[1],[32.4]]");

        foreach (
            var (refusal, paths) in new Dictionary<string, string[]>
            {
                ["400 sta-wrong"] =
                [
                    "Things?$count=yes",
                    "Things?$top=-1",
                    "Things?$top=1&$top=2",
                    "Things?$filter=",
                    "Things?$filter=name",
                    "Things?$filter=name gt 5",
                    "Things?$filter=name eq 'a",
                    "Things?$filter=colour eq 'red'",
                    "Things?$filter=length(name,2) eq 1",
                    $"Things?$filter={new string('(', 2000)}true{new string(')', 2000)}",
                    "Things?$orderby=Datastreams/name",
                    "Things?$expand=Observations",
                    "Things?$expand=Datastreams($top=1",
                    "Things?$resultFormat=dataArray",
                    "Things/name",
                    $"{stream}?$top=1",
                    "Locations?$filter=st_within(location, geography'POLYGON ((1 1, 2 2))')",
                    "Observations?$filter=result div 0 gt 1",
                    "Observations?$filter=phenomenonTime gt 2026-11-17T02:00:00",
                    "Observations?$filter=phenomenonTime gt 2026-13-17T02:00:00Z",
                ],
                ["404 sta-missing"] = ["Thing", "Things(1)", "Observations('x')", $"{stream}/colour", $"Datastreams('{site}.a34002.hour')/{first}"],
                ["501 sta-unsupported"] =
                [
                    "MultiDatastreams",
                    "Things?$search=a",
                    "Observations?$resultFormat=CSV",
                    "Things?$filter=Datastreams/any(d: d/name eq 'a')",
                    "Datastreams?$filter=phenomenonTime lt now()",
                ],
                ["400 sta-too-much"] = ["Things?$expand=Datastreams/ObservedProperty/Datastreams/Thing/Datastreams($select=id)"],
            }
        )
        foreach (var path in paths)
            (await Refusal(reader, $"{Sta}/{path}")).ShouldBe(refusal, path);
        (await reader.PostAsync($"{Sta}/Things", null)).StatusCode.ShouldBe(HttpStatusCode.NotImplemented);
    }

    [Fact]
    public async Task An_outlet_is_read_over_all_its_loggers_by_those_who_may_see_it()
    {
        var (kiln, spare) = (await SupervisionScene.Kiln(Host), await SupervisionScene.Kiln(Host));
        var site = await Site("611002", "区政府", 109.9, "a34004", (At(1), 9));
        await Host.InScope(async services =>
        {
            // The second logger speaks for the first kiln from now on, but is not that of record.
            var db = services.GetRequiredService<RegistryDb>();
            await db.Set<Binding>()
                .Where(each => each.OutletId == spare.OutletId)
                .ExecuteUpdateAsync(set => set.SetProperty(each => each.OutletId, kiln.OutletId).SetProperty(each => each.Record, false));
            await db.Set<Qingjian.Registry.Sources.Monitor>()
                .Where(each => each.Mn == spare.Mn)
                .ExecuteUpdateAsync(set => set.SetProperty(each => each.EnterpriseId, kiln.EnterpriseId));
            await services.GetRequiredService<IStations>().Reload(default);
            return 0;
        });
        foreach (
            var (hour, logger, value) in new[] { (0, spare, 10), (1, kiln, 11), (2, spare, 99), (2, kiln, 12), (3, spare, 13), (4, spare, 14), (5, kiln, 15) }
        )
        {
            Host.Clock.SetBeijing(2026, 11, 18, hour + 1);
            logger.Hour(hour, $"a34013:Avg={value},ZsAvg={value + 1};a19001:Avg=9", flag: hour == 4 ? 'D' : 'N');
        }
        kiln.Store(PeriodKind.Day, new DateTime(2026, 10, 1), "a34013:Avg=7");
        using var firm = await kiln.Enterprise();
        var hours = $"{Sta}/Datastreams('{kiln.OutletId}.a34013.hour')/Observations";

        (await Pages($"{hours}?$top=1")).ShouldBe("10 11 12 13 14 15");
        (await Pages($"{hours}?$top=4&$count=true&$orderby=phenomenonTime desc")).ShouldBe("15 14 13 12 11 10");
        (await Pages($"{Sta}/Observations?$top=2")).ShouldBe("7 9 10 9 11 9 12 9 13 9 14 9 15");
        (await Pages($"{Sta}/Observations?$top=3&$orderby=phenomenonTime desc,result desc")).ShouldBe("15 9 14 9 13 9 12 9 11 9 10 9 7");
        (await Pages($"{Sta}/Observations?$top=4&$orderby=id desc")).ShouldBe("15 14 13 12 11 10 7 9 9 9 9 9 9");
        (await Pages($"{Sta}/Observations?$top=2&$count=true&$orderby=Datastream/properties/period desc")).ShouldBe("9 10 9 11 9 12 9 13 9 14 9 15 7");
        foreach (
            var (filter, results) in new[]
            {
                ("year(resultTime) eq 2026 and month(resultTime) eq 11 and day(resultTime) eq 18 and hour(resultTime) eq 1", "10"),
                ("minute(resultTime) eq 0 and second(resultTime) eq 0 and fractionalseconds(resultTime) eq 0 and result lt 12", "10 11"),
                ("date(resultTime) ne date(validTime) and date(resultTime) eq 2026-11-18 and time(resultTime) ge 05:00", "14 15"),
                ("time(resultTime) le validTime or totaloffsetminutes(resultTime) eq 60", ""),
                ("resultTime ge now()", "15"),
                ("resultTime eq mindatetime() or resultTime eq maxdatetime()", ""),
                ("phenomenonTime gt mindatetime() and phenomenonTime lt maxdatetime() and resultQuality ne 'N'", "14"),
                ("phenomenonTime ge 2026-11-17T20:00:00.001Z", "15"),
                ("parameters/converted gt 14", "14 15"),
            }
        )
            (await Pages($"{hours}?$filter={filter}")).ShouldBe(results, filter);
        (await Pages($"{hours}?$skip=2&$top=2&$orderby=resultTime")).ShouldBe("12 13 14 15");

        // All conditions on one path are about one and the same observation.
        string During(string from, string to) =>
            $"{Sta}/Things?$expand=Datastreams/Observations/FeatureOfInterest&$filter=Datastreams/Observations/FeatureOfInterest/id eq '{kiln.OutletId}'"
            + $" and Datastreams/Observations/resultTime ge {from} and Datastreams/Observations/resultTime le {to}";
        Each((await Ask(firm, During("2026-11-01T00:00:00Z", "2026-12-01T00:00:00Z")))["value"], "@iot.id").ShouldBe(kiln.OutletId);
        Each((await Ask(firm, During("2026-11-17T18:10:00Z", "2026-11-17T18:50:00Z")))["value"], "@iot.id").ShouldBe("");
        Each((await Ask(firm, $"{Sta}/HistoricalLocations"))["value"], "time").ShouldBe("2018-01-01T00:00:00+08:00");

        using var county = await kiln.Officer();
        using var elsewhere = await kiln.Officer("611026");
        using var neighbour = await spare.Enterprise();
        using var police = await Host.As(Role.Police);
        using var program = Host.Anonymous();
        Each((await Ask(firm, $"{Sta}/Things"))["value"], "@iot.id").ShouldBe(kiln.OutletId);
        Each((await Ask(county, $"{Sta}/Things"))["value"], "@iot.id").Split(' ').Intersect([kiln.OutletId, site]).Count().ShouldBe(2);
        foreach (var stranger in new[] { elsewhere, neighbour })
        {
            (await Refusal(stranger, hours)).ShouldBe("404 sta-missing");
            Each((await Ask(stranger, $"{Sta}/Observations"))["value"], "result").ShouldBe("");
        }
        (await Refusal(police, hours), await Refusal(program, hours)).ShouldBe(("403 no-duty", "401 signed-out"));

        // A client that knows passwords alone, behind a proxy that ends TLS.
        (await program.GetAsync(Sta)).Headers.WwwAuthenticate.ShouldHaveSingleItem().Scheme.ShouldBe("Basic");
        var password = Convert.ToBase64String(Encoding.ASCII.GetBytes($"any:{firm.DefaultRequestHeaders.Authorization!.Parameter}"));
        program.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Basic", password);
        program.DefaultRequestHeaders.Host = "qingjian.example:8443";
        program.DefaultRequestHeaders.Add("X-Forwarded-Proto", "https");
        $"{(await Ask(program, $"{hours}?$top=1"))["@iot.nextLink"]}".ShouldStartWith($"https://qingjian.example:8443{hours}?$top=1&$skiptoken=");
        (await Refusal(program, "/api/changes/values")).ShouldBe("401 signed-out");

        // What a file brought stands where no logger spoke.
        await Import(kiln, "2025-03-01 00:00,1", "2025-03-01 01:00,2", "2025-03-01 02:00,3", "2026-11-18 01:00,77", "2026-11-18 05:00,78");
        (await Pages($"{hours}?$top=1")).ShouldBe("1 2 3 10 11 12 13 14 15");
        (await Pages($"{hours}?$top=2&$orderby=phenomenonTime desc")).ShouldBe("15 14 13 12 11 10 3 2 1");
        (await Pages($"{hours}?$filter=parameters/imported")).ShouldBe("1 2 3");

        async Task<string> Pages(string address)
        {
            var page = await Ask(firm, address);
            return Each(page["value"], "result") + (page["@iot.nextLink"] is { } next ? $" {await Pages($"{next}")}" : "");
        }
    }

    [Fact]
    public async Task A_long_series_is_counted_ordered_and_searched_and_more_than_the_limit_is_refused()
    {
        const int hours = 7500;
        await Site("611022", "长序列", 110, "w01018", [.. Enumerable.Range(0, hours).Select(back => (At(0).AddHours(-back), (decimal)(back % 50)))]);
        using var reader = await Host.As(Role.SuperiorReader, "611022");

        var all = await Ask(reader, $"{Sta}/Observations?$count=true&$top=2");
        ((int)all["@iot.count"]!, Each(all["value"], "result")).ShouldBe((hours, "49 48"));
        (await Results("$orderby=result desc&$skip=149&$top=2")).ShouldBe("49 48");
        // Equal results stand oldest first.
        (await Ask(reader, $"{Sta}/Observations?$orderby=result"))["value"]!
            .AsArray()
            .Select(seen => $"{seen!["@iot.id"]}"[^14..])
            .ShouldBe(Enumerable.Range(0, 100).Select(step => $"{At(0).AddHours(50 * (step + 1) - hours):yyyyMMddHHmmss}"));
        (await Counted("result lt 10.00")).ShouldBe(hours / 5);

        var limits = Host.Services.GetRequiredService<IOptions<SensorThingsOptions>>().Value;
        var (usual, seconds) = (limits.MostValues, limits.MostSeconds);
        try
        {
            limits.MostSeconds = 0;
            (await Refusal(reader, $"{Sta}/Observations?$filter=result eq -7 or result eq -8")).ShouldBe("400 sta-too-much");
            limits.MostSeconds = seconds;

            // A page ends after 1,000 values: its links lose none and repeat none, also with something left to skip.
            limits.MostValues = 50_000;
            var (found, pages) = (new List<string>(), 0);
            for (var next = $"{Sta}/Observations?$filter=result eq 7&$skip=40"; next is not null; pages++)
            {
                var page = await Ask(reader, next);
                found.AddRange(page["value"]!.AsArray().Select(seen => $"{seen!["@iot.id"]}"[^14..]));
                next = (string?)page["@iot.nextLink"];
            }
            found.ShouldBe(Enumerable.Range(40, 110).Select(step => $"{At(0).AddHours(50 * (step + 1) - hours - 7):yyyyMMddHHmmss}"));
            pages.ShouldBeGreaterThan(3);

            // Some twenty empty streams stand before the one with values; the series is read through once for all of them.
            limits.MostValues = 2 * hours;
            (await Results("$top=2&$orderby=Datastreams/id desc, phenomenonTime")).ShouldBe("49 48");

            limits.MostValues = hours - 1;
            (await Refusal(reader, $"{Sta}/Observations?$count=true")).ShouldBe("400 sta-too-much");
            (await Refusal(reader, $"{Sta}/Observations?$orderby=result")).ShouldBe("400 sta-too-much");
            (await Results("$top=3&$orderby=phenomenonTime desc")).ShouldBe("0 1 2");
            (await Results("$top=2")).ShouldBe("49 48");
            (await Counted("phenomenonTime ge 2026-10-01 and phenomenonTime lt 2026-11-01")).ShouldBe(31 * 24);
        }
        finally
        {
            (limits.MostValues, limits.MostSeconds) = (usual, seconds);
        }

        async Task<string> Results(string options) => Each((await Ask(reader, $"{Sta}/Observations?{options}"))["value"], "result");

        async Task<int> Counted(string filter) => (int)(await Ask(reader, $"{Sta}/Observations?$count=true&$top=0&$filter={filter}"))["@iot.count"]!;
    }
}
