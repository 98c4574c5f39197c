using System.IO.Compression;
using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Evidence.Verification;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Tests.Cases.Transfers;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

[Drives(
    typeof(ApproveFiling),
    typeof(AssessFine),
    typeof(BeginInvestigation),
    typeof(ChooseBasis),
    typeof(IssueNotice),
    typeof(PartRoutes),
    typeof(PassReview),
    typeof(ProposeFiling),
    typeof(SubmitReport)
)]
public abstract class CaseBundleTests(HostFixture host)
{
    [Fact]
    public async Task The_bundle_of_a_case_holds_its_steps_its_record_and_its_papers_and_checks_out()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        var sequencer = host.Services.GetRequiredService<Sequencer>();
        while (await sequencer.RunRound(default)) { }

        var zip = await story.Leader.GetByteArrayAsync($"/api/evidence/case/{story.Case}/bundle");
        var report = new VerificationReport();
        BundleVerification.Run(new MemoryStream(zip), [], report);
        report.Faults.ShouldBeEmpty();
        report.Files.ShouldBeGreaterThan(3);
        // The story puts its inspection record into the table without the action that seals it: so the record has no evidence log entry, and both checks say
        // so.
        report.Description!.Withheld.ShouldHaveSingleItem().ShouldStartWith("现场检查笔录");
        report.Items.ShouldAllBe(item => item.State == ItemState.Whole);
        report.Description.Items.ShouldContain(item => item.Kind == "文书" && item.Facts.Any(fact => fact.Label == "制作人"));
        var faults = (await host.Services.GetRequiredService<CheckIntegrity>().Run(default)).Faults;
        faults.ShouldContain(fault => fault.What == "封存的笔录的校验值不在存证日志中");
        faults.ShouldAllBe(fault => fault.Place.StartsWith("matters_"));
        using var archive = new ZipArchive(new MemoryStream(zip));
        archive.Entries.ShouldContain(e => e.FullName.EndsWith(".docx", StringComparison.Ordinal), "a paper as issued");
        archive.Entries.ShouldContain(e => e.FullName.EndsWith("case-case.step.json", StringComparison.Ordinal), "a step of the case");

        using var elsewhere = await host.As(Role.EnforcementLead, "611021");
        (await elsewhere.GetAsync($"/api/evidence/case/{story.Case}/bundle")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task What_the_city_uploads_to_a_case_of_a_county_is_there_for_the_county_and_for_no_other()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        using var county = await host.As(Role.EnforcementLead, CaseStory.County);
        using var elsewhere = await host.As(Role.EnforcementLead, "611021");
        var (exhibit, statement, loose) = (await Upload("值班记录.png", 71), await Upload("申辩材料.png", 72), await Upload("别的.png", 73));
        await story.Does(
            story.Officer,
            "evidence",
            new
            {
                kind = "documentary",
                name = "值班记录",
                fileId = exhibit,
                takenOn = "2026-09-16",
                provider = "当事人",
                proves = "当班人员",
                monitoringReport = false,
            }
        );
        await story.ToNotified(9, 22);
        await story.Does(story.Officer, "statement", new { text = "设备已经修复", fileIds = new[] { statement } });
        var sequencer = host.Services.GetRequiredService<Sequencer>();
        while (await sequencer.RunRound(default)) { }

        var contents = await county.GetStringAsync($"/api/cases/{story.Case}/dossier/contents");
        var (bound, bundle) = (await Names($"/api/cases/{story.Case}/dossier"), await Names($"/api/evidence/case/{story.Case}/bundle"));
        foreach (var (id, name) in new[] { (exhibit, "值班记录"), (statement, "申辩材料") })
        {
            contents.ShouldContain(id);
            bound.ShouldContain(each => each.Contains(name));
            bundle.ShouldContain(each => each.Contains(name));
            (await Opens(county, id), await Opens(elsewhere, id), await Opens(story.Party, id)).ShouldBe((true, false, false));
        }
        (await Opens(county, loose)).ShouldBeFalse();

        Task<string> Upload(string name, byte seed) => MattersScene.Upload(story.Officer, name, seed);

        static async Task<bool> Opens(HttpClient who, string id) => (await who.GetAsync($"/api/files/{id}")).IsSuccessStatusCode;

        async Task<List<string>> Names(string path)
        {
            using var archive = new ZipArchive(new MemoryStream(await county.GetByteArrayAsync(path)));
            return [.. archive.Entries.Select(entry => entry.FullName)];
        }
    }
}

[Trait("run", "full")]
public sealed class CaseBundleOnSqlite(SqliteHost host) : CaseBundleTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class CaseBundleOnPostgres(PostgresHost host) : CaseBundleTests(host), IClassFixture<PostgresHost>;
