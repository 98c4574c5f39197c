using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Cases.Collection;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Schedule;

// The real jobs: what they make of the changes alone is what a pass over everything makes.
public abstract partial class QueuedJobTests
{
    private const string Results = """
        SELECT 'risk ' || id || parts FROM registry_risk_score
        UNION ALL SELECT 'tally ' || id || case_version FROM matters_case_tally
        UNION ALL SELECT 'ledger ' || account_id || posted_version FROM matters_fine_stretch
        UNION ALL SELECT 'volume ' || case_id || state || COALESCE(obstacle, '') FROM matters_case_volume
        UNION ALL SELECT 'reminder ' || id FROM matters_permit_reminder
        """;

    [Fact]
    public async Task Following_a_case_gives_the_same_as_a_full_pass()
    {
        var story = await CaseStory.Begin(host);
        await RunAll();
        await story.ToServed();
        var (risk, volume) = ($"risk {story.EnterpriseId}", $"volume {story.Case}");
        (await Followed(risk)).ShouldContain("有未办结的处罚案件");
        await story.Published();
        await story.Pay(390000);
        await story.Close(MoneyStory.Performed);
        (await Followed(volume)).ShouldContain("仍可以起诉");
        (await Followed(risk)).ShouldNotContain("有未办结的处罚案件");

        await Sql($"INSERT INTO platform_case_seal (case_id, object_id, readers) VALUES ({story.Case}, {story.Case}, '')");
        (await Followed(risk)).ShouldNotContain("受到环境行政处罚");
        await Sql($"DELETE FROM platform_case_seal");
        (await Followed(risk)).ShouldContain("受到环境行政处罚");

        var due = host.Clock.GetUtcNow().AddHours(1).ToUnixTimeMilliseconds();
        await Sql($"UPDATE monitoring_supervision_order SET state = 'Issued', first_answered_at = NULL, first_due_at = {due} WHERE id = {story.OrderId}");
        (await Followed(risk)).ShouldNotContain("电子督办逾期未反馈");
        host.Clock.Advance(TimeSpan.FromHours(2));
        (await Followed(risk)).ShouldContain("电子督办逾期未反馈");

        story.On("2027-04-23");
        (await Followed(volume)).ShouldContain("仍可以起诉");
        story.On("2027-04-24");
        (await Followed(volume)).ShouldEndWith("Waiting");
        await story.Refresh();
        await story.Act(
            story.Legal,
            "begin-suit",
            new
            {
                body = "商州区人民法院",
                number = "行初5号",
                appliedOn = "2027-04-23",
                copyReceivedOn = "2027-04-24",
                claim = "请求撤销",
            }
        );
        (await Followed(volume)).ShouldContain("尚未办结");
        story.On("2028-11-01");
        (await Followed(risk)).ShouldNotContain("受到环境行政处罚");
    }

    [Fact]
    public async Task Following_the_file_of_a_source_gives_the_same_as_a_full_pass()
    {
        host.Clock.SetBeijing(2027, 1, 4);
        await RunAll();
        using var engineer = await host.Engineer();
        var (doubled, kept) = (await engineer.NewEnterprise("重复一厂"), await engineer.NewEnterprise("保留一厂"));
        (await Followed($"risk {kept}")).ShouldContain("重点排污单位");
        await Enter(doubled, "risk", new { level = "重大" });
        (await Followed($"risk {doubled}")).ShouldContain("重大环境风险");
        await engineer.PostAsJsonAsync($"/api/sources/{doubled}/merge", new { intoId = kept, reason = "同一家" }).Done();
        (await Followed($"risk {kept}")).ShouldContain("重大环境风险");

        var before = await Followed("reminder");
        await Enter(
            kept,
            "permit",
            new
            {
                number = $"{RegistryHosts.NextCreditCode()}001P",
                level = "重点管理",
                issued = "2026-01-01",
                valid_to = "2030-12-31",
            }
        );
        (await Followed("reminder")).Length.ShouldBeGreaterThan(before.Length);

        Task Enter(string source, string kind, object answers) =>
            engineer
                .PostAsJsonAsync(
                    $"/api/sources/{source}/entries",
                    new
                    {
                        kind,
                        answers,
                        origin = "bureau",
                        from = "2026-01-01",
                    }
                )
                .Done();
    }

    /// <summary>Runs the jobs on what has changed and then on everything, compares, and answers the results that begin so.</summary>
    private async Task<string> Followed(string start)
    {
        // An event that is handled between the two runs would change what they find.
        await host.DeliverEvents();
        var followed = await RunAll();
        await Sql($"DELETE FROM platform_job_pass");
        await Sql($"INSERT INTO platform_job_item (queue, subject_id) SELECT 'volume', case_id FROM matters_case_volume");
        (await RunAll()).ShouldBe(followed, ignoreOrder: true);
        return string.Join('\n', followed.Where(line => line.StartsWith(start, StringComparison.Ordinal)));
    }

    private async Task<List<string>> RunAll()
    {
        var (jobs, store) = (host.Services.GetRequiredService<Jobs>(), host.Services.GetRequiredService<MainDatabase>());
        foreach (var job in jobs.Kinds.Where(kind => kind.Type.IsAssignableTo(typeof(QueuedJob))))
            await jobs.Run(job.Type, null, default);
        jobs.Runs.Select(run => run.Fault).OfType<string>().ShouldBeEmpty();
        // A queue that no job reads would grow for ever.
        const string unread = "SELECT queue FROM platform_job_item WHERE queue NOT LIKE 'test-%' EXCEPT SELECT queue FROM platform_job_pass";
        (await store.Rows(unread, row => row.GetString(0), default)).ShouldBeEmpty();
        return await store.Rows(Results, row => row.GetString(0), default);
    }
}
