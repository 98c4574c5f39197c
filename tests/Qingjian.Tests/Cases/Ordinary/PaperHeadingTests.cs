using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Host.Backup;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Numbers;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Cases.Discretion;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>Stories in which the party, the agency or both lack what a notice has to say.</summary>
internal static class HeadingStory
{
    /// <summary>A case that has passed its review, of a source without address and representative.</summary>
    public static async Task<CaseStory> Reviewed(HostFixture host, bool report = true)
    {
        var story = await CaseStory.Begin(host);
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            var source = await db.Enterprises.SingleAsync(each => each.Id == story.EnterpriseId);
            (source.Address, source.LegalRepresentative) = ("", "");
            var bureau = await db.Organisations.FirstAsync(each => each.Kind == OrganisationKind.Bureau);
            (bureau.ReviewBody, bureau.Court, bureau.Bank) = (null, null, null);
            db.RemoveRange(db.Set<NumberStart>());
            await db.Commit(new AuditRecord("test.seed", "test", "registry", "测试数据"), default);
            return 0;
        });
        await story.ToInvestigation();
        if (!report)
            return story;
        await story.AssessAndReport(150_000);
        story.Day(10, 12);
        await story.Act(story.Reviewer, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" });
        return story;
    }

    /// <summary>Registers all that papers say of the story's bureau.</summary>
    public static Task<int> CompleteAgency(this CaseStory story) => story.Host.CompleteAgency();

    public static Task<int> CompleteAgency(this HostFixture host) =>
        host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            // Each scene on a shared host adds a bureau of the same name, and any of them may be the one that issues.
            var bureaus = await db.Organisations.Where(each => each.Kind == OrganisationKind.Bureau).ToListAsync();
            foreach (var bureau in bureaus)
            {
                (bureau.ReviewBody, bureau.Court, bureau.Bank) = ("演示市人民政府", "商州区人民法院", "演示银行");
                (bureau.Address, bureau.Phone) = (
                    bureau.Address is [_, ..] ? bureau.Address : "环城路1号",
                    bureau.Phone is [_, ..] ? bureau.Phone : "0914-0000001"
                );
            }
            foreach (var division in bureaus.Select(bureau => bureau.Division).Distinct())
            {
                if (!await NumberBook.IsChecked(db, division, default))
                    NumberBook.BeginAtOne(db, division);
            }
            await db.Commit(new AuditRecord("test.seed", "test", "registry", "测试数据"), default);
            return 0;
        });

    public static async Task<object> Party(
        this CaseStory story,
        string name = "演示丹江水质净化有限公司",
        string address = "商州区工业园8号",
        string? reason = null,
        string? code = null
    ) =>
        new
        {
            form = "legalPerson",
            name,
            creditCode = code ?? (string?)(await story.Read(story.Leader))["case"]!["party"]!["creditCode"],
            legalRepresentative = "赵雨",
            address,
            phone = "13900000001",
            reason,
        };

    public static async Task<string> Text(this CaseStory story, string code)
    {
        var id = await story.Paper(code);
        var content = await story.Host.InScope(all =>
            all.GetRequiredService<PlatformDb>().Set<Paper>().Where(each => each.Id == id).Select(each => each.Content).SingleAsync()
        );
        return string.Join('\n', PaperContent.FromJson(content).Blocks.OfType<Paragraph>().Select(each => each.Text));
    }
}

[Drives(typeof(CorrectParty))]
public abstract class PaperHeadingTests(HostFixture host)
{
    [Fact]
    public async Task The_pages_issue_no_notice_until_party_and_agency_are_whole_and_each_refusal_leads_to_its_field()
    {
        var story = await HeadingStory.Reviewed(host);
        var (_, party) = await story.Try(story.Officer, "notice", new { }).Refused();
        (party.Text("code"), party.Text("path")).ShouldBe(("party-incomplete", $"/cases/{story.Case}#correct-party"));
        party.Text("title").ShouldContain("法定代表人（负责人）、地址");
        (await story.Officer.Read($"/api/cases/{story.Case}")).GetProperty("goal").Each("lacks", "what").ShouldBe(["补正当事人信息", "补全机关信息"]);

        await story.Act(story.Officer, "correct-party", await story.Party());
        var (_, agency) = await story.Try(story.Officer, "notice", new { }).Refused();
        agency.Text("title").ShouldContain("复议机关、管辖法院、缴款银行、今年已用的文号");
        agency.Text("path").ShouldEndWith("&field=reviewBody");

        using var keeper = await host.As(Role.SecurityAdministrator);
        var bureau = (await keeper.Read("/api/organisations")).GetProperty("items")[0];
        var whole = bureau.Deserialize<Dictionary<string, object?>>()!;
        (whole["reviewBody"], whole["court"], whole["bank"], whole["phone"]) = ("演示市人民政府", "商州区人民法院", "演示银行", "0914-0000009");
        foreach (var shown in new[] { "id", "divisionName", "parent", "people", "entrustment" })
            whole.Remove(shown);
        await keeper.PutAsJsonAsync($"/api/organisations/{bureau.Id()}", whole).Done();
        await story.Refused(story.Officer, "notice", new { }, "agency-incomplete");
        await keeper
            .PutAsJsonAsync(
                $"/api/organisations/{bureau.Id()}/numbers",
                new
                {
                    series = new[]
                    {
                        new
                        {
                            kind = "罚",
                            lead = "演环罚",
                            used = 41,
                        },
                    },
                }
            )
            .Done();

        await story.Act(story.Officer, "notice", new { });
        var notice = await story.Text("DOC18");
        notice.ShouldContain("住所：商州区工业园8号");
        notice.ShouldContain("联系电话：0914-0000009");
        await story.Serve(story.Officer, await story.Paper("DOC18"), new(2026, 10, 12));
        story.Day(10, 23);
        await story.Act(story.Leader, "decide", new { });
        (await story.Read(story.Leader))["case"]!["decision"]!["number"]!.GetValue<string>().ShouldBe("演环罚〔2026〕42号");
        (await story.Text("DOC25")).ShouldContain("向演示市人民政府申请行政复议");
        await ARestoreStopsNumberingUntilItIsChecked(bureau.Id());
    }

    private async Task ARestoreStopsNumberingUntilItIsChecked(string bureau)
    {
        using var keeper = await host.As(Role.SecurityAdministrator);
        var (now, path) = (host.Services.GetRequiredService<TimeProvider>().GetUtcNow(), $"/api/organisations/{bureau}/numbers");
        var database = host.Services.GetRequiredService<MainDatabase>();
        await RestoreMark.Write(database, now, now, default);
        await RestoreMark.Confirm(database, default);
        await RestoreMark.Handle(database, now, default);
        var shown = await host.InScope(async all =>
        {
            var agency = (await all.GetRequiredService<IOfficers>().ListAgencies(default)).Single(each => each.Id == bureau).AsAgency();
            return await all.GetRequiredService<CaseServices>().CheckAgency(agency, default);
        });
        shown.ShouldNotBeNull().Message.ShouldStartWith("数据已从备份恢复");
        (await keeper.Box("todo")).ShouldContain($"numbers-{bureau}");
        (await keeper.Read(path)).GetProperty("checked").GetBoolean().ShouldBeFalse();
        (await Should.ThrowAsync<RefusedException>(Next)).Refusal.Code.ShouldBe("numbers-restored");

        await keeper.PutAsJsonAsync(path, new { series = new[] { new SeriesEntry("罚", "演环罚", 45) } }).Done();
        // A later start does not ask again.
        await RestoreMark.Handle(database, now, default);
        (await keeper.Box("todo")).ShouldNotContain($"numbers-{bureau}");
        (await Next()).ShouldBe("演环罚〔2026〕46号");

        Task<string> Next() =>
            host.InScope(async all =>
            {
                var db = all.GetRequiredService<PlatformDb>();
                var agency = (await all.GetRequiredService<IOfficers>().ListAgencies(default)).Single(each => each.Id == bureau).AsAgency();
                var kind = all.GetRequiredService<PaperIssuer>().KindOf("DOC25", db.Today);
                var number = await all.GetRequiredService<NumberBook>().TakeNextNumber(db, agency, kind, "next", 2026, default);
                await db.DiscardChanges();
                return number;
            });
    }

    [Fact]
    public async Task A_stored_notice_shows_its_lack_until_the_party_is_completed()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport(150_000);
        await story.Act(story.Reviewer, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" });
        await story.Act(story.Officer, "notice", new { });
        await story.Rewrite(stored => stored.Party = stored.Party with { Address = "", LegalRepresentative = null });
        async Task<string> Findings() => JsonSerializer.Serialize(await story.Leader.Read($"/api/cases/{story.Case}/quality"), StoredJson.Options);
        (await Findings()).ShouldContain("缺当事人的法定代表人（负责人）、地址");

        await story.Act(story.Officer, "correct-party", await story.Party());
        (await Findings()).ShouldNotContain("缺当事人的");
        var file = await story.Read(story.Leader);
        file["case"]!["notice"].ShouldBeNull();
        file["papers"]!.AsArray().Single(each => $"{each!["code"]}" == "DOC18")!["cancelledReason"]!.GetValue<string>().ShouldBe("当事人信息已补正");
        await story.Act(story.Officer, "notice", new { });
        (await story.Text("DOC18")).ShouldContain("法定代表人：赵雨");
    }

    [Fact]
    public async Task The_name_of_a_plant_goes_on_no_notice_and_is_corrected_without_a_new_review()
    {
        var story = await CaseStory.Begin(host, creditCode: "91611002MA7000001X");
        await story.ToInvestigation();
        await story.AssessAndReport(150_000);
        await story.Act(story.Reviewer, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" });
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            (await db.Enterprises.SingleAsync(each => each.Id == story.EnterpriseId)).LegalName = "演示水务集团有限公司";
            await db.Commit(new AuditRecord("test.seed", "test", "registry", "测试数据"), default);
            return 0;
        });
        (await story.Try(story.Officer, "notice", new { }).Refused()).Problem.Text("title").ShouldContain("厂区的名称");
        await story.Act(story.Officer, "correct-party", await story.Party("演示水务集团有限公司", reason: "与营业执照核对"));
        (await story.Officer.Read($"/api/cases/{story.Case}")).GetProperty("goal").Each("lacks", "what").ShouldNotContain("补正当事人信息");
    }

    [Fact]
    public async Task No_penalty_is_proposed_on_excluded_data_and_a_slip_in_their_review_is_put_right()
    {
        var story = await HeadingStory.Reviewed(host, report: false);
        Task Review(bool passed) =>
            story.Act(
                story.Officer,
                "review-monitor",
                new
                {
                    document = "验收意见",
                    conforms = passed,
                    published = passed,
                    faithful = passed,
                }
            );
        var report = new
        {
            course = "现场检查",
            conclusion = "超标排放",
            warning = false,
            withFine = true,
            other = Array.Empty<string>(),
            complex = false,
            publicInterest = false,
        };
        await Review(passed: false);
        await story.Act(story.Officer, "basis", new { key = "V003/code", reason = "违法行为发生在法典施行之后" });
        await story.Act(
            story.Officer,
            "assess",
            new
            {
                tableId = (string?)null,
                choices = Array.Empty<object>(),
                adjustment = "none",
                adjustmentPercent = 0,
                confirmed = 150_000,
                reason = "初次违法",
            }
        );
        await story.Refused(story.Officer, "submit-report", report, "exceedance-unproven");

        await Review(passed: true);
        (await story.Try(story.Officer, "submit-report", report).Refused()).Problem.Text("title").ShouldStartWith("“违法主体”“监测数据有效”尚无证据");
        var file = await story.Read(story.Officer);
        file["goal"]!["lacks"]!.AsArray().Select(lack => (string?)lack!["act"]).ShouldBe(["linkEvidence"]);

        var links = file["elements"]!.AsArray().Select(each => new { elementId = (string?)each!["element"]!["id"], evidenceId = (string?)each["fitting"]![0] });
        await story.Act(story.Officer, "link-evidence", new { links });
        await story.Act(story.Officer, "submit-report", report);
        (await story.Text("DOC16")).ShouldContain("自动监测数据及判定记录");

        await story.Act(story.Reviewer, "review/return", new { reason = "请补充询问笔录" });
        ((string?)(await story.Read(story.Officer))["returnedReport"]!["conclusion"]).ShouldBe("超标排放");
    }

    [Fact]
    public async Task Who_signs_is_warned_of_elements_that_a_stored_report_left_without_evidence()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport(150_000);
        await story.ReviewAndNotify();
        await story.Rewrite(caseFile => caseFile.Forgone = []);
        var goal = (await story.Leader.Read($"/api/cases/{story.Case}")).GetProperty("goal");
        goal.Text("act").ShouldBe("decide");
        goal.Text("warning").ShouldStartWith("“违法主体”");
    }

    [Fact]
    public async Task A_name_is_corrected_with_a_reason_by_those_who_handle_the_case()
    {
        var story = await HeadingStory.Reviewed(host, report: false);
        const string right = "演示丹江水务有限公司";
        await story.Refused(story.Officer, "correct-party", await story.Party(right), "reason-missing");
        (await story.Try(story.Officer, "correct-party", await story.Party(code: "91611002UM6H1PER9C", reason: "核对")).Refused())
            .Problem.GetProperty("errors")
            .TryGetProperty("creditCode", out _)
            .ShouldBeTrue();
        using var stranger = await host.As(Role.EnforcementOfficer);
        await story.Refused(stranger, "correct-party", await story.Party(), "not-handler");
        await story.Refused(stranger, "basis", new { key = "V003/code", reason = "不是本案的人" }, "not-handler");
        await story.Act(story.Officer, "basis", new { key = "V003/code", reason = "行为时有效" });
        await story.Refused(stranger, "assess", await story.ByTable(null, 150_000), "not-handler");

        await story.Act(story.Officer, "correct-party", await story.Party(right, reason: "与营业执照核对"));
        await story.Act(story.Leader, "approve-party-change", new { reason = "同意" });
        var file = await story.Leader.Read($"/api/cases/{story.Case}");
        file.GetProperty("case").Text("title").ShouldStartWith(right);
        file.Each("steps", "title").ShouldContain(line => line.Contains($"名称由“演示丹江水质净化有限公司”改为“{right}”"));
        await story.Refused(story.Officer, "correct-party", await story.Party(right), "nothing-corrected");

        await story.AssessAndReport(150_000);
        await story.Act(story.Officer, "correct-party", await story.Party(right, "商州区工业园9号", "门牌有误"));
    }
}

[Trait("run", "full")]
public sealed class PaperHeadingOnSqlite(SqliteHost host) : PaperHeadingTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class PaperHeadingOnPostgres(PostgresHost host) : PaperHeadingTests(host), IClassFixture<PostgresHost>;
