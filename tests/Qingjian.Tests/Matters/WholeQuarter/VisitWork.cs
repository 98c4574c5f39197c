using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Matters.Draws;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Fixtures;
using Shouldly;

namespace Qingjian.Tests.Matters.WholeQuarter;

/// <summary>The plan, the draw, routine checks, and all visits with what follows from them. Only the visit itself goes past the routes.</summary>
internal sealed class VisitWork(Office office, ProblemWork problems)
{
    private const string Finding = "喷漆房没有密闭";

    // Each routine check has a firm of its own, so that no yearly cap is reached.
    private int firmsChecked;

    public string Plan { get; private set; } = "";
    public string DrawId { get; private set; } = "";

    public Func<Firm, Task>[] Slips => [CheckFirmAfterDispatch, CheckTwice, CheckDayAfterDispatch];

    private Ledger Ledger => office.Ledger;
    private string DrawPath => $"/api/draws/{DrawId}";

    public Firm Unchecked() => office.Firms[firmsChecked++];

    public async Task PlanAndDraw(int count)
    {
        Plan = (await office.Send(office.Lead, "/api/year-plans", new { year = 2026 })).Id();
        await office.Take(office.Leader, $"/api/year-plans/{Plan}", "approve");
        var wish = new
        {
            valueName = "演示彩票开奖号码",
            valueOn = "2026-10-09",
            visitBy = "2026-12-25",
            publishBy = "2026-12-31",
            counts = new { general = count },
        };
        DrawId = (await office.Send(office.Lead, "/api/draws", wish)).Id();
        office.Host.Clock.Advance(TimeSpan.FromDays(1));
        await office.Take(office.Lead, DrawPath, "enter", new { value = "04 11 17" });
        await office.Take(office.Leader, DrawPath, "draw", new { value = "04 11 17" });
        await SendDrawn();
    }

    /// <summary>A routine check without an entry mistake. The first is forgotten by its officers.</summary>
    public Task Usual(int n) => Check(Unchecked(), office.After(2), forgotten: n == 0);

    /// <summary>Each leading officer accepts all that waits for him.</summary>
    public async Task Accept()
    {
        foreach (var his in (await office.Rows("tasks", "state=dispatched")).GroupBy(row => row.GetProperty("crew")[0].GetString(), row => row.Id()))
            await office.TakeMany(office.Officers.Single(each => each.Name == his.Key).Client, "task", "accept", [.. his]);
    }

    public async Task Go()
    {
        foreach (var visit in Ledger.Visits.FindAll(each => each.On == office.Today && !each.Forgotten))
            await office.Try(() => Go(visit));
    }

    /// <summary>Visits without findings are passed together; those of the draw now and then.</summary>
    public async Task Review(bool drawn)
    {
        var rows = await office.Rows("tasks", "state=toReview&result=clean");
        List<string> ids = [.. rows.Where(row => drawn || row.Text("source") != "draw").Select(row => row.Id())];
        await office.TakeMany(office.Lead, "task", "finish", ids);
        foreach (var visit in Ledger.Visits.Where(each => each is { Seen: true, Finds: false } && (drawn || each.Source != "draw")))
            visit.Closed = true;
    }

    /// <summary>The program samples closed problems for a second look.</summary>
    public async Task LookBack()
    {
        foreach (var row in await office.Rows("tasks", "state=toDispatch&source=problem"))
            await Dispatch(new(row.Id(), "problem", FirmOf(row), office.After(1)));
    }

    /// <summary>It is his last day. The head of the team learns from his inbox which visits cannot take place.</summary>
    public async Task AnOfficerLeaves()
    {
        var leaver = office.Officers[^1];
        await Check(Unchecked(), office.After(3), second: leaver);
        var path = $"/api/people/{leaver.Id}";
        var version = (await office.Keeper.Read(path)).GetProperty("version").GetInt64();
        await office
            .Keeper.PutAsJsonAsync(
                path,
                new
                {
                    name = leaver.Name,
                    organisationId = office.BranchId,
                    leftOn = office.Today,
                    version,
                }
            )
            .Done();
        office.Officers.Remove(leaver);
        await office.Run<CheckDrawnVisits>();

        var his = (await office.Rows("tasks", $"state=toVisit&personId={leaver.Id}")).ConvertAll(row => Ledger.Visits.Single(each => each.Id == row.Id()));
        his.ShouldContain(visit => visit.Source == "draw");
        var told = his.Select(visit => visit.Source == "draw" ? DrawId : visit.Id).Distinct().ToList();
        office.Same("visits of whoever has left, in the inbox", told.Intersect(await office.Lead.Box("todo")), told);
        foreach (var visit in his.Where(each => each.Source != "draw"))
        {
            var form = new
            {
                lead = office.Officers[2].Id,
                second = office.Officers[3].Id,
                visitOn = visit.On,
                reason = "原承办人离岗",
            };
            await office.Take(office.Lead, $"/api/tasks/{visit.Id}", "reassign", form);
            visit.Second = office.Officers[3].Name;
        }
        foreach (var cause in (await office.Lead.Read($"{DrawPath}/progress")).Each("causes", "key"))
            await office.Take(office.Lead, DrawPath, "substitute", new { cause });
        await SendDrawn();
        (await office.Rows("tasks", $"state=toVisit&personId={leaver.Id}")).ShouldBeEmpty();
    }

    public async Task RightDay(TrueVisit visit, DateOnly day)
    {
        await office.PutRight(office.Lead, visit.Id, ("visitOn", $"{day:O}"));
        visit.On = day;
        Ledger.Sought.Add((visit.Target, visit.Id, true));
    }

    /// <summary>The department that got a clue signs for it, and later says what it did.</summary>
    public void Follow(TrueClue clue, string department)
    {
        (clue.State, clue.TransferredTo) = ("transferred", department);
        office.Later(2, () => office.Take(office.Clerk, $"/api/clues/{clue.Id}", "receipt", new { on = office.Today, by = "办公室" }));
        office.Later(12, () => office.Take(office.Clerk, $"/api/clues/{clue.Id}", "outcome", new { outcome = "已经处理" }));
    }

    private Firm FirmOf(JsonElement row) => office.Firms.Single(firm => firm.Name == row.Text("target"));

    // 按抽取派发, in portions as the page does it. The days are the program's choice.
    private async Task SendDrawn()
    {
        var (visitOn, perDay, rest) = (office.After(1), (int?)null, 1);
        while (rest > 0)
        {
            var request = new
            {
                visitOn,
                perDay,
                spread = true,
                most = 20,
            };
            var sent = await (
                perDay is null ? office.Send(office.Lead, $"{DrawPath}/send", request) : office.Lead.PostAsJsonAsync($"{DrawPath}/send", request).Done()
            );
            sent.Each("left", "reason").ShouldBeEmpty();
            (perDay, rest) = (sent.GetProperty("perDay").GetInt32(), sent.GetProperty("rest").GetInt32());
        }
        foreach (var row in await office.Rows("tasks", $"drawId={DrawId}&state=toVisit&sort=number"))
        {
            var day = row.GetProperty("visitOn").Deserialize<DateOnly>();
            Office.IsWorkday(day).ShouldBeTrue();
            if (Ledger.Visits.Find(each => each.Id == row.Id()) is { } known)
                known.On = day;
            else
                Ledger.Visits.Add(new(row.Id(), "draw", FirmOf(row), day) { Finds = Ledger.Visits.Count % 20 == 3 });
        }
    }

    private async Task<TrueVisit> Check(Firm firm, DateOnly day, bool forgotten = false, Colleague? second = null)
    {
        var made = await office.Send(
            office.Lead,
            "/api/tasks",
            new
            {
                enterpriseId = firm.Id,
                element = "air",
                matter = "治污设施运行情况",
            }
        );
        office.Entries++;
        return await Dispatch(new(made.Id(), "other", firm, day) { Forgotten = forgotten }, second);
    }

    private async Task<TrueVisit> Dispatch(TrueVisit visit, Colleague? second = null)
    {
        var form = new
        {
            lead = office.Officers[0].Id,
            second = (second ?? office.Officers[1]).Id,
            visitOn = visit.On,
        };
        await office.Take(office.Lead, $"/api/tasks/{visit.Id}", "dispatch", form);
        Ledger.Visits.Add(visit);
        office.Entries++;
        return visit;
    }

    private async Task Go(TrueVisit visit)
    {
        await office.Host.InScope(async services =>
        {
            var (db, workflow) = (services.GetRequiredService<MattersDb>(), services.GetRequiredService<Workflow<FieldTask>>());
            var task = await db.Tasks.SingleAsync(each => each.Id == visit.Id);
            (task.State, task.VisitOn).ShouldBe((TaskState.Accepted, office.Today));
            (await workflow.Run<ArriveByPhone, ArriveByPhone.Arrival>(task, new(NewId.Make(), db.Now, task.Crew, visit.On, null), default)).ShouldBeNull();
            (await workflow.Run<TakeFeedback, Visit>(task, new(visit.Finds, visit.Finds ? Finding : "未发现问题", ""), default)).ShouldBeNull();
            return true;
        });
        visit.Seen = true;
        if (visit.Clue is { } clue)
            clue.State = visit.Finds ? "confirmed" : "unfounded";
        if (visit.Then is { } then)
            office.Later(1, then);
        if (visit.Finds)
            await Found(visit);
    }

    // What was found stands on the list of problems, and its clue goes to the department that is competent.
    private async Task Found(TrueVisit visit)
    {
        if (visit.Clue is null)
        {
            visit.Clue = new((await office.Rows("clues", "state=confirmed")).Single(row => row.Text("taskId") == visit.Id).Id(), visit.Firm, "confirmed");
            Ledger.Clues.Add(visit.Clue);
        }
        var listed = (await office.Rows("problems", "state=listed")).Single(row => row.Text("taskId") == visit.Id);
        var problem = new TrueProblem
        {
            Id = listed.Id(),
            Number = listed.Text("number"),
            Firm = visit.Firm,
            Target = visit.Target,
            Matter = Finding,
        };
        Ledger.Problems.Add(problem);
        office.Later(1, async () =>
        {
            if (!visit.Closed)
            {
                await office.Take(office.Lead, $"/api/tasks/{visit.Id}", "verify");
                await office.Take(office.Lead, $"/api/tasks/{visit.Id}", "close");
                visit.Closed = true;
            }
            await problems.Assign(problem, null);
            problems.Mend(problem, 5);
        });
        office.Later(2, async () =>
        {
            await office.Take(office.Lead, $"/api/clues/{visit.Clue.Id}", "transfer", new { to = Office.Departments[0], reason = "处罚权已经划转" });
            Follow(visit.Clue, Office.Departments[0]);
        });
    }

    private async Task CheckFirmAfterDispatch(Firm firm)
    {
        var wrong = Unchecked();
        var visit = await Check(wrong, office.After(2));
        office.Later(1, async () =>
        {
            await office.PutRight(office.Officers[0].Client, visit.Id, ("enterpriseId", firm.Id));
            visit.Firm = firm;
            Ledger.Touched.UnionWith([wrong, firm]);
            Ledger.Sought.AddRange([(firm.Name, visit.Id, true), (wrong.Name, visit.Id, false)]);
        });
    }

    // A firm that was drawn too would be at its cap.
    private async Task CheckTwice(Firm firm)
    {
        while (Ledger.Visits.Exists(each => each.IsPlanned && each.Firm == firm))
            firm = Unchecked();
        var first = await Check(firm, office.After(2));
        (await Office.Doubles(office.Lead, "task", new { enterpriseId = firm.Id })).ShouldContain(first.Id);
        var twin = await Check(firm, office.After(3));
        office.Later(1, async () =>
        {
            await office.PutRight(office.Lead, twin.Id);
            Ledger.Visits.Remove(twin);
            Ledger.Touched.Add(firm);
            Ledger.Sought.AddRange([(firm.Name, first.Id, true), (firm.Name, twin.Id, false)]);
        });
    }

    private async Task CheckDayAfterDispatch(Firm firm)
    {
        var visit = await Check(firm, office.After(1));
        office.ThisAfternoon(() => RightDay(visit, office.After(5)));
    }
}
