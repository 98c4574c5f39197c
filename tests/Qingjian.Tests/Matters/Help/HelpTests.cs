using Qingjian.Matters.Help.Audits;
using Qingjian.Matters.Help.Requests;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Help;

[Drives(typeof(AskForHelp), typeof(AnswerHelp), typeof(AgreeOnDay), typeof(RecordHelpVisit), typeof(MakeAudit), typeof(MendProblem))]
public abstract class HelpTests(HostFixture host)
{
    [Fact]
    public async Task A_question_is_answered_in_writing()
    {
        var (firm, officer, _) = await Set("咨询一厂");
        using var _1 = firm;
        using var _2 = officer;
        (await Ask(firm, wantedOn: "2026-11-01").Refused()).Status.ShouldBe(422);
        var id = (await Ask(firm).Done()).Id();
        (await officer.GetStringAsync("/api/inbox?kind=咨询帮扶")).ShouldContain(id);
        await officer.PostAsJsonAsync($"/api/help-requests/{id}/answer", new { version = 1, advice = "台账保存五年以上。" }).Done();
        var file = await firm.GetAsync($"/api/help-requests/{id}").Done();
        (file.GetProperty("thing").Text("state"), file.GetProperty("thing").Text("advice")).ShouldBe(("answered", "台账保存五年以上。"));
    }

    [Fact]
    public async Task A_visit_is_agreed_on_held_on_its_day_and_leaves_its_advice()
    {
        var (firm, officer, _) = await Set("帮扶一厂");
        using var _1 = firm;
        using var _2 = officer;
        var id = (await Ask(firm, wantedOn: "2026-11-25").Done()).Id();
        await officer
            .PostAsJsonAsync(
                $"/api/help-requests/{id}/agree",
                new
                {
                    version = 1,
                    day = "2026-11-24",
                    visitors = "监管科李工",
                }
            )
            .Done();
        var early = await officer.PostAsJsonAsync($"/api/help-requests/{id}/hold", new { version = 2, advice = "加盖雨棚" }).Refused();
        early.Problem.Text("code").ShouldBe("help-early");
        host.Clock.SetBeijing(2026, 11, 24, 15);
        await officer.PostAsJsonAsync($"/api/help-requests/{id}/hold", new { version = 2, advice = "加盖雨棚" }).Done();
        (await firm.GetAsync($"/api/help-requests/{id}").Done()).GetProperty("thing").Text("state").ShouldBe("held");
        host.Clock.SetBeijing(2026, 11, 18, 10);
    }

    [Fact]
    public async Task A_question_can_be_taken_back_or_declined_with_a_reason()
    {
        var (firm, officer, _) = await Set("咨询二厂");
        using var _1 = firm;
        using var _2 = officer;
        var (mine, strange) = ((await Ask(firm).Done()).Id(), (await Ask(firm).Done()).Id());
        await firm.PostAsJsonAsync($"/api/help-requests/{mine}/withdraw", new { version = 1, reason = "已经清楚" }).Done();
        await officer.PostAsJsonAsync($"/api/help-requests/{strange}/decline", new { version = 1, reason = "属于税务事项" }).Done();
        (await firm.GetAsync("/api/help-requests?state=declined").Done()).GetProperty("items")[0].Id().ShouldBe(strange);
    }

    [Fact]
    public async Task What_an_enterprise_finds_by_itself_it_mends_by_itself()
    {
        var (firm, officer, _) = await Set("自查一厂");
        using var _1 = firm;
        using var _2 = officer;
        var forms = (await firm.GetAsync("/api/self-audits/forms").Done()).EnumerateArray().ToList();
        forms.Select(form => form.Id()).ShouldBe(["CK-OWN", "CK-CEM"]);
        var items = forms[0].GetProperty("items").EnumerateArray().Select(item => item.Id()).ToList();
        object Filled(string? mendBy) =>
            new
            {
                formId = "CK-OWN",
                answers = items.Select(
                    (item, at) =>
                        new
                        {
                            itemId = item,
                            answer = at < 2 ? "no" : "yes",
                            note = at < 2 ? "标签缺失" : "",
                        }
                ),
                mendBy,
            };
        (await firm.PostAsJsonAsync("/api/self-audits/own", Filled(null)).Refused()).Problem.Text("code").ShouldBe("audit-mend-by");
        var made = await firm.PostAsJsonAsync("/api/self-audits/own", Filled("2026-12-01")).Done();
        (made.Text("state"), made.GetProperty("problems").GetInt32()).ShouldBe(("open", 2));
        foreach (var (item, at) in items.Take(2).Select((item, at) => (item, at)))
            await firm.PostAsJsonAsync(
                    $"/api/self-audits/{made.Id()}/mend",
                    new
                    {
                        version = at + 1,
                        itemId = item,
                        mended = "已补贴标签",
                        fileIds = Array.Empty<string>(),
                    }
                )
                .Done();
        (await officer.GetAsync($"/api/self-audits/{made.Id()}").Done()).GetProperty("thing").Text("state").ShouldBe("mended");
    }

    private async Task<(HttpClient Firm, HttpClient Officer, string Id)> Set(string name)
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise(name);
        return (await host.As(Role.Enterprise, "611002", id), await host.As(Role.SupervisionOfficer, "611002"), id);
    }

    private static Task<HttpResponseMessage> Ask(HttpClient firm, string? wantedOn = null) =>
        firm.PostAsJsonAsync(
            "/api/help-requests/own",
            new
            {
                topic = "台账保存",
                question = "运行台账要保存几年？",
                wantedOn,
            }
        );
}

[Trait("run", "quick")]
public sealed class HelpOnSqlite(SqliteHost host) : HelpTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class HelpOnPostgres(PostgresHost host) : HelpTests(host), IClassFixture<PostgresHost>;
