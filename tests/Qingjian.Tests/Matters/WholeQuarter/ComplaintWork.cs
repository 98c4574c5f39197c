using System.Text.Json;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Matters.WholeQuarter;

/// <summary>The steps of a complaint. Each writes the truth into the ledger, and sends the program what was typed.</summary>
internal sealed class ComplaintWork(Office office)
{
    private static readonly string[] Kinds = ["smell", "dust", "fumes", "sewage", "noise"];
    private static readonly string[] Streets = ["北新街", "河滨路", "名人街", "通江西路", "工农路"];
    private int made;

    private Ledger Ledger => office.Ledger;

    public static string PathOf(TrueComplaint one) => $"/api/complaints/{one.Id}";

    /// <summary>An order of the hotline that came this morning and has seven working days.</summary>
    public TrueComplaint Order() =>
        new()
        {
            Outer = $"SL2026{++made:00000}",
            Kind = Kinds[office.Dice.Next(Kinds.Length)],
            Channel = "cityLine",
            Place = $"{Streets[office.Dice.Next(Streets.Length)]}{made}号",
            Firm = office.AnyFirm(),
            ReceivedAt = Office.At(office.Today, 9),
            Due = Office.At(office.After(7), 17),
        };

    /// <summary>A complaint without an entry mistake. Two are never answered and one too late; the others take the usual courses.</summary>
    public async Task Usual(int n)
    {
        var one =
            n % 10 == 7 ? Order() with { Channel = "letter", Due = null, ReceivedAt = Office.At(office.Today.AddDays(-2), 9) }
            : n % 20 is 3 or 9 or 11 ? Order() with { Firm = null }
            : Order();
        await Enter(one);
        if (n % 20 == 9)
            await Forward(one, Office.Departments[0]);
        else if (n % 20 == 11)
        {
            await office.Take(office.Clerk, PathOf(one), "decline", new { reason = "邻里纠纷，不属于生态环境问题" });
            (one.State, one.Reply, one.RepliedAt) = ("declined", "邻里纠纷，不属于生态环境问题", office.Now);
        }
        else if (n is 0 or 8)
            (await Dispatch(one)).Then = null;
        else if (n == 1 || n % 20 == 6)
        {
            (await Dispatch(one)).Then = null;
            office.Later(9, () => Reply(one));
            if (n != 1)
                office.Later(4, () => Extend(one));
        }
        else
            await Dispatch(one, finds: n % 20 == 4);
        if (n % 20 != 5)
            return;
        var neighbour = Order() with { Firm = one.Firm };
        await Enter(neighbour);
        await Join(neighbour, one);
    }

    /// <returns>Ids of the likely doubles that the form showed.</returns>
    public async Task<List<string>> Enter(TrueComplaint one, TrueComplaint? typed = null)
    {
        typed ??= one;
        var text = $"{typed.Place}附近有一家工厂，{Ledger.Words[one.Kind]}很重，请查处。";
        var doubles = await Office.Doubles(
            office.Clerk,
            "complaint",
            new
            {
                division = Office.County,
                place = typed.Place,
                text,
            }
        );
        var form = new
        {
            channel = typed.Channel,
            kind = typed.Kind,
            division = Office.County,
            place = typed.Place,
            text,
            outerNumber = typed.Outer,
            outerDueAt = typed.Due,
            receivedAt = typed.ReceivedAt,
            name = made % 3 == 0 ? "张三丰" : null,
            phone = made % 3 == 0 ? "13900001234" : null,
        };
        var saved = await office.Send(office.Clerk, "/api/complaints", form);
        (one.Id, one.Number, one.Code) = (saved.Id(), saved.Text("number"), saved.Text("code"));
        Ledger.Complaints.Add(one);
        office.Entries++;
        return doubles;
    }

    /// <summary>受理并派发 for the next working day, as the page proposes it. The reply follows on the morning after the visit.</summary>
    public async Task<TrueVisit> Dispatch(TrueComplaint one, Firm? typed = null, bool finds = false)
    {
        var (firm, day) = (typed ?? one.Firm, office.After(1));
        var proposal = await office.Lead.Read($"{PathOf(one)}/proposal?enterpriseId={firm?.Id ?? "none"}&on={day:O}");
        var crew = proposal.Each("officers", "personId");
        var form = new
        {
            matter = proposal.Text("matter"),
            enterpriseId = firm?.Id,
            place = firm is null ? proposal.Text("place") : null,
            lead = crew[0],
            second = crew[1],
            visitOn = day,
            feedbackBy = proposal.GetProperty("feedbackBy"),
            instruction = proposal.Text("instruction"),
        };
        await office.Take(office.Lead, PathOf(one), one.Accepted ? "dispatch" : "accept-dispatch", form);
        (one.State, one.Accepted) = ("accepted", true);
        one.Visit = new((await office.Lead.Read($"{PathOf(one)}/progress")).GetProperty("task").Id(), "clue", firm, day)
        {
            Place = one.Place,
            Clue = await ClueOf(one, firm, "inspecting"),
            Finds = finds,
            Then = () => Reply(one),
        };
        Ledger.Visits.Add(one.Visit);
        office.Entries++;
        return one.Visit;
    }

    public async Task<TrueClue> ClueOf(TrueComplaint one, Firm? firm, string state)
    {
        Ledger.Clues.Add(new((await office.Lead.Read(PathOf(one))).GetProperty("thing").Text("clueId"), firm, state));
        return Ledger.Clues[^1];
    }

    public async Task Join(TrueComplaint one, TrueComplaint first)
    {
        await office.Take(office.Clerk, PathOf(one), "accept", new { matter = "同一家工厂", joinNumber = first.Number });
        (one.State, one.Accepted, one.Visit) = ("accepted", true, first.Visit);
    }

    public async Task Forward(TrueComplaint one, string to)
    {
        await office.Take(office.Clerk, PathOf(one), "forward", new { to, reply = "已转主管部门办理" });
        (one.State, one.Reply, one.RepliedAt) = ("forwarded", "已转主管部门办理", office.Now);
        office.Entries++;
    }

    /// <summary>Sends the draft with one sentence more, which passes the findings and closes the task.</summary>
    public async Task Reply(TrueComplaint one, string typedUnit = "商州分局")
    {
        var progress = await office.Lead.Read($"{PathOf(one)}/progress");
        var (draft, task) = (progress.GetProperty("draft"), progress.GetProperty("task"));
        var all = progress.GetProperty("together").GetArrayLength() > 0;
        var words = draft.Text(all ? "general" : "opening") + string.Concat(draft.GetProperty("parts").EnumerateArray().Select(Told));
        if (!words.Contains($"{one.Visit!.On.Month}月{one.Visit.On.Day}日，我局执法人员到{one.Visit.Target}现场检查", StringComparison.Ordinal))
            office.Faults.Add($"The draft for {one.Number} does not tell of its visit: {words}");
        var form = new
        {
            reply = $"{words}如有疑问请联系{typedUnit}。",
            all,
            proved = one.Proved,
            taskVersion = task.GetProperty("mayReview").GetBoolean() ? task.GetProperty("version").GetInt64() : (long?)null,
        };
        await office.Take(office.Lead, PathOf(one), "reply", form);
        one.Visit.Closed = true;
        foreach (var each in Ledger.Complaints.Where(each => each.Visit == one.Visit))
            (each.State, each.Reply, each.RepliedAt) = ("replied", $"{words}如有疑问请联系商州分局。", office.Now);
        office.Entries++;

        static string Told(JsonElement part) => $"{part.Text("head")}：{string.Concat(part.Each("pieces", "text"))}";
    }

    private async Task Extend(TrueComplaint one)
    {
        one.Due = Office.At(office.After(8), 17);
        await office.Take(office.Clerk, PathOf(one), "extend-outer", new { until = one.Due, reason = "热线同意延期" });
    }
}
