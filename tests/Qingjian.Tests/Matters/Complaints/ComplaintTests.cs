using System.Net;
using System.Text.Json;
using Microsoft.Extensions.Options;
using Qingjian.Matters.Complaints;
using Qingjian.Matters.Complaints.Rewards;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Complaints;

/// <summary>信访举报 from a stranger's telephone to the reply, his opinion of it and the reward.</summary>
[Drives(
    typeof(SendComplaint),
    typeof(FollowComplaint),
    typeof(RegisterComplaint),
    typeof(AcceptComplaint),
    typeof(DeclineComplaint),
    typeof(ForwardComplaint),
    typeof(ReplyToComplaint),
    typeof(ExtendComplaint),
    typeof(AddToComplaint),
    typeof(RateReply),
    typeof(CallBack),
    typeof(RecordAppeal),
    typeof(ConcludeAppeal),
    typeof(ReturnComplaint),
    typeof(LookAtInformant),
    typeof(ProposeReward),
    typeof(ApproveReward),
    typeof(PayReward),
    typeof(LapseRewards)
)]
public abstract class ComplaintTests(HostFixture host)
{
    private const string Matter = "<script>alert(1)</script>夜里有刺鼻的氨味";

    [Fact]
    public async Task A_complaint_is_looked_into_answered_rated_and_rewarded()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var stranger = host.Stranger();
        using var lead = await scene.Lead();
        using var leader = await host.As(Role.BureauLeader, "611000");
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var grid = await host.As(Role.GridWorker, "611002");

        var ground = await stranger.GetAsync("/api/public/complaints/ground").Done();
        ground.GetProperty("counties").EnumerateArray().Select(each => each.Text("code")).ShouldContain("611002");
        var goes = await stranger.GetAsync("/api/public/complaints/destination?longitude=109.94&latitude=33.87").Done();
        (goes.Text("division"), goes.GetProperty("closeDays").GetInt32()).ShouldBe(("611002", 60));
        (await stranger.GetAsync("/api/public/complaints/destination?division=110101").Refused()).Problem.Text("code").ShouldBe("complaint-elsewhere");
        (await Send(stranger, website: "http://spam").Refused()).Problem.Text("code").ShouldBe("complaint-program");
        (await Send(stranger, phone: "abc").Refused()).Status.ShouldBe(422);
        var first = (await Send(stranger, phone: "13812345678").Done()).Text("code");
        var second = (await Send(stranger).Done()).Text("code");

        // A picture belongs to it; anything else is refused.
        (await Attach(stranger, first, "image/png", MattersScene.Png).Done()).GetInt32().ShouldBe(1);
        (await Attach(stranger, first, "text/plain", "x"u8.ToArray()).Refused()).Problem.Text("code").ShouldBe("complaint-file-kind");

        var rows = (await lead.GetAsync("/api/complaints?size=50&q=水泥厂").Done()).GetProperty("items").EnumerateArray().ToList();
        var (named, unnamed) = (rows.Single(row => row.GetProperty("named").GetBoolean()), rows.Single(row => !row.GetProperty("named").GetBoolean()));
        rows.ToString()!.ShouldNotContain("13812345678");
        (await grid.GetAsync("/api/complaints")).StatusCode.ShouldBe(HttpStatusCode.Forbidden);

        // It becomes a clue; the other joins it.
        var at = $"/api/complaints/{named.Id()}";
        (await lead.PostAsJsonAsync($"{at}/reward", new { grade = "third" }).Refused()).Problem.Text("code").ShouldBe("reward-unproved");
        await lead.PostAsJsonAsync(
                $"{at}/accept",
                new
                {
                    version = 2,
                    matter = "夜间有氨味",
                    enterpriseId = scene.EnterpriseId,
                }
            )
            .Done();
        var beside = await lead.GetAsync($"/api/complaints/{unnamed.Id()}/beside").Done();
        beside.GetProperty("like")[0].Text("number").ShouldBe(named.Text("number"));
        await lead.PostAsJsonAsync(
                $"/api/complaints/{unnamed.Id()}/accept",
                new
                {
                    version = 1,
                    matter = "南墙外有暗管",
                    joinNumber = named.Text("number").Replace('〔', '[').Replace('〕', ']').TrimEnd('号'),
                }
            )
            .Done();
        var clue = (await lead.GetAsync(at).Done()).GetProperty("thing").Text("clueId");
        (await lead.GetAsync($"/api/complaints/{unnamed.Id()}").Done()).GetProperty("thing").Text("clueId").ShouldBe(clue);
        (await lead.PostAsJsonAsync($"{at}/reply", new { version = 3, reply = "已查" }).Refused()).Problem.Text("code").ShouldBe("complaint-open");
        await leader.PostAsJsonAsync($"{at}/extend", new { version = 3, reason = "需要夜间监测" }).Done();
        (await leader.PostAsJsonAsync($"{at}/extend", new { version = 4, reason = "再延" }).Refused()).Problem.Text("code").ShouldBe("complaint-extended");

        // Who complained is read for a purpose, and never by whoever investigates.
        (await lead.PostAsJsonAsync($"{at}/informant", new { version = 4, reason = "" }).Refused()).Status.ShouldBe(422);
        (await lead.PostAsJsonAsync($"{at}/informant", new { version = 4, reason = "核实时间" }).Done()).Text("phone").ShouldBe("13812345678");
        (await lead.GetStringAsync(at)).ShouldContain("核实时间");
        (await wang.PostAsJsonAsync($"{at}/informant", new { version = 5, reason = "想知道" })).StatusCode.ShouldBe(HttpStatusCode.Forbidden);

        var task = await scene.TaskFor(lead, clue);
        (await lead.GetAsync($"/api/tasks/{task}").Done()).Text("facts").ShouldBe("夜间有氨味\n另有反映：南墙外有暗管");
        await scene.Accepted(lead, wang, task);
        var record = await scene.Arrived(wang, task);
        await scene.Filled(wang, record);
        (await scene.Seal(wang, record)).EnsureSuccessStatusCode();
        (await stranger.GetAsync($"/api/public/complaints/{first}").Done()).GetProperty("seen").GetBoolean().ShouldBeTrue();
        (await lead.GetAsync($"{at}/beside").Done()).GetProperty("clue").Text("findings").ShouldNotBeNullOrEmpty();
        await lead.PostAsJsonAsync(
                $"{at}/reply",
                new { version = (await lead.GetAsync(at).Done()).GetProperty("version").GetInt64(), reply = "脱硫设施停运，已责令恢复。" }
            )
            .Done();

        var followed = await stranger.GetAsync($"/api/public/complaints/{first.ToLowerInvariant()}").Done();
        followed.Text("reply").ShouldBe("脱硫设施停运，已责令恢复。");
        await stranger.PostAsJsonAsync($"/api/public/complaints/{first}/rate", new { satisfaction = "content" }).Done();
        (await stranger.PostAsJsonAsync($"/api/public/complaints/{first}/rate", new { satisfaction = "partly" }).Refused())
            .Problem.Text("code")
            .ShouldBe("complaint-rated");

        // Whoever is not content is called back.
        var discontent = $"/api/complaints/{unnamed.Id()}";
        await lead.PostAsJsonAsync(
                $"{discontent}/reply",
                new { version = (await lead.GetAsync(discontent).Done()).GetProperty("version").GetInt64(), reply = "同上" }
            )
            .Done();
        await stranger.PostAsJsonAsync($"/api/public/complaints/{second}/rate", new { satisfaction = "discontent", remark = "还有味" }).Done();
        (await lead.GetStringAsync("/api/inbox?box=todo")).ShouldContain("回访");
        await lead.PostAsJsonAsync(
                $"{discontent}/call-back",
                new { version = (await lead.GetAsync(discontent).Done()).GetProperty("version").GetInt64(), result = "夜间再测一次" }
            )
            .Done();

        // Whoever proposes a reward does not approve it; whoever brings the code is paid.
        (await lead.PostAsJsonAsync($"/api/complaints/{unnamed.Id()}/reward", new { grade = "third" }).Refused())
            .Problem.Text("code")
            .ShouldBe("reward-unnamed");
        var reward = await lead.PostAsJsonAsync($"{at}/reward", new { grade = "third" }).Done();
        reward.GetProperty("amount").GetDecimal().ShouldBe(200);
        await leader.PostAsJsonAsync($"/api/rewards/{reward.Id()}/refuse", new { version = 1, reason = "等级不对" }).Done();
        reward = await lead.PostAsJsonAsync($"{at}/reward", new { grade = "third" }).Done();
        (await lead.PostAsJsonAsync($"{at}/reward", new { grade = "first" }).Refused()).Problem.Text("code").ShouldBe("reward-once");
        await leader.PostAsJsonAsync($"/api/rewards/{reward.Id()}/approve", new { version = 1 }).Done();
        (await lead.GetStringAsync($"/api/rewards/{reward.Id()}")).ShouldNotContain("payCode");
        var code = (await stranger.GetAsync($"/api/public/complaints/{first}").Done()).GetProperty("reward").Text("payCode");
        (await lead.PostAsJsonAsync($"/api/rewards/{reward.Id()}/pay", new { version = 2, code = "0" }).Refused()).Problem.Text("code").ShouldBe("reward-code");
        await lead.PostAsJsonAsync($"/api/rewards/{reward.Id()}/pay", new { version = 2, code }).Done();
        (await lead.GetAsync("/api/complaints/rates").Done()).GetProperty("content").GetInt32().ShouldBe(1);
        (await stranger.GetStringAsync($"/api/public/complaints/{second}")).ShouldNotContain("13812345678");

        await Appealed_by_arts_35_and_36(discontent, second, at);
    }

    // Both were answered on 2026-11-18.
    private async Task Appealed_by_arts_35_and_36(string complaint, string code, string other)
    {
        host.Clock.SetBeijing(2026, 12, 21, 10);
        using var lead = await host.As(Role.EnforcementLead, "611000");
        using var stranger = host.Stranger();
        (await Followed()).Text("reviewBy").ShouldBe("2026-12-18");
        (await Ask(other, "2026-12-21").Refused()).Problem.ToString().ShouldContain("complaint-appeal-late");
        (await Conclude("2026-12-21").Code()).ShouldBe("complaint-appeal-none");
        await Ask(complaint, "2026-11-20").Done();
        (await Ask(complaint, "2026-11-20").Code()).ShouldBe("complaint-appeal-open");
        (await lead.GetStringAsync("/api/inbox?box=todo")).ShouldContain("登记复查意见");
        // The thirtieth day is a Sunday.
        (await Followed()).GetProperty("appeals")[0].GetProperty("answerBy").GetDateTimeOffset().ShouldBe(BeijingTime.EndOf(new(2026, 12, 21)));
        (await Conclude("2026-11-19").Code()).ShouldBe("complaint-appeal-day");
        await Conclude("2026-11-25").Done();
        (await Followed()).Text("reviewBy").ShouldBe("2026-12-25");
        await Ask(complaint, "2026-12-21").Done();
        await Conclude("2026-12-21").Done();
        (await Followed()).Each("appeals", "stage").ShouldBe(["review", "recheck"]);
        (await Followed()).GetProperty("reviewBy").ValueKind.ShouldBe(JsonValueKind.Null);
        (await Ask(complaint, "2026-12-21").Code()).ShouldBe("complaint-appeal-final");

        Task<JsonElement> Followed() => stranger.GetAsync($"/api/public/complaints/{code}").Done();

        Task<HttpResponseMessage> Ask(string at, string on) =>
            lead.Take(
                at,
                "appeal",
                new
                {
                    on,
                    body = "省生态环境厅",
                    reason = "夜里还是有味",
                }
            );

        Task<HttpResponseMessage> Conclude(string toldOn) =>
            lead.Take(
                complaint,
                "conclude-appeal",
                new
                {
                    result = "upheld",
                    opinion = "夜间监测达标",
                    toldOn,
                }
            );
    }

    [Fact]
    public async Task An_order_of_another_platform_is_entered_once_and_can_be_declined_or_handed_on()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        await MattersScene.Set(host);
        using var lead = await host.As(Role.EnforcementLead, "611000");
        using var stranger = host.Stranger();
        var one = await Register(lead, "GD-1").Done();
        (await Register(lead, "GD-1").Refused()).Problem.Text("code").ShouldBe("complaint-known");
        await lead.PostAsJsonAsync($"/api/complaints/{one.Id()}/decline", new { version = 1, reason = "已经进入诉讼" }).Done();
        (await stranger.GetAsync($"/api/public/complaints/{one.Text("code")}").Done()).Text("reply").ShouldBe("已经进入诉讼");
        var other = await Register(lead, "GD-2").Done();
        await lead.PostAsJsonAsync(
                $"/api/complaints/{other.Id()}/forward",
                new
                {
                    version = 1,
                    to = "城市管理局",
                    reply = "占道经营由城管办理",
                }
            )
            .Done();
        (await stranger.GetAsync($"/api/public/complaints/{other.Text("code")}").Done()).Text("forwardedTo").ShouldBe("城市管理局");

        // Three working days to send somebody (热线办法 arts 9, 10), five to hand it back (信访工作条例 art 23).
        var (taken, back, late) = (await Register(lead, "GD-3").Done(), await Register(lead, "GD-4").Done(), await Register(lead, "GD-5").Done());
        await lead.Take($"/api/complaints/{taken.Id()}", "accept", new { matter = "夜市噪声", place = "北新街" }).Done();
        var clue = (await lead.GetAsync($"/api/complaints/{taken.Id()}/beside").Done()).GetProperty("clue");
        clue.GetProperty("assignBy").GetDateTimeOffset().ShouldBe(BeijingTime.EndOf(new(2026, 11, 23)));
        (await lead.ListInboxSteps())
            .Single(line => line.Id() == clue.Id())
            .GetProperty("dueAt")
            .GetDateTimeOffset()
            .ShouldBe(BeijingTime.EndOf(new(2026, 11, 23)));
        var objection = new { to = "市12345热线", reason = "社会生活噪声由公安机关处理" };
        host.Clock.SetBeijing(2026, 11, 25, 23);
        using var inTime = await host.As(Role.EnforcementLead, "611000");
        (await inTime.Box("urged")).ShouldContain(clue.Id());
        await inTime.Take($"/api/complaints/{back.Id()}", "return", objection).Done();
        (await stranger.GetAsync($"/api/public/complaints/{back.Text("code")}").Done()).Text("forwardedTo").ShouldBe("市12345热线");
        host.Clock.SetBeijing(2026, 11, 26, 8);
        using var tooLate = await host.As(Role.EnforcementLead, "611000");
        (await tooLate.Take($"/api/complaints/{late.Id()}", "return", objection).Code()).ShouldBe("complaint-return-late");
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_further_complaint_reaches_those_who_go_and_joins_no_clue_that_ended_before_it()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        var (first, second, early) = (await Register(lead, "BR-1").Done(), await Register(lead, "BR-2").Done(), await Register(lead, "BR-3").Done());
        var joinNumber = first.Text("number");
        foreach (
            var typed in new[]
            {
                joinNumber.Replace('〔', '[').Replace('〕', ']'),
                joinNumber.Replace('〔', '【').Replace("〕", "】 ", StringComparison.Ordinal),
            }
        )
            (await lead.GetAsync($"/api/complaints?q={Uri.EscapeDataString(typed)}").Done()).Each("items", "id").ShouldBe([first.Id()]);
        await lead.Take($"/api/complaints/{first.Id()}", "accept", new { matter = "音响扰民", place = "北新街" }).Done();
        var clue = (await lead.GetAsync($"/api/complaints/{first.Id()}/beside").Done()).GetProperty("clue").Id();
        var task = $"/api/tasks/{await scene.TaskFor(lead, clue)}";

        await lead.Take($"/api/complaints/{second.Id()}", "accept", new { matter = "后巷风机整夜响", joinNumber }).Done();
        (await lead.GetAsync(task).Done()).Text("facts").ShouldEndWith("后巷风机整夜响");

        // Its task is dismissed, it gets another, and at last it is dismissed itself.
        await lead.Take(task, "dismiss", new { reason = "改日再查" }).Done();
        await lead.Take($"/api/tasks/{await scene.TaskFor(lead, clue)}", "dismiss", new { reason = "夜市已经撤除" }).Done();
        await lead.Take($"/api/clues/{clue}", "dismiss", new { reason = "夜市已经撤除", reply = "已经撤除" }).Done();
        host.Clock.Advance(TimeSpan.FromMinutes(5));
        var late = await Register(lead, "BR-4").Done();
        (await lead.Take($"/api/complaints/{late.Id()}", "accept", new { matter = "又摆出来了", joinNumber }).Code()).ShouldBe("complaint-join-ended");
        await lead.Take($"/api/complaints/{early.Id()}", "accept", new { matter = "音响扰民", joinNumber }).Done();
    }

    [Fact]
    public async Task A_complaint_that_is_sent_again_with_its_key_is_entered_once()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        await MattersScene.Set(host);
        using var stranger = host.Stranger();
        var key = new string('a', 32);
        var first = await Send(key, "半夜轰响");
        (await Send(key, "半夜轰响")).ShouldBe(first);
        new[]
        {
            first,
            await Send(key, "白天也响"),
            await Send(new string('b', 32), "半夜轰响"),
            await Send("a", "半夜轰响"),
            await Send("a", "半夜轰响"),
        }.ShouldBeUnique();

        async Task<string> Send(string key, string text) =>
            (
                await stranger
                    .PostAsJsonAsync(
                        "/api/public/complaints",
                        new
                        {
                            kind = "noise",
                            place = "石料场",
                            division = "611024",
                            text,
                            key,
                        }
                    )
                    .Done()
            ).Text("code");
    }

    [Fact]
    public async Task Where_the_informant_stood_far_from_the_county_he_chose_is_not_kept()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        await MattersScene.Set(host);
        using var lead = await host.As(Role.EnforcementLead, "611000");
        using var stranger = host.Stranger();
        foreach (var (place, longitude, latitude, kept) in new[] { ("老家村口", 108.94, 34.26, false), ("河堤下", 109.99, 34.02, true) })
        {
            await stranger
                .PostAsJsonAsync(
                    "/api/public/complaints",
                    new
                    {
                        kind = "sewage",
                        place,
                        text = "河水发黑",
                        division = "611002",
                        longitude,
                        latitude,
                    }
                )
                .Done();
            var row = (await lead.GetAsync($"/api/complaints?q={place}").Done()).GetProperty("items")[0];
            row.GetProperty("longitude").ValueKind.ShouldBe(kept ? JsonValueKind.Number : JsonValueKind.Null, place);
        }
    }

    [Theory]
    [InlineData("complaints", "工单编号,区县,地点,经过\nDH1,611002,河东,冒烟\n", "请填写收到时间")]
    [InlineData("complaints", "工单编号,区县,地点,经过,收到时间,办理期限\nDH1,611002,河东,冒烟,2026-11-10,2025-11-20\n", "比收到时间早半年以上")]
    [InlineData("problems", "问题,对象,区县,发现日期,责任单位,整改期限\n渣土未苫盖,南坡工地,611002,2026-11-10,城管局,2026-01-20\n", "早于发现日期")]
    public async Task A_row_whose_last_day_lies_before_its_first_is_handed_back(string kind, string list, string why)
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var lead = await host.As(Role.EnforcementLead, "611000");
        Lists.Faults(await Lists.AsPage(lead, kind, list)).ShouldHaveSingleItem().ShouldContain(why);
    }

    [Fact]
    public void A_reward_follows_its_table()
    {
        var law = new RewardLaw(Options.Create(new StorageOptions()));
        var table = law.On(new DateOnly(2026, 11, 18));
        using var file = JsonDocument.Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "law", table.Path)));
        foreach (var example in file.RootElement.GetProperty("examples").EnumerateArray())
        {
            var fine = example.GetProperty("fine");
            table
                .Body.CalculateAmount(
                    Enum.Parse<HelpGrade>(example.Text("grade"), ignoreCase: true),
                    fine.ValueKind == JsonValueKind.Null ? null : new Money(fine.GetDecimal())
                )
                .Amount.Yuan.ShouldBe(example.GetProperty("amount").GetDecimal());
        }
    }

    private static Task<HttpResponseMessage> Register(HttpClient who, string number) =>
        who.PostAsJsonAsync(
            "/api/complaints",
            new
            {
                channel = "cityLine",
                kind = "noise",
                division = "611002",
                place = "北新街夜市",
                text = "半夜还很吵",
                outerNumber = number,
            }
        );

    private static Task<HttpResponseMessage> Send(HttpClient who, string? phone = null, string? website = null) =>
        who.PostAsJsonAsync(
            "/api/public/complaints",
            new
            {
                kind = "smell",
                place = "水泥厂北门外",
                text = Matter,
                lasting = "often",
                longitude = 109.94,
                latitude = 33.87,
                phone,
                website,
            }
        );

    private static async Task<HttpResponseMessage> Attach(HttpClient who, string code, string type, byte[] bytes)
    {
        using var form = new MultipartFormDataContent();
        var content = new ByteArrayContent(bytes);
        content.Headers.ContentType = new(type);
        form.Add(content, "file", "烟囱.png");
        return await who.PostAsync($"/api/public/complaints/{code}/files", form);
    }
}

[Trait("run", "full")]
public sealed class ComplaintOnSqlite(SqliteHost host) : ComplaintTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ComplaintOnPostgres(PostgresHost host) : ComplaintTests(host), IClassFixture<PostgresHost>;
