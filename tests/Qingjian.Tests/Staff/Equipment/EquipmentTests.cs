using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Contract;
using Qingjian.Staff.Equipment;
using Qingjian.Staff.Equipment.Gaps;
using Qingjian.Staff.Equipment.Models;
using Qingjian.Staff.Library;
using Qingjian.Staff.Standard;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Host.Settings;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Staff.Equipment;

/// <summary>Each story plays in a city of its own.</summary>
[Drives(
    typeof(RegisterDevice),
    typeof(LendDevice),
    typeof(TakeBackDevice),
    typeof(CalibrateDevice),
    typeof(WithdrawCalibration),
    typeof(AmendDevice),
    typeof(FetchDevice),
    typeof(TransferDevice),
    typeof(DescribeModel),
    typeof(OpenArchive),
    typeof(SetPremises),
    typeof(SetKindPrice),
    typeof(KeepLibrary)
)]
public abstract class EquipmentTests(HostFixture host)
{
    private static readonly byte[] Manual = [.. "%PDF-1.4 manual"u8];
    private static readonly byte[] Film = [0, 0, 0, 16, .. "ftypisom"u8, 0, 0, 0, 0];

    [Fact]
    public void An_everyday_name_finds_its_kind_or_is_told_the_nearest()
    {
        var kinds = host.Services.GetRequiredService<EquipmentLaw>().Now.Equipment;
        (string Typed, string Found)[] names =
        [
            ("台式电脑", "B22"),
            ("联想台式机（含显示器）", "B22"),
            ("ｐｉｄ 检测仪", "B16"),
            ("FID检测仪", "X14"),
            ("四合一气体检测仪", "B15"),
            ("便携式扫描仪", "B26"),
            ("激光打印机", "B23"),
            ("VOCs检测仪", "? B16 X14"),
            ("油烟测试仪", "? X12"),
            ("台式电脑内存", "? B22 B02"),
            ("笔记本电脑", "? B02"),
            ("便携式打印机", "? B02 B23 B24"),
            ("办公桌", "? "),
            ("", "? "),
        ];
        names.Select(name => (name.Typed, Found(name.Typed))).ShouldBe(names);
        kinds.ShouldAllBe(kind => KindNames.FindKind(kind.Name, kinds) == kind);

        string Found(string typed) =>
            KindNames.FindKind(typed, kinds)?.Code ?? $"? {string.Join(' ', KindNames.SuggestKinds(typed, kinds).Select(kind => kind.Code))}";
    }

    [Fact]
    public async Task A_device_is_lent_while_its_calibration_holds_and_reminds_of_both_ends()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var (team, branch) = (await host.Unit("支队", "611000", OrganisationKind.Team, 1), await host.Unit("商州分局", "611002", OrganisationKind.Branch, 1));
        using var keeper = await host.As(Role.EnforcementLead);
        using var county = await host.As(Role.EnforcementLead, "611002");
        using var borrower = await host.As(Role.EnforcementOfficer, "611002", personId: $"{branch}0");
        var request = new
        {
            kindCode = "B15",
            model = "GT-903",
            organisationId = team,
            needsCalibration = true,
        };
        (await county.PostAsJsonAsync("/api/equipment", request).Code()).ShouldBe("equipment-holder");
        var device = await keeper.Device(request);
        var loan = new { borrowerId = $"{branch}0", until = "2026-11-20" };
        (await keeper.Box("todo")).Count.ShouldBe(1);
        (await keeper.Take(device, "lend", loan).Code()).ShouldBe("equipment-uncalibrated");
        (await keeper.Calibrate(device, "J1", "2026-11-19", "2027-11-18").Code()).ShouldBe("calibration-day");
        var scan = await keeper.Stored("证书.pdf", Manual);
        await keeper.Calibrate(device, "J1", "2026-01-01", "2026-12-31", scan).Done();
        (await keeper.Calibrate(device, "Ｊ１", "2026-01-01", "2026-12-31").Code()).ShouldBe("calibration-known");
        (await keeper.Take(device, "amend", new { needsCalibration = false }).Code()).ShouldBe("calibration-needed");
        await keeper.Take(device, "amend", new { needsCalibration = true, location = "2号柜" }).Done();
        (await keeper.Box("todo")).ShouldBeEmpty();

        var withoutAddress = (await keeper.Read("/api/equipment/labels")).Each("items", "address").Single();
        withoutAddress.ShouldBe("QJ:E:ZB611000-0001");
        using var administrator = await host.As(Role.SystemAdministrator, "000000");
        await administrator.Set("public-address", new { address = "https://sthjj.example.test" }).Done();
        var address = (await keeper.Read("/api/equipment/labels")).Each("items", "address").Single();
        address.ShouldStartWith("https://sthjj.example.test/public/equipment/");
        foreach (
            var typed in new[]
            {
                withoutAddress,
                address,
                address.ToUpperInvariant().Replace('/', '、'),
                " ｚｂ611000－0001",
                "QJ:E:ZB611000-0001:2026-12-31:检测仪",
            }
        )
            device.ShouldEndWith((await keeper.Read($"/api/equipment/scanned?text={Uri.EscapeDataString(typed)}")).Id());
        (await county.GetAsync("/api/equipment/scanned?text=ZB611000-0001").Code()).ShouldBe("equipment-unknown");

        (await keeper.Take(device, "lend", loan with { borrowerId = $"{branch}1" }).Code()).ShouldBe("colleague-unknown");
        await keeper.Take(device, "lend", loan).Done();
        (await keeper.Take(device, "lend", loan).Code()).ShouldBe("equipment-lent");
        (await borrower.GetByteArrayAsync($"{device}/files/{scan}")).ShouldBe(Manual);
        host.Clock.SetBeijing(2026, 11, 20, 23);
        (await borrower.Box("urged")).ShouldBeEmpty();
        host.Clock.SetBeijing(2026, 11, 21, 1);
        ((await borrower.Box("urged")).Count, (await keeper.Box("urged")).Count, (await county.Box("urged")).Count).ShouldBe((1, 1, 0));
        (await keeper.Read("/api/equipment?state=overdue")).Each("items", "borrowerName").ShouldBe(["王0"]);
        await keeper.Take(device, "take-back").Done();
        (await keeper.Read(device)).Each("steps", "title")[0].ShouldBe("王0逾期归还");
        (await borrower.GetAsync(device)).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        host.Clock.SetBeijing(2026, 12, 1, 1);
        (await keeper.Box("todo")).Count.ShouldBe(1);
        (await keeper.Read("/api/equipment?state=lapsing")).Each("items", "calibration").ShouldBe(["lapsing"]);
        host.Clock.SetBeijing(2027, 1, 1, 1);
        (await keeper.Box("urged")).Count.ShouldBe(1);
        (await keeper.GetStringAsync("/api/equipment/export?format=csv&state=lapsed")).ShouldContain("检定过期");
        foreach (var act in new[] { "repair", "fetch", "lose", "find", "scrap" })
            await keeper.Take(device, act, new { reason = "说明" }).Done();
        (await keeper.Box("urged")).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_label_shows_a_stranger_the_guide_of_the_model_and_nothing_else()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var (team, branch) = (await host.Unit("支队", "610100", OrganisationKind.Team, 1), await host.Unit("雁塔分局", "610113", OrganisationKind.Branch, 1));
        using var keeper = await host.As(Role.EnforcementLead, "610100");
        using var county = await host.As(Role.EnforcementLead, "610113");
        using var stranger = host.Anonymous();
        var request = new
        {
            kindCode = "B06",
            model = "LD 200",
            organisationId = team,
            location = "2号柜",
            price = 4321.5m,
        };
        var (first, second) = (await keeper.Device(request), await county.Device(request with { model = "ld200", organisationId = branch }));
        var model = $"/api/equipment-models/{(await keeper.Read(first)).GetProperty("thing").Text("modelId")}";
        var (film, manual, foreign) = (
            await keeper.Stored("操作.mp4", Film),
            await keeper.Stored("说明书.pdf", Manual),
            await county.Stored("笔录.pdf", Manual)
        );
        var guide = new
        {
            parameters = "量程：200米",
            videoIds = new[] { film },
            manualIds = new[] { manual },
        };
        (await keeper.Take(model, "describe", guide with { manualIds = [foreign] }).Code()).ShouldBe("guide-file-unknown");
        (await keeper.Take(model, "describe", guide with { videoIds = [manual] }).Code()).ShouldBe("model-video");
        await keeper.Take(model, "describe", guide).Done();
        (await county.Take(model, "describe", guide).Code()).ShouldBe("model-of-others");
        (await county.GetByteArrayAsync($"{model}/files/{film}")).ShouldBe(Film);

        var archive = "/api" + new Uri((await county.Read($"{second}/today")).Text("address")).AbsolutePath;
        var shown = await stranger.Read(archive);
        shown.EnumerateObject().Select(field => field.Name).ShouldBe(["number", "kindName", "modelName", "gone", "calibration", "calibratedUntil", "guide"]);
        shown.GetProperty("guide").Text("parameters").ShouldBe("量程：200米");
        (await stranger.GetByteArrayAsync($"{archive}/files/{manual}")).ShouldBe(Manual);
        foreach (var closed in new[] { $"{archive}/files/{foreign}", second.Replace("/api", "/api/public", StringComparison.Ordinal) })
            (await stranger.GetAsync(closed)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        await stranger.PostAsync($"{archive}/scans", null).Done();
        await stranger.PostAsync($"{archive}/scans", null).Done();
        (await keeper.Read("/api/equipment")).GetProperty("items").EnumerateArray().Select(row => row.Figure("scans")).ShouldBe([0, 2]);
        (await county.Read(second)).Figure("version").ShouldBe(1);
    }

    [Fact]
    public async Task A_value_is_unfit_on_the_days_that_no_calibration_covers()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var team = await host.Unit("支队", "610400", OrganisationKind.Team, 1);
        using var keeper = await host.As(Role.EnforcementLead, "610400");
        using var officer = await host.As(Role.EnforcementOfficer, "610402");
        using var province = await host.As(Role.SuperiorReader, "610000");
        var device = await keeper.Device(
            new
            {
                kindCode = "B14",
                model = "FC-2",
                organisationId = team,
                number = "XY_07",
            }
        );
        await keeper.Calibrate(device, "J1", "2025-10-01", "2026-09-30").Done();
        await keeper.Calibrate(device, "J2", "2026-10-10", "2027-10-09").Done();
        var record = await host.SealedRecord(
            "610402",
            Value("1", "粉尘仪XY_07", "2026-09-30T15:59Z"),
            Value("2", "粉尘仪 xy_07", "2026-09-30T16:00Z"),
            Value("3", "粉尘仪XY_071", "2026-10-01T02:00Z"),
            Value("4", "粉尘仪XY_07", "2026-10-10T02:00Z")
        );
        var elsewhere = await host.SealedRecord("610602", Value("5", "XY_07", "2026-10-01T02:00Z"));
        var sealedAs = (await officer.Read($"/api/inspections/{record}")).ToString();
        var asked = $"/api/inspections/unfit-values?ids={record}&ids={elsewhere}";

        string[] lapsed = ["窑尾，颗粒物：2 mg/m3 检定已于2026年9月30日到期"];
        Said(await officer.Read(asked)).ShouldBe(lapsed);
        Said(await province.Read(asked)).ShouldBe(lapsed);
        Said(await keeper.Read($"{device}/unfit-values")).ShouldBe(lapsed);
        await keeper.Take(device, "withdraw-calibration", new { certificate = "J1", reason = "是另一台的证书" }).Done();
        Said(await officer.Read(asked)).Count(line => line.EndsWith("没有当天有效的检定记录", StringComparison.Ordinal)).ShouldBe(2);
        (await officer.Read($"/api/inspections/{record}")).ToString().ShouldBe(sealedAs);

        static Measurement Value(string value, string instrument, string at) =>
            new("窑尾", "颗粒物", value, "mg/m3", instrument, DateTimeOffset.Parse(at, System.Globalization.CultureInfo.InvariantCulture));
        static List<string> Said(JsonElement unfit) => [.. unfit.EnumerateArray().Select(one => $"{one.GetProperty("value").Text("words")} {one.Text("why")}")];
    }

    [Fact]
    public async Task Gaps_of_an_imported_list_are_those_counted_by_hand_from_the_standard()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        await host.Unit("市局", "610900", OrganisationKind.Bureau, 3);
        var team = await host.Unit("支队", "610900", OrganisationKind.Team, 11);
        var branch = await host.Unit("汉滨分局", "610902", OrganisationKind.Branch, 4);
        var empty = await host.Unit("汉阴分局", "610921", OrganisationKind.Branch, 0);
        using var keeper = await host.As(Role.EnforcementLead, "610900", organisationId: team);
        using var county = await host.As(Role.EnforcementLead, "610902");
        const string table = """
            资产编号,资产名称,规格型号,使用单位,数量,使用状况,取得日期,原值,证书编号,检定日期,有效期至
            AK-001,激光测距仪,A1,,1,在用,2024/6/18,1000,J1,2025-01-01,2025-12-31
            AK-002,B06,A1,支队,,,,"2,001",,,
            AK-003,测距仪（激光）,A1,演示支队,1台,,,,,,
            AK-004,测距仪,A1,汉滨分局,,报废,,,,,
            AK-005,执法执勤专用车,皮卡,汉滨分局,,维修,,15万,,,
            AK-006,撬棍,1米,汉滨分局,,,,,,,
            AK-001,测距仪,A1,,,,,,,,
            AK-007,无人机,M3,,,,,,,,
            AK-008,测距仪,A1,,5,,,,,,
            AK-009,测距仪,A1,,,,,0,,,
            AK-010,测距仪,A1,,,,,,J2,,2027-01-01
            AK-011,安全帽,A1,,,,,,,,
            AK-012,打印机硒鼓,A1,,,,,,,,
            AK-013,测距仪,A1,,,待报废,,,,,
            """;
        var batch = await Upload();
        (batch.Figure("good"), batch.Figure("bad")).ShouldBe((6, 8), batch.ToString());
        batch
            .GetProperty("rows")
            .EnumerateArray()
            .SelectMany(row => row.Each("faults", "message"))
            .ShouldContain(said => said.StartsWith("可能是B09", StringComparison.Ordinal));
        await keeper.PostAsync($"/api/imports/batches/{batch.Id()}/take", null).Done();
        (await Upload()).Figure("good").ShouldBe(0);
        (await keeper.Read("/api/equipment?state=lapsed")).Each("items", "number").ShouldBe(["AK-001"]);
        (await county.PostAsJsonAsync($"/api/equipment-gaps/organisations/{team}", new { applies = false }).Code()).ShouldBe("not-found");
        await keeper.PostAsJsonAsync($"/api/equipment-gaps/organisations/{team}", new { applies = true, offices = 3 }).Done();
        await keeper.PostAsJsonAsync("/api/equipment-gaps/prices/B03", new { price = 4000 }).Done();
        await county.PostAsJsonAsync("/api/equipment-gaps/prices/B03", new { price = 3500 }).Done();

        var law = JsonDocument.Parse(await File.ReadAllTextAsync(Path.Combine(HostFixture.Repository, "law", "equipment-standard", "2020-01-01.json")));
        (string Id, string Level, int? People, int? Offices)[] units = [(team, "city", 11, 3), (branch, "county", 4, null), (empty, "county", null, null)];
        var byHand = (
            from unit in units
            from kind in law.RootElement.GetProperty("equipment").EnumerateArray()
            let code = kind.Text("code")
            where code[0] == 'B'
            let times = kind.Text("counted_for") switch
            {
                "persons" => unit.People is { } people ? (int?)Math.Ceiling(people / kind.GetProperty("persons").GetDouble()) : null,
                "office" => unit.Offices,
                _ => 1,
            }
            let need = times * kind.GetProperty("quantity").Figure(unit.Level)
            let gap = need is { } pieces ? (long?)Math.Max(0, pieces - (unit.Id == team && code == "B06" ? 3 : 0)) : null
            let fen = code switch
            {
                "B01" => (long?)15_000_000,
                "B03" => unit.Id == branch ? 350_000 : 400_000,
                "B06" => 150_050,
                _ => null,
            }
            select (Id: $"{unit.Id}-{code}", Need: need, Gap: gap, Cost: gap == 0 ? 0 : gap * fen)
        ).ToList();
        var lines = await keeper.Read("/api/equipment-gaps/lines?state=required&size=200");
        lines.GetProperty("items").EnumerateArray().Select(l => (l.Id(), l.Figure("need"), l.Figure("gap"), l.Figure("costFen"))).ShouldBe(byHand);
        lines.GetProperty("counts").Figure("optional").ShouldBe(3 * 28);
        var all = (await keeper.Read("/api/equipment-gaps")).GetProperty("all");
        (all.Figure("need"), all.Figure("gap")).ShouldBe((byHand.Sum(line => line.Need), byHand.Sum(line => line.Gap)));
        all.Figure("costFen").ShouldBe((4 * 15_000_000) + (11 * 400_000) + (4 * 350_000) + (6 * 150_050));
        all.Figure("unpriced").ShouldBe(byHand.Where(line => line.Cost is null).Sum(line => line.Gap));
        all.Figure("unknown").ShouldBe(byHand.Count(line => line.Need is null));
        var own = (await county.Read("/api/equipment-gaps")).GetProperty("all");
        own.Figure("costFen").ShouldBe(byHand.Where(line => line.Id.StartsWith(branch, StringComparison.Ordinal)).Sum(line => line.Cost));
        (await keeper.Read($"/api/equipment?state=serviceable&organisationId={team}&kind=B06")).Figure("total").ShouldBe(3);
        (await county.GetStringAsync("/api/equipment-gaps/lines/export?format=csv&kind=B21")).ShouldContain("未知,0,未知,未知,未知");

        async Task<JsonElement> Upload()
        {
            using var form = new MultipartFormDataContent { { new StringContent(table), "file", "资产.csv" } };
            form.Add(new StringContent((await keeper.PostAsync("/api/imports/equipment/columns", form).Done()).GetProperty("headings").ToString()), "mapping");
            form.Headers.ContentLength = null;
            return await keeper.PostAsync("/api/imports/equipment", form).Done();
        }
    }

    [Fact]
    public async Task A_device_takes_its_repairs_along_to_another_unit_and_the_tree_counts_it_there()
    {
        var (bureau, branch) = (await host.Unit("市局", "610700", OrganisationKind.Bureau, 2), await host.Unit("分局", "610702", OrganisationKind.Branch, 2));
        using var keeper = await host.As(Role.EnforcementLead, "610700");
        using var county = await host.As(Role.EnforcementLead, "610702");
        var device = await keeper.Device(
            new
            {
                kindCode = "B06",
                model = "CJ-1",
                organisationId = bureau,
            }
        );
        foreach (var cost in new decimal?[] { null, 120.5m, 0 })
        {
            await keeper.Take(device, "repair", new { reason = "不亮" }).Done();
            (await keeper.Take(device, "fetch", new { reason = "换电池", cost = -1 }).Code()).ShouldBe("repair-cost");
            await keeper.Take(device, "fetch", new { reason = "换电池", cost }).Done();
            (await keeper.Read(device)).GetProperty("thing").Figure("repairFen").ShouldBe(cost is null ? null : 12050);
        }
        (await keeper.Take(device, "transfer", new { organisationId = bureau, reason = "调拨单1号" }).Code()).ShouldBe("transfer-holder");
        await keeper.Take(device, "transfer", new { organisationId = branch, reason = "调拨单1号" }).Done();
        (await county.Read("/api/equipment")).GetProperty("items")[0].Figure("repairFen").ShouldBe(12050);
        (await county.Take(device, "transfer", new { organisationId = bureau, reason = "退回" }).Code()).ShouldBe("transfer-holder");

        var top = (await keeper.Read("/api/equipment-gaps/agencies")).EnumerateArray().Single(each => each.Id() == bureau);
        (top.GetProperty("own").Figure("covered"), top.GetProperty("whole").Figure("covered")).ShouldBe((0, 1));
        foreach (var (sum, filter) in new[] { ("own", "organisationId"), ("whole", "agency") })
        {
            var lines = (await keeper.Read($"/api/equipment-gaps/lines?{filter}={bureau}&state=lacking&size=200")).GetProperty("items").EnumerateArray();
            lines.Sum(line => line.Figure("gap")).ShouldBe(top.GetProperty(sum).Figure("gap"));
        }
    }

    [Fact]
    public async Task The_library_is_found_by_kind_and_industry_and_changed_by_whoever_keeps_it()
    {
        const string library = "/api/equipment-library";
        using var keeper = await host.As(Role.MonitoringEngineer, "610300");
        using var county = await host.As(Role.EnforcementLead, "610302");
        var film = await keeper.Stored("讲解.mp4", Film);
        var talk = new
        {
            shelf = "talk",
            title = "找泄漏点",
            text = "从下风向开始。",
            kinds = new[] { "B16" },
            industries = new[] { "26" },
            fileIds = new[] { film },
            version = 1,
        };
        (await keeper.PostAsJsonAsync(library, talk with { industries = ["00"] }).Code()).ShouldBe("library-industry");
        var item = $"{library}/{(await keeper.PostAsJsonAsync(library, talk).Done()).Id()}";
        await keeper.PostAsJsonAsync(library, talk with { title = "测窑尾", kinds = ["B14"], industries = ["30"], shelf = "use" }).Done();
        foreach (var query in new[] { "kind=B16", "industry=2611", "q=pid", "q=化学原料", "state=talk" })
            (await county.Read($"{library}?{query}")).Each("items", "title").ShouldBe(["找泄漏点"], query);
        (await county.GetByteArrayAsync($"{item}/files/{film}")).ShouldBe(Film);
        (await county.DeleteAsync(item).Code()).ShouldBe("library-of-others");
        await keeper.PutAsJsonAsync(item, talk with { title = "查泄漏" }).Done();
        (await keeper.PutAsJsonAsync(item, talk).Code()).ShouldBe("changed-by-other");
        await keeper.DeleteAsync(item).Done();
        (await county.Read(library)).Each("items", "title").ShouldBe(["测窑尾"]);
    }
}

[Trait("run", "quick")]
public sealed class EquipmentOnSqlite(SqliteHost host) : EquipmentTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class EquipmentOnPostgres(PostgresHost host) : EquipmentTests(host), IClassFixture<PostgresHost>;
