using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>How far an offence is pursued.</summary>
internal enum Reach
{
    OnSpot,
    Filed,

    /// <summary>Handed to the police.</summary>
    Transferred,

    /// <summary>Its line is sealed, and the police decline the case.</summary>
    Disputed,
    Ordered,
    LegalReview,
    Decided,
    Published,
    Closed,
}

/// <param name="Cause">Its code in <c>law/causes</c>.</param>
/// <param name="Picture">What the officers photograph.</param>
/// <param name="Fine">Yuan, below what calls for a hearing.</param>
internal sealed record Offence(string Cause, string Facts, string Picture, int Fine, Reach Reach)
{
    /// <summary>What the record says of the site.</summary>
    public string? Seen { get; init; }

    /// <summary>What the party answers when it is asked why. Without it nobody is interviewed.</summary>
    public string? Excuse { get; init; }

    /// <summary>The factors of a sample that is taken at the outlet.</summary>
    public string? Sampled { get; init; }

    /// <summary>Nothing is seen on site, and only the laboratory's report proves the offence.</summary>
    public bool AwaitsResults { get; init; }
}

/// <summary>Takes what one visit found to a penalty on the spot or through a case.</summary>
/// <param name="receiver">Who takes the papers for the party.</param>
internal sealed class CaseOffice(Func<string, CancellationToken, Task<Person>> signIn, Person officer, Offence offence, string receiver, TimeProvider clock)
{
    private const int StatementWorkdays = 5;

    private string caseId = "";

    private string File => $"api/cases/{caseId}";

    private DateOnly Today => DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(TimeSpan.FromHours(8)).DateTime);

    /// <summary>Files the case in two working days, or punishes on the spot.</summary>
    public async IAsyncEnumerable<Pause> Open(string clue, [EnumeratorCancellation] CancellationToken ct)
    {
        if (offence.Reach is Reach.OnSpot)
        {
            await PunishOnSpot(clue, ct);
            yield break;
        }
        var conditions = new
        {
            primaFacie = true,
            punishable = true,
            ownJurisdiction = true,
            withinLimitation = true,
        };
        yield return new(Workdays: 1);
        caseId = (
            await officer.Post(
                $"{clue}/case",
                new
                {
                    causeCode = offence.Cause,
                    reason = offence.Facts,
                    conditions,
                },
                ct
            )
        ).Text("id");
        yield return new(Minutes: 50);
        await (await signIn("zhidui", ct)).Take(File, "endorse-filing", new { opinion = "同意承办人意见，报请审批。" }, ct);
        yield return new(Workdays: 1);
        await (await signIn("juzhang", ct)).Take(File, "approve-filing", new { opinion = "同意立案。" }, ct);
        yield return new(Minutes: 35);
        await officer.Take(File, "begin-investigation", new { noConflict = true }, ct);
    }

    /// <summary>From the filing to the closing takes 30 working days.</summary>
    public async IAsyncEnumerable<Pause> Pursue([EnumeratorCancellation] CancellationToken ct)
    {
        if (offence.Reach is Reach.Transferred or Reach.Disputed)
            await foreach (var pause in new CrimeOffice(signIn, officer, File, clock).Pursue(offence, ct))
                yield return pause;
        if (offence.Reach < Reach.Ordered)
            yield break;
        var leader = await signIn("juzhang", ct);
        yield return new(Workdays: 1);
        var order = await officer.Take(File, "order-rectification", new { content = $"{offence.Facts}，责令限期改正。", due = Today.AddDays(20) }, ct);
        yield return new(Workdays: 1);
        await Serve(order, ct);
        if (offence.Reach is Reach.Ordered)
            yield break;
        yield return new(Workdays: 2);
        await AddEvidence("documentary", "营业执照复印件", "party", "当事人的名称、住所和经营范围", ct);
        await AddEvidence("partyStatement", "当事人的情况说明", "violation", "生产经营情况，违法行为的经过、持续时间和后果", ct);
        yield return new(Workdays: 5);
        await officer.Take(
            File,
            "reinspection",
            new
            {
                on = Today,
                finding = "corrected",
                note = "到现场复查，已按要求改正。",
            },
            ct
        );
        yield return new(Workdays: 1);
        await Report(ct);
        yield return new(Workdays: 2);
        await Review("anshen", "review", "reviewItems", ct);
        yield return new(Workdays: 1);
        var notice = await officer.Take(File, "notice", new { }, ct);
        yield return new(Workdays: 1);
        await Serve(notice, ct);
        var served = Today;
        yield return new(StatementWorkdays + 1);
        // Where no days can pass, the party waives its statement.
        if (Today <= served.AddDays(StatementWorkdays))
            await officer.Take(
                File,
                "waiver",
                new
                {
                    confirmed = true,
                    hearing = true,
                    fileId = await officer.Upload("paper.jpg", ct),
                },
                ct
            );
        await officer.Take(File, "legal-review/submit", new { }, ct);
        if (offence.Reach is Reach.LegalReview)
            yield break;
        yield return new(Workdays: 2);
        await Review("fagui", "legal-review", "legalItems", ct);
        yield return new(Workdays: 1);
        var decision = await leader.Take(File, "decide", new { }, ct);
        yield return new(Workdays: 1);
        await Serve(decision, ct);
        if (offence.Reach is Reach.Decided)
            yield break;
        yield return new(Workdays: 1);
        await Publish(ct);
        yield return new(Minutes: 30);
        await ReportCredit(ct);
        if (offence.Reach is Reach.Published)
            yield break;
        yield return new(Workdays: 3);
        var payment = new
        {
            on = Today,
            principal = offence.Fine,
            lateFee = 0,
            receiptNo = $"DEMO-{caseId[..8]}",
            channel = "银行",
        };
        await officer.Take(File, "payments", payment, ct);
        yield return new(Workdays: 1);
        await officer.Take(File, "propose-closing", new { ground = "行政处罚决定由当事人履行完毕", result = "罚款已经缴清，违法行为已经改正。" }, ct);
        yield return new(Workdays: 1);
        await leader.Take(File, "close", new { }, ct);
    }

    private async Task Publish(CancellationToken ct)
    {
        var desk = await signIn("fagui", ct);
        // The server prepares the public text in the background.
        for (var tries = 0; tries < 120; tries++, await Task.Delay(TimeSpan.FromSeconds(1), clock, ct))
            if ((await desk.Rows("api/publications?state=prepared", ct)).FindAll(row => row.Text("caseId") == caseId) is [var prepared])
            {
                await desk.Take($"api/publications/{prepared.Text("id")}", "publish", new { compared = true }, ct);
                return;
            }
        throw new KeyNotFoundException($"No publication was prepared for the case {caseId}.");
    }

    private async Task ReportCredit(CancellationToken ct)
    {
        var desk = await signIn("fagui", ct);
        foreach (var batch in await desk.Rows("api/credit-batches?state=collecting", ct))
        {
            var path = $"api/credit-batches/{batch.Text("id")}";
            await desk.Take(path, "seal", new { }, ct);
            await desk.Take(path, "send", new { sentOn = Today, receipt = "平台已接收。" }, ct);
        }
    }

    private async Task PunishOnSpot(string clue, CancellationToken ct)
    {
        var draft = await officer.Get($"{clue}/spot-penalty", ct);
        var penalty = new
        {
            secondOfficerId = draft.GetProperty("clue").GetProperty("officers")[0].GetProperty("personId"),
            facts = offence.Facts,
            warning = false,
            certificatesShown = true,
            factsCertain = true,
            rightsTold = true,
            statement = "没有意见，马上补填。",
            finding = "当事人对事实没有异议。",
            receiver,
            refusedToSign = false,
            fine = offence.Fine,
            basisKey = $"{offence.Cause}/code",
        };
        await officer.Post($"{clue}/spot-penalty", penalty, ct);
    }

    private async Task Report(CancellationToken ct)
    {
        string[] none = [];
        await officer.Take(File, "basis", new { key = $"{offence.Cause}/code", reason = "适用行为发生时的法律。" }, ct);
        await LinkEvidence(ct);
        await officer.Take(
            File,
            "assess",
            new
            {
                choices = none,
                adjustment = "none",
                adjustmentPercent = 0,
                confirmed = offence.Fine,
                reason = "初次违法，配合调查。",
            },
            ct
        );
        var report = new
        {
            course = "执法人员到现场检查，制作笔录并拍照。立案后责令改正，调取了营业执照和当事人的情况说明，并到现场复查。",
            conclusion = "违法事实清楚，证据充分。当事人是初次违法，配合调查，复查时已经改正，建议处以罚款。",
            warning = false,
            withFine = true,
            other = none,
            complex = false,
            publicInterest = false,
        };
        await officer.Take(File, "submit-report", report, ct);
    }

    private async Task AddEvidence(string kind, string name, string point, string proves, CancellationToken ct)
    {
        var evidence = new
        {
            kind,
            name,
            point,
            proves,
            fileId = await officer.Upload("paper.jpg", ct),
            takenOn = Today,
            provider = "当事人",
            monitoringReport = false,
        };
        await officer.Take(File, "evidence", evidence, ct);
    }

    // An element that nothing proves yet gets the last piece that can.
    private async Task LinkEvidence(CancellationToken ct)
    {
        var read = await officer.Get(File, ct);
        var links =
            from proof in read.GetProperty("elements").EnumerateArray()
            let ticked = proof.GetProperty("evidenceIds").EnumerateArray().ToList()
            from evidenceId in ticked.Count > 0 ? ticked : proof.GetProperty("fitting").EnumerateArray().TakeLast(1)
            select new { elementId = proof.GetProperty("element").Text("id"), evidenceId };
        await officer.Post($"{File}/link-evidence", new { version = read.GetProperty("case").GetProperty("version"), links }, ct);
    }

    private async Task Review(string account, string act, string items, CancellationToken ct)
    {
        var reviewer = await signIn(account, ct);
        var names = (await reviewer.Get($"{File}/choices", ct)).GetProperty(items).EnumerateArray();
        await reviewer.Take(
            File,
            act,
            new
            {
                opinion = "同意。",
                items = names.Select(name => new
                {
                    name,
                    passed = true,
                    note = "",
                }),
            },
            ct
        );
    }

    private Task Serve(JsonElement made, CancellationToken ct) => Serve(officer, File, made.Text("paperId"), (receiver, "当事人办公室"), Today, ct);

    /// <summary>Records that a paper of a case was handed to the party's contact.</summary>
    public static async Task Serve(Person officer, string file, string paperId, (string Receiver, string Place) to, DateOnly day, CancellationToken ct) =>
        await officer.Take(
            file,
            $"papers/{paperId}/serve",
            new
            {
                method = "direct",
                receiver = to.Receiver,
                receiverRelation = "负责收件的人",
                place = to.Place,
                receivedOn = day,
                proofFileId = await officer.Upload("paper.jpg", ct),
            },
            ct
        );
}
