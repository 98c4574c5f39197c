using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters.Corrections;
using Shouldly;

namespace Qingjian.Tests.Matters.WholeQuarter;

/// <summary>Complaints with an entry mistake: what is typed wrong, when it is noticed, and how it is corrected.</summary>
internal sealed class ComplaintSlips(Office office, ComplaintWork work, VisitWork visits)
{
    private Ledger Ledger => office.Ledger;

    public Func<TrueComplaint, Task>[] All =>
        [
            FirmAfterDispatch,
            FirmAfterVisit,
            FirmAfterReply,
            ReceiptAtOnce,
            ReceiptAfterVisit,
            LastDayAfterDispatch,
            OfficerAfterDispatch,
            VisitDayAfterDispatch,
            TwiceAtOnce,
            TwiceAfterDispatch,
            TwiceAfterReply,
            TypoAfterReply,
            KindAfterReply,
            DepartmentAfterForwarding,
            NumberAtOnce,
        ];

    private async Task FirmAfterDispatch(TrueComplaint one)
    {
        var (visit, wrong) = await ToWrongFirm(one);
        office.ThisAfternoon(async () =>
        {
            // The clerk may not know of a visit that is still to come, and is sent to the head of the team.
            (await office.Clerk.Preview(one.Id, ("enterpriseId", one.Firm!.Id)).Code()).ShouldBe("correction-barred");
            await RightFirm(one, office.Lead);
            Ledger.Sought.Add((wrong.Name, one.Id, false));
            (visit.Firm, visit.Clue!.Firm) = (one.Firm, one.Firm);
            Ledger.Sought.AddRange([(one.Firm!.Name, visit.Id, true), (wrong.Name, visit.Id, false), (wrong.Name, visit.Clue.Id, false)]);
        });
    }

    // The visit to the wrong firm took place, and stays in its file.
    private async Task FirmAfterVisit(TrueComplaint one)
    {
        var (visit, wrong) = await ToWrongFirm(one);
        visit.Then = async () =>
        {
            await RightFirm(one, office.Clerk);
            Ledger.Sought.Add((wrong.Name, one.Id, false));
            await work.Dispatch(one);
        };
    }

    // The complaint is reopened, and the right firm is visited before the second reply.
    private async Task FirmAfterReply(TrueComplaint one)
    {
        await ToWrongFirm(one);
        office.Later(3, async () =>
        {
            await RightFirm(one, office.Clerk);
            (one.Reply, one.RepliedAt) = (null, null);
            await work.Dispatch(one);
        });
    }

    private async Task ReceiptAtOnce(TrueComplaint one)
    {
        await work.Enter(one, one with { ReceivedAt = one.ReceivedAt.AddMonths(-1) });
        await Correct(one, "receivedAt", $"{one.ReceivedAt:O}");
        await work.Dispatch(one);
    }

    // The days to decide on filing were counted from it.
    private async Task ReceiptAfterVisit(TrueComplaint one)
    {
        await work.Enter(one, one with { ReceivedAt = one.ReceivedAt.AddMonths(-1) });
        var clue = (await work.Dispatch(one, finds: true)).Clue!;
        Ledger.Misdated.Add(clue.Id);
        office.Later(2, async () =>
        {
            await Correct(one, "receivedAt", $"{one.ReceivedAt:O}");
            Ledger.Misdated.Remove(clue.Id);
        });
    }

    private async Task LastDayAfterDispatch(TrueComplaint one)
    {
        await work.Enter(one, one with { Due = Office.At(office.After(1), 8) });
        string[] ids = [one.Id, (await work.Dispatch(one)).Id];
        Ledger.Misdated.UnionWith(ids);
        office.Later(1, async () =>
        {
            await Correct(one, "outerDueAt", $"{one.Due:O}");
            Ledger.Misdated.ExceptWith(ids);
        });
    }

    private async Task OfficerAfterDispatch(TrueComplaint one)
    {
        await work.Enter(one);
        var visit = await work.Dispatch(one);
        office.ThisAfternoon(async () =>
        {
            var sent = (await office.Lead.Read($"{ComplaintWork.PathOf(one)}/progress")).GetProperty("task");
            var crew = sent.GetProperty("crew").EnumerateArray().Select(name => name.GetString()).ToList();
            var meant = office.Officers.First(each => !crew.Contains(each.Name));
            await office.PutRight(office.Lead, visit.Id, ("secondPersonId", meant.Id));
            visit.Second = meant.Name;
            Ledger.Sought.Add((sent.Text("number"), visit.Id, true));
        });
    }

    // The day that was meant is later than the officers were to report, and still in time for the hotline.
    private async Task VisitDayAfterDispatch(TrueComplaint one)
    {
        await work.Enter(one);
        var visit = await work.Dispatch(one);
        office.ThisAfternoon(() => visits.RightDay(visit, office.After(6)));
    }

    private async Task TwiceAtOnce(TrueComplaint one)
    {
        await Withdraw(await Twin(one), office.Clerk);
        await work.Dispatch(one);
    }

    private async Task TwiceAfterDispatch(TrueComplaint one)
    {
        var twin = await Twin(one);
        await work.Dispatch(one);
        var visit = await work.Dispatch(twin);
        office.Later(1, async () =>
        {
            await Withdraw(twin, office.Lead);
            Ledger.Visits.Remove(visit);
            Ledger.Clues.Remove(visit.Clue!);
        });
    }

    private async Task TwiceAfterReply(TrueComplaint one)
    {
        var twin = await Twin(one);
        await work.Dispatch(one);
        await work.Join(twin, one);
        office.Later(3, () => Withdraw(twin, office.Clerk));
    }

    private async Task TypoAfterReply(TrueComplaint one)
    {
        await work.Enter(one);
        (await work.Dispatch(one)).Then = () => work.Reply(one, "商洲分局");
        office.Later(3, async () =>
        {
            await Correct(one, "reply", one.Reply!);
            using var citizen = office.Host.Stranger();
            (await citizen.Read($"/api/public/complaints/{one.Code}")).Text("reply").ShouldBe(one.Reply);
            Ledger.Sought.Add(("商洲分局", one.Id, false));
        });
    }

    private async Task KindAfterReply(TrueComplaint one)
    {
        await work.Enter(one, one with { Kind = "radiation" });
        await work.Dispatch(one);
        office.Later(3, () => Correct(one, "kind", one.Kind));
    }

    // It was accepted first, so its clue went along with a letter.
    private async Task DepartmentAfterForwarding(TrueComplaint one)
    {
        await work.Enter(one);
        await office.Take(office.Clerk, ComplaintWork.PathOf(one), "accept", new { matter = "露天作业扰民", enterpriseId = one.Firm!.Id });
        one.Accepted = true;
        var clue = await work.ClueOf(one, one.Firm, "transferred");
        await work.Forward(one, Office.Departments[1]);
        office.Later(1, async () =>
        {
            await Correct(one, "forwardedTo", Office.Departments[0]);
            visits.Follow(clue, Office.Departments[0]);
        });
    }

    private async Task NumberAtOnce(TrueComplaint one)
    {
        await work.Enter(one, one with { Outer = $"XX{one.Outer[2..]}" });
        await Correct(one, "outerNumber", one.Outer);
        Ledger.Sought.Add(($"XX{one.Outer[2..]}", one.Id, false));
        await work.Dispatch(one);
    }

    private async Task<(TrueVisit Visit, Firm Wrong)> ToWrongFirm(TrueComplaint one)
    {
        var wrong = office.AnyFirm(but: one.Firm);
        Ledger.Touched.UnionWith([wrong, one.Firm!]);
        await work.Enter(one);
        return (await work.Dispatch(one, wrong), wrong);
    }

    private async Task RightFirm(TrueComplaint one, HttpClient who)
    {
        await office.PutRight(who, one.Id, ("enterpriseId", one.Firm!.Id));
        Ledger.Sought.AddRange([(one.Firm.Name, one.Id, true), (one.Outer, one.Id, true)]);
    }

    private async Task Correct(TrueComplaint one, string key, string value)
    {
        await office.PutRight(office.Clerk, one.Id, (key, value));
        Ledger.Sought.Add((one.Outer[^7..], one.Id, true));
    }

    // The same number would be refused. The form names the first, and is overlooked.
    private async Task<TrueComplaint> Twin(TrueComplaint one)
    {
        var twin = one with { Outer = $"{one.Outer}B" };
        await work.Enter(one);
        (await work.Enter(twin)).ShouldContain(one.Id);
        Ledger.Touched.Add(one.Firm!);
        Ledger.Sought.Add((one.Outer, one.Id, true));
        return twin;
    }

    private async Task Withdraw(TrueComplaint twin, HttpClient who)
    {
        await office.PutRight(who, twin.Id);
        Ledger.Complaints.Remove(twin);
        Ledger.Sought.Add((twin.Number, twin.Id, false));
    }
}
