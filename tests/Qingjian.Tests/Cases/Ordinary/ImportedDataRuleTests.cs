using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Judgement.Exceedance;
using Qingjian.Matters;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Xunit;
using static Qingjian.Tests.Cases.Discretion.WeighingStory;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>A class of its own, because every story's clue names the same verdict, which is stored here.</summary>
[Trait("run", "full")]
public sealed class ImportedDataRuleTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task No_penalty_rests_on_an_import_that_was_taken_back()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.Facts("V030", "2026-09-08", "2026-09-08", "没有收集粉尘。");
        await story.ReviewMonitor();
        await story.Basis("V030/code");
        await story.Act(story.Officer, "assess", await story.ByTable(null, 30_000));
        await host.InScope(async all =>
        {
            await all.GetRequiredService<MattersDb>().Clues.ExecuteUpdateAsync(set => set.SetProperty(clue => clue.OutletId, "outlet"));
            var monitoring = all.GetRequiredService<MonitoringDb>();
            monitoring.Add(
                new VerdictRecord
                {
                    Id = "v1",
                    EnterpriseId = "firm",
                    EnterpriseName = "演示企业",
                    Division = "611002",
                    OutletId = "outlet",
                    OutletName = "总排口",
                    Factor = "w01018",
                    FactorName = "化学需氧量",
                    StartAt = host.Clock.GetUtcNow(),
                    Outcome = VerdictOutcome.Exceeded,
                    Reason = "exceeded",
                    Value = 88,
                    Sentence = "化学需氧量超标。",
                    Digest = "digest",
                    Canonical = """{"hours":[{"file":"export"}]}""",
                    Book = "book",
                    SupersededAt = host.Clock.GetUtcNow(),
                }
            );
            await monitoring.Commit(new AuditRecord("test.seed", "test", "monitoring", "测试数据"), default);
            return true;
        });
        await story.RefusedBy(story.Officer, "submit-report", ReportOf(), "imported-data-changed", "都不再成立");
    }
}
