using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Contract;
using Qingjian.Staff;
using Qingjian.Staff.Examining;
using Qingjian.Staff.Examining.Bank;
using Qingjian.Staff.Examining.Exams;
using Qingjian.Staff.Examining.Sittings;
using Qingjian.Tests.Cases.Transfers;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Staff.Equipment;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Staff.Training.TrainingSteps;

namespace Qingjian.Tests.Staff.Examining;

[Drives(
    typeof(KeepQuestions),
    typeof(SetExam),
    typeof(CloseExam),
    typeof(SetMakeUp),
    typeof(BeginSitting),
    typeof(SaveAnswer),
    typeof(HandInSitting),
    typeof(MarkSitting),
    typeof(CorrectMark)
)]
public abstract class ExamTests(HostFixture host)
{
    private const string Secret = "先行登记保存";

    [Fact]
    public async Task A_bank_is_imported_as_people_write_it()
    {
        using var centre = await host.As(Role.EnforcementLead, "610100");
        var course = IdIn(
            await centre.Begin(
                "/api/courses",
                new
                {
                    title = "采样",
                    kind = "skill",
                    tier = "basic",
                    hours = 2,
                }
            )
        );
        const string table = """
            采样题库（第二版）
            序号,题目类型,题目,A,选项b,C,D,选项,正确答案
            1,多选,题一,A.甲,B.乙,丙,/,,"Ｂ、Ａ"
            2,多项选择题,题二,,,,,A．甲 B．乙 C．丙,"c,a"
            3,判断,题三,,,,,,√
            4,,题四,,,,,,错误
            5,判断题,题五,错误,正确,,,,A
            6,单选,题六,有,无,,,,B
            7,简答题,题七,,,,,,先取样后送检
            8,单选,两个答案,甲,乙,,,,AB
            9,单选,没有这个选项,甲,乙,,,,D
            10,判断,认不出,,,,,,也许
            11,判断,题三,,,,,,对
            """;
        using var form = new MultipartFormDataContent { { new StringContent(table), "file", "题库.csv" } };
        form.Add(new StringContent((await centre.PostAsync("/api/imports/exam-questions/columns", form).Done()).GetProperty("headings").ToString()), "mapping");
        form.Headers.ContentLength = null;
        var batch = await centre.PostAsync("/api/imports/exam-questions", form).Done();
        (batch.GetProperty("good").GetInt32(), batch.GetProperty("bad").GetInt32()).ShouldBe((7, 4), batch.ToString());
        await centre.PostAsync($"/api/imports/batches/{batch.Id()}/take", null).Done();

        (await centre.Look($"/api/exam-questions?courseId={course}"))
            .GetProperty("items")
            .EnumerateArray()
            .Select(q => $"{q.Text("stem")} {q.Text("kind")} {string.Join('/', q.GetProperty("options").EnumerateArray())} {q.Text("solution")}")
            .ShouldBe(
                [
                    "题一 multipleChoice 甲/乙/丙 AB",
                    "题二 multipleChoice 甲/乙/丙 AC",
                    "题三 judgement 正确/错误 A",
                    "题四 judgement 正确/错误 B",
                    "题五 judgement 正确/错误 B",
                    "题六 singleChoice 有/无 B",
                    "题七 caseAnalysis  先取样后送检",
                ],
                ignoreOrder: true
            );
        (await centre.GetAsync("/api/imports/exam-questions/template")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await centre.GetStringAsync("/api/exam-questions/export?format=csv")).ShouldContain("B.乙");
    }

    [Fact]
    public async Task Papers_are_written_marked_and_made_up_and_no_solution_leaves_before_the_end()
    {
        host.Clock.SetBeijing(2026, 11, 30);
        using var centre = await host.As(Role.EnforcementLead, personId: "setter");
        using var setterAsOfficer = await host.As(Role.EnforcementOfficer, personId: "setter");
        using var county = await host.As(Role.EnforcementLead, "611002");
        using var first = await host.As(Role.EnforcementOfficer, "611002", name: "甲", personId: "first");
        using var firstAsLead = await host.As(Role.EnforcementLead, personId: "first");
        using var second = await host.As(Role.EnforcementOfficer, "611021", name: "乙");
        var courseId = IdIn(
            await centre.Begin(
                "/api/courses",
                new
                {
                    title = "热成像仪",
                    kind = "device",
                    deviceKind = "B13",
                    tier = "middle",
                    hours = 8,
                    validMonths = 24,
                }
            )
        );
        var choice = new
        {
            courseId,
            kind = "multipleChoice",
            stem = "原来的题干",
            options = new[] { "一", "二", "三" },
            solution = "AC",
            explanation = Secret,
        };
        var question = await centre.Begin("/api/exam-questions", choice);
        (await centre.PostAsJsonAsync("/api/exam-questions", choice).Code()).ShouldBe("exam-question-twice");
        await centre.Begin("/api/exam-questions", choice with { kind = "caseAnalysis", stem = "证据可能灭失，怎么办？", solution = Secret });
        (await county.Look("/api/exam-questions")).GetProperty("total").GetInt32().ShouldBe(0);

        var now = host.Clock.GetUtcNow();
        var parts = new[]
        {
            new
            {
                kind = "multipleChoice",
                count = 1,
                points = 50,
            },
            new
            {
                kind = "caseAnalysis",
                count = 1,
                points = 50,
            },
        };
        var rule = new
        {
            courseId,
            title = "中级考核",
            parts,
            passScore = 60.5,
            minutes = 30,
            opensAt = now.AddMinutes(5),
            closesAt = now.AddHours(1),
        };
        (await centre.PostAsJsonAsync("/api/exams", rule with { parts = [parts[0] with { count = 2 }] }).Code()).ShouldBe("exam-bank-short");
        var exam = await centre.Begin("/api/exams", rule);
        (await centre.DeleteAsync(question).Code()).ShouldBe("exam-question-needed");
        (await first.PostAsync($"{exam}/sit", null).Code()).ShouldBe("exam-early");
        host.Clock.Advance(TimeSpan.FromMinutes(5));
        (await setterAsOfficer.PostAsync($"{exam}/sit", null).Code()).ShouldBe("exam-knows-bank");
        (await first.Box("todo")).ShouldBe([IdIn(exam)]);
        var (one, two) = ((await Task.WhenAll(Sit(first, exam), Sit(first, exam))).Distinct().Single(), await Sit(second, exam));

        // Answers at once, in any order: the latest of each stands. A later correction of the bank does not reach the paper.
        await Task.WhenAll(Enumerable.Range(1, 20).Select(turn => Answer(first, one, 0, turn == 20 ? "AC" : "B", turn).Done()));
        await Answer(first, one, 0, "A", 3).Done();
        (await Answer(first, one, 1, "登记\0保存", 1).Code()).ShouldBe("bad-request");
        await Answer(first, one, 1, "登记保存", 1).Done();
        await Answer(second, two, 0, "A", 1).Done();
        (await Answer(second, one, 0, "B", 99).Code()).ShouldBe("not-found");
        (await Answer(first, one, 2, "B", 99).Code()).ShouldBe("not-found");
        await centre
            .PutAsJsonAsync(
                question,
                new
                {
                    version = 1,
                    stem = "改过的题干",
                    choice.options,
                    solution = "AB",
                }
            )
            .Done();
        var paper = await first.Look($"{one}/paper");
        paper.Each("questions", "given").ShouldBe(["AC", "登记保存"]);
        paper.Each("questions", "stem")[0].ShouldBe("原来的题干");
        (await centre.Take(exam, "close", new { reason = "提前" }).Code()).ShouldBe("exam-writing");
        (await first.PostAsJsonAsync($"/api/previews/sitting/{IdIn(one)}/handIn", new { version = 1 }).Code()).ShouldBe("not-found");
        await first.PostAsJsonAsync($"{one}/hand-in", new { version = 1 }).Done();
        (await Answer(first, one, 0, "B", 99).Code()).ShouldBe("sitting-over");

        var marks = new { marks = new[] { new { place = 1, points = 10.5 } } };
        (await firstAsLead.Take(one, "mark", marks).Code()).ShouldBe("sitting-examinee");
        (await county.Take(one, "mark", marks).Code()).ShouldBe("training-centre");
        (await centre.Take(one, "mark", new { marks = new[] { new { place = 1, points = 51 } } }).Code()).ShouldBe("sitting-points");
        await centre.Take(one, "mark", marks).Done();
        (await centre.StateOf(one)).ShouldBe("passed");
        (await county.GetAsync($"{one}/paper")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await firstAsLead.Look($"/api/exam-questions?courseId={courseId}")).GetProperty("total").GetInt32().ShouldBe(0);
        (await Key(first, one)).ValueKind.ShouldBe(JsonValueKind.Null);

        // The other closed his page; at the very end of his time nothing more is taken.
        host.Clock.Advance(TimeSpan.FromMinutes(30));
        (await Answer(second, two, 0, "AC", 2).Code()).ShouldBe("sitting-over");
        host.Clock.Advance(TimeSpan.FromMinutes(25));
        await Watch();
        (await centre.StateOf(two), await centre.StateOf(exam)).ShouldBe(("failed", "closed"));
        (await Key(second, two)).Text("explanation").ShouldBe(Secret);
        var results = await centre.Look($"{exam}/results");
        results.GetProperty("mean").GetDouble().ShouldBe(30.25);
        foreach (var figure in results.GetProperty("figures").EnumerateArray().Concat(results.GetProperty("tenths").EnumerateArray()))
            (await centre.Look($"/api{figure.Text("path")}")).GetProperty("total").GetInt32().ShouldBe(figure.GetProperty("value").GetInt32());

        await centre.Take(exam, "make-up", new { opensAt = now, closesAt = now.AddHours(3) }).Done();
        var again = $"/api/exams/{(await centre.Look(exam)).GetProperty("thing").Text("makeUpId")}";
        (await first.PostAsync($"{again}/sit", null).Code()).ShouldBe("exam-passed");
        (await second.Look($"{again}/own")).GetProperty("barred").ValueKind.ShouldBe(JsonValueKind.Null);
        (await Key(second, two)).ValueKind.ShouldBe(JsonValueKind.Null);
        var three = await Sit(second, again);
        await Answer(second, three, 0, "BA", 1).Done();
        await Answer(second, three, 1, "保存", 1).Done();
        await second.PostAsJsonAsync($"{three}/hand-in", new { version = 1 }).Done();
        await centre.Take(three, "mark", marks).Done();
        await centre.Take(again, "close", new { reason = "都考完了" }).Done();

        var earned = await host.InScope(services =>
            services.GetRequiredService<StaffDb>().Qualifications.Where(each => each.DeviceKind != null).OrderBy(each => each.Number).ToListAsync()
        );
        earned
            .Select(q => $"{q.PersonName} {q.Division} {q.Number} {q.DeviceKind} {q.Tier} {q.ValidUntil:O}")
            .ShouldBe(["甲 611002 环培证〔2026〕1号 B13 Middle 2028-11-29", "乙 611021 环培证〔2026〕2号 B13 Middle 2028-11-29"]);
        var certificate = await first.Look($"/api/papers/{(await first.Look($"{exam}/own")).GetProperty("sitting").Text("paperId")}");
        certificate.Each("lines", "text")[0].ShouldBe("甲同志：");
        var items = (await centre.Look($"/api/courses/{courseId}/analysis")).GetProperty("questions").EnumerateArray().ToList();
        items.Select(item => item.GetProperty("attempts").GetInt32()).ShouldBe([1, 3], ignoreOrder: true);
        items.ShouldAllBe(item => item.GetProperty("difficulty").ValueKind == JsonValueKind.Null);
        await centre.DeleteAsync(question).Done();
        (await first.Look($"{one}/paper")).Each("questions", "stem")[0].ShouldBe("原来的题干");

        // Half a point less takes certificate and qualification; given back, it brings new ones, and a further point no third.
        var correction = new
        {
            question = 2,
            points = 10.0,
            reason = "复核",
        };
        (await firstAsLead.Take(one, "correct", correction).Code()).ShouldBe("sitting-examinee");
        (await centre.Take(one, "correct", correction with { question = 3 }).Code()).ShouldBe("sitting-question");
        (await centre.Take(one, "correct", correction with { points = 10.5 }).Code()).ShouldBe("sitting-corrected");
        await centre.Take(one, "correct", correction).Done();
        (await centre.StateOf(one)).ShouldBe("failed");
        (await first.Look($"/api/papers/{certificate.Id()}")).Text("cancelledReason").ShouldBe("更正评分后不合格");
        await centre.Take(one, "correct", correction with { points = 11 }).Done();
        await centre.Take(one, "correct", correction with { points = 12 }).Done();
        var held = await host.InScope(services => services.GetRequiredService<StaffDb>().Qualifications.Where(q => q.PersonId == "first").ToListAsync());
        held.Select(q => $"{q.Number} {q.WithdrawnFor}").ShouldBe(["环培证〔2026〕1号 更正评分后不合格", "环培证〔2026〕3号 "], ignoreOrder: true);
    }

    [Fact]
    public async Task The_certificate_of_post_training_ends_on_the_day_that_dispatch_reckons_with()
    {
        host.Clock.SetBeijing(2027, 11, 30);
        using var centre = await host.As(Role.EnforcementLead, "610400");
        using var officer = await host.As(Role.EnforcementOfficer, "610400", personId: $"{await host.Unit("支队", "610400", OrganisationKind.Team, 1)}0");
        var facts = new
        {
            title = "轮训",
            kind = "postTraining",
            tier = "basic",
            hours = 40,
            validMonths = (int?)12,
        };
        (await centre.PostAsJsonAsync("/api/courses", facts).Code()).ShouldBe("course-months");
        var course = await centre.Begin("/api/courses", facts with { validMonths = null });
        (await centre.Look(course)).GetProperty("thing").GetProperty("validMonths").GetInt32().ShouldBe(60);
        var (courseId, now) = (IdIn(course), host.Clock.GetUtcNow());
        await centre.Begin(
            "/api/exam-questions",
            new
            {
                courseId,
                kind = "judgement",
                stem = "不少于两人。",
                options = Array.Empty<string>(),
                solution = "对",
            }
        );
        var parts = new[]
        {
            new
            {
                kind = "judgement",
                count = 1,
                points = 100,
            },
        };
        var exam = await centre.Begin(
            "/api/exams",
            new
            {
                courseId,
                title = "考核",
                parts,
                passScore = 60,
                minutes = 10,
                opensAt = now,
                closesAt = now.AddHours(1),
            }
        );
        var sitting = await Sit(officer, exam);
        await Answer(officer, sitting, 0, "A", 1).Done();
        await officer.PostAsJsonAsync($"{sitting}/hand-in", new { version = 1 }).Done();

        var paper = (await officer.Look($"{exam}/own")).GetProperty("sitting").Text("paperId");
        (await officer.Said($"/api/papers/{paper}")).ShouldContain("2027年11月30日至2032年11月30日");
        (await centre.Look("/api/qualifications")).Each("items", "lastDay").ShouldBe(["2032-11-30"]);
    }

    private static async Task<string> Sit(HttpClient who, string exam) => $"/api/sittings/{(await who.PostAsync($"{exam}/sit", null).Done()).Id()}";

    private static Task<HttpResponseMessage> Answer(HttpClient who, string sitting, int place, string text, int turn) =>
        who.PutAsJsonAsync($"{sitting}/answers/{place}", new { text, turn });

    private static async Task<JsonElement> Key(HttpClient who, string sitting) =>
        (await who.Look($"{sitting}/paper")).GetProperty("questions")[0].GetProperty("key");

    private Task<bool> Watch() =>
        host.InScope(async services =>
        {
            await services.GetRequiredService<WatchExams>().Run(default);
            return true;
        });
}

[Trait("run", "quick")]
public sealed class ExamOnSqlite(SqliteHost host) : ExamTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class ExamOnPostgres(PostgresHost host) : ExamTests(host), IClassFixture<PostgresHost>;
