using Qingjian.Cases.Measures;
using Qingjian.Cases.Measures.Curbs;
using Qingjian.Cases.Measures.Seizures;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Judgement.Deadlines;
using Qingjian.Matters.Deadlines;
using Qingjian.Platform.Documents.OfficialSeals.Seals;

namespace Qingjian.Cases.Corrections;

/// <summary>Corrects the record of a service. Every period that runs from it is recalculated, and a new 送达回证 corrects the first.</summary>
[Issues("DOC36")]
internal sealed class CorrectService(CaseServices services, Debts debts, Rulebook book, MeasureLaw law)
{
    private const string OnPaperOnly = "请在案件里用“补正文书”补正送达回证，写明实际的日期。";

    // The clocks that start when a paper is served. Other clocks start when it is made.
    private static readonly string[] Started =
    [
        .. "statement hearing_request pay_fine review_apply litigation daily_reinspection demand".Split(' '),
        Curb.PlanTerm,
        Curb.Term,
    ];

    public static async Task<List<CorrectedPart>> Parts(MattersDb db, Case caseFile, CancellationToken ct)
    {
        var (owners, parts) = (caseFile.Owners(), new List<CorrectedPart>());
        // A decision on the spot is handed over as it is made.
        var papers = await db.Set<Paper>()
            .AsNoTracking()
            .Where(paper => owners.Contains(paper.OwnerId) && paper.ForParty && paper.CancelledReason == null && paper.Code != "DOC27")
            .OldestFirst()
            .Select(paper => new
            {
                paper.Id,
                paper.Title,
                paper.Number,
                paper.Service,
            })
            .ToListAsync(ct);
        CorrectionChoice[] ways =
        [
            .. Enum.GetValues<ServiceMethod>().Except([ServiceMethod.PublicNotice]).Select(way => new CorrectionChoice($"{way}", ServiceProof.WordOf(way))),
        ];
        foreach (var paper in papers)
        {
            if (paper.Service is not { } service)
                continue;
            var (key, of, announced) = (Key(paper.Id), $"送达《{paper.Title}》{paper.Number}", service.Method == ServiceMethod.PublicNotice);
            parts.Add(new($"{key}receivedOn", of, announced ? "视为送达日期" : "收到日期", service.ReceivedOn));
            if (announced)
                continue;
            parts.Add(new($"{key}method", of, "送达方式", $"{service.Method}") { Choices = ways });
            parts.Add(new($"{key}receiver", of, "收件人", service.Receiver));
            parts.Add(new($"{key}relation", of, "收件人身份", service.ReceiverRelation ?? "") { Optional = true });
            parts.Add(new($"{key}place", of, "送达地点", service.Place ?? ""));
            parts.Add(new($"{key}through", of, "邮件号码或经手单位", service.Through ?? "") { Optional = true, Most = 100 });
            parts.Add(new($"{key}witness", of, "见证人", service.Witness ?? "") { Optional = true });
            parts.Add(new($"{key}refusal", of, "拒收理由", service.RefusalReason ?? "") { Optional = true });
        }
        return parts;
    }

    public async Task<Refusal?> Correct<T>(CorrectionContext<T> correction, CaseWork work)
        where T : class, IStateful
    {
        var (caseFile, owners) = (work.Case, work.Case.Owners());
        var papers = await work.Db.Set<Paper>().Where(paper => owners.Contains(paper.OwnerId) && paper.CancelledReason == null).ToListAsync(work.Cancellation);
        var clocks = await work.Db.Set<DeadlineInstance>().Where(clock => owners.Contains(clock.OwnerId)).ToListAsync(work.Cancellation);
        var own = await debts.ClocksOf(caseFile, work.Cancellation);
        var early = EarlySteps.Of(caseFile, papers, own, book);
        foreach (var paper in papers.Where(each => correction.HasPart(Key(each.Id))).OldestFirst())
        {
            var was = paper.Service!;
            if (!(await Entered(correction, work, paper, was)).Try(out var now, out var why))
                return why;
            paper.Service = now;
            if (now.ReceivedOn != was.ReceivedOn && await Follow(correction, work, paper, was.ReceivedOn, clocks) is { } failed)
                return failed;
            correction.NoteConsequence($"《{paper.Title}》的送达回证", "另出一份更正的回证；原回证和当事人签收的凭证留在案卷里");
            if (!correction.IsPreview)
                await Prove(work, paper, correction.Reason, clocks);
        }
        foreach (var step in EarlySteps.Of(caseFile, papers, own, book).Except(early))
            correction.Unlawful("后面的步骤", $"{step}。案卷自查会列出这一项；请交法制审核，需要的撤销或者作废后重作");
        return null;
    }

    /// <summary>Enters what a signed receipt says, as if somebody had typed it.</summary>
    public static void Enter<T>(CorrectionContext<T> correction, string paperId, Service signed)
        where T : class, IStateful
    {
        (string Name, object? Value)[] parts =
        [
            ("receivedOn", signed.ReceivedOn),
            ("method", $"{signed.Method}"),
            ("receiver", signed.Receiver),
            ("relation", signed.ReceiverRelation),
            ("place", signed.Place),
            ("through", signed.Through),
            ("witness", signed.Witness),
            ("refusal", signed.RefusalReason),
        ];
        foreach (var (name, value) in parts)
            correction.Enter(Key(paperId) + name, value ?? "");
    }

    private static string Key(string paperId) => $"service.{paperId}.";

    private async Task<Outcome<Service>> Entered<T>(CorrectionContext<T> correction, CaseWork work, Paper paper, Service was)
        where T : class, IStateful
    {
        var key = Key(paper.Id);
        var now = was with
        {
            ReceivedOn = correction.Part($"{key}receivedOn", was.ReceivedOn),
            Method = Enum.Parse<ServiceMethod>(correction.Part($"{key}method", $"{was.Method}")),
            Receiver = correction.Part($"{key}receiver", was.Receiver),
            ReceiverRelation = Text("relation", was.ReceiverRelation),
            Place = Text("place", was.Place) ?? "未记载",
            Through = Text("through", was.Through),
            Witness = Text("witness", was.Witness),
            RefusalReason = Text("refusal", was.RefusalReason),
            Portal = null,
        };
        var first = paper.PrintedOn;
        if (now.Method == ServiceMethod.PublicNotice)
        {
            var from = (await Announcement.Of(work, paper))?.PublishedOn ?? first;
            if (book.Deadlines.Compute(new DeadlineRequest(Announcement.Clock, from)) is DeadlineAnswer.Known(var notice))
                first = notice.OpensOn;
        }
        if (was.Portal is not null && now.Method == ServiceMethod.Electronic)
            return Refusal.Of("served-by-portal", $"《{paper.Title}》的网上送达由系统记录，不能更正。此前已用其他方式送达的，请把送达方式一并更正。");
        if (
            now.Method == ServiceMethod.Electronic
            && now.ReceivedOn != was.ReceivedOn
            && await work.Db.LacksStamp(paper, now.ReceivedOn, work.Cancellation) is { } early
        )
            return early;
        if (now.ReceivedOn != was.ReceivedOn && (now.ReceivedOn < first || now.ReceivedOn > work.Today))
            return Refusal.Of("received-day", $"《{paper.Title}》的送达日期应在{BeijingTime.InChinese(first)}到今天之间。");
        if ((now.Method, now.Through, now.Witness, now.RefusalReason) == (was.Method, was.Through, was.Witness, was.RefusalReason))
            return now;
        if (now.Method == ServiceMethod.PublicNotice)
            return now;
        ServePaper.Request asked = new(now.Method, "", null, "", now.ReceivedOn, now.Witness, now.RefusalReason, now.ProofFileId, 0, now.Through);
        if (await work.Check(WaysOfService.Rules, (work, paper, asked)) is { } why)
            return Refusal.Of(why.Code, $"{why.Message}缺的内容请一并更正；缺凭证的，先在案件里“上传送达凭证”。");
        var through = await WaysOfService.Through(work, paper, asked);
        return now with { Through = through.Length > 0 ? through : null };

        string? Text(string name, string? old) =>
            correction.Part<string?>($"{key}{name}", null) is not { } text ? old
            : text.Length > 0 ? text
            : null;
    }

    private async Task<Refusal?> Follow<T>(CorrectionContext<T> correction, CaseWork work, Paper paper, DateOnly was, List<DeadlineInstance> clocks)
        where T : class, IStateful
    {
        var (caseFile, now, days) = (work.Case, paper.Service!.ReceivedOn, new Redating(work.Db, book, correction.NoteConsequence));
        if (paper.IsDecision() && caseFile.Decision?.PaperId != paper.Id)
            return Refusal.Of("correction-barred", $"这份决定已经撤销或者变更，按它算出的款项已经结转。{OnPaperOnly}");
        foreach (var clock in clocks)
        {
            if (clock.PaperId == paper.Id && Started.Contains(clock.Key) && days.Start(clock, now) is { } why)
                return why;
            var waited = clock.PaperId == paper.Id || (clock.Key == "daily_order_after_report" && paper.Code == "DOC15");
            if (waited && clock.Key != Announcement.Clock && clock.DoneOn == was && clock.Result?.StartsWith("已送达", StringComparison.Ordinal) == true)
                days.End(clock, now);
        }
        if (await Announcement.Of(work, paper) is not null)
            foreach (var clock in clocks.Where(each => each.Key == "decision"))
                if (days.Pauses(clock, Announcement.Pause, was, now) is { } why)
                    return why;
        if (caseFile.Notice is { } notice && notice.PaperId == paper.Id)
        {
            caseFile.Notice = notice with { ReceivedOn = now };
            correction.NoteUnchanged("已经收到的陈述申辩、听证申请和放弃声明", "照旧有效");
        }
        if (caseFile.Decision is { } decision && decision.PaperId == paper.Id)
        {
            caseFile.Decision = decision with { ReceivedOn = now };
            caseFile.Undone = caseFile.Undone.ConvertAll(each =>
                each.Decision.PaperId == paper.Id ? each with { Decision = each.Decision with { ReceivedOn = now } } : each
            );
            correction.NoteUnchanged("公开的期限", "从作出决定之日起算，与送达日期无关");
        }
        if (caseFile.Execution is { } execution && execution.DemandPaperId == paper.Id)
            caseFile.Execution = execution with { DemandedOn = now };
        foreach (var report in await work.Db.Set<CaseEvidence>().Where(each => each.CaseId == caseFile.Id && each.NoticePaperId == paper.Id).ToListAsync(work.Cancellation))
            report.ResultToldOn = now;
        if (caseFile.Orders().Exists(order => order.PaperId == paper.Id))
        {
            caseFile.EarlierOrders = caseFile.EarlierOrders.ConvertAll(Served);
            caseFile.Rectification = Served(caseFile.Rectification!);
            if (await work.Db.Set<Case>().AnyAsync(each => each.OriginalId == caseFile.Id, work.Cancellation))
                correction.Unlawful("按日连续处罚", "计罚日数是按原来的日期算的。还没有决定的，请在该案“重新计罚”；已经决定的，请“变更决定”或者“撤销决定”");
        }
        correction.NoteUnchanged("引用这个日期的其他文书", "不改写；已经发出的，请在案件里“补正文书”");
        return await OnTrack(correction, work, paper, was, clocks.FindAll(clock => clock.OwnerId == paper.OwnerId), days);

        Rectification Served(Rectification order) => order.PaperId == paper.Id ? order with { ServedOn = now } : order;
    }

    private async Task<Refusal?> OnTrack<T>(CorrectionContext<T> correction, CaseWork work, Paper paper, DateOnly was, List<DeadlineInstance> clocks, Redating days)
        where T : class, IStateful
    {
        var (procedure, now) = (await services.Tracks.Find(new(paper.OwnerType, paper.OwnerId), work.Cancellation), paper.Service!.ReceivedOn);
        var (label, old, told) = ($"《{paper.Title}》的收到日期", BeijingTime.InChinese(was), BeijingTime.InChinese(now));
        if (procedure is Curb curb && curb.Number == paper.Number && curb.InEffectAt is not null)
        {
            if (curb.EndedOn is { } lifted && (curb.EndsOn < lifted || now > lifted))
                return Refusal.Of("correction-barred", $"{curb.Word}已经解除，解除的日期按原来的送达日期认定。{OnPaperOnly}");
            correction.With(curb).AddHistory(label, old, told);
            (curb.InEffectAt, curb.EndsOn) = (BeijingTime.StartOf(now), clocks.Find(clock => clock.Key == Curb.Term)?.DueOn);
        }
        if (procedure is Seizure seizure)
        {
            correction.With(seizure).AddHistory(label, old, told);
            seizure.Releases = seizure.Releases.ConvertAll(part => part.PaperId == paper.Id ? part with { ServedOn = now } : part);
            if (seizure.Tests.Find(each => each.PaperId == paper.Id) is { } test && clocks.Find(clock => clock.Key == Seizure.Term) is { } term)
                if (await Tested(correction.With(seizure), test, term, now, days) is { } why)
                    return why;
        }
        procedure?.Acted(procedure.ActedAt, clocks.Where(clock => clock.DoneOn is null));
        return null;
    }

    // Days of testing are excluded from the term only if the party was notified of them in writing before the term ended.
    private async Task<Refusal?> Tested(CorrectionContext<Seizure> correction, TestDays test, DeadlineInstance term, DateOnly served, Redating days)
    {
        var (seizure, kept) = (correction.Entity, term.Pauses);
        var others = kept.FindAll(pause => (pause.From, pause.Until) != (test.From, test.To.AddDays(1)));
        term.Pauses = test.Excluded ? others : kept;
        if (Clocks.Compute(term, book, correction.Work.Today) is { } unknown)
            return unknown;
        var inTime = served <= term.DueOn && !(served > seizure.EndedOn);
        term.Pauses = kept;
        if (Clocks.Compute(term, book, correction.Work.Today) is { } again)
            return again;
        if (inTime == test.Excluded)
            return null;
        term.Pauses = inTime ? [.. kept, new(test.From, test.To.AddDays(1), "test", "检测、鉴定")] : others;
        seizure.Tests = seizure.Tests.ConvertAll(each => each == test ? test with { Excluded = inTime } : each);
        return days.Recount(term) ?? await CorrectSeizure.Term(correction, term, law);
    }

    private static async Task Prove(CaseWork work, Paper paper, string reason, List<DeadlineInstance> clocks)
    {
        var (caseFile, service) = (work.Case, paper.Service!);
        await work.Issue("DOC36", _ => [.. ServiceProof.Blocks(caseFile, paper, service), ServiceProof.Correction(service, reason)], service.ProofPaperId);
        // The plain-language page tells the party its deadlines, so it is rewritten too.
        if (await work.Db.Set<PlainPage>().SingleOrDefaultAsync(each => each.Id == paper.Id, work.Cancellation) is { } page)
            if (PlainWords.Of(caseFile, paper, clocks.FindAll(clock => clock.PaperId == paper.Id && Started.Contains(clock.Key))) is { } words)
                work.Db.Entry(page).Property(each => each.Content).CurrentValue = words.ToJson();
    }
}
