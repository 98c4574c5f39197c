using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Numbers;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.People;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Guide;

[Drives(typeof(OrganisationNumbers))]
public abstract class GuideTests(HostFixture host)
{
    private sealed class Brought(params string[] numbers) : IEarlierNumbers
    {
        public Task<IReadOnlyList<string>> ListForYear(int year, CancellationToken ct) => Task.FromResult<IReadOnlyList<string>>(numbers);
    }

    private static JsonElement Step(JsonElement guide, string step) => guide.GetProperty("steps").EnumerateArray().Single(each => each.Text("step") == step);

    [Fact]
    public async Task The_guide_follows_the_bureau_from_nothing_to_a_sample_without_holes()
    {
        using var keeper = await host.As(Role.SecurityAdministrator, "000000", name: "安若文");
        using var officer = await host.As(Role.EnforcementOfficer, "640100");
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<PlatformDb>();
            db.Add(new OpeningMark { BegunAt = db.Now.AddDays(-7) });
            await db.Commit(new AuditRecord("test.seed", "test", "opening", "测试数据"), default);
            return 0;
        });
        (await keeper.Box("todo")).ShouldContain("opening");
        (await officer.Box("todo")).ShouldNotContain("opening");

        var guide = await keeper.Read("/api/opening");
        guide.GetProperty("day").GetInt32().ShouldBe(8);
        Step(guide, "agency").Text("state").ShouldBe("blocks");
        guide.Each("trial", "state").Count(state => state == "stops").ShouldBe(1);
        var seen = Step(await officer.Read("/api/opening"), "agency");
        (seen.GetProperty("mine").GetBoolean(), seen.GetProperty("who")[0].GetString()).ShouldBe((false, "安若文"));
        (await keeper.Read("/api/opening/sample")).Each("holes", "word").ShouldContain("机关名称");

        var proposed = (await keeper.Read("/api/organisations/proposals?division=640100")).EnumerateArray().ToList();
        proposed
            .ConvertAll(each => each.Text("name"))
            .ShouldBe([
                "银川市生态环境局",
                "银川市生态环境保护综合执法支队",
                "银川市生态环境局兴庆分局",
                "银川市生态环境局西夏分局",
                "银川市生态环境局金凤分局",
                "银川市生态环境局永宁分局",
                "银川市生态环境局贺兰分局",
                "银川市生态环境局灵武分局",
            ]);
        var form = proposed[0].Deserialize<Dictionary<string, object?>>()!;
        (form["closed"], form["version"], form["address"], form["phone"]) = (false, 0, "北京中路166号", "0951-0000001");
        var saved = await keeper.PostAsJsonAsync("/api/organisations", form).Done();
        (await keeper.Read("/api/organisations/proposals?division=640100")).GetArrayLength().ShouldBe(7);
        var agency = Step(await keeper.Read("/api/opening"), "agency");
        (agency.GetProperty("ready").GetInt32(), agency.GetProperty("of").GetInt32()).ShouldBe((4, 7));
        var sample = await keeper.Read("/api/opening/sample");
        sample.Each("holes", "word").ShouldBe(["管辖法院", "缴款银行", "今年已用的文号"]);
        sample.Each("lines", "text").ShouldContain(line => line.Contains("向银川市人民政府申请行政复议") && line.Contains("向【管辖法院】提起"));

        (form["court"], form["bank"], form["version"]) = ("银川铁路运输法院", "宁夏银行营业部", saved.GetProperty("version").GetInt64());
        await keeper.PutAsJsonAsync($"/api/organisations/{saved.Id()}", form).Done();
        Task<HttpResponseMessage> Enter(string lead, int used) =>
            keeper.PutAsJsonAsync(
                $"/api/organisations/{saved.Id()}/numbers",
                new
                {
                    series = new[]
                    {
                        new
                        {
                            kind = "罚",
                            lead,
                            used,
                        },
                    },
                }
            );
        (await Enter("银环罚", -1).Code()).ShouldBe("number-used");
        (await Enter("银环立", 3).Code()).ShouldBe("number-form-taken");
        await Enter("银环罚", 410).Done();
        await Enter("银环罚字", 41).Done();
        sample = await keeper.Read("/api/opening/sample");
        (sample.Text("number"), sample.GetProperty("holes").GetArrayLength()).ShouldBe(("银环罚字〔2026〕42号", 0));
        Step(await keeper.Read("/api/opening"), "agency").Text("state").ShouldBe("done");
        var series = (await officer.Read("/api/paper-numbers/series"))[0];
        (series.GetProperty("last").GetInt32(), series.GetProperty("missing").GetInt32()).ShouldBe((41, 0));
    }

    [Fact]
    public async Task A_series_goes_on_above_the_numbers_that_were_brought_in_however_they_were_written()
    {
        var agency = new Agency("", "吴忠市生态环境局", "市局", "640300", "吴环", "", "");
        var earlier = new Brought(
            "吴环罚〔2026〕3号",
            "吴环罚字[2026]第 017 号",
            "吴环罚（２０２６）１２号",
            "吴环罚〔2025〕2026号",
            "吴环罚决〔2026〕90号",
            "无文号"
        );
        var (taken, unmatched) = await host.InScope(async all =>
        {
            var (db, catalogue) = (all.GetRequiredService<MattersDb>(), all.GetRequiredService<IPaperCatalogue>());
            var (book, kind) = (new NumberBook(catalogue, [earlier]), catalogue.PapersOn(db.Today).Single(each => each.Code == "DOC25"));
            var others = await book.ListUnmatched(await book.ListSeries(db, agency, default), 2026, default);
            string[] numbers =
            [
                await book.TakeNextNumber(db, agency, kind, "a", 2026, default),
                await book.TakeNextNumber(db, agency, kind, "b", 2026, default),
                await book.TakeNextNumber(db, agency, kind, "c", 2027, default),
            ];
            await db.DiscardChanges();
            return (numbers, others);
        });
        taken.ShouldBe(["吴环罚〔2026〕18号", "吴环罚〔2026〕19号", "吴环罚〔2027〕1号"]);
        unmatched.ShouldBe(["吴环罚决〔2026〕90号"]);
    }
}

[Trait("run", "full")]
public sealed class GuideOnSqlite(SqliteHost host) : GuideTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class GuideOnPostgres(PostgresHost host) : GuideTests(host), IClassFixture<PostgresHost>;
