using System.Text;
using Qingjian.Matters.Help.Lessons;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Help;

[Drives(typeof(PublishLesson), typeof(ConfirmLesson))]
public abstract class LessonTests(HostFixture host)
{
    [Fact]
    public async Task Whoever_reads_a_lesson_confirms_it_and_the_bureau_sees_who_has_not()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var (first, second) = (await engineer.NewEnterprise("培训一厂"), await engineer.NewEnterprise("培训二厂"));
        using var officer = await host.As(Role.SupervisionOfficer, "611000");
        using var form = new MultipartFormDataContent { { new ByteArrayContent(Encoding.UTF8.GetBytes("课件")), "file", "课件.txt" } };
        var file = (await officer.PostAsync("/api/files", form).Done()).Id();
        (await Publish(officer, "99", file).Refused()).Problem.Text("code").ShouldBe("lesson-for");
        (await Publish(officer, "30", file).Done()).GetProperty("enterprises").GetInt32().ShouldBeGreaterThanOrEqualTo(2);

        // A clerk, who signs nothing, reads in his own name.
        using var clerk = await host.As(Role.EnterpriseClerk, "611002", first, name: "学员甲");
        using var other = await host.As(Role.Enterprise, "611002", second);
        var lesson = (await clerk.GetAsync("/api/lessons?state=waiting").Done()).GetProperty("items").EnumerateArray().Single().Id();
        (await clerk.GetStringAsync("/api/inbox?kind=培训")).ShouldContain(lesson);
        (await clerk.GetStringAsync($"/api/lessons/{lesson}/files/{file}")).ShouldBe("课件");
        (await clerk.GetAsync($"/api/files/{file}/about").Done()).Text("name").ShouldBe("课件.txt");
        (await other.GetAsync($"/api/lessons/{lesson}/files/{file}").Refused()).Status.ShouldBe(404);
        await clerk.PostAsJsonAsync($"/api/lessons/{lesson}/confirm", new { version = 1 }).Done();
        (await clerk.PostAsJsonAsync($"/api/lessons/{lesson}/confirm", new { version = 2 }).Refused()).Problem.Text("code").ShouldBe("lesson-read");
        (await clerk.GetStringAsync("/api/inbox?kind=培训")).ShouldNotContain(lesson);

        var readers = (await officer.GetAsync($"/api/lessons/{lesson}").Done()).GetProperty("thing").GetProperty("readers");
        readers.EnumerateArray().Single().Text("name").ShouldBe("学员甲");
        var late = await officer.GetStringAsync("/api/lessons?state=waiting&size=100");
        late.ShouldContain(second);
        late.ShouldNotContain(first);

        var unread = (await other.GetAsync("/api/lessons?state=waiting").Done()).GetProperty("items").EnumerateArray().Single().Id();
        await officer.PostAsJsonAsync($"/api/lessons/{unread}/withdraw", new { version = 1, reason = "该厂不产生危险废物" }).Done();
        (await other.GetStringAsync("/api/lessons?state=waiting")).ShouldNotContain(unread);
    }

    private static Task<HttpResponseMessage> Publish(HttpClient officer, string industry, string file) =>
        officer.PostAsJsonAsync(
            "/api/lessons",
            new
            {
                title = "危险废物贮存新标准",
                text = "请对照标准逐项自查。",
                dueOn = "2026-12-01",
                fileIds = new[] { file },
                industries = new[] { industry },
            }
        );
}

[Trait("run", "full")]
public sealed class LessonOnSqlite(SqliteHost host) : LessonTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class LessonOnPostgres(PostgresHost host) : LessonTests(host), IClassFixture<PostgresHost>;
