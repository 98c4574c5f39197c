using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Handbook;
using Qingjian.Matters.Handbook.Loading;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Handbook;

[Drives(typeof(ImportStatute), typeof(ConfirmStatute), typeof(DescribeStatute), typeof(MendArticles), typeof(CorrectStatute), typeof(WithdrawStatute))]
public abstract class LoadingStatutesTests(HostFixture host)
{
    private const string City = "611000";
    private static readonly int[] AllThree = [1, 2, 3];

    [Fact]
    public async Task A_law_is_uploaded_mended_confirmed_corrected_and_withdrawn()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var first = await host.As(Role.LegalReviewer, City);
        using var second = await host.As(Role.BureauLeader, City);
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var file = LawFiles.Docx([
            "某省河道保护条例",
            "（2024年3月26日某省第十四届人民代表大会常务委员会第九次会议通过）",
            "第一条　禁止向河道倾倒矿渣。",
            "第一条　重复的一条。",
            "第三条　本条例自2024年6月1日起施行。",
        ]);
        using var form = new MultipartFormDataContent { { new ByteArrayContent(file), "file", "下载.docx" } };
        var brought = await first.PostAsync("/api/statute-texts/files", form).Done();
        var path = $"/api/statute-texts/{brought.Id()}";
        brought.GetProperty("faults").EnumerateArray().Select(fault => fault.GetString()![..5]).ShouldBe(["第一条重复", "缺少第2条"]);
        var row = (await second.Read(path)).GetProperty("thing");
        (row.Text("name"), row.Text("issuer"), row.Text("firstDay")).ShouldBe(("某省河道保护条例", "某省人民代表大会常务委员会", "2024-06-01"));
        (await second.GetByteArrayAsync($"/api/files/{row.Text("fileId")}")).ShouldBe(file);
        (await second.Take(path, "confirm").Code()).ShouldBe("statute-incomplete");

        await first.Take(path, "mend", new { text = "第一条 禁止向河道倾倒矿渣。\n第二条 倾倒矿渣的，处5千元以上2万元以下的罚款。" }).Done();
        (await first.Take(path, "confirm").Code()).ShouldBe("statute-own");
        (await officer.Take(path, "confirm").Code()).ShouldBe("no-duty");
        (await Words(officer, "某省河道保护条例第2条")).ShouldBeEmpty();
        (await second.Box("todo")).ShouldContain(brought.Id());
        await second.Take(path, "confirm").Done();
        (await Words(officer, "某省河道保护条例第2条")).ShouldBe("倾倒矿渣的，处5千元以上2万元以下的罚款。");
        (await officer.Read("/api/statutes/search?q=矿渣 罚款")).Each("hits", "law").First().ShouldBe("某省河道保护条例");
        (await officer.Read("/api/handbook")).GetProperty("content").Each("laws", "id").ShouldContain("某省河道保护条例");

        // A program that starts now has it too.
        var fresh = new Statutes([]);
        using var loaded = new LoadedStatutes(
            host.Services.GetRequiredService<MainDatabase>(),
            fresh,
            host.Services.GetRequiredService<ClusterNotifications>()
        );
        await loaded.Reload(default);
        fresh.Versions("某省河道保护条例").Single().Articles.Select(each => each.Number!.Value).ShouldBe(AllThree);

        var copy = $"/api/statute-texts/{(await first.Take(path, "correct", new { reason = "已经废止" }).Done()).Id()}";
        var ended = new
        {
            title = "某省河道保护条例",
            firstDay = "2024-06-01",
            whole = true,
            lastDay = "2026-09-30",
        };
        await first.Take(copy, "describe", ended).Done();
        await first.Take(copy, "mend", new { text = "第二条 倾倒矿渣的，处5千元以上3万元以下的罚款。" }).Done();
        (await second.Read($"{copy}/articles")).Each("changes", "label").ShouldBe(["第二条"]);
        await second.Take(copy, "confirm").Done();
        (await first.Read("/api/statute-texts?state=replaced")).Each("items", "id").ShouldContain(brought.Id());
        (await Words(officer, "某省河道保护条例第2条")).ShouldBeEmpty();
        (await Words(officer, "某省河道保护条例第2条&day=2026-09-30")).ShouldContain("3万元");

        await first.Take(copy, "withdraw", new { reason = "导入有误" }).Done();
        (await Words(officer, "某省河道保护条例第2条&day=2026-09-30")).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_pasted_article_joins_its_law_and_is_held_against_the_catalogue()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var first = await host.As(Role.LegalReviewer, City);
        using var second = await host.As(Role.LegalReviewer, City);
        var lacks = await host.InScope(async all => (await all.GetServices<IOpeningSource>().OfType<StatutesOpening>().Single().Read(default))[0].Lacks);
        lacks.ShouldBeEmpty();
        (await first.PostAsJsonAsync("/api/statute-texts", new { law = "法典", text = "处罚款。" }).Code()).ShouldBe("statute-no-articles");
        (await first.PostAsJsonAsync("/api/statute-texts", new { law = "某办法", text = "第一条 处罚款。" }).Code()).ShouldBe("statute-days");

        var pasted = new { law = "《中华人民共和国生态环境法典》", text = "第一千一百七十八条 无证经营的，处一元以上二元以下的罚款。" };
        var path = $"/api/statute-texts/{(await first.PostAsJsonAsync("/api/statute-texts", pasted).Done()).Id()}";
        (await second.Read($"{path}/articles")).Each("differences", "code").ShouldContain("V042");
        await second.Take(path, "confirm").Done();
        (await Words(first, "生态环境法典第1178条")).ShouldContain("一元");
        (await Words(first, "生态环境法典第1107条")).ShouldNotBeEmpty();
        (await first.Read("/api/statutes")).GetProperty("check").Each("differences", "code").ShouldContain("V042");
        await first.Take(path, "withdraw", new { reason = "抄错了" }).Done();
        (await first.Read("/api/statutes")).GetProperty("check").Each("differences", "code").ShouldBeEmpty();
    }

    private static async Task<string> Words(HttpClient who, string cite)
    {
        var answer = await who.Read($"/api/statutes/words?cite={cite}");
        return string.Concat(answer.GetProperty("articles")[0].Each("lines", "text"));
    }
}

[Trait("run", "quick")]
public sealed class LoadingStatutesOnSqlite(SqliteHost host) : LoadingStatutesTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class LoadingStatutesOnPostgres(PostgresHost host) : LoadingStatutesTests(host), IClassFixture<PostgresHost>;
