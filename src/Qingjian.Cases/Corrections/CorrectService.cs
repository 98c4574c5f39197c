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
[Issues(PaperCode.ProofOfService)]
internal sealed class CorrectService(CaseServices services, Debts debts, Rulebook book, MeasureLaw law)
{
    private const string OnPaperOnly = "请在案件中用“补正文书”补正送达回证，填写实际的日期。";

    // The clocks that start when a paper is served. Other clocks start when it is made.
    private static readonly string[] ServiceClockKeys =
    [
        .. "statement hearing_request pay_fine review_apply litigation daily_reinspection demand".Split(' '),
        Curb.PlanTerm,
        Curb.Term,
    ];

    public static async Task<List<CorrectedPart>> ListParts(MattersDb db, Case caseFile, CancellationToken ct)
    {
        var (owners, parts) = (caseFile.ListOwnerIds(), new List<CorrectedPart>());
        // A decision on the spot is handed over as it is made.
        var papers = await db.Set<Paper>()
            .AsNoTracking()
            .Where(paper => owners.Contains(paper.OwnerId) && paper.ForParty && paper.CancelledReason == null && paper.Code != PaperCode.SpotPenaltyDecision)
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
            var (key, groupTitle, announced) = (PartKeyOf(paper.Id), $"送达《{paper.Title}》{paper.Number}", service.Method == ServiceMethod.PublicNotice);
            parts.Add(new($"{key}receivedOn", groupTitle, announced ? "视为送达日期" : "收到日期", service.ReceivedOn));
            if (announced)
                continue;
            parts.Add(new($"{key}method", groupTitle, "送达方式", $"{service.Method}") { Choices = ways });
            parts.Add(new($"{key}receiver", groupTitle, "收件人", service.Receiver));
            parts.Add(new($"{key}relation", groupTitle, "收件人身份", service.ReceiverRelation ?? "") { Optional = true });
            parts.Add(new($"{key}place", groupTitle, "送达地点", service.Place ?? ""));
            parts.Add(new($"{key}through", groupTitle, "邮件号码或经手单位", service.Through ?? "") { Optional = true, MaxLength = 100 });
            parts.Add(new($"{key}witness", groupTitle, "见证人", service.Witness ?? "") { Optional = true });
            parts.Add(new($"{key}refusal", groupTitle, "拒收理由", service.RefusalReason ?? "") { Optional = true });
        }
        return parts;
    }

    public async Task<Refusal?> Correct<T>(CorrectionContext<T> correction, CaseWork work)
        where T : class, IStateful
    {
        var (caseFile, owners) = (work.Case, work.Case.ListOwnerIds());
        var papers = await work.Db.Set<Paper>().Where(paper => owners.Contains(paper.OwnerId) && paper.CancelledReason == null).ToListAsync(work.Cancellation);
        var clocks = await work.Db.Set<DeadlineInstance>().Where(clock => owners.Contains(clock.OwnerId)).ToListAsync(work.Cancellation);
        var caseClocks = await debts.LoadClocks(caseFile, work.Cancellation);
        var earlyStepsBefore = EarlySteps.ListWarnings(caseFile, papers, caseClocks, book);
        foreach (var paper in papers.Where(each => correction.HasPart(PartKeyOf(each.Id))).OldestFirst())
        {
            var was = paper.Service!;
            if (!(await ReadEnteredService(correction, work, paper, was)).Try(out var now, out var why))
                return why;
            paper.Service = now;
            if (now.ReceivedOn != was.ReceivedOn && await ApplyReceivedDay(correction, work, paper, was.ReceivedOn, clocks) is { } failed)
                return failed;
            correction.NoteConsequence($"《{paper.Title}》的送达回证", "另出一份更正的回证；原回证和当事人签收的凭证留在案卷中");
            if (!correction.IsPreview)
                await ReissueProof(work, paper, correction.Reason, clocks);
        }
        foreach (var step in EarlySteps.ListWarnings(caseFile, papers, caseClocks, book).Except(earlyStepsBefore))
            correction.NoteUnlawful("后面的步骤", $"{step}。案卷自查会列出该项；请交法制审核，需要的撤销或作废后重作");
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
            correction.Enter(PartKeyOf(paperId) + name, value ?? "");
    }

    private static string PartKeyOf(string paperId) => $"service.{paperId}.";

    private async Task<Outcome<Service>> ReadEnteredService<T>(CorrectionContext<T> correction, CaseWork work, Paper paper, Service was)
        where T : class, IStateful
    {
        var key = PartKeyOf(paper.Id);
        var now = was with
        {
            ReceivedOn = correction.Part($"{key}receivedOn", was.ReceivedOn),
            Method = Enum.Parse<ServiceMethod>(correction.Part($"{key}method", $"{was.Method}")),
            Receiver = correction.Part($"{key}receiver", was.Receiver),
            ReceiverRelation = ReadText("relation", was.ReceiverRelation),
            Place = ReadText("place", was.Place) ?? "未记载",
            Through = ReadText("through", was.Through),
            Witness = ReadText("witness", was.Witness),
            RefusalReason = ReadText("refusal", was.RefusalReason),
            Portal = null,
        };
        var earliestDay = paper.PrintedOn;
        if (now.Method == ServiceMethod.PublicNotice)
        {
            var from = (await Announcement.FindForPaper(work, paper))?.PublishedOn ?? earliestDay;
            if (book.Deadlines.Compute(new DeadlineRequest(Announcement.Clock, from)) is DeadlineAnswer.Known(var notice))
                earliestDay = notice.OpensOn;
        }
        if (was.Portal is not null && now.Method == ServiceMethod.Electronic)
            return Refusal.Of("served-by-portal", $"《{paper.Title}》的网上送达由系统记录，不能更正。如此前已用其他方式送达，请将送达方式一并更正。");
        if (
            now.Method == ServiceMethod.Electronic
            && now.ReceivedOn != was.ReceivedOn
            && await work.Db.CheckStampedInTime(paper, now.ReceivedOn, work.Cancellation) is { } stampRefusal
        )
            return stampRefusal;
        if (now.ReceivedOn != was.ReceivedOn && (now.ReceivedOn < earliestDay || now.ReceivedOn > work.Today))
            return Refusal.Of("received-day", $"《{paper.Title}》的送达日期应在{BeijingTime.InChinese(earliestDay)}到今天之间。");
        if (
            (now.Method, now.Through, now.Witness, now.RefusalReason) == (was.Method, was.Through, was.Witness, was.RefusalReason)
            && (now.Receiver, now.ReceiverRelation) == (was.Receiver, was.ReceiverRelation)
        )
            return now;
        if (now.Method == ServiceMethod.PublicNotice)
            return now;
        ServePaper.Request serveRequest = new(
            now.Method,
            now.Receiver,
            now.ReceiverRelation,
            "",
            now.ReceivedOn,
            now.Witness,
            now.RefusalReason,
            now.ProofFileId,
            0,
            now.Through
        );
        if (await WaysOfService.Rules.Check((work, paper, serveRequest)) is { } why)
            return Refusal.Of(why.Code, $"{why.Message}缺少的内容请一并更正；如缺少凭证，请先在案件中“上传送达凭证”。");
        var through = await WaysOfService.DescribeChannel(work, paper, serveRequest);
        return now with { Through = through.Length > 0 ? through : null };

        string? ReadText(string name, string? old) =>
            correction.Part<string?>($"{key}{name}", null) is not { } text ? old
            : text.Length > 0 ? text
            : null;
    }

    private async Task<Refusal?> ApplyReceivedDay<T>(CorrectionContext<T> correction, CaseWork work, Paper paper, DateOnly was, List<DeadlineInstance> clocks)
        where T : class, IStateful
    {
        var (caseFile, now, redating) = (work.Case, paper.Service!.ReceivedOn, new Redating(work.Db, book, correction.NoteConsequence));
        if (paper.IsDecision() && caseFile.Decision?.PaperId != paper.Id)
            return Refusal.Of("correction-barred", $"该决定已经撤销或变更，据此计算的款项已经结转。{OnPaperOnly}");
        foreach (var clock in clocks)
        {
            if (clock.PaperId == paper.Id && ServiceClockKeys.Contains(clock.Key) && redating.MoveStart(clock, now) is { } why)
                return why;
            var awaitedThisPaper = clock.PaperId == paper.Id || (clock.Key == "daily_order_after_report" && paper.Code == PaperCode.RectificationOrder);
            if (
                awaitedThisPaper
                && clock.Key != Announcement.Clock
                && clock.DoneOn == was
                && clock.Result?.StartsWith("已送达", StringComparison.Ordinal) == true
            )
                redating.MoveEnd(clock, now);
        }
        if (await Announcement.FindForPaper(work, paper) is not null)
            foreach (var clock in clocks.Where(each => each.Key == "decision"))
                if (redating.MovePauses(clock, Announcement.Pause, was, now) is { } why)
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
        foreach (
            var report in await work
                .Db.Set<CaseEvidence>()
                .Where(each => each.CaseId == caseFile.Id && each.NoticePaperId == paper.Id)
                .ToListAsync(work.Cancellation)
        )
            report.ResultToldOn = now;
        if (caseFile.Orders().Exists(order => order.PaperId == paper.Id))
        {
            caseFile.EarlierOrders = caseFile.EarlierOrders.ConvertAll(WithServedDay);
            caseFile.Rectification = WithServedDay(caseFile.Rectification!);
            if (await work.Db.Set<Case>().AnyAsync(each => each.OriginalId == caseFile.Id, work.Cancellation))
                correction.NoteUnlawful("按日连续处罚", "计罚日数是按原日期计算的。如尚未决定，请在该案“重新计罚”；如已经决定，请“变更决定”或“撤销决定”");
        }
        correction.NoteUnchanged("引用该日期的其他文书", "不改写；如已经发出，请在案件中“补正文书”");
        return await UpdateSubProcedure(correction, work, paper, was, clocks.FindAll(clock => clock.OwnerId == paper.OwnerId), redating);

        Rectification WithServedDay(Rectification order) => order.PaperId == paper.Id ? order with { ServedOn = now } : order;
    }

    private async Task<Refusal?> UpdateSubProcedure<T>(
        CorrectionContext<T> correction,
        CaseWork work,
        Paper paper,
        DateOnly was,
        List<DeadlineInstance> clocks,
        Redating redating
    )
        where T : class, IStateful
    {
        var (procedure, now) = (await services.Tracks.Find(new(paper.OwnerType, paper.OwnerId), work.Cancellation), paper.Service!.ReceivedOn);
        var (label, old, newDayText) = ($"《{paper.Title}》的收到日期", BeijingTime.InChinese(was), BeijingTime.InChinese(now));
        if (procedure is Curb curb && curb.Number == paper.Number && curb.InEffectAt is not null)
        {
            if (curb.EndedOn is { } lifted && (curb.EndsOn < lifted || now > lifted))
                return Refusal.Of("correction-barred", $"{curb.Word}已经解除，解除的日期按原来的送达日期认定。{OnPaperOnly}");
            correction.IncludeEntity(curb).AddHistory(label, old, newDayText);
            (curb.InEffectAt, curb.EndsOn) = (BeijingTime.StartOf(now), clocks.Find(clock => clock.Key == Curb.Term)?.DueOn);
        }
        if (procedure is Seizure seizure)
        {
            correction.IncludeEntity(seizure).AddHistory(label, old, newDayText);
            seizure.Releases = seizure.Releases.ConvertAll(part => part.PaperId == paper.Id ? part with { ServedOn = now } : part);
            if (seizure.Tests.Find(each => each.PaperId == paper.Id) is { } test && clocks.Find(clock => clock.Key == Seizure.Term) is { } term)
                if (await RecheckTestDays(correction.IncludeEntity(seizure), test, term, now, redating) is { } why)
                    return why;
        }
        procedure?.RecordActivity(procedure.ActedAt, clocks.Where(clock => clock.DoneOn is null));
        return null;
    }

    // Days of testing are excluded from the term only if the party was notified of them in writing before the term ended.
    private async Task<Refusal?> RecheckTestDays(
        CorrectionContext<Seizure> correction,
        TestDays test,
        DeadlineInstance term,
        DateOnly served,
        Redating redating
    )
    {
        var (seizure, originalPauses) = (correction.Entity, term.Pauses);
        var otherPauses = originalPauses.FindAll(pause => (pause.From, pause.Until) != (test.From, test.To.AddDays(1)));
        term.Pauses = test.Excluded ? otherPauses : originalPauses;
        if (Clocks.Compute(term, book, correction.Work.Today) is { } unknown)
            return unknown;
        var inTime = served <= term.DueOn && !(served > seizure.EndedOn);
        term.Pauses = originalPauses;
        if (Clocks.Compute(term, book, correction.Work.Today) is { } again)
            return again;
        if (inTime == test.Excluded)
            return null;
        term.Pauses = inTime ? [.. originalPauses, new(test.From, test.To.AddDays(1), "test", "检测、鉴定")] : otherPauses;
        seizure.Tests = seizure.Tests.ConvertAll(each => each == test ? test with { Excluded = inTime } : each);
        return redating.Recount(term) ?? await CorrectSeizure.ApplyTerm(correction, term, law);
    }

    private static async Task ReissueProof(CaseWork work, Paper paper, string reason, List<DeadlineInstance> clocks)
    {
        var (caseFile, service) = (work.Case, paper.Service!);
        await work.Issue(
            PaperCode.ProofOfService,
            _ => [.. ServiceProof.Blocks(caseFile, paper, service), ServiceProof.BuildCorrectionNote(service, reason)],
            service.ProofPaperId
        );
        // The plain-language page tells the party its deadlines, so it is rewritten too.
        if (await work.Db.Set<PlainPage>().SingleOrDefaultAsync(each => each.Id == paper.Id, work.Cancellation) is { } page)
            if (PlainWords.BuildPage(caseFile, paper, clocks.FindAll(clock => clock.PaperId == paper.Id && ServiceClockKeys.Contains(clock.Key))) is { } words)
                work.Db.Entry(page).Property(each => each.Content).CurrentValue = words.ToJson();
    }
}
