using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Judgement;
using Qingjian.Judgement.Rules;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Judging.Rules;

public abstract class ConfirmRuleTests(HostFixture host)
{
    private Rule Of(string path) => host.Services.GetRequiredService<Rulebook>().Rules.Single(rule => rule.Path == path);

    private Task<IReadOnlyList<UnconfirmedRule>> Missing(params string[] digests) =>
        host.InScope(services => services.GetRequiredService<IRuleConfirmations>().ListUnconfirmed(digests, default));

    [Fact]
    public async Task A_rule_from_memory_is_confirmed_once_by_the_legal_desk_with_name_and_date()
    {
        var rule = Of("limits/GB-18485-2014/2014-07-01.json");
        (await Missing(rule.Digest, Of("disclosure-items/2022-02-08.json").Digest, "permit")).Select(each => each.Digest).ShouldBe([rule.Digest]);

        using var officer = await host.As(Role.EnforcementOfficer);
        (await officer.PostAsJsonAsync($"/api/rules/{rule.Digest}/confirm", new { source = "原文", note = "一致" })).StatusCode.ShouldBe(
            HttpStatusCode.Forbidden
        );

        using var legal = await host.As(Role.LegalReviewer, name: "法制员");
        var needed = (await legal.Read("/api/rules/needed")).EnumerateArray().Where(each => each.Text("state") == "waiting").ToList();
        (await Inbox(legal)).ShouldBe([$"办理超标案件之前，有{needed.Count}项规则要确认"]);
        (await Inbox(officer)).ShouldBeEmpty();
        var refused = await legal.PostAsJsonAsync($"/api/rules/{rule.Digest}/confirm", new { source = " ", note = "一致" });
        (await refused.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("code").GetString().ShouldBe("source-missing");
        (await legal.PostAsJsonAsync($"/api/rules/{rule.Digest}/confirm", new { source = "公告原文", note = "逐项核对一致" })).StatusCode.ShouldBe(
            HttpStatusCode.OK
        );
        (await legal.PostAsJsonAsync($"/api/rules/{rule.Digest}/confirm", new { source = "公告原文", note = "逐项核对一致" })).StatusCode.ShouldBe(
            HttpStatusCode.Conflict
        );

        // Once those are confirmed, the many others are nobody's work.
        foreach (var each in needed)
            await legal.PostAsJsonAsync($"/api/rules/{each.Text("digest")}/confirm", new { source = "原文", note = "一致" }).Done();
        (await Inbox(legal)).ShouldBeEmpty();
        (await legal.Read("/api/rules")).GetProperty("counts").GetProperty("waiting").GetInt32().ShouldBePositive();

        var file = await officer.GetFromJsonAsync<JsonElement>($"/api/rules/{rule.Digest}");
        file.GetProperty("rule").GetProperty("confirmedBy").GetString().ShouldBe("法制员");
        file.GetProperty("text").GetString()!.ShouldContain("\"GB 18485-2014\"");
        (await Missing(rule.Digest)).ShouldBeEmpty();

        static async Task<List<string?>> Inbox(HttpClient client) =>
            [
                .. (await client.GetFromJsonAsync<JsonElement>("/api/inbox?kind=规则确认"))
                    .GetProperty("items")
                    .EnumerateArray()
                    .Select(item => item.GetProperty("title").GetString()),
            ];
    }

    [Fact]
    public async Task The_list_counts_what_waits_and_shows_it_first()
    {
        using var legal = await host.As(Role.LegalReviewer);
        var page = await legal.GetFromJsonAsync<JsonElement>("/api/rules?size=200");
        page.GetProperty("items")[0].GetProperty("state").GetString().ShouldBe("waiting");
        var waiting = page.GetProperty("items").EnumerateArray().Count(row => row.GetProperty("state").GetString() == "waiting");
        page.GetProperty("counts").GetProperty("waiting").GetInt32().ShouldBe(waiting);
        page.GetProperty("items")
            .EnumerateArray()
            .Where(row => row.GetProperty("trust").GetString() == "text" && row.Text("kind") != "limits")
            .ShouldAllBe(row => row.GetProperty("state").GetString() != "waiting");
    }

    [Fact]
    public async Task A_shipped_standard_waits_even_where_it_was_compared_with_its_text()
    {
        var (compared, inPart) = (Of("limits/GB-21900-2008/2008-08-01.json"), Of("limits/GB-3544-2008/2008-08-01.json"));
        (await Missing(compared.Digest, inPart.Digest)).Select(each => each.Digest).ShouldBe([compared.Digest, inPart.Digest]);
        using var legal = await host.As(Role.LegalReviewer);
        (await legal.Read($"/api/rules/{inPart.Digest}")).Text("checked").ShouldEndWith("表3（特别排放限值）待核对原文。");
        await legal.PostAsJsonAsync($"/api/rules/{compared.Digest}/confirm", new { source = "原文", note = "一致" }).Done();
        var row = (await legal.Read($"/api/rules/{compared.Digest}")).GetProperty("rule");
        (row.Text("provenance"), row.Text("state")).ShouldBe(("text", "confirmed"));
    }

    [Fact]
    public async Task An_unknown_digest_is_not_found()
    {
        using var legal = await host.As(Role.LegalReviewer);
        (await legal.GetAsync($"/api/rules/{new string('0', 64)}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }
}

[Trait("run", "full")]
public sealed class ConfirmRulesOnSqlite(SqliteHost host) : ConfirmRuleTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ConfirmRulesOnPostgres(PostgresHost host) : ConfirmRuleTests(host), IClassFixture<PostgresHost>;
