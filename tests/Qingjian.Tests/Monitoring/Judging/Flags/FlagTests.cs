using System.Text;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Ambient;
using Qingjian.Ambient.Sites;
using Qingjian.Hj212;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Flags;
using Qingjian.Monitoring.Supervision.Rejudging;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Host.Faults;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Tests.Monitoring.Judging.Flags;

/// <summary>Flags from the wire to the verdict. The kiln's limit for SO2 is 200, and it sends 600.</summary>
[Drives(typeof(ExplainFlag), typeof(SetFlagAside), typeof(AddDeviceFlag), typeof(RereadFlags))]
public abstract class FlagTests(HostFixture host)
{
    private const string Sulphur = "a21026",
        Dust = "a34013";
    private static readonly DateOnly Day = new(2026, 11, 18);
    private int sent;

    private IReadingStore Store => host.Services.GetRequiredService<IReadingStore>();

    [Fact]
    public async Task A_flag_means_what_its_edition_says_and_never_its_first_letter()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var officer = await scene.Officer();
        await Send(scene, Hour(0, "Td"), Hour(1, "B", 5), Hour(2, "S", 5), Hour(3, "S"), Hour(4, "Td", 5), Hour(5, "Nx"), Hour(6, "01"));
        (await scene.Orders(officer)).Each("items", "id").ShouldBeEmpty();
        await Send(scene, Hour(7, "B"), Hour(8, "T"));

        (await Reasons(scene)).ShouldBe("flag-Td flag-B flag-S suspect suspect suspect suspect exceeded exceeded");
        (await Cells(officer, scene, "flagText")).ShouldBe("Td B S S Td Nx 01 B T");
        (await Cells(officer, scene, "flag")).ShouldBe("D B S ? ? ? ? N T");
        var export = await officer.GetStringAsync($"/api/readings/export?format=csv&kind=hour&outlet={scene.OutletId}");
        foreach (var word in new[] { "关键工况参数故障（Td）", "闷炉（B）", "通讯异常", "未知标记（Nx）" })
            export.ShouldContain(word);

        foreach (var (hour, state) in new[] { (0, "invalid"), (5, "invalid"), (7, "received") })
        {
            var counted = await officer.Read($"/api/transmission/hour?outletId={scene.OutletId}&at=2026-11-18T0{hour}:00:00%2B08:00");
            counted.GetProperty("cells").EnumerateArray().Single(cell => cell.Text("factor") == Sulphur).Text("state").ShouldBe(state);
        }

        Store.Archive(Seconds(0) + 60 * 86_400, default).ShouldBeGreaterThanOrEqualTo(9);
        await Send(scene, Hour(5, "Ny"));
        (await Cells(officer, scene, "flagText")).ShouldBe("Td B S S Td Ny 01 B T");
    }

    [Fact]
    public async Task An_order_leads_with_its_gravest_verdict_that_still_stands()
    {
        var scene = await SupervisionScene.Kiln(host);
        await Send(scene, Hour(1, "N", value: 900), Hour(2, "N", value: 700), Hour(3, "N", value: 500));
        await Leads("900", 900, 3.5m);
        await Send(scene, Hour(1, "Td", value: 900));
        await Leads("700", 700, 2.5m);
        await Send(scene, Hour(2, "N", value: 300));
        await Leads("500", 500, 1.5m);
        await Send(scene, Hour(3, "N", value: 199));
        await Leads("300", 300, 0.5m);
        await Send(scene, Hour(2, "Td", value: 300));
        await Leads("均已变更", null, null);

        async Task Leads(string words, decimal? value, decimal? multiple)
        {
            var order = await host.InScope(all =>
                all.GetRequiredService<MonitoringDb>().Orders.SingleAsync(each => each.OutletId == scene.OutletId && each.Trigger == "hour_exceeded")
            );
            order.Summary.ShouldContain(words);
            (order.Value, order.Multiple).ShouldBe((value, multiple));
        }
    }

    [Fact]
    public void Garbage_in_place_of_a_flag_is_shown_short_and_without_control_characters()
    {
        Qingjian.Judgement.Exceedance.FlagMeaning.Unknown("N\0").Sent.ShouldBe("N…");
        Qingjian.Judgement.Exceedance.FlagMeaning.Unknown(new('x', 900)).Sent.ShouldBe(new string('x', 20) + "…");
    }

    [Fact]
    public void The_library_and_the_law_name_the_flags_alike()
    {
        foreach (var (edition, version) in new[] { ("2017", ProtocolVersion.V2017), ("2025", ProtocolVersion.V2025) })
        foreach (var (flag, meaning) in Judgement.Law.Book.FlagsOn(edition, Day)!.Flags)
            DataFlags.NameOf(Encoding.ASCII.GetBytes(flag), version).ShouldBe(meaning.Name);
    }

    [Fact]
    public async Task An_hour_is_doubtful_where_minutes_with_an_unknown_flag_decide_whether_it_counts()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var engineer = await host.Engineer();
        await Send(scene, [.. Minutes(4, "Ux"), .. Minutes(5, "Ux", "D"), .. Minutes(6, "Ux", "D", "D"), .. Minutes(7, "Ux", "Ux"), .. Minutes(8, "Ux", "Ux")]);
        await Send(scene, Hour(4, "N"), Hour(5, "N"), Hour(6, "N"), Hour(7, "D"), Hour(8, "N"));
        (await Reasons(scene)).ShouldBe("exceeded suspect too-few-minutes flag-D suspect");
        var waiting = await host.InScope(all =>
            all.GetRequiredService<MonitoringDb>()
                .Verdicts.CountAsync(each => each.OutletId == scene.OutletId && each.AwaitsReview && each.SupersededAt == null)
        );
        waiting.ShouldBe(2);

        var id = (await engineer.Read($"/api/device-flags?q={scene.Mn}")).Each("items", "id").ShouldHaveSingleItem();
        await engineer.Take($"/api/device-flags/{id}", "explain", new { meaning = "normal", basis = "厂家说明书" }).Done();
        await scene.Run<RereadFlags>();
        (await Reasons(scene)).ShouldBe("exceeded exceeded too-few-minutes flag-D exceeded");

        // Ten minutes each; an hour needs 45.
        static IEnumerable<string> Minutes(int hour, params string[] flags) =>
            flags.Select((flag, at) => $"ST=31;CN=2051;@;Flag=9;CP=&&DataTime=20261118{hour:00}{at}000;a21026-Avg=600,a21026-Flag={flag}&&");
    }

    [Fact]
    public async Task An_engineer_registers_what_a_flag_of_one_logger_means_and_can_take_it_back()
    {
        var (scene, other) = (await SupervisionScene.Kiln(host), await SupervisionScene.Kiln(host));
        using var engineer = await host.Engineer();
        await Send(scene, Hour(7, "OK"), Hour(8, "B"));
        await Send(other, Hour(7, "OK"));
        var id = (await engineer.Read($"/api/device-flags?q={scene.Mn}")).Each("items", "id").ShouldHaveSingleItem();
        (await engineer.Box("todo")).ShouldContain(id);

        await Decide(id, "explain", new { meaning = "normal", basis = "厂家说明书" });
        (await Reasons(scene), await Reasons(other)).ShouldBe(("exceeded exceeded", "suspect"));
        (await Change(engineer, scene)).Text("summary").ShouldContain("1项改判超标");

        (await engineer.PostAsJsonAsync("/api/device-flags", new { scene.Mn, flag = "n" }).Code()).ShouldBe("flag-standard");
        (await engineer.PostAsJsonAsync("/api/device-flags", new { scene.Mn, flag = "OK" }).Code()).ShouldBe("flag-twice");
        var added = (await engineer.PostAsJsonAsync("/api/device-flags", new { scene.Mn, flag = "B" }).Done()).Id();
        await Decide(added, "explain", new { meaning = "linkFault", basis = "固件沿用2017版的B" });
        await Decide(id, "explain", new { meaning = "startUp", basis = "运维单位说是启动" });
        (await Reasons(scene)).ShouldBe("exempt flag-B");
        await Decide(id, "set-aside", new { reason = "看错了型号" });
        (await Reasons(scene)).ShouldBe("suspect flag-B");

        async Task Decide(string flag, string act, object body)
        {
            await engineer.Take($"/api/device-flags/{flag}", act, body).Done();
            await scene.Run<RereadFlags>();
        }
    }

    [Theory]
    [InlineData(false, "exempt exempt exempt exempt exempt exempt exempt exempt exceeded")]
    [InlineData(true, "exceeded exempt exempt exempt exempt exempt exempt exempt exempt")]
    public async Task A_reported_start_exempts_only_the_factors_and_hours_that_the_industry_allows(bool newestFirst, string sulphur)
    {
        var scene = await SupervisionScene.Kiln(host);
        int[][] batches = newestFirst
            ?
            [
                [5, 6, 7, 8],
                [1, 2, 3, 4],
                [0],
            ]
            :
            [
                [0, 1, 2, 3],
                [4, 5, 6, 7],
                [8],
            ];
        foreach (var hours in batches)
            await Send(scene, [.. hours.Select(hour => Hour(hour, "St"))]);

        (await Reasons(scene)).ShouldBe(sulphur);
        (await Reasons(scene, Dust)).Split(' ').ShouldAllBe(reason => reason == "compliant");
    }

    [Fact]
    public async Task A_state_exempts_nothing_without_its_proof_after_the_time_limit_or_against_another_analyser()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var officer = await scene.Officer();
        await Send(scene, Hour(1, "Sr"), Hour(3, "St", dust: "N"));
        host.Clock.SetBeijing(2026, 11, 19, 13);
        await Send(scene, Hour(5, "Sd"));

        (await Reasons(scene)).ShouldBe("exceeded exceeded exceeded");
        var marks = await officer.Read($"/api/marks?outletId={scene.OutletId}");
        marks.Each("items", "state").ShouldBe(["waiting", "waiting"]);
        foreach (var id in marks.Each("items", "id"))
            await officer.PostAsJsonAsync($"/api/marks/{id}/accept", new { version = 1, reason = "核对中控记录属实" }).Done();
        await scene.Judge();
        (await Reasons(scene)).ShouldBe("exempt exceeded exempt");
    }

    [Fact]
    public async Task A_state_in_p99101_is_marked_before_its_hour_is_judged_and_stays_refused()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var officer = await scene.Officer();
        await Send(scene, State("0700", "St"), State("0710", "St"), State("0718", "N"), Hour(7, "N"));
        (await Reasons(scene)).ShouldBe("exempt");
        (await scene.Orders(officer)).Each("items", "id").ShouldBeEmpty();

        var id = (await officer.Read($"/api/marks?outletId={scene.OutletId}")).Each("items", "id").ShouldHaveSingleItem();
        await officer.PostAsJsonAsync($"/api/marks/{id}/refuse", new { version = 1, reason = "中控记录显示正常生产" }).Done();
        await Send(scene, State("0900", "F"));
        await scene.Run<FollowStates>();
        (await Reasons(scene)).ShouldBe("exceeded");
        (await officer.Read($"/api/marks?outletId={scene.OutletId}")).Each("items", "state").ShouldBe(["refused", "standing"], ignoreOrder: true);

        static string State(string clock, string state) => $"ST=45;CN=2011;@;Flag=9;CP=&&DataTime=20261118{clock}00;p99101-Rtd={state},p99101-Flag=N&&";
    }

    [Fact]
    public async Task A_local_system_code_and_a_local_factor_are_answered_and_kept()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var officer = await scene.Officer();
        await Send(scene, "ST=101;CN=2061;@;Flag=5;CP=&&DataTime=20261118080000;ez52a01-Avg=1.5,ez52a01-Flag=N&&");

        (await Cells(officer, scene, "value", "ez52a01")).ShouldBe("1.5");
        (await officer.Read($"/api/readings?kind=hour&outlet={scene.OutletId}")).Each("columns", "name").ShouldBe(["未知因子 ez52a01"]);
    }

    [Fact]
    public async Task Cut_flags_are_read_again_from_the_raw_packets_and_an_officer_sees_what_rested_on_them()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        const string split = "ST=31;CN=2061;@;Flag=11;PNUM=2;";
        await Send(
            scene,
            Hour(1, "Td"),
            Hour(2, "B"),
            Hour(3, "B", 5),
            Hour(4, "Td"),
            $"{split}PNO=1;CP=&&DataTime=20261118050000;a21026-Avg=600,a21026-ZsAvg=600,a21026-Flag=Td&&",
            $"{split}PNO=2;CP=&&DataTime=20261118050000;a19001-Avg=10,a19001-Flag=N&&",
            Hour(6, "Sr")
        );
        await AsReleased(scene, goneHour: 4);
        (await Reasons(scene, replays: false)).ShouldBe("exceeded flag-B flag-B exceeded exceeded flag-S");
        (await Cells(officer, scene, "flagText")).ShouldBe("T… B B T… T… S…");
        using var enterprise = await scene.Enterprise();
        await scene.Answer(enterprise).Done();
        await scene.Check(officer, "uphold").Done();

        await FromTheStart(scene);
        (await Cells(officer, scene, "flagText")).ShouldBe("Td B B T… Td Sr");
        (await Reasons(scene)).ShouldBe("flag-Td exceeded flag-B suspect flag-Td exceeded");
        var change = await Change(officer, scene);
        foreach (var part in new[] { "3项不再超标", "2项改判超标", "2个值无法读取原始报文" })
            change.Text("summary").ShouldContain(part);
        change.Each("lines", "before").ShouldContain(words => words.EndsWith("600 mg/m3", StringComparison.Ordinal));
        var found = await officer.Read($"/api/search/matters?q={change.Each("orders", "number").ShouldHaveSingleItem()}");
        found.Each("hits", "kind").Concat(found.Each("related", "kind")).ShouldContain(kind => kind.Contains("线索"));
        (await officer.Box("todo")).ShouldContain(change.Id());
        await officer.Take($"/api/verdict-changes/{change.Id()}", "review", new { reason = "已告知承办人" }).Done();
        (await officer.Box("todo")).ShouldNotContain(change.Id());
        await officer.Take($"/api/verdict-changes/{change.Id()}", "reopen", new { reason = "点错了" }).Done();

        // As after a crash before the day was noted as done.
        await FromTheStart(scene);
        (await Change(officer, scene)).Id().ShouldBe(change.Id());
        (await officer.Read("/api/verdict-changes/progress")).Deserialize<RereadProgress.Shown>(JsonSerializerOptions.Web).ShouldBe(new(1, 1, 2));
    }

    [Fact]
    public async Task A_value_of_an_ambient_site_that_counted_under_a_cut_flag_ceases_to_count()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var engineer = await host.Engineer();
        var (site, mn) = (await Ambient.Sites.SiteDesk.Register(engineer, "CUT1", "air"), GatewayHosts.NextMn());
        await engineer
            .PutAsJsonAsync(
                $"/api/sites/{site}/logger",
                new
                {
                    version = 1,
                    mn,
                    password = "123456",
                    labelsEnd = false,
                    units = new { },
                }
            )
            .Done();
        using var logger = host.Logger();
        const string values = "a21026-Avg=0.012,a21026-Flag=Td;a21005-Avg=1,a21005-Flag=T";
        logger.Deliver([GatewayBench.Frame($"QN=20261118100000001;ST=22;CN=2061;PW=123456;MN={mn};Flag=9;CP=&&DataTime=20261118080000;{values}&&")]);
        host.Settle();
        await AsReleased(scene, goneHour: 0, mn);
        (await Counting()).ShouldBe(["a21005", Sulphur], ignoreOrder: true);

        await FromTheStart(scene);
        await scene.Run<HearSites>();
        (await Counting()).ShouldBe(["a21005"]);
        Store.Read(mn, PeriodKind.Hour, Seconds(8), Seconds(9)).Single().UnpackCells().ShouldContain(cell => cell.FlagText == "Td");

        Task<List<string>> Counting() =>
            host.InScope(async all => (await all.GetRequiredService<AmbientDb>().Values.SingleAsync(row => row.SiteId == site)).Measured.Keys.ToList());
    }

    private async Task FromTheStart(SupervisionScene scene)
    {
        await host.InScope(async all =>
        {
            foreach (var key in new[] { RereadProgress.FirstKey, RereadProgress.LastKey, RereadProgress.NextKey })
                await all.GetRequiredService<MonitoringDb>().SavePosition(key, Day.DayNumber, default);
            return true;
        });
        await host.Migrate(DataMigration.DataFlags);
        await scene.Judge();
    }

    // Leaves what the released program left: verdicts by the first letter, and cut flags in packed blocks.
    private async Task AsReleased(SupervisionScene scene, int goneHour, string? mn = null)
    {
        var hours = Store.Read(mn ?? scene.Mn, PeriodKind.Hour, Seconds(0), Seconds(24));
        Replace(1, cell => cell with { Flag = 'M', Origin = cell.Origin with { Raw = new RawId(1_000_000, 1) } });
        Replace(2, cell => cell with { Marks = FactorMarks.None });
        await scene.Run<HearSites>();
        await scene.Judge();
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<MonitoringDb>();
            await using var turn = await all.GetRequiredService<JudgingLock>().Take(db, default);
            Replace(3, cell => cell with { Flag = 'M', Origin = cell.Origin with { Raw = new RawId(1_000_000, 3) } });
            Replace(4, cell => cell);
            await db.SavePosition(JudgementState.Cursor, Store.ReadChanges(0, 100_000)[^1].Position, default);
            return Store.Archive(Seconds(0) + 60 * 86_400, default);
        });

        // The store takes a cell in place of another only if it differs and comes from another, later packet.
        void Replace(int later, Func<Cell, Cell> change) =>
            Store.WriteAgain(
                [
                    .. from hour in hours
                    let last = hour.Parts[^1].Origin
                    let origin = last with
                    {
                        QnTime = last.QnTime + later,
                        Raw = hour.Time == Seconds(goneHour) ? new RawId(1_000_000, 0) : last.Raw,
                    }
                    let cells = hour.UnpackCells()
                        .Select(cell =>
                            cell with
                            {
                                Flag = cell.FlagText?[0] ?? cell.Flag,
                                FlagText = null,
                                Marks = cell.FlagText is null ? FactorMarks.None : FactorMarks.CutFlag,
                                Origin = origin,
                            }
                        )
                    select new IncomingReading(hour.Mn, hour.Kind, hour.Time, MergeReading.Pack(cells.Select(change)).Single()),
                ],
                host.Clock.GetUtcNow().ToUnixTimeMilliseconds()
            );
    }

    private static long Seconds(int hour) => PackPacket.SecondsOf(Day.ToDateTime(TimeOnly.MinValue).AddHours(hour));

    // A header with Flag=9 is of 2025, one with Flag=5 of 2017.
    private static string Hour(int hour, string flag, int header = 9, string? dust = null, int value = 600) =>
        $"ST=31;CN=2061;@;Flag={header};CP=&&DataTime=20261118{hour:00}0000;a21026-Avg={value},a21026-ZsAvg={value},a21026-Flag={flag};"
        + $"a34013-Avg=5,a34013-ZsAvg=5,a34013-Flag={dust ?? flag};a19001-Avg=10,a19001-Flag=N&&";

    // @ stands for password and MN.
    private async Task Send(SupervisionScene scene, params string[] segments)
    {
        using var logger = new TestLogger(host.Services.GetRequiredService<GatewayService>().Port);
        logger.Deliver(
            segments.Select(text =>
                GatewayBench.Frame($"QN=20261118100000{++sent:000};{text.Replace("@", $"PW=123456;MN={scene.Mn}", StringComparison.Ordinal)}")
            )
        );
        await host.Stored(scene.Mn);
        await scene.Judge();
    }

    private Task<string> Reasons(SupervisionScene scene, string factor = Sulphur, bool replays = true) =>
        host.InScope(async all =>
        {
            var day = (await all.GetRequiredService<Replay>().RejudgeDay(scene.OutletId, Day, null, default))!;
            var rows = day
                .Now.Where(now => now.Row.Period == Qingjian.Judgement.Limits.LimitPeriod.Hour)
                .Select(now => (Now: now.Row, Stored: day.Stored[(now.Row.Period, now.Row.Start)]))
                .ToList();
            rows.TrueForAll(row => row.Now.Digest == row.Stored.Digest).ShouldBe(replays);
            return string.Join(' ', rows.Select(row => row.Stored.Factors.Single(each => each.Factor == factor).Reason.Code));
        });

    private static async Task<string> Cells(HttpClient who, SupervisionScene scene, string field, string code = Sulphur)
    {
        var rows = (await who.Read($"/api/readings?kind=hour&outlet={scene.OutletId}&codes={code}")).GetProperty("items").EnumerateArray();
        return string.Join(' ', rows.Reverse().Select(row => row.GetProperty("cells")[0].GetProperty(field)));
    }

    private static async Task<JsonElement> Change(HttpClient who, SupervisionScene scene) =>
        (await who.Read("/api/verdict-changes")).GetProperty("items").EnumerateArray().Single(row => row.Text("outletId") == scene.OutletId);
}

[Trait("run", "full")]
public sealed class FlagsOnSqlite(SqliteHost host) : FlagTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class FlagsOnPostgres(PostgresHost host) : FlagTests(host), IClassFixture<PostgresHost>;
