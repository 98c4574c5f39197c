using System.Globalization;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Rectification;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Devices.Laboratory;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Undo;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry;
using Qingjian.Registry.Imports;
using Qingjian.Registry.Listings;
using Qingjian.Registry.Rivers;
using Qingjian.Staff;
using Qingjian.Tests.Cases.Collection;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Staff.Equipment;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Registry.Imports.ImportSamples;

namespace Qingjian.Tests.Registry.Imports;

public abstract class UndoImportTests(HostFixture host)
{
    // What tells that something happened, which no undo takes away.
    private static readonly string[] Logs =
    [
        "registry_import",
        "registry_import_heading",
        "registry_import_layout",
        "registry_import_file",
        "registry_session",
        "monitoring_imported_span",
        "monitoring_past_change",
        "monitoring_balance_day",
        "ambient_site_change",
        "ambient_site_day",
    ];

    [Fact]
    public async Task Every_kind_of_import_is_taken_back_and_leaves_the_tables_as_they_were()
    {
        var samples = await Of(host);
        var (kinds, ruled) = await host.InScope(all =>
            Task.FromResult(
                (all.GetRequiredService<ImportKinds>().Mine.Select(kind => kind.Key).ToList(), all.GetServices<UndoRule>().Select(rule => rule.Table).ToList())
            )
        );
        kinds.Except(samples.All.Keys).ShouldBeEmpty("Each kind needs a sample in ImportSamples.");
        ruled.Except(await Tables()).ShouldBeEmpty();
        var (before, faults) = (await Stored(), new List<string>());
        // The scene inserts some rows directly, without their actions.
        var seeded = await Faults();
        foreach (var kind in kinds)
        {
            var (who, table) = samples.All[kind];
            try
            {
                var import = await Import(who, kind, table);
                var foreseen = await who.Read($"{import}/undo");
                var undone = await Undo(who, import);
                await host.InScope(async services =>
                {
                    await services.GetRequiredService<Qingjian.Monitoring.Importing.JudgeImports>().Run(default);
                    return true;
                });
                undone.ToString().ShouldBe(foreseen.ToString());
                Kept(undone).ShouldBeEmpty();
                (Count(undone, "removedRows") + Count(undone, "restoredRows")).ShouldBePositive();
                Lists.Faults(await Lists.AsPage(who, kind, table, changes: true)).ShouldBeEmpty();
            }
            catch (ShouldAssertException fault)
            {
                faults.Add($"{kind}: {fault.Message}");
            }
            var after = await Stored();
            faults.AddRange(before.Except(after).Select(row => $"{kind} lost {row}").Concat(after.Except(before).Select(row => $"{kind} left {row}")));
            before = after;
        }
        string.Join('\n', faults).ShouldBeEmpty();
        (await Faults()).Except(seeded).ShouldBeEmpty();

        async Task<List<string>> Faults() =>
            [.. (await host.Services.GetRequiredService<CheckIntegrity>().Run(default)).Faults.Select(fault => $"{fault.What} {fault.Subject}")];
    }

    [Fact]
    public async Task A_complaint_a_finding_and_a_device_that_were_worked_on_stay_and_are_named()
    {
        var lead = (await Of(host)).Lead;
        using var colleague = await host.As(Role.EnforcementLead, name: "周副");
        await Stays("complaints", "工单编号,区县,地点,经过,收到时间\nG1,611002,东街,有噪声,2026-03-02\nG2,611002,西街,有黑烟,2026-03-02", "decline");
        await Stays("offsite-findings", $"企业,手段,发现时间,情况\n{Firm},走航,2026-04-01,甲\n{Firm},走航,2026-04-02,乙", "dismiss");
        await Stays("equipment", "装备编号,种类,型号,所属单位\nG-01,B15,共用型,市局\nG-02,B15,共用型,市局", null);

        async Task Stays(string kind, string table, string? act)
        {
            var import = await Import(lead, kind, table);
            var paths = Named(await lead.Read($"{import}/undo"), "removedRows").ConvertAll(row => row.Text("path"));
            // The work counts as later although the clock was set back.
            host.Clock.Advance(TimeSpan.FromMinutes(-1));
            await (
                act is null
                    ? colleague.Calibrate($"/api{paths[1]}", "证1", "2026-03-01", "2027-02-28")
                    : colleague.Take($"/api{paths[1]}", act, new { reason = "不属实" })
            ).Done();
            foreach (var report in new[] { await lead.Read($"{import}/undo"), await Undo(lead, import) })
            {
                var row = Named(report, "keptRows").ShouldHaveSingleItem(kind);
                (row.Text("place"), row.Text("by"), row.Text("path"), Count(report, "removedRows")).ShouldBe(("第3行", "周副", paths[1], 1), kind);
            }
            (await lead.GetAsync($"/api{paths[0]}").Code()).ShouldBe("not-found");
            (await lead.Box("todo")).ShouldNotContain(paths[0].Split('/')[^1]);
            await lead.Read($"/api{paths[1]}");
        }
    }

    [Fact]
    public async Task What_the_program_did_by_itself_keeps_no_row()
    {
        var (lead, engineer) = ((await Of(host)).Lead, (await Of(host)).Engineer);
        var problems = await Import(lead, "problems", $"问题,企业,责任单位,整改期限\n早已逾期,{Firm},{Firm},2026-06-30");
        var listings = await Import(engineer, "listings", "企业名称,名录类别,年度,依据文件\n样例二厂,大气环境,2026,通知");
        var (now, listing) = (host.Clock.GetUtcNow(), Named(await engineer.Read($"{listings}/undo"), "removedRows")[0].Text("path"));
        host.Clock.SetBeijing(2027, 4, 2);
        await host.InScope(async all =>
        {
            await ActivatorUtilities.CreateInstance<WatchListings>(all).Run(default);
            host.Clock.Advance(now.AddMinutes(1) - host.Clock.GetUtcNow());
            await ActivatorUtilities.CreateInstance<WatchProblems>(all).Run(default);
            return true;
        });
        (await engineer.GetStringAsync($"/api{listing}")).ShouldContain(WatchListings.ExpiredReason);

        Count(await Undo(engineer, listings), "removedRows").ShouldBe(1);
        Count(await Undo(lead, problems), "removedRows").ShouldBe(1);
    }

    [Fact]
    public async Task A_list_of_sources_is_taken_back_only_by_the_duty_that_imports_it()
    {
        var (lead, engineer) = ((await Of(host)).Lead, (await Of(host)).Engineer);
        await Import(engineer, "enterprises", "企业名称,区划代码,地址,行业代码,无代码\n名单撤销厂,611002,南路9号,3011,是");
        var yearly = await Import(engineer, "listings", "企业名称,名录类别,年度,依据文件\n名单撤销厂,水环境,2026,通知");
        Kept(await Undo(lead, yearly)).ShouldHaveSingleItem().ShouldContain("请由监管科室或监控中心撤销");
        Count(await Undo(engineer, yearly), "removedRows").ShouldBe(1);
        var positive = await Import(lead, "listings", "企业名称,名单,依据文件\n名单撤销厂,监督执法正面清单,通知");
        Kept(await Undo(engineer, positive)).ShouldHaveSingleItem().ShouldContain("请由执法机构负责人撤销");
        Count(await Undo(lead, positive), "removedRows").ShouldBe(1);
    }

    [Fact]
    public async Task Results_stay_that_a_later_list_changed_or_a_finding_rests_on_and_go_once_that_is_over()
    {
        var engineer = (await Of(host)).Engineer;
        const string head = "企业,排放口编号,采样时间,监测项目,监测结果";
        static string Row(int day, int value) => $"\n{Firm},DW001,2026-05-0{day} 10:00,化学需氧量,{value}";
        var first = await Import(engineer, "results", head + Row(1, 41) + Row(2, 42) + Row(3, 43));
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        using var colleague = await host.As(Role.MonitoringEngineer, name: "施工");
        var second = await Import(colleague, "results", head + Row(2, 52));
        await OnMonitoring(async db =>
        {
            var result = (await db.Set<ManualResult>().ToListAsync()).Single(each => each.Value == 43);
            db.Add(
                new CheckFinding
                {
                    Id = "compared",
                    Code = "P21",
                    Name = "与手工监测不符",
                    EnterpriseName = Firm,
                    Division = result.Division,
                    OutletId = result.OutletId,
                    OutletName = result.OutletName,
                    Factor = result.Factor,
                    FactorName = result.FactorName,
                    FromAt = result.SampledAt,
                    ToAt = result.SampledAt.AddHours(1),
                    Say = "",
                    RuleDigest = "",
                    LookedAt = db.Now,
                }
            );
        });

        var kept = Named(await Undo(engineer, first), "keptRows");
        kept.Select(row => (row.Text("place"), row.GetProperty("by").GetString())).ShouldBe([("第3行", "施工"), ("第4行", null)]);
        kept[0].Text("name").ShouldBe($"{Firm} DW001 2026-05-02 10:00 化学需氧量");
        kept[1].Text("why").ShouldContain("与手工监测不符");
        (await engineer.PostAsJsonAsync($"{first}/undo", new { reason = "再来" }).Code()).ShouldBe("import-untraced");

        Count(await Undo(engineer, second), "restoredRows").ShouldBe(1);
        await OnMonitoring(async db => (await db.Set<CheckFinding>().SingleAsync(each => each.Id == "compared")).SetAsideAt = db.Now);
        Count(await Undo(engineer, first), "removedRows").ShouldBe(2);
        await OnMonitoring(async db => (await db.Set<ManualResult>().ToListAsync()).ShouldAllBe(each => each.Value < 40));

        Task<bool> OnMonitoring(Func<MonitoringDb, Task> change) =>
            host.InScope(async all =>
            {
                var db = all.GetRequiredService<MonitoringDb>();
                await change(db);
                await db.Commit(new AuditRecord("test.seed", "test", "monitoring", "测试数据"), default);
                return true;
            });
    }

    [Fact]
    public async Task A_corrected_question_stays_and_its_words_are_not_told()
    {
        var lead = (await Of(host)).Lead;
        var import = await Import(lead, "exam-questions", "题型,题干,答案\n判断题,留下的题,对\n判断题,撤掉的题,错");
        var id = await host.InScope(all => all.GetRequiredService<StaffDb>().ExamQuestions.Where(q => q.Stem == "留下的题").Select(q => q.Id).SingleAsync());
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        var correction = new
        {
            version = 1,
            stem = "改过的题",
            options = Array.Empty<string>(),
            solution = "错",
        };
        await lead.PutAsJsonAsync($"/api/exam-questions/{id}", correction).Done();

        var undone = await Undo(lead, import);
        var row = Named(undone, "keptRows").ShouldHaveSingleItem();
        (row.Text("place"), row.Text("by"), row.Text("name"), Count(undone, "removedRows")).ShouldBe(("第2行", "支队长", "", 1));
        (await host.InScope(all => all.GetRequiredService<StaffDb>().ExamQuestions.Select(q => q.Stem).ToListAsync())).ShouldBe(["改过的题"]);
    }

    [Fact]
    public async Task A_payment_is_owed_again_with_a_line_in_the_case_unless_the_case_has_gone_on()
    {
        var lead = (await Of(host)).Lead;
        var now = host.Clock.GetUtcNow();
        // The other stories know their firm and officers by name, so those of this one get others.
        var story = await MoneyStory.Served(host, 100_000);
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            (await db.Enterprises.SingleAsync(each => each.Id == story.EnterpriseId)).Name = "另一家";
            await db.People.Where(each => each.Id == story.OfficerId || each.Id == story.SecondId).ForEachAsync(each => each.Name += "乙");
            await db.Commit(new AuditRecord("test.seed", "test", "registry", "测试数据"), default);
            return true;
        });
        host.Clock.Advance(now - host.Clock.GetUtcNow() + TimeSpan.FromMinutes(1));
        var (day, number) = ($"{story.Today():yyyy-MM-dd}", await story.Number());
        string Paid(int yuan) => $"缴款日期,缴款金额,票据号,决定书文号\n{day},{yuan},B01,{number}";

        var settled = await Import(lead, "payments", Paid(100_000));
        await story.Stands(day, 100_000, paid: 100_000);
        Count(await Undo(lead, settled), "restoredRows").ShouldBe(1);
        await story.Stands(day, 100_000);
        (await story.Clock("pay_fine"))["doneOn"].ShouldBeNull();
        (await lead.GetStringAsync($"/api/cases/{story.Case}")).ShouldContain($"撤销导入，取消导入时登记的内容（{day} 100000 B01）");

        var part = await Import(lead, "payments", Paid(30_000));
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        await story.Refresh();
        await story.Pay(20_000);
        var row = Named(await Undo(lead, part), "keptRows").ShouldHaveSingleItem();
        (row.Text("place"), row.Text("by"), row.Text("path")).ShouldBe(("第2行", "秦雪峰", $"/cases/{story.Case}"));
        await story.Stands(day, 100_000, paid: 50_000);
    }

    [Fact]
    public async Task A_colleague_finds_an_old_import_and_takes_it_back_in_steps_and_two_clicks_undo_once()
    {
        await Of(host);
        using var gone = await host.As(Role.MonitoringEngineer, "611021", name: "调走的");
        using var colleague = await host.As(Role.MonitoringEngineer, name: "接手的");
        using var neighbour = await host.Engineer("611022");
        using var officer = await host.As(Role.EnforcementOfficer);
        var plates = string.Concat(Enumerable.Range(50_000, 201).Select(number => $"\n陕H{number},611021"));
        host.Clock.Advance(TimeSpan.FromSeconds(1));
        var old = await Import(gone, "vehicles", $"号牌号码,区划代码{plates}");
        var last = "";
        for (var more = 0; more < 10; more++)
        {
            host.Clock.Advance(TimeSpan.FromSeconds(1));
            last = await Import(gone, "vehicles", $"号牌号码,区划代码\n陕H{60_000 + more},611021");
        }
        var found = (await colleague.Read("/api/imports/batches?all=true&q=移动源&page=2"))[0];
        (found.Text("by"), found.GetProperty("taken").GetInt32()).ShouldBe(("调走的", 201));
        (await colleague.Read("/api/imports/batches")).GetArrayLength().ShouldBe(0);
        foreach (var stranger in new[] { neighbour, officer })
        {
            (await stranger.Read("/api/imports/batches?all=true&q=移动源")).GetArrayLength().ShouldBe(0);
            (await stranger.GetAsync($"{old}/undo").Code()).ShouldBe("not-found");
            (await stranger.PostAsJsonAsync($"{old}/undo", new { reason = "不对" }).Code()).ShouldBe("not-found");
        }

        var step = await colleague.PostAsJsonAsync($"{old}/undo", new { reason = "导错了", most = 1 }).Done();
        (Count(step, "removedRows"), step.GetProperty("left").GetInt32()).ShouldBe((1, 200));
        found = (await gone.Read("/api/imports/batches?page=2"))[0];
        (found.GetProperty("undoUnfinished").GetBoolean(), found.GetProperty("undoneAt").ValueKind).ShouldBe((true, JsonValueKind.Null));
        step = await colleague
            .PostAsJsonAsync(
                $"{old}/undo",
                new
                {
                    reason = "导错了",
                    most = 1,
                    from = step.GetProperty("next").GetInt64(),
                }
            )
            .Done();
        (Count(step, "removedRows"), step.GetProperty("next").ValueKind).ShouldBe((200, JsonValueKind.Null));
        found = (await gone.Read("/api/imports/batches?page=2"))[0];
        (found.Text("undoneBy"), found.GetProperty("canBeUndone").GetBoolean()).ShouldBe(("接手的", false));

        var clicks = await Task.WhenAll(new[] { gone, colleague }.Select(who => who.PostAsJsonAsync($"{last}/undo", new { reason = "导错了" })));
        clicks.Select(answer => (int)answer.StatusCode).ShouldBe([200, 422], ignoreOrder: true);
    }

    [Fact]
    public async Task Values_of_one_hour_that_two_parts_wrote_go_together_and_then_their_site()
    {
        var engineer = (await Of(host)).Engineer;
        var site = await Import(engineer, "sites", "点位编码,名称,要素,事权,所在区县,经度,纬度\nL1,长表站,空气,市控,611002,109.9,33.9");
        var hours = Enumerable
            .Range(0, ImportPart.MaxRows)
            .Select(hour => $"\nL1,{new DateTime(2026, 6, 1, 1, 0, 0).AddHours(hour):yyyy-MM-dd HH:mm},小时开始,二氧化硫,9");
        var table = $"点位,监测时间,时间含义,监测因子,监测值{string.Concat(hours)}\nL1,2026-06-01 01:00,小时开始,二氧化氮,20";
        var values = await Import(engineer, "site-values-air", table);
        Kept(await Undo(engineer, site)).ShouldHaveSingleItem().ShouldContain("已经有数据");

        foreach (var report in new[] { await engineer.Read($"{values}/undo"), await Undo(engineer, values) })
            (Count(report, "removedRows"), Count(report, "restoredRows"), Count(report, "keptRows")).ShouldBe((ImportPart.MaxRows, 1, 0));
        Count(await Undo(engineer, site), "removedRows").ShouldBe(1);
    }

    [Fact]
    public async Task A_trace_of_an_earlier_release_is_still_taken_back()
    {
        var engineer = (await Of(host)).Engineer;
        const string line = "\"110.1 33.8, 110.2 33.7\"";
        await Import(engineer, "rivers", $"河段编码,水体名称,坐标\nJ1,原名,{line}");
        host.Clock.Advance(TimeSpan.FromMinutes(5));
        var import = await Import(engineer, "rivers", $"河段编码,水体名称,坐标\nJ1,错名,{line}\nJ2,多余,{line}\nJ3,改过,{line}");
        await host.InScope(async all =>
        {
            var (db, id) = (all.GetRequiredService<RegistryDb>(), import.Split('/')[^1]);
            var reaches = await db.RiverReaches.ToListAsync();
            var type = Qingjian.Platform.Core.Events.StoredNameAttribute.Of(typeof(RiverReach));
            db.RemoveRange(await db.Set<ChangeTrace>().Where(trace => trace.ImportId == id).ToListAsync());
            db.Add(
                new ImportTrace
                {
                    Id = NewId.Make(),
                    ImportId = id,
                    At = db.Now,
                    Rows = reaches.ConvertAll(each => new TracedRow(type, each.Id, each.Code != "J1")),
                }
            );
            host.Clock.Advance(TimeSpan.FromMinutes(5));
            reaches.Single(each => each.Code == "J3").Water = "手改";
            await db.Commit(new AuditRecord("test.seed", "test", "registry", "测试数据"), default);
            return true;
        });
        await host.Migrate(DataMigration.ImportTraces);

        foreach (var report in new[] { await engineer.Read($"{import}/undo"), await Undo(engineer, import) })
            (Count(report, "removedRows"), Count(report, "restoredRows"), Named(report, "keptRows").Single().Text("name")).ShouldBe((1, 1, "J3"));
        (
            await host.InScope(all => all.GetRequiredService<RegistryDb>().RiverReaches.OrderBy(each => each.Code).Select(each => each.Water).ToListAsync())
        ).ShouldBe(["原名", "手改"]);
    }

    private static Task<JsonElement> Undo(HttpClient who, string import) => who.PostAsJsonAsync($"{import}/undo", new { reason = "导错了" }).Done();

    private static int Count(JsonElement report, string fate) => report.GetProperty(fate).GetProperty("count").GetInt32();

    private static List<JsonElement> Named(JsonElement report, string fate) => [.. report.GetProperty(fate).GetProperty("named").EnumerateArray()];

    private static List<string> Kept(JsonElement report) => Named(report, "keptRows").ConvertAll(row => row.Text("why"));

    private Task<List<string>> Tables()
    {
        var database = host.Services.GetRequiredService<MainDatabase>();
        var text =
            database.Kind == StorageKind.Embedded
                ? "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite%'"
                : "SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema()";
        return database.Rows(text, row => row.GetString(0), default);
    }

    // Every row of the modules and of the inbox in clear, without the columns that count or date its writes. Rows that wait for their import are left out.
    private async Task<HashSet<string>> Stored()
    {
        await host.DeliverEvents();
        var tables = (await Tables()).Except([.. Logs, "registry_import_part"]);
        await using var store = await host.Services.GetRequiredService<MainDatabase>().Open(default);
        HashSet<string> rows = [];
        foreach (
            var table in tables.Where(name => name is "platform_turn" or "platform_change_trace" || !name.StartsWith("platform_", StringComparison.Ordinal))
        )
        {
            await using var select = store.CreateCommand();
            select.CommandText = $"SELECT * FROM {table}";
            await using var reader = await select.ExecuteReaderAsync();
            while (await reader.ReadAsync())
                rows.Add(
                    $"{table} "
                        + string.Join(
                            ' ',
                            from at in Enumerable.Range(0, reader.FieldCount)
                            where reader.GetName(at) is not ("version" or "since")
                            select $"{reader.GetName(at)}={ColumnCipher.Decrypt(Convert.ToString(reader.GetValue(at), CultureInfo.InvariantCulture) ?? "")}"
                        )
                );
        }
        return rows;
    }
}

[Trait("run", "full")]
public sealed class UndoImportOnSqlite(SqliteHost host) : UndoImportTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class UndoImportOnPostgres(PostgresHost host) : UndoImportTests(host), IClassFixture<PostgresHost>;
