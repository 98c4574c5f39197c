using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Permits;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Entries;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Permits;

public abstract partial class PermitTests
{
    [Fact]
    public async Task The_stored_due_days_are_those_that_are_worked_out_after_each_kind_of_change()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var desk = await host.Engineer();
        var id = await Holder(desk, "存表水泥厂");
        var jobs = host.Services.GetRequiredService<Jobs>();
        await jobs.Run(typeof(KeepPermitDues), null, default);
        var ids = (await Same()).Take(1);
        await Post(
                desk,
                "dues/check",
                new
                {
                    ids,
                    answer = "missed",
                    remark = "平台上没有",
                }
            )
            .Done();
        (await Rows(desk, "dues?q=存表&state=missed")).Select(row => row.Id()).ShouldBe(ids);
        await Same();
        await Permit(desk, id, "2026-01-01", "2030-12-31");
        await Same();

        // On a new day the list is right before its job has run, and after.
        host.Clock.SetBeijing(2027, 1, 4);
        using var later = await host.Engineer();
        var workedOut = (await Rows(later, "dues?q=存表")).ConvertAll(row => row.ToString());
        workedOut.ShouldContain(row => row.Contains("soon", StringComparison.Ordinal));
        await jobs.Run(typeof(KeepPermitDues), null, default);
        (await Rows(later, "dues?q=存表")).Select(row => row.ToString()).ShouldBe(workedOut);
        using var neighbour = await host.As(Role.MonitoringEngineer, "611021");
        (await Rows(neighbour, "dues?q=存表")).ShouldBeEmpty();

        // Only a change that the program does not know of shows that the list reads the stored rows.
        await host.Services.GetRequiredService<MainDatabase>().Execute($"DELETE FROM matters_permit_due_row WHERE enterprise_id = '{id}'", default);
        (await Rows(later, "dues?q=存表水泥")).ShouldBeEmpty();
        await host.Services.GetRequiredService<MainDatabase>().Execute("DELETE FROM platform_job_pass WHERE queue = 'permit-due'", default);

        async Task<List<string>> Same()
        {
            var stored = await Rows(desk, "dues?q=存表");
            stored.Select(row => row.ToString()).ShouldBe((await Rows(desk, $"dues?enterpriseId={id}")).Select(row => row.ToString()));
            return stored.ConvertAll(row => row.Id());
        }
    }

    [Fact]
    public async Task Nothing_is_overdue_before_an_officer_has_looked_and_the_firm_is_reminded_once_of_what_is_coming()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var desk = await host.Engineer();
        var id = await Holder(desk, "提醒水泥厂");
        using var firm = await host.As(Role.Enterprise, "611002", id);
        (await Dues(firm, id)).ShouldBe([
            "2025年执行报告 2026-01-15 unknown",
            $"{Third}执行报告 2026-10-15 unknown",
            "2026年执行报告 2027-01-15 later",
            "2027年第1季度执行报告 2027-04-15 later",
            "申请延续许可证 2028-05-01 later",
        ]);
        (await Reminders()).ShouldBe(0);
        (await firm.Box("todo")).ShouldBeEmpty();

        var all = (await Rows(desk, $"dues?enterpriseId={id}")).ConvertAll(row => row.Id());
        var tally = await Post(
                desk,
                "dues/check",
                new
                {
                    ids = all[1..],
                    answer = "missed",
                    remark = "平台上没有",
                }
            )
            .Done();
        (tally.GetProperty("done").GetInt32(), tally.GetProperty("skipped").GetInt32()).ShouldBe((1, 3));
        (await firm.Box("todo")).ShouldBe([all[1]]);
        (await Post(firm, "dues/own", new { ids = all[2..3], remark = "年度尚未结束" }).Code()).ShouldBe("permit-nothing");
        (await Post(desk, "dues/remind", new { ids = all[3..4] }).Code()).ShouldBe("permit-nothing");
        var offered = (await Rows(desk, $"dues?enterpriseId={id}")).Where(row => row.GetProperty("canRemind").GetBoolean()).Select(row => row.Id()).ToList();
        offered.ShouldContain(all[1]);
        offered.ShouldNotContain(all[3]);
        string[] ids = [all[1]];
        await Post(desk, "dues/remind", new { ids }).Done();
        (await Post(desk, "dues/remind", new { ids }).Code()).ShouldBe("permit-nothing");
        using var other = await host.As(Role.Enterprise, "611002", await desk.NewEnterprise("别家水泥厂"));
        (await Post(other, "dues/own", new { ids, remark = "已补交" }).Code()).ShouldBe("permit-nothing");
        await Post(firm, "dues/own", new { ids, remark = "已补交" }).Done();
        (await Dues(desk, id))[0].ShouldEndWith("missed");
        await Post(
                desk,
                "dues/check",
                new
                {
                    ids,
                    answer = "done",
                    remark = "已看到",
                }
            )
            .Done();
        (await Dues(desk, id))[^1].ShouldEndWith("done");
        await Post(desk, "answers/take-back", new { ids, reason = "看错了" }).Done();
        (await Dues(desk, id))[0].ShouldEndWith("missed");

        host.Clock.SetBeijing(2027, 1, 4);
        // A new permit does not undo what was owed under the old one.
        await Permit(desk, id, "2026-12-20", "2031-12-19");
        (await Dues(desk, id))[0].ShouldEndWith("missed");
        (await Reminders(), await Reminders()).ShouldBe((3, 3));
        (await firm.Box("todo")).ShouldBe([all[2]]);
        host.Clock.SetBeijing(2028, 2, 1);
        (await Dues(desk, id))[0].ShouldBe($"{Third}执行报告 2026-10-15 missed");

        Task<int> Reminders() =>
            host.InScope(async services =>
            {
                await ActivatorUtilities.CreateInstance<RemindOfPermits>(services).Run(default);
                return await services.GetRequiredService<PlatformDb>().Outbox.CountAsync(row => row.Content.Contains($"/permits/{id}"));
            });
    }

    [Fact]
    public async Task Firms_that_are_reminded_together_get_a_message_each()
    {
        host.Clock.SetBeijing(2027, 1, 4);
        using var desk = await host.Engineer();
        string[] firms = [await Holder(desk, "同批一厂"), await Holder(desk, "同批二厂"), await Holder(desk, "同批三厂")];
        await host.InScope(async services =>
        {
            await ActivatorUtilities.CreateInstance<RemindOfPermits>(services).Run(default);
            return 0;
        });
        (await Messages()).ShouldBe([1, 1, 1]);
        string[] ids = [.. firms[..2].Select(firm => $"{firm}~report12-2026年")];
        (await Post(desk, "dues/remind", new { ids }).Done()).GetProperty("done").GetInt32().ShouldBe(2);
        (await Messages()).ShouldBe([2, 2, 1]);

        async Task<int[]> Messages()
        {
            var sent = await host.InScope(services => services.GetRequiredService<PlatformDb>().Outbox.Select(row => row.Content).ToListAsync());
            return Array.ConvertAll(firms, firm => sent.Count(each => each.Contains($"/permits/{firm}", StringComparison.Ordinal)));
        }
    }

    [Fact]
    public async Task A_renewal_that_was_applied_for_leaves_the_inboxes_until_that_is_taken_back()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var desk = await host.Engineer();
        var id = await desk.NewEnterprise("延续水泥厂");
        var permit = await Permit(desk, id, "2022-01-01", "2026-12-31");
        using var firm = await host.As(Role.Enterprise, "611002", id);
        string[] ids = [(await Rows(desk, $"dues?enterpriseId={id}")).Single(row => row.Text("title") == "申请延续许可证").Id()];
        (await Listed()).ShouldBe((true, true));
        await Post(firm, "dues/own", new { ids, remark = "十月已申请" }).Done();
        (await Listed()).ShouldBe((false, true));
        await Post(
                desk,
                "dues/check",
                new
                {
                    ids,
                    answer = "done",
                    remark = "已受理",
                }
            )
            .Done();
        (await Listed()).ShouldBe((false, false));
        await Post(desk, "answers/take-back", new { ids, reason = "看错了" }).Done();
        (await Listed()).ShouldBe((false, true));

        async Task<(bool, bool)> Listed() => ((await firm.Box("todo")).Contains(permit), (await desk.Box("todo")).Contains(permit));
    }

    [Fact]
    public async Task The_permit_overrules_the_usual_days_but_the_firms_own_word_does_not()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var desk = await host.Engineer();
        var id = await Holder(desk, "新证水泥厂", issued: "2026-10-08");
        await desk.Enter(
            id,
            "permit-duty",
            new
            {
                name = "月报",
                kind = "执行报告",
                frequency = "每月",
                days = "10",
            }
        );
        await desk.Enter(
            id,
            "permit-duty",
            new
            {
                name = "季报",
                kind = "执行报告",
                frequency = "每季度",
                needed = "不要求",
            },
            "enterprise"
        );
        await desk.Enter(
            id,
            "permit-duty",
            new
            {
                name = "封闭料场",
                kind = "其他",
                frequency = "一次",
                due = "2026-11-30",
            }
        );
        await desk.Enter(
            id,
            "self-monitoring",
            new
            {
                outlet = "DA001",
                factor = "二氧化硫",
                way = "手工监测",
                frequency = "每季度",
            }
        );
        await ImportSamples.Import(
            desk,
            "results",
            "企业,排放口编号,采样时间,监测项目,监测结果,监测类型\n新证水泥厂,DA001,2026-11-02 10:00,二氧化硫,30,自行监测"
        );
        await ImportSamples.Import(desk, "permit-reports", "企业名称,报告期,排放口编号,污染物,合计,提交日期\n新证水泥厂,2026年10月,DA001,SO2,1,2026-11-11");

        // The permit was held for less than three months of 2026, so the fourth quarter has a report and the year has none.
        (await Dues(desk, id)).ShouldBe([
            "封闭料场 2026-11-30 soon",
            "2026年11月执行报告 2026-12-10 later",
            "2026年第4季度执行报告 2027-01-15 later",
            "2027年执行报告 2028-01-15 later",
            "申请延续许可证 2028-05-01 later",
            "2026年10月执行报告 2026-11-10 late",
            "2026年第4季度手工监测（每季度） 2026-12-31 done",
        ]);
    }

    private static async Task<List<string>> Dues(HttpClient who, string id) =>
        (await Rows(who, $"dues?enterpriseId={id}")).ConvertAll(row => $"{row.Text("title")} {row.Text("dueOn")} {row.Text("state")}");
}
