using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Duplicates;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Matters.Corrections;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Duplicates;

/// <summary>The same entry is sent several times at the same moment, by one person or by several.</summary>
public abstract class EnteredOnceTests(HostFixture host)
{
    private const int Rounds = 5,
        Senders = 4;

    private MainDatabase House => host.Services.GetRequiredService<MainDatabase>();

    [Fact]
    public async Task Copies_of_a_request_get_one_answer_also_after_a_restart_and_another_key_or_person_enters_another_thing()
    {
        using var lead = await Lead();
        var (key, body) = (NewKey(), Complaint("烧烤店油烟"));
        var answers = await Task.WhenAll(Enumerable.Range(0, Senders).Select(_ => Post(lead, "/api/complaints", body, key).Done()));
        answers.Select(answer => answer.ToString()).Distinct().ShouldHaveSingleItem();
        (await Count("matters_complaint", "text", "烧烤店油烟")).ShouldBe(1);
        // The answer holds the informant's code.
        var stored = await House.Rows("SELECT answer FROM platform_sent_request", row => $"{row.GetValue(0)}", default);
        stored.ShouldAllBe(text => !text.Contains(answers[0].Text("code")));

        await host.Restart();
        using var same = host.Anonymous();
        same.DefaultRequestHeaders.Authorization = lead.DefaultRequestHeaders.Authorization;
        (await Post(same, "/api/complaints", body, key).Done()).Id().ShouldBe(answers[0].Id());

        using var other = await Lead();
        await Post(other, "/api/complaints", body, key).Done();
        await Post(same, "/api/complaints", body, NewKey()).Done();
        (await Count("matters_complaint", "text", "烧烤店油烟")).ShouldBe(3);
        (await Post(same, "/api/complaints", Complaint("改过的内容"), key).Done()).Id().ShouldNotBe(answers[0].Id());
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_refusal_is_not_remembered_and_a_request_whose_answer_was_lost_is_not_done_again()
    {
        using var lead = await Lead();
        var (key, body) = (NewKey(), Complaint("夜间施工", "GD-1"));
        var first = await Post(lead, "/api/complaints", body, NewKey()).Done();
        (await Post(lead, "/api/complaints", body, key).Code()).ShouldBe("complaint-known");
        await lead.Withdraw(first.Id()).Done();
        await Post(lead, "/api/complaints", body, key).Done();

        await House.Execute("UPDATE platform_sent_request SET answer = NULL", default);
        (await Post(lead, "/api/complaints", body, key).Code()).ShouldBe("already-sent");
        (await Post(lead, "/api/complaints", body, "1").Code()).ShouldBe("bad-request");
        (await Count("matters_complaint", "outer_number", "GD-1")).ShouldBe(2);
    }

    [Theory]
    [InlineData("/api/complaints", "matters_complaint", "outer_number")]
    [InlineData("/api/sources", "registry_enterprise", "name")]
    [InlineData("/api/third-parties", "registry_third_party", "name")]
    public async Task Of_people_who_enter_the_same_at_once_one_succeeds(string path, string table, string column)
    {
        List<HttpClient> people = [];
        while (people.Count < Senders)
            people.Add(path == "/api/complaints" ? await Lead() : await host.Engineer());
        for (var round = 0; round < Rounds; round++)
        {
            var name = $"同时登记{round}";
            object body = path switch
            {
                "/api/complaints" => Complaint("异味", name),
                "/api/sources" => FirmWithoutCode(name),
                _ => new { name, services = "环境监测" },
            };
            var answers = await Task.WhenAll(people.Select(who => Post(who, path, body, NewKey())));
            answers.Count(answer => answer.IsSuccessStatusCode).ShouldBe(1, await answers[0].Content.ReadAsStringAsync());
            answers.ShouldAllBe(answer =>
                answer.IsSuccessStatusCode || answer.StatusCode == HttpStatusCode.Conflict || answer.StatusCode == HttpStatusCode.UnprocessableEntity
            );
            (await Count(table, column, name)).ShouldBe(1);
        }
        people.ForEach(who => who.Dispose());
    }

    [Theory]
    [InlineData("complaints", "matters_complaint", "place", "工单编号,区县,地点,经过,收到时间", "DR{0},商州区,同时导入,广场舞{0},2026/11/17")]
    [InlineData("problems", "matters_problem", "place", "对象,区县,地点,问题", "砂场{0},商州区,同时导入,物料没有苫盖")]
    public async Task Two_people_who_import_one_sheet_at_once_store_its_rows_once(string kind, string table, string column, string head, string row)
    {
        using var first = await Lead();
        using var second = await Lead();
        var sheet = string.Join('\n', Enumerable.Range(0, 100).Select(n => row.Replace("{0}", $"{n}", StringComparison.Ordinal)).Prepend(head));
        (HttpClient Who, string Id)[] batches = [(first, await Upload(first)), (second, await Upload(second))];
        var taken = await Task.WhenAll(batches.Select(batch => Take(batch.Who, $"/api/imports/batches/{batch.Id}")));
        taken.Order().ShouldBe([0, 100]);
        (await Count(table, column, "同时导入")).ShouldBe(100);

        async Task<string> Upload(HttpClient who)
        {
            using var form = new MultipartFormDataContent { { new StringContent(sheet), "file", "清单.csv" } };
            var batch = await who.PostAsync($"/api/imports/{kind}", form).Done();
            batch.GetProperty("good").GetInt32().ShouldBe(100, batch.ToString());
            return batch.Id();
        }

        static async Task<int> Take(HttpClient who, string batch)
        {
            var shown = await who.PostAsync($"{batch}/take", null).Done();
            for (; shown.GetProperty("working").GetBoolean(); shown = await who.Read(batch))
                await Task.Delay(50);
            return shown.GetProperty("taken").GetInt32();
        }
    }

    [Fact]
    public async Task Of_two_commits_that_claim_one_value_the_second_fails_also_when_it_was_claimed_before()
    {
        for (var round = 0; round < 2; round++)
            await host.InScope(async outer =>
            {
                var late = outer.GetRequiredService<PlatformDb>();
                await late.ClaimUnique(["test", "one"], default);
                await host.InScope(async inner =>
                {
                    var early = inner.GetRequiredService<PlatformDb>();
                    await early.ClaimUnique(["test", "one"], default);
                    await early.Commit(new AuditRecord("test.claim", "test", "early", "测试"), default);
                    return true;
                });
                return await Should.ThrowAsync<Microsoft.EntityFrameworkCore.DbUpdateException>(
                    late.Commit(new AuditRecord("test.claim", "test", "late", "测试"), default)
                );
            });
    }

    private async Task<HttpClient> Lead()
    {
        await MattersScene.Set(host);
        return await host.As(Role.EnforcementLead, "611000");
    }

    private async Task<long> Count(string table, string column, string value) =>
        (await House.Rows($"SELECT count(*) FROM {table} WHERE {column} = @p0", row => row.GetInt64(0), default, value))[0];

    private static string NewKey() => Guid.NewGuid().ToString();

    private static object Complaint(string text, string? outerNumber = null) =>
        new
        {
            channel = "cityLine",
            kind = "fumes",
            division = "611002",
            place = "北新街",
            text,
            outerNumber,
        };

    private static JsonNode FirmWithoutCode(string name)
    {
        var form = JsonSerializer.SerializeToNode(RegistryHosts.Enterprise(name))!;
        (form["creditCode"], form["noCreditCode"]) = (null, true);
        return form;
    }

    private static Task<HttpResponseMessage> Post(HttpClient who, string path, object body, string key) =>
        who.SendAsync(new(HttpMethod.Post, path) { Content = JsonContent.Create(body), Headers = { { RepeatedRequests.Header, key } } });
}

[Trait("run", "full")]
public sealed class EnteredOnceOnSqlite(SqliteHost host) : EnteredOnceTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class EnteredOnceOnPostgres(PostgresHost host) : EnteredOnceTests(host), IClassFixture<PostgresHost>;
