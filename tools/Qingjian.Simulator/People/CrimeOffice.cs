using System.Runtime.CompilerServices;

namespace Qingjian.Simulator.People;

/// <summary>Takes a case that may be a crime to the police.</summary>
/// <param name="file">Path of the case.</param>
internal sealed class CrimeOffice(Func<string, CancellationToken, Task<Person>> signIn, Person officer, string file, TimeProvider clock)
{
    /// <summary>The transfer takes a working day, and a dispute about it five more.</summary>
    public async IAsyncEnumerable<Pause> Pursue(Offence offence, [EnumeratorCancellation] CancellationToken ct)
    {
        var leader = await signIn("juzhang", ct);
        var number = (await officer.Get(file, ct)).GetProperty("case").Text("number");
        if (offence.Reach is Reach.Disputed)
            await foreach (var pause in Seize(leader, number, ct))
                yield return pause;
        yield return new(Workdays: 1);
        var proposal = new
        {
            charge = "污染环境罪",
            basis = "《中华人民共和国刑法》第三百三十八条",
            facts = $"{offence.Facts}。",
            suspects = $"{SiteVisit.Contact}，该公司环保负责人。",
        };
        await officer.Take(file, "propose-crime-transfer", proposal, ct);
        var id = await officer.Find("api/crime-transfers", number, ct);
        var transfer = $"api/crime-transfers/{id}";
        yield return new(Minutes: 120);
        var approval = new
        {
            reason = "同意移送。",
            presides = true,
            items = await Ticks(leader, id, ct),
        };
        await leader.Take(transfer, "approve", approval, ct);
        yield return new(Minutes: 60);
        string[] fileIds = [await officer.Upload("paper.jpg", ct)];
        foreach (var line in (await officer.Get($"{transfer}/parts", ct)).GetProperty("materials").EnumerateArray())
            if (line.GetProperty("missing").GetBoolean())
                await officer.Take(transfer, "enclose", new { material = line.Text("material"), fileIds }, ct);
        var receivers = new
        {
            police = "演示市公安局",
            procuratorate = "演示市人民检察院",
            toCounty = false,
        };
        await officer.Take(transfer, "deliver", receivers, ct);
        await EnterOnPlatform(transfer, ct);
        if (offence.Reach is Reach.Disputed)
            await foreach (var pause in Dispute(transfer, ct))
                yield return pause;
    }

    private async IAsyncEnumerable<Pause> Seize(Person leader, string number, [EnumeratorCancellation] CancellationToken ct)
    {
        yield return new(Minutes: 20);
        var proposal = new
        {
            kind = "sealing",
            groundId = "evasion",
            reason = "镀镍生产线的废水经暗管直接外排。",
            things = new[]
            {
                new
                {
                    name = "镀镍生产线配电柜",
                    quantity = "1台",
                    model = "XL-21",
                    place = "电镀车间",
                    sort = "设备",
                },
            },
            related = true,
            notSeizedElsewhere = true,
        };
        await officer.Take(file, "propose-seizure", proposal, ct);
        var id = await officer.Find("api/seizures", number, ct);
        yield return new(Minutes: 40);
        await leader.Take($"api/seizures/{id}", "approve", new { reason = "同意查封。", items = await Ticks(leader, id, ct) }, ct);
        yield return new(Minutes: 120);
        string[] seals = ["演环封001号"];
        var at = clock.GetUtcNow();
        var done = new
        {
            at,
            until = at,
            seals,
            presence = "signed",
            bothOfficers = true,
            rightsTold = true,
            haltsDischarge = true,
            attendee = SiteVisit.Contact,
            statement = "没有意见。",
        };
        await officer.Take($"api/seizures/{id}", "seize", done, ct);
        // The decision and its list are handed over on the spot.
        foreach (var paper in (await officer.Get("api/field/papers", ct)).GetProperty("papers").EnumerateArray())
            if (file == $"api/cases/{paper.GetProperty("owner").Text("id")}")
                await CaseOffice.Serve(
                    officer,
                    file,
                    paper.Text("id"),
                    (SiteVisit.Contact, "电镀车间"),
                    DateOnly.FromDateTime(at.ToOffset(new(8, 0, 0)).DateTime),
                    ct
                );
    }

    // The police decline, and the bureau turns to the procuratorate.
    private async IAsyncEnumerable<Pause> Dispute(string transfer, [EnumeratorCancellation] CancellationToken ct)
    {
        var police = await signIn("gongan", ct);
        yield return new(Minutes: 45);
        await police.Take(transfer, "receive", new { text = "材料已收到。" }, ct);
        yield return new(Workdays: 3);
        string[] fileIds = [await police.Upload("paper.jpg", ct)];
        await police.Take(
            transfer,
            "decline",
            new
            {
                text = "现有证据不能证明暗管由该公司设置。",
                number = $"演公不立〔{clock.GetUtcNow().Year}〕1号",
                fileIds,
            },
            ct
        );
        yield return new(Workdays: 2);
        await officer.Take(transfer, "ask-supervision", new { reason = "暗管起点在该公司车间内，建议监督立案。" }, ct);
        await EnterOnPlatform(transfer, ct);
    }

    private async Task EnterOnPlatform(string transfer, CancellationToken ct) =>
        await officer.Take(transfer, "enter", new { entry = $"演衔接{clock.GetUtcNow():yyyyMMdd}01" }, ct);

    private static async Task<object> Ticks(Person approver, string id, CancellationToken ct) =>
        (await approver.Rows($"api/approvals/{id}/approve", ct)).ConvertAll(item => new
        {
            name = item.Text("name"),
            passed = true,
            note = "",
        });
}
