using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Inbox;

[Trait("run", "quick")]
public sealed class WorkbenchOnSqlite(SqliteHost host) : IClassFixture<SqliteHost>
{
    private sealed class Renewals(params InboxItem[] items) : IInboxSource
    {
        public IReadOnlyList<string> Kinds { get; } = ["许可", "证件"];

        public Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct) =>
            Task.FromResult(box == InboxBox.Todo ? new InboxSlice([.. items.Take(max)], items.Length) : InboxSlice.Empty);
    }

    private static List<string?> Texts(JsonElement json, string name) => [.. json.GetProperty(name).EnumerateArray().Select(each => each.GetString())];

    [Theory]
    [InlineData("某厂：料场没有苫盖。另有两处。", "料场没有苫盖")]
    [InlineData("某厂", "某厂")]
    [InlineData("我叫***，电话***。砖厂夜里冒黑烟。", "砖厂夜里冒黑烟")]
    [InlineData("***对面的砖厂夜里冒黑烟，很呛。", "***对面的砖厂夜里冒黑烟，很呛")]
    [InlineData("我叫***。", "我叫***")]
    [InlineData(" \n夜间有噪声", "夜间有噪声")]
    [InlineData("", "")]
    public void A_headline_is_the_first_sentence_without_the_firm(string text, string headline) => Headline.Of(text, "某厂").ShouldBe(headline);

    [Fact]
    public async Task Late_lines_of_a_further_source_count_as_late_and_each_kind_counts_its_own_lines()
    {
        var now = host.Clock.GetUtcNow();
        InboxItem Line(string kind, int days) => new(kind, $"{kind}{days}", "", "延续", "", now, now.AddDays(days), "", "/");
        var (late, permits, kinds) = await host.InScope(async services =>
        {
            var db = services.GetRequiredService<PlatformDb>();
            var inbox = new WholeInbox(services.GetRequiredService<StoredInbox>(), [new Renewals(Line("许可", -75), Line("许可", 9), Line("证件", 3))], db);
            return (
                await inbox.Read(InboxBox.Overdue, "许可", 20, default),
                await inbox.Read(InboxBox.Todo, "许可", 1, default),
                await inbox.CountByKind(InboxBox.Todo, default)
            );
        });
        (late.Total, late.Items.Single().Id).ShouldBe((1, "许可-75"));
        (permits.Total, permits.Items.Count).ShouldBe((2, 1));
        kinds.ShouldContain(new InboxKind("许可", 2));
        kinds.ShouldContain(new InboxKind("证件", 1));
    }

    [Fact]
    public async Task Rows_lead_with_what_is_wrong_also_those_of_an_earlier_build()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王");
        // Only somebody with an account is awaited.
        using var li = await scene.Officer(scene.Li, "李");
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        await scene.Accepted(lead, wang, task);
        async Task<JsonElement> Row(HttpClient who, string path) =>
            (await who.Read(path)).GetProperty("items").EnumerateArray().Single(row => row.Id() == task);
        (await Row(wang, "/api/workbench/box")).Text("matter").ShouldContain("二氧化硫");
        (await Row(wang, "/api/workbench/visits")).Text("tag").ShouldBe("线索");
        (await Row(lead, "/api/workbench/team")).Text("step").ShouldBe("到达现场");
        (await lead.Read("/api/workbench/team?step=送达")).Each("items", "id").ShouldBeEmpty();
        (await Row(wang, "/api/workbench/box")).Text("group").ShouldBe("visit");
        (await wang.Read("/api/workbench/box?kind=案件")).Each("items", "id").ShouldBeEmpty();
        var waiting = (await lead.Read("/api/workbench/uncounted")).GetProperty("waiting").EnumerateArray();
        var next = waiting.Single(each => each.GetProperty("item").Id() == task).GetProperty("next");
        next.Text("step").ShouldBe("到达现场");
        Texts(next, "awaited").ShouldBe(["王", "李"]);
        (await wang.Read("/api/inbox/kinds"))
            .EnumerateArray()
            .Sum(kind => kind.GetProperty("count").GetInt32())
            .ShouldBe((await wang.Read("/api/inbox/counts")).GetProperty("todo").GetInt32());

        await host.InScope(services => services.GetRequiredService<PlatformDb>().Database.ExecuteSqlRawAsync("UPDATE platform_turn SET matter = NULL"));
        var before = await Row(wang, "/api/inbox");
        before.GetProperty("matter").ValueKind.ShouldBe(JsonValueKind.Null);
        await host.Migrate(DataMigration.InboxItems);
        var after = await Row(wang, "/api/inbox");
        after.Text("matter").ShouldContain("二氧化硫");
        after.Text("arrivedAt").ShouldBe(before.Text("arrivedAt"));
    }

    [Fact]
    public async Task Favourites_belong_to_the_person_and_parts_to_the_bureau()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002", personId: "favouring");
        using var sameAsHead = await host.As(Role.EnforcementLead, "611002", personId: "favouring");
        using var administrator = await host.As(Role.SystemAdministrator, "000000", name: "管理员");
        List<string> paths = ["/tasks", "/sources"];
        await officer.PutAsJsonAsync("/api/menu/favourites", new { paths }).Done();
        (await officer.PutAsJsonAsync("/api/menu/favourites", new { paths = paths.Append("案件") }).Code()).ShouldBe("favourites-path");
        Texts(await sameAsHead.Read("/api/menu"), "favourites").ShouldBe(["/tasks", "/sources"]);
        Texts(await administrator.Read("/api/menu"), "favourites").ShouldBeEmpty();
        (await officer.Read("/api/menu/colleagues")).EnumerateArray().Select(each => each.Text("name")).ShouldContain("管理员");

        await administrator.PutAsJsonAsync("/api/settings/parts", new { version = 0, off = new List<string> { "power" } }).Done();
        Texts(await officer.Read("/api/menu"), "off").ShouldBe(["power"]);
        await officer.Read("/api/meters");
    }
}

/// <summary>It has a host of its own, because its case names no officers and so stands in the inbox of every officer of the city.</summary>
[Trait("run", "quick")]
public sealed class WorkGroupTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task A_turn_stands_in_its_own_group_or_else_in_that_of_its_entity()
    {
        var caseFile = await host.Bear(CasesModule.StateMachine, CaseState.Filed, it => it.With("Filing", it.Filing with { Unit = new(UnitStanding.Asked) }));
        using var lead = await host.As(Role.EnforcementLead, BareThings.Place);
        var row = (await lead.Read("/api/workbench/box")).GetProperty("items").EnumerateArray().Single(each => each.Id() == caseFile.Id);
        (row.Text("step"), row.Text("group")).ShouldBe(("补签机构意见", "approve"));
        TurnRow.BuildRows(caseFile, host.Clock.GetUtcNow()).Single(each => each.Step == "开始调查").WorkGroup.ShouldBe(WorkGroup.Cases);
    }
}
