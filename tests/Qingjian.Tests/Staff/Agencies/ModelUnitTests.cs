using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Staff.Agencies.ModelUnits;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Staff.Agencies;

[Drives(typeof(ApplyAsModelUnit), typeof(ScoreModelUnit), typeof(AcceptModelUnit), typeof(WithdrawModelUnit))]
public abstract class ModelUnitTests(HostFixture host)
{
    [Fact]
    public void The_sheet_has_a_hundred_points_and_its_examples_hold()
    {
        var sheet = host.Services.GetRequiredService<ModelUnitLaw>().On(new(2026, 11, 18));
        sheet.Body.Items.Sum(item => item.Worth).ShouldBe(100);
        using var file = JsonDocument.Parse(File.ReadAllText(Path.Combine(HostFixture.Repository, "law", sheet.Path)));
        foreach (var example in file.RootElement.GetProperty("examples").EnumerateArray())
            sheet
                .Body.Items.Single(item => item.Code == example.Text("code"))
                .SuggestPoints(example.GetProperty("part").GetInt32(), example.GetProperty("whole").GetInt32())
                .ShouldBe(example.GetProperty("suggested").GetInt32());
    }

    [Fact]
    public async Task A_branch_scores_itself_the_city_scores_it_beside_its_figures_and_gives_and_takes_the_title()
    {
        var (branch, people) = await Branch();
        using var head = await host.As(Role.EnforcementLead, "611002", organisationId: branch);
        using var chief = await host.As(Role.BureauLeader, "611002");
        var empty = await head.GetAsync("/api/model-units/sheet").Done();
        Reading(empty, "A2").GetProperty("percent").ValueKind.ShouldBe(JsonValueKind.Null);
        Reading(empty, "B1").GetProperty("suggested").GetInt32().ShouldBe(10);

        // The county's own posts do not review it, nor those of another city.
        using var stranger = await host.As(Role.EnforcementLead, "610400");
        (await Apply().Code()).ShouldBe("model-unit-no-reviewer");
        using var city = await host.As(Role.EnforcementLead);
        using var leader = await host.As(Role.BureauLeader);
        (await city.GetAsync("/api/model-units/sheet").Code()).ShouldBe("model-unit-no-agency");

        (await Apply("A1", 7).Code()).ShouldBe("model-unit-mark");
        await head.Take($"/api/model-units/{(await Apply().Done()).Id()}", "take-back").Done();
        await leader.Take($"/api/model-units/{(await Apply().Done()).Id()}", "refuse", new { reason = "材料不全" }).Done();
        var id = (await Apply().Done()).Id();
        var review = $"/api/model-units/{id}";
        (await Apply().Code()).ShouldBe("model-unit-twice");
        (await city.Box("todo")).ShouldContain(id);
        (await chief.Box("todo")).ShouldNotContain(id);

        await head.PostAsJsonAsync($"/api/establishments/{branch}", new { version = 0, quota = 5 }).Done();
        foreach (var person in people)
            await head.PostAsJsonAsync(
                    $"/api/staff-files/{person}",
                    new
                    {
                        version = 0,
                        tenure = "established",
                        work = "enforcement",
                    }
                )
                .Done();
        var sheet = await city.GetAsync($"{review}/sheet").Done();
        new[] { "A2", "B1", "B3" }
            .Select(code => Reading(sheet, code).Text("words"))
            .ShouldBe(["核定编制5名，在编4人", "在岗执法人员4人，持证3人", "未登记学历"]);
        Reading(sheet, "A2").GetProperty("suggested").GetInt32().ShouldBe(6);
        (await city.GetAsync($"/api{Reading(sheet, "B1").Text("path")}").Done()).GetProperty("total").GetInt32().ShouldBe(3);
        Reading(sheet, "C1").GetProperty("percent").GetInt32().ShouldBe(0);

        foreach (var own in new[] { head, chief })
            (await own.Take(review, "score", new { marks = Marks() }).Code()).ShouldBe("model-unit-own");
        foreach (var unexplained in new[] { Marks("C1", 0, ""), Marks(note: ""), Marks(note: Reading(sheet, "A2").Text("words")) })
            (await city.Take(review, "score", new { marks = unexplained }).Code()).ShouldBe("model-unit-note");
        await city.Take(review, "score", new { marks = Marks("D4", 0) }).Done();
        (await leader.Take(review, "accept").Code()).ShouldBe("model-unit-key");
        await city.Take(review, "score", new { marks = Marks("C1 A1", 2) }).Done();
        (await leader.Take(review, "accept").Code()).ShouldBe("model-unit-points");
        await city.Take(review, "score", new { marks = Marks("C1 A4", 2) }).Done();
        await leader.Take(review, "accept").Done();
        (await city.GetAsync($"{review}/sheet").Done()).Each("lines", "seen").ShouldContain("核定编制5名，在编4人");
        host.Clock.SetBeijing(2026, 12, 1);
        await leader.Take(review, "withdraw", new { reason = "复查不合格" }).Done();
        var row = (await head.GetAsync(review).Done()).GetProperty("thing");
        (row.GetProperty("points").GetInt32(), row.Text("acceptedOn"), row.Text("withdrawnOn")).ShouldBe((85, "2026-11-18", "2026-12-01"));
        await Apply().Done();

        Task<HttpResponseMessage> Apply(string codes = "", int points = 0) =>
            head.PostAsJsonAsync("/api/model-units", new { statement = "已建成", marks = Marks(codes, points) });

        List<ModelUnitMark> Marks(string codes = "", int points = 0, string note = "有差距") =>
            [
                .. from line in empty.GetProperty("lines").EnumerateArray()
                let item = line.GetProperty("item")
                let code = item.Text("code")
                select new ModelUnitMark(code, codes.Contains(code, StringComparison.Ordinal) ? points : item.GetProperty("worth").GetInt32(), note),
            ];
    }

    private static JsonElement Reading(JsonElement sheet, string code) =>
        sheet.GetProperty("lines").EnumerateArray().Single(line => line.GetProperty("item").Text("code") == code).GetProperty("reading");

    // Four people, three of them with a certificate.
    private Task<(string, string[])> Branch() =>
        host.InScope(async all =>
        {
            var (db, branch) = (all.GetRequiredService<RegistryDb>(), NewId.Make());
            string[] people = [NewId.Make(), NewId.Make(), NewId.Make(), NewId.Make()];
            db.Add(
                new Organisation
                {
                    Id = branch,
                    Division = "611002",
                    Kind = OrganisationKind.Branch,
                    Name = "商州分局",
                    ShortName = "商州分局",
                    DocumentPrefix = "演环",
                }
            );
            db.AddRange(
                people.Select(id => new Person
                {
                    Id = id,
                    Division = "611002",
                    OrganisationId = branch,
                    Name = "执法员",
                    JobTitle = "科员",
                })
            );
            db.AddRange(
                people
                    .Skip(1)
                    .Select(id => new Certificate
                    {
                        Id = NewId.Make(),
                        PersonId = id,
                        Number = id,
                        Issuer = "演示省司法厅",
                        Area = "611000",
                        ValidFrom = new(2023, 3, 1),
                        ValidTo = new(2028, 2, 29),
                    })
            );
            await db.Commit(new AuditRecord("test.seed", "test", branch, "测试数据"), default);
            return (branch, people);
        });
}

[Trait("run", "quick")]
public sealed class ModelUnitOnSqlite(SqliteHost host) : ModelUnitTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ModelUnitOnPostgres(PostgresHost host) : ModelUnitTests(host), IClassFixture<PostgresHost>;
