using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Judging.Quality;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Papers;

/// <summary>An action of any module issues a paper with one call, once the law has a row for that paper.</summary>
[Trait("run", "quick")]
public sealed class IssuePaperTests(IssuePaperTests.LendingHost host) : IClassFixture<IssuePaperTests.LendingHost>
{
    /// <summary>An installation whose own rules know one more paper: the receipt for a lent instrument.</summary>
    public sealed class LendingHost() : HostFixture(StorageKind.Embedded)
    {
        protected override IEnumerable<KeyValuePair<string, string?>> Settings
        {
            get
            {
                var own = Directory.CreateDirectory(Path.Combine(Folder, "own-law", "documents"));
                File.WriteAllText(
                    Path.Combine(own.FullName, "2026-11-01.json"),
                    """
                    {
                      "kind": "documents", "id": "instruments", "title": "仪器管理文书", "issuer": "演示市生态环境局", "document": "仪器管理办法", "clause": "第五条",
                      "in_force_from": "2026-11-01", "trust": "text", "origin": "test", "examples": [],
                      "number_template": "{prefix}{kind}〔{yyyy}〕{seq}号",
                      "documents": [{ "code": "SLIP", "name_zh": "仪器借用单", "number_word": "借", "required_fields": ["借用单位", "归还日期"], "source": "第五条" }]
                    }
                    """
                );
                return [new("Law:LocalFolder", own.Parent!.FullName)];
            }
        }
    }

    [Fact]
    public async Task Agencies_with_the_same_words_before_the_year_never_give_one_number_twice()
    {
        List<string> given = [];
        foreach (var county in new[] { "611021", "611022", "611021" })
            given.Add(
                await host.InScope(async services =>
                {
                    var (db, audit) = (services.GetRequiredService<MonitoringDb>(), new AuditRecord("test.lend", "list", county, "借出"));
                    var draft = new PaperDraft("SLIP", county, head => [head.Sign]) { Agency = new(county, "分局", "分局", county, "同环", "", "") };
                    var (paper, _) = await services.GetRequiredService<PaperIssuer>().Issue(db, draft, audit, default);
                    await db.Commit(audit, default);
                    return paper.Number!;
                })
            );
        given.ShouldBe(["同环借〔2026〕1号", "同环借〔2026〕2号", "同环借〔2026〕3号"]);
    }

    [Fact]
    public async Task An_act_in_monitoring_issues_a_numbered_paper_of_its_facts_that_can_be_read_and_checked()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var engineer = await host.As(Role.MonitoringEngineer, "611002");
        var entered = await engineer.PostAsJsonAsync(
            "/api/quality-checks",
            new
            {
                outletId = scene.OutletId,
                factor = "a34013",
                kind = "calibration",
                madeOn = "2026-11-18T05:00:00+08:00",
                zeroDrift = 1m,
                worker = "运维员甲",
            }
        );
        entered.StatusCode.ShouldBe(HttpStatusCode.OK, await entered.Content.ReadAsStringAsync());

        var (missing, paper) = await host.InScope(async services =>
        {
            var check = await services.GetRequiredService<MonitoringDb>().Set<QualityCheck>().SingleAsync(each => each.OutletId == scene.OutletId);
            var workflow = services.GetRequiredService<Workflow<QualityCheck>>();
            var work = workflow.BeginChange(check, "lend", "借出仪器", default);
            var missing = await work.Issue("SLIP", [new("借用单位", "演示水泥厂"), new("归还日期", " ")]);
            (await work.Issue("SLIP", [new("借用单位", "演示水泥厂"), new("归还日期", "2026年12月1日"), new("备注", "")])).ShouldBeNull();
            await workflow.Commit(check, work);
            return (missing, work.Created.OfType<Paper>().Single());
        });

        missing!.Message.ShouldBe("《仪器借用单》须写明归还日期，目前尚未填写，请补充后再办理。");
        paper.Number.ShouldBe("演环借〔2026〕1号");
        var page = await engineer.GetFromJsonAsync<JsonElement>($"/api/quality-checks/{paper.OwnerId}");
        page.GetProperty("papers").EnumerateArray().Select(link => link.GetProperty("id").GetString()).ShouldBe([paper.Id]);
        page.GetProperty("steps")[0].GetProperty("sha256").GetString().ShouldBe(paper.DocxSha256);
        using var enterprise = await scene.Enterprise();
        (await enterprise.GetFromJsonAsync<JsonElement>($"/api/quality-checks/{paper.OwnerId}")).GetProperty("papers").GetArrayLength().ShouldBe(0);
        var read = await engineer.GetFromJsonAsync<JsonElement>($"/api/papers/{paper.Id}");
        read.GetProperty("lines")
            .EnumerateArray()
            .SelectMany(line => line.GetProperty("fields") is { ValueKind: JsonValueKind.Array } fields ? fields.EnumerateArray() : [])
            .Select(field => field.GetProperty("value").GetString())
            .ShouldBe(["演示水泥厂", "2026年12月1日", "无"]);
        using var anybody = host.Anonymous();
        (await anybody.GetFromJsonAsync<JsonElement>($"/api/public/papers/check?digest={paper.ContentSha256}&number={Uri.EscapeDataString(paper.Number!)}"))
            .GetProperty("fileSha256")
            .GetString()
            .ShouldBe(paper.DocxSha256);
        (await host.InScope(services => services.GetRequiredService<PlatformDb>().Evidence.CountAsync(row => row.Sha256 == paper.DocxSha256))).ShouldBe(1);
    }

    [Fact]
    public void The_program_says_at_start_which_paper_has_no_row_and_who_issues_it()
    {
        host.Services.FindUnknownPapers().ShouldBeEmpty();
        using var lawless = new ServiceCollection()
            .AddSingleton(TimeProvider.System)
            .AddSingleton<IPaperCatalogue, NoPapers>()
            .AddSingleton(new MigrationSource("matters", typeof(MattersModule).Assembly))
            .BuildServiceProvider();
        lawless.FindUnknownPapers().ShouldContain(new DeclaredPaper("DOC02", "DispatchTask"));
    }

    private sealed class NoPapers : IPaperCatalogue
    {
        public IReadOnlyList<PaperKind> PapersOn(DateOnly day) => [];
    }
}
