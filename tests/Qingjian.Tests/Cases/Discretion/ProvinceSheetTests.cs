using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Discretion.Sheets;
using Qingjian.Cases.Discretion.Tables;
using Qingjian.Judgement.Discretion;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Discretion.WeighingStory;

namespace Qingjian.Tests.Cases.Discretion;

/// <summary>A province's table and list come in as they are printed. The sheets written here are invented.</summary>
[Trait("run", "full")]
[Drives(typeof(ImportSheets), typeof(AmendTable))]
public sealed class ProvinceSheetTests(SqliteHost host, ITestOutputHelper output) : IClassFixture<SqliteHost>
{
    private const string Route = "/api/discretion-tables";

    private const string Invented = """
        §1 裁量标准
        违反条款|《中华人民共和国水污染防治法》第十条 排放水污染物不得超标。
        处罚依据|《中华人民共和国水污染防治法》第八十三条第二项 有前款第一项行为的……
        违法行为|裁量要素|违法程度|裁量权重
        超标排水|裁量起点||20%
        |去向|管网|0%
        ||河道|30%
        |态度|配合|0%
        ||阻挠|1/2
        备注|罚款金额＝裁量百分值总和×100 万。
        二、下一张表的标题
        §2 裁量标准
        处罚依据|《水污染防治法》第八十二条第一项
        违法行为|情形|规模|罚款
        不监测|没有记录|小|2 万元以上 5 万元以下
        ||大|5 万元以上 9 万
        §3 裁量标准
        处罚依据|《演示省河道条例》第九条
        违法行为|情形|罚款
        倒垃圾|少|1 万元以下
        |多|3 万元
        """;

    private const string List = """
        序号|违法行为|违反条款|不予处罚的情节
        1|轻微超标排水|《水污染防治法》第十条|同时满足下列情形的，可以不予行政处罚：（1）属于首次违法；（2）违法行为持续时间不超过 40 日。
        2|没有条款||（1）属于首次违法
        备注|一、水源保护区内的行为不适用本目录。
        """;

    [Fact]
    public async Task Sheets_and_items_hold_for_the_tier_that_they_cite_once_a_second_person_has_confirmed_them()
    {
        var story = await Investigating(host);
        await story.Facts("V003", "2026-07-01", "2026-07-31", "化学需氧量超标0.76倍。");
        await story.Basis("V003/pre_code");
        using var lead = await host.As(Role.EnforcementLead, "611000", name: "支队长");
        using var lawyer = await host.As(Role.LegalReviewer, "611000", name: "另一名法制员");
        (await story.Officer.PostAsJsonAsync($"{Route}/sheets", Asked(Invented))).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        var seen = await Import(lawyer, Asked(Invented, preview: true));
        seen.Select(line => line["fate"].Word()).ShouldBe(["matched", "unread", "unmatched"]);
        seen[1]["said"]![0].Word().ShouldStartWith("第16行：罚款“5万元以上9万”无法识别");
        (await lawyer.Get($"{Route}?q=演环规"))["total"].Amount().ShouldBe(0);

        var lines = await Import(lawyer, Asked(Invented));
        var (sheet, local) = (lines[0]["id"].Word(), lines[2]["id"].Word());
        lines[0]["sheet"]!["causes"].Word().ShouldContain("水污染防治法第83条第2项");
        (await Import(lawyer, Asked(Invented))).Select(line => line["fate"].Word()).ShouldBe(["known", "unread", "known"]);
        await Refused(lawyer, sheet, "confirm", Confirming(1), "table-own");
        await Refused(story.Legal, local, "confirm", Confirming(1), "table-unmatched");
        await Refused(lead, local, "amend", Amending(1, "2026-12-31", "V003/code"), "table-tiers");
        (await Offered()).ShouldNotContain(sheet);
        await MattersScene.Post(story.Legal, $"{Route}/{sheet}/confirm", Confirming(1));
        (await Offered()).ShouldBe([sheet]);

        // A table that had ended before the act holds for nothing; corrected again, it waits for a second person.
        await MattersScene.Post(lead, $"{Route}/{sheet}/amend", Amending(2, "2026-06-30", "V003/pre_code"));
        await MattersScene.Post(lawyer, $"{Route}/{sheet}/confirm", Confirming(3));
        (await Offered()).ShouldNotContain(sheet);
        await MattersScene.Post(lawyer, $"{Route}/{sheet}/amend", Amending(4, "2026-12-31", "V003/pre_code"));
        await MattersScene.Post(story.Legal, $"{Route}/{sheet}/confirm", Confirming(5));
        (await lawyer.Get($"{Route}/{sheet}/tiers")).With("key", "V003/pre_code")["chosen"]!.GetValue<bool>().ShouldBeTrue();

        var items = await Import(lead, Asked(List));
        items.Select(line => line["fate"].Word()).ShouldBe(["matched", "unread"]);
        var item = items[0]["id"].Word();
        await MattersScene.Post(story.Legal, $"{Route}/{item}/confirm", Confirming(1));
        var fit = (await story.Ask("weighing"))["items"].With("id", item);
        fit["conditions"]!.AsArray().Select(each => each!["met"]?.GetValue<bool>()).ShouldBe([null, true, null]);
        (await story.Legal.Get("/api/case-grounds/counts")).With("id", item)["kind"].Word().ShouldBe("may");

        await story.Facts("V003", "2026-09-01", "2026-09-02", "化学需氧量超标0.76倍。");
        await story.Basis("V003/code");
        (await Offered()).ShouldNotContain(sheet);
        (await story.Ask("weighing"))["items"]!.AsArray().ShouldAllBe(each => each!["id"].Word() != item);

        await story.Facts("V003", "2026-07-01", "2026-07-31", "化学需氧量超标0.76倍。");
        await story.Basis("V003/pre_code");
        await story.Act(story.Officer, "claim-ground", await story.Claim(item, "may", "c1", "c3"));
        var assess = new
        {
            tableId = sheet,
            choices = new[]
            {
                new
                {
                    factorId = "F1",
                    optionId = "2",
                    evidenceIds = Array.Empty<string>(),
                },
            },
            adjustment = "none",
            adjustmentPercent = 0,
            confirmed = 500_000,
            reason = "排入河道",
        };
        await story.Act(story.Officer, "assess", assess);
        (await story.Assessment())["suggested"].Amount().ShouldBe(500_000);
        await story.Act(story.Officer, "submit-report", ReportOf());
        (await story.Assessment())["tableNumber"].Word().ShouldBe("演环规〔2026〕9号，§1");

        async Task<List<string>> Offered() => [.. (await story.Ask("choices"))["tables"]!.AsArray().Select(table => table!["id"].Word())];

        static object Confirming(int version) => new { version, source = "省厅公布的文本" };

        static object Amending(int version, string lastDay, params string[] tiers) =>
            new
            {
                version,
                firstDay = "2022-01-01",
                lastDay,
                tiers,
            };

        static async Task Refused(HttpClient who, string id, string act, object body, string code) =>
            (await who.PostAsJsonAsync($"{Route}/{id}/{act}", body).Refused()).Item2.Text("code").ShouldBe(code);
    }

    [Fact]
    public void Each_start_of_a_sheet_is_a_table_for_the_tier_of_its_formula()
    {
        const string page = """
            <table><tr><td>违反条款<td colspan=5>《建设项目环境保护管理条例》第十九条第一款
            <tr><td>处罚依据<td colspan=5>《建设项目环境保护管理条例》第二十三条第一款
            <tr><td>违法行为<td>裁量要素<td>违法程度<td colspan=3>裁量权重
            <tr><td rowspan=4>未验先投<td colspan=2 rowspan=2>裁量起点<td>限期内改正<td>逾期未改正<td>对个人
            <tr><td>30%<td>60%<td>40%
            <tr><td rowspan=2>时间<td>短<td colspan=3>0%
            <tr><td>长<td colspan=3>40%
            <tr><td>备注<td colspan=5>（1）罚款金额=总和×100万；（2）罚款金额=总和×200万。（3）罚款金额=总和×20万。</table>
            """;
        var tiers = TierChoice.All(Qingjian.Tests.Judgement.Law.Book, new(2026, 9, 1), "611000");
        var read = Read(page);
        read.Select(sheet => sheet.Name).ShouldBe(["未验先投（限期内改正）", "未验先投（逾期未改正）", "未验先投（对个人）"]);
        var found = read.Select(sheet => (Table: Table(sheet), Sheet: sheet))
            .Select(each => (each.Table.Start, Tier: TierChoice.MatchSheet(tiers, each.Table, each.Sheet.Penalty, each.Sheet.Duty)[0].Basis));
        found
            .Select(each => (each.Start, each.Tier.FineMax!.Value, each.Tier.Responsible is not null))
            .ShouldBe([(30m, 1_000_000m, false), (60m, 2_000_000m, false), (40m, 200_000m, true)]);
    }

    [Theory]
    [InlineData("||阻挠|1/2", "||阻挠|0.5", "第9行：权重“0.5”无法识别")]
    [InlineData("||河道|30%", "|||30%", "第7行：未写明")]
    [InlineData("总和×100 万", "总和×100万×地区系数", "公式无法识别")]
    [InlineData("第八十三条第二项", "有关规定", "未读取到条款")]
    [InlineData("||20%", "||", "裁量起点")]
    public void What_cannot_be_read_is_named_by_its_row_and_stops_no_other_sheet(string right, string wrong, string said)
    {
        var read = Read(Invented.Replace(right, wrong).Replace('|', '\t'));
        read[0].Faults[0].ShouldContain(said);
        read[2].Body.ShouldNotBeNull();
    }

    [Fact]
    public void A_row_of_fines_gives_its_middle_and_holds_heavier_and_lighter_within_it()
    {
        var table = Table(Read(Invented.Replace("9 万", "9 万元以下").Replace('|', '\t'))[1]).ForTier(new() { Min = 20_000, Max = 200_000 }, null);
        table.Factors[0].Options.Select(option => option.Text).ShouldBe(["没有记录，小", "没有记录，大"]);
        var chosen = new Dictionary<string, IReadOnlyList<string>> { ["F1"] = ["2"] };
        Qingjian.Judgement.Discretion.Discretion.Suggest(table, chosen, new(AdjustmentKind.Heavier, 50, "屡犯")).Try(out var result, out _).ShouldBeTrue();
        (result.Base.Yuan, result.Final.Yuan, result.NeedsCollectiveDiscussion).ShouldBe((70_000m, 90_000m, false));
        (result.Allows(80_000, AdjustmentKind.Heavier), result.Allows(91_000, AdjustmentKind.Heavier)).ShouldBe((true, false));
        (result.Allows(50_000, AdjustmentKind.Lighter), result.Allows(49_000, AdjustmentKind.Lighter)).ShouldBe((true, false));
    }

    [FactWithShared(PrintedTable.Sheets)]
    public async Task The_table_and_list_of_Guangdong_come_in_and_give_the_fines_worked_out_by_hand()
    {
        using var lawyer = await host.As(Role.LegalReviewer, "611000", name: "导入的法制员");
        var (all, laid) = PrintedTable.Lay();
        var lines = await Import(lawyer, await Sent(laid));
        var items = await Import(lawyer, await Sent([("目录", PrintedTable.List())]));
        output.WriteLine($"Of {all} sheets {laid.Count} were laid out: {Fates(lines)}. Items of the list: {Fates(items)}.");
        foreach (var line in lines.Concat(items))
            output.WriteLine($"{line["clause"]} {line["fate"]} {line["cited"]} {Applies(line)} {string.Join(' ', line["said"]!.AsArray())}");
        lines.Count(line => line["fate"].Word() != "unread").ShouldBeGreaterThan(120);
        lines.Count(line => line["fate"].Word() == "matched").ShouldBeGreaterThan(50);
        items.Count(line => line["fate"].Word() == "matched").ShouldBeGreaterThan(10);
        lines.Concat(items).ShouldAllBe(line => !Applies(line).Contains("生态环境法典"));

        // (7 + 2 + 10 + 3 + 3 + 5 + 3) % of a million.
        (await Fine("§2.7.1", null, 2, 2, 2, 2, 3, 2)).ShouldBe(330_000);
        // (20 + 5 + 0 + 15 + 8 + 0 + 5) % of 5 % of an investment of 8 million.
        (await Fine("§1.1", 8_000_000, 2, 1, 3, 3, 1, 2)).ShouldBe(212_000);
        // (60 + 6 + 4 + 0 + 2) % of 5 times a cost of 50,000, which counts as 200,000.
        (await Fine("§4.14", 50_000, 3, 2, 1, 2)).ShouldBe(720_000);
        // (1/3 + 1/8 + 1/4 + 0 + 1/24) of 3 times a cost of 240,000.
        (await Fine("§4.7", 240_000, 2, 3, 1, 2)).ShouldBe(540_000);
        // The middle of 120,000 to 160,000.
        (await Fine("§2.2", null, 5)).ShouldBe(140_000);

        async Task<decimal> Fine(string clause, decimal? counted, params int[] grades)
        {
            var id = lines.Single(line => line["clause"].Word() == clause)["id"].Word();
            var own = await host.InScope(services =>
                services.GetRequiredService<MattersDb>().Set<OwnTable>().IgnoreQueryFilters().SingleAsync(each => each.Id == id)
            );
            var tier = TierChoice.All(Qingjian.Tests.Judgement.Law.Book, new(2026, 9, 1), "611000").First(each => own.TierKeys().Contains(each.Key));
            var choices = grades.Index().ToDictionary(each => $"F{each.Index + 1}", IReadOnlyList<string> (each) => [$"{each.Item}"]);
            Qingjian
                .Judgement.Discretion.Discretion.Suggest(own.Read().ForTier(tier.Basis.Tier!.Fine!, counted), choices)
                .Try(out var result, out var why)
                .ShouldBeTrue(why?.Message);
            result.Unknown.ShouldBeEmpty();
            return result.Final.Yuan;
        }

        async Task<object> Sent(List<(string, List<string[]>)> sheets)
        {
            using var form = new MultipartFormDataContent { { new ByteArrayContent(PrintedTable.Workbook(sheets)), "file", "裁量表.xlsx" } };
            var fileId = (await lawyer.PostAsync("/api/files/", form).Done()).Id();
            return new
            {
                title = "广东省裁量表",
                issuer = "广东省生态环境厅",
                document = "粤环发〔2021〕7号",
                firstDay = "2022-01-01",
                lastDay = "2026-12-31",
                fileId,
            };
        }

        static string Fates(List<JsonNode> lines) => string.Join(", ", lines.CountBy(line => line["fate"].Word()).Select(each => $"{each.Value} {each.Key}"));
    }

    private static string Applies(JsonNode line) => $"{line["sheet"]?["causes"]}";

    private static object Asked(string cells, bool preview = false) =>
        new
        {
            title = "演示省裁量表",
            issuer = "演示省生态环境厅",
            document = "演环规〔2026〕9号",
            firstDay = "2022-01-01",
            lastDay = "2026-12-31",
            pasted = cells.Replace('|', '\t'),
            preview,
        };

    private static async Task<List<JsonNode>> Import(HttpClient who, object asked)
    {
        using var answer = await who.PostAsJsonAsync($"{Route}/sheets", asked);
        var text = await answer.Content.ReadAsStringAsync();
        answer.StatusCode.ShouldBe(HttpStatusCode.OK, text);
        return [.. JsonNode.Parse(text)!.AsArray().Select(line => line!)];
    }

    private static List<ReadSheet> Read(string pasted)
    {
        ImportSheets.Read(new MemoryStream(Encoding.UTF8.GetBytes(pasted))).Try(out var sheets, out var why).ShouldBeTrue(why?.Message);
        return sheets;
    }

    private static DiscretionTable Table(ReadSheet sheet)
    {
        sheet.Faults.ShouldBeEmpty();
        OwnTable
            .Read(ImportSheets.ComposeLawFile("own", new("表", "厅", "文号", new(2022, 1, 1)), sheet))
            .Try(out var table, out var why)
            .ShouldBeTrue(why?.Message);
        return table;
    }
}
