using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry;
using Qingjian.Registry.Sources;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Inquiry.Inspections;

/// <summary>What a visit leaves behind: its papers, and what its record gives to the file of the source.</summary>
[Drives(typeof(CompleteFromRecords))]
public abstract class AfterVisitTests(HostFixture host)
{
    private const string Complete = "/api/sources/incomplete/from-records";

    [Fact]
    public async Task A_sealed_record_fills_what_the_file_lacks_and_overwrites_nothing()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        var scene = await MattersScene.Set(host);
        await host.InScope(services =>
            services
                .GetRequiredService<RegistryDb>()
                .Enterprises.Where(source => source.Id == scene.EnterpriseId)
                .ExecuteUpdateAsync(set => set.SetProperty(source => source.Address, ""))
        );
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var engineer = await host.As(Role.MonitoringEngineer);
        using var elsewhere = await host.As(Role.MonitoringEngineer, "611024");
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        await scene.Accepted(lead, wang, task);
        var record = await scene.Arrived(wang, task);
        var content = JsonSerializer.SerializeToNode(MattersScene.FilledContent(host.Clock.GetUtcNow(), found: true))!;
        (content["partyAddress"], content["legalRepresentative"]) = (" 商州区工业路9号 ", "郑某");
        await scene.Filled(wang, record, content: content);
        var asked = new { ids = new[] { scene.EnterpriseId } };
        (await engineer.PostAsJsonAsync(Complete, asked).Code()).ShouldBe("nothing-recorded");

        await scene.Seal(wang, record).Done();
        await host.DeliverEvents();
        var offer = (await engineer.Read("/api/sources/incomplete"))
            .GetProperty("items")
            .EnumerateArray()
            .Single(row => row.Id() == scene.EnterpriseId)
            .GetProperty("recorded");
        (offer.Text("address"), offer.GetProperty("legalRepresentative").ValueKind).ShouldBe(("商州区工业路9号", JsonValueKind.Null));
        (await wang.PostAsJsonAsync(Complete, asked)).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        (await elsewhere.PostAsJsonAsync(Complete, asked).Code()).ShouldBe("nothing-recorded");

        (await engineer.PostAsJsonAsync(Complete, asked).Done()).GetProperty("completed").GetInt32().ShouldBe(1);
        var filed = await host.InScope(services => services.GetRequiredService<RegistryDb>().Enterprises.SingleAsync(each => each.Id == scene.EnterpriseId));
        (filed.Address, filed.LegalRepresentative).ShouldBe(("商州区工业路9号", "周某"));
        (await engineer.PostAsJsonAsync(Complete, asked).Code()).ShouldBe("nothing-recorded");
    }

    [Fact]
    public async Task The_question_that_an_earlier_phone_names_stays_in_the_record_and_reaches_neither_clue_nor_case()
    {
        const string written = "检查“窑头、窑尾除尘设施是否正常运行”一项时发现问题。喷淋泵停运。";
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        var clue = (await scene.ClueFromExceedance(lead)).Id();
        var task = await scene.TaskFor(lead, clue);
        await scene.Accepted(lead, wang, task);
        var record = await scene.Arrived(wang, task);
        var content = JsonSerializer.SerializeToNode(MattersScene.FilledContent(host.Clock.GetUtcNow(), found: true))!;
        content["violation"] = written;
        await scene.Filled(wang, record, content: content);
        await scene.Seal(wang, record).Done();

        (await wang.Read($"/api/inspections/{record}")).GetProperty("content").Text("violation").ShouldBe(written);
        foreach (
            var taken in new[] { (await lead.Read($"/api/clues/{clue}")).Text("findings"), (await wang.Read($"/api/clues/{clue}/case-draft")).Text("facts") }
        )
        {
            taken.ShouldContain("喷淋泵停运");
            taken.ShouldNotContain("是否");
        }
    }

    [Fact]
    public async Task The_notice_of_a_visit_has_another_number_than_its_approval()
    {
        host.Clock.SetBeijing(2026, 12, 30);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        await scene.Accepted(lead, wang, task);
        var papers = (await lead.Read($"/api/tasks/{task}")).GetProperty("papers").EnumerateArray().ToDictionary(paper => paper.Text("code"));
        papers["DOC02"].Text("number").ShouldContain("检审〔2026〕");
        papers["DOC03"].Text("number").ShouldEndWith("检通〔2026〕1号");
    }
}

[Trait("run", "full")]
public sealed class AfterVisitOnSqlite(SqliteHost host) : AfterVisitTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class AfterVisitOnPostgres(PostgresHost host) : AfterVisitTests(host), IClassFixture<PostgresHost>;
