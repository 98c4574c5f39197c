using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.People;
using Qingjian.Staff.Training.Courses;
using Qingjian.Staff.Training.Orders;
using Qingjian.Staff.Training.Sessions;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Staff.Training.TrainingSteps;

namespace Qingjian.Tests.Staff.Training;

[Drives(
    typeof(OfferCourse),
    typeof(ChangeCourse),
    typeof(OrderTraining),
    typeof(PlanSession),
    typeof(InviteTrainer),
    typeof(CancelSession),
    typeof(EnrolInSession),
    typeof(LeaveSession),
    typeof(RecordAttendance),
    typeof(RateSession)
)]
public abstract class TrainingTests(HostFixture host)
{
    [Fact]
    public async Task A_course_of_the_city_is_read_in_its_counties_and_kept_by_the_city_alone()
    {
        using var centre = await host.As(Role.EnforcementLead);
        using var county = await host.As(Role.EnforcementLead, "611002");
        using var elsewhere = await host.As(Role.EnforcementLead, "610100");
        using var upload = new MultipartFormDataContent { { new StringContent("先校准，再测量。"), "file", "讲义.txt" } };
        var fileIds = new[] { (await centre.PostAsync("/api/files", upload).Done()).Id() };
        var form = new
        {
            title = "流量计操作",
            kind = "device",
            tier = "basic",
            hours = 4,
            deviceKind = "B07",
            fileIds,
        };
        (await centre.PostAsJsonAsync("/api/courses", form with { deviceKind = "B99" }).Code()).ShouldBe("course-device");
        var course = await centre.Begin("/api/courses", form);
        (await centre.PostAsJsonAsync("/api/courses", form).Code()).ShouldBe("course-twice");

        (await county.GetStringAsync($"{course}/material/{fileIds[0]}")).ShouldBe("先校准，再测量。");
        (await elsewhere.GetAsync($"{course}/material/{fileIds[0]}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await county.Take(course, "change", form).Code()).ShouldBe("guest-watches");
        await centre.Take(course, "change", form with { hours = 6 }).Done();
        (await county.Look("/api/courses?q=流量计")).GetProperty("items")[0].GetProperty("hours").GetInt32().ShouldBe(6);

        await centre.Take(course, "retire", new { reason = "换了型号" }).Done();
        (await county.PostAsJsonAsync("/api/training-orders", Order(course, 2)).Code()).ShouldBe("training-course");
        await centre.Take(course, "resume").Done();
        var order = await county.Begin("/api/training-orders", Order(course, 2));
        (await county.PostAsJsonAsync("/api/training-orders", Order(course, 3)).Code()).ShouldBe("training-ordered");
        (await centre.Take(order, "withdraw", new { reason = "不办" }).Code()).ShouldBe("training-order-own");
        await county.Take(order, "withdraw", new { reason = "人数有变" }).Done();
        order = await county.Begin("/api/training-orders", Order(course, 3));
        (await county.Take(order, "decline", new { reason = "不办" }).Code()).ShouldBe("training-centre");
        await centre.Take(order, "decline", new { reason = "请看教学视频" }).Done();
    }

    [Fact]
    public async Task One_session_serves_the_orders_of_two_counties_and_is_rated_by_those_who_were_there()
    {
        var trainerId = await Colleague("611024");
        using var centre = await host.As(Role.EnforcementLead);
        using var shangzhou = await host.As(Role.EnforcementLead, "611002");
        using var luonan = await host.As(Role.EnforcementLead, "611021");
        using var trainer = await host.As(Role.EnforcementOfficer, "611024", personId: trainerId);
        using var there = await host.As(Role.EnforcementOfficer, "611002", name: "到场", personId: "there");
        using var away = await host.As(Role.EnforcementOfficer, "611021", name: "缺席");
        var course = await centre.Begin(
            "/api/courses",
            new
            {
                title = "询问技巧",
                kind = "skill",
                tier = "middle",
                hours = 8,
            }
        );
        string[] orders = [await shangzhou.Begin("/api/training-orders", Order(course, 1)), await luonan.Begin("/api/training-orders", Order(course, 1))];
        (await centre.Box("todo")).ShouldContain(IdIn(orders[0]));
        (await shangzhou.Box("todo")).ShouldNotContain(IdIn(orders[0]));
        (await shangzhou.Look("/api/training-orders/demand")).GetArrayLength().ShouldBe(0);
        var wanted = (await centre.Look("/api/training-orders/demand")).EnumerateArray().Single();
        (wanted.GetProperty("people").GetInt32(), wanted.GetProperty("orders").GetArrayLength()).ShouldBe((2, 2));

        var now = host.Clock.GetUtcNow();
        var plan = new
        {
            courseId = IdIn(course),
            manner = "inPerson",
            place = "市局会议室",
            startsAt = now.AddHours(1),
            endsAt = now.AddHours(9),
            seats = 2,
            outsider = "厂家工程师",
            orderIds = Array.ConvertAll(orders, IdIn),
        };
        (await centre.PostAsJsonAsync("/api/training-sessions", plan with { seats = 1 }).Code()).ShouldBe("training-seats");
        var dropped = await centre.Begin("/api/training-sessions", plan);
        (await centre.PostAsJsonAsync("/api/training-sessions", plan).Code()).ShouldBe("act-not-allowed");
        await centre.Take(dropped, "cancel", new { reason = "场地冲突" }).Done();
        (await luonan.StateOf(orders[1])).ShouldBe("ordered");

        var session = await centre.Begin("/api/training-sessions", plan);
        await centre.Take(session, "decline", new { reason = "工程师来不了" }).Done();
        (await centre.Look("/api/training-sessions/trainers"))[0].Id().ShouldBe(trainerId);
        await centre.Take(session, "invite", new { trainerId }).Done();
        (await trainer.Box("todo")).ShouldContain(IdIn(session));
        (await centre.Take(session, "accept").Code()).ShouldBe("training-trainer");
        await trainer.Take(session, "accept").Done();
        await luonan.Take(session, "enrol").Done();
        await there.Take(session, "enrol").Done();
        (await away.Take(session, "enrol").Code()).ShouldBe("training-full");
        await luonan.Take(session, "leave").Done();
        await away.Take(session, "enrol").Done();
        (await shangzhou.Look($"{session}/roll")).Each("people", "name").ShouldBe(["到场"]);

        var attendance = new { presentIds = new[] { "there" } };
        (await trainer.Take(session, "attend", attendance).Code()).ShouldBe("training-early");
        host.Clock.Advance(TimeSpan.FromHours(2));
        (await there.Take(session, "attend", attendance).Code()).ShouldBe("training-roll");
        await trainer.Take(session, "attend", attendance).Done();
        (await luonan.StateOf(orders[1])).ShouldBe("fulfilled");

        (await centre.Look($"{session}/roll")).GetProperty("rated").GetRawText().ShouldBe("null");
        var marks = new
        {
            content = 5,
            trainer = 4,
            use = 3,
            remark = "多些演练",
        };
        (await away.Take(session, "rate", marks).Code()).ShouldBe("training-rater");
        (await there.Take(session, "rate", marks with { use = 0 }).Code()).ShouldBe("training-mark");
        await there.Take(session, "rate", marks).Done();
        (await there.Take(session, "rate", marks).Code()).ShouldBe("training-rater");
        var roll = await trainer.Look($"{session}/roll");
        (roll.GetProperty("rated").GetProperty("trainer").GetDouble(), roll.GetProperty("remarks")[0].GetString()).ShouldBe((4, "多些演练"));
        (await shangzhou.Look($"{session}/roll")).GetProperty("remarks").GetArrayLength().ShouldBe(0);

        await centre.Begin(
            "/api/exam-questions",
            new
            {
                courseId = IdIn(course),
                kind = "judgement",
                stem = "询问应个别进行。",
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
                courseId = IdIn(course),
                sessionId = IdIn(session),
                title = "结业考试",
                parts,
                passScore = 60,
                minutes = 10,
                opensAt = now,
                closesAt = now.AddDays(1),
            }
        );
        (await there.Look($"{session}/exams")).GetArrayLength().ShouldBe(1);
        (await away.PostAsync($"{exam}/sit", null).Code()).ShouldBe("exam-absent");
        var own = await there.Look("/api/own-training");
        (own.Each("exams", "title").Single(), own.Each("sessions", "title").Single()).ShouldBe(("结业考试", "询问技巧"));
    }

    private static object Order(string course, int people) =>
        new
        {
            courseId = IdIn(course),
            people,
            manner = "inPerson",
            wishedBy = "2026-12-31",
        };

    private Task<string> Colleague(string division) =>
        host.InScope(async services =>
        {
            var (db, id) = (services.GetRequiredService<RegistryDb>(), NewId.Make());
            db.Add(
                new Organisation
                {
                    Id = id,
                    Division = division,
                    Name = "山阳分局",
                    ShortName = "山阳分局",
                }
            );
            await db.Commit(new AuditRecord("test.organisation", "organisation", id, "机构"), default);
            db.Add(
                new Person
                {
                    Id = id,
                    Division = division,
                    OrganisationId = id,
                    Name = "讲师",
                }
            );
            await db.Commit(new AuditRecord("test.person", "person", id, "讲师"), default);
            return id;
        });
}

[Trait("run", "quick")]
public sealed class TrainingOnSqlite(SqliteHost host) : TrainingTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class TrainingOnPostgres(PostgresHost host) : TrainingTests(host), IClassFixture<PostgresHost>;
