using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Judgement.Deadlines;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary;

/// <summary>送达 (DOC36): records method, receiver and the day of receipt, which starts the paper's clocks. Serving a notice or a decision also advances the
/// case.</summary>
[Issues(PaperCode.ProofOfService)]
internal class ServePaper(CaseServices services, Rulebook book, FileStore files) : PaperAction<ServePaper.Request>(services)
{
    /// <param name="Receiver">Who took it.</param>
    /// <param name="ReceiverRelation">Relation of a substitute receiver to the party.</param>
    /// <param name="ReceivedOn">Day of receipt; for a public notice the day it was published.</param>
    /// <param name="ProofFileId">The signed receipt, a photo of the paper being left, the postal receipt, the record of electronic arrival, or the published
    /// notice.</param>
    /// <param name="Through">Number of the letter, or the body that was entrusted or passed it on; empty for other ways.</param>
    internal sealed record Request(
        [FormField("送达方式", Usual = ServiceMethod.Direct)] ServiceMethod Method,
        [FormField("收件人", From = PartyFact.Receiver)] string Receiver,
        [FormField("与当事人的关系", Optional = true, From = PartyFact.ReceiverRelation)] string? ReceiverRelation,
        [FormField("送达地点", From = PartyFact.ServicePlace)] string Place,
        [FormField("收到日期", Hint = "陈述申辩、缴款、复议、诉讼等期限自该日的次日起算。", From = PartyFact.ServiceDay)] DateOnly ReceivedOn,
        [FormField("见证人", Optional = true, Hint = "留置送达须有见证人，或上传照片、录像。")] string? Witness,
        [FormField("拒收理由", Optional = true, Hint = "留置送达时填写。如催告书未能直接送达，请填写原因。")] string? RefusalReason,
        [FormField(
            "送达凭证",
            Optional = true,
            Hint = "签名的回证、留置的影像、邮寄回执、电子送达的截屏或刊登的公告。空白回证在文书旁下载。如直接送达，可以事后上传，上传以前显示为“缺送达凭证”。"
        )]
            string? ProofFileId,
        long Version,
        [FormField("邮件号码、受委托机关或转交单位", MaxLength = 100, Optional = true, Hint = "邮寄、委托、转交送达时填写。")] string? Through = null
    ) : IRequest
    {
        /// <summary>Whether the copy of a decision that the party got bears the agency's seal.</summary>
        [FormField("决定书上的机关印章", Optional = true, Usual = SealOnCopy.Present)]
        public SealOnCopy? Seal { get; init; }

        /// <summary>Those who signed the receipt on a phone. No request can set it.</summary>
        internal IReadOnlyList<string>? ServedBy { get; init; }

        /// <summary>The program delivers the paper itself and supplies the other details. No request can set this.</summary>
        internal bool ByPortal { get; init; }
    }

    protected override bool AppliesTo(Paper paper) => !paper.IsNotice() && !paper.IsDecision();

    protected override Rule<CaseWork>[] PaperRules =>
        [
            new("not-for-service", "是应当送达当事人的文书", "", it =>
                it.Sheet is { ForParty: false } paper ? $"《{paper.Title}》是内部文书，不需要送达。" : null
            ),
            new("already-served", "文书尚未送达", "", it =>
                it.Sheet is { Service: { } service } paper
                    ? $"《{paper.Title}》{paper.Number} 已于{BeijingTime.InChinese(service.ReceivedOn)}送达，送达后的文书不得更改。"
                    : null
            ),
            new("paper-cancelled", "文书没有作废", "", it => it.Sheet.CancelledReason is not null, "该文书已作废，不能送达。"),
            new(
                "notice-superseded",
                "听证通知书所定的听证没有改期或者取消",
                "",
                it => it.Sheet.Code == PaperCode.HearingNotice && it.Case.Hearing?.NoticePaperId != it.Sheet.Id,
                "这份通知书所定的听证已经改期或者不再举行，不能送达，请作废。"
            ),
            new("no-original-fine", "按日连续处罚的决定书送达时，原罚款没有被撤销或者降低", "按日连续处罚办法第十九条", it =>
                it.Sheet.Code == PaperCode.DailyFineDecision ? UnfoundedDailyFine.FindDecided(it.Case)?.Why : null
            ),
            CaseRules.AfterDecision.For<CaseWork>(it => (it.Case, it.Sheet, it.Today)),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            .. EnteredRules.Select(rule => rule.When(it => !it.Request.ByPortal)),
            new("hearing-too-soon", "听证通知书在法定的通知期以前送达", "行政处罚法第六十四条", it =>
                it.Case.Hearing is { RecordedAt: null } hearing && hearing.NoticePaperId == it.Work.Sheet.Id
                    ? NoticeHearing.CheckNoticePeriod(hearing.At, ReceiptDay(it.Request), book, "请作废这份通知书，另定听证日期后重新通知。")
                    : null
            ),
        ];

    // Rules for a service that happened outside the program.
    private Rule<CaseRequest<Request>>[] EnteredRules =>
        [
            .. WaysOfService.Rules.Select(rule => rule.For<CaseRequest<Request>>(it => (it.Work, it.Work.Sheet, it.Request))),
            .. DecisionSeal.Rules.Select(rule => rule.For<CaseRequest<Request>>(it => (it.Work, it.Request)).When(it => it.Work.Sheet.IsDecision())),
            new("received-day", "收到日期不早于文书日期，不晚于今天", "", it =>
                it.Work.Sheet is var paper && (it.Request.ReceivedOn < paper.PrintedOn || it.Request.ReceivedOn > it.Today)
                    ? $"收到日期不得早于文书日期（{BeijingTime.InChinese(paper.PrintedOn)}），不得晚于今天。"
                    : null
            )
            {
                Field = "receivedOn",
            },
            new(
                "public-notice",
                "公告期能够计算",
                "",
                it => it.Request.Method == ServiceMethod.PublicNotice && NoticePeriod(it.Request) is null,
                "公告送达的期限无法计算，请系统管理员核对工作日历。"
            ),
            new("public-notice-open", "公告送达的，公告期已经届满", "", it =>
                it.Request.Method == ServiceMethod.PublicNotice && NoticePeriod(it.Request) is { } notice && notice.OpensOn > it.Today
                    ? $"公告期{notice.Rule.LimitInChinese}尚未届满，{BeijingTime.InChinese(notice.OpensOn)}起视为送达。"
                    : null
            )
            {
                Field = "receivedOn",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Paper paper, Request request)
    {
        var caseFile = work.Case;
        if (!(request.ByPortal ? await PortalService.Deliver(work, paper) : await BuildEnteredService(work, paper, request)).Try(out var service, out var why))
            return why;
        var received = service.ReceivedOn;
        await work.NotifyStamping(paper);
        paper.Service = service with { ProofPaperId = (await work.Issue(PaperCode.ProofOfService, _ => ServiceProof.Blocks(caseFile, paper, service))).Id };
        caseFile.ToldParty = true;
        work.AddHistory($"送达《{paper.Title}》{paper.Number}，{ServiceProof.WordOf(request.Method)}，收到日期 {BeijingTime.InChinese(received)}");
        var refused = await Announcement.EndNoticePeriod(work, paper, received, "已送达")
            ?? (paper.OwnerId == caseFile.Id ? await ApplyReceipt(work, paper, received) : await work.NotifyServed(paper, received));
        var started = work.Db.ChangeTracker.Entries<DeadlineInstance>().Where(each => each.State == EntityState.Added).Select(each => each.Entity);
        if (refused is null && PlainWords.BuildPage(caseFile, paper, [.. started]) is { } page)
            work.Db.Add(
                new PlainPage
                {
                    Id = paper.Id,
                    Division = caseFile.Division,
                    Content = page.ToJson(),
                }
            );
        return refused;
    }

    // Builds the record of a service that happened outside the program.
    private async Task<Outcome<Service>> BuildEnteredService(CaseWork work, Paper paper, Request request)
    {
        var through = await WaysOfService.DescribeChannel(work, paper, request);
        if (request.ProofFileId is { } proof)
        {
            if (await files.Find([proof], work.Cancellation) is not [var stored])
                return Refusal.OfField("no-file", "proofFileId", "未找到上传的送达凭证，请重新上传。");
            work.Audit.AttachFile(stored.Id, stored.Sha256, stored.Size);
        }
        var received = ReceiptDay(request);

        return new Service(
            request.Method,
            request.Receiver.Trim(),
            request.ReceiverRelation,
            received,
            request.ServedBy ?? (work.ByHandler ? [.. work.Case.Investigators.Select(i => i.Name)] : [work.Caller.Name]),
            request.Witness,
            request.RefusalReason,
            request.ProofFileId,
            "",
            work.Now,
            work.Caller.Name
        )
        {
            Place = request.Place.Trim(),
            Through = through.Length > 0 ? through : null,
        };
    }

    // The Beijing day on which the party got it.
    private DateOnly ReceiptDay(Request request) => request.Method == ServiceMethod.PublicNotice ? NoticePeriod(request)!.OpensOn : request.ReceivedOn;

    // A public notice takes effect on the day after its 30th day (ruling U4). Null if the calendar does not cover that day yet.
    private Deadline? NoticePeriod(Request request) =>
        book.Deadlines.Compute(new DeadlineRequest("service_public_notice", request.ReceivedOn)) is DeadlineAnswer.Known(var notice) ? notice : null;

    /// <summary>Updates the case and starts the clocks that run from receipt of the paper.</summary>
    protected virtual async Task<Refusal?> ApplyReceipt(CaseWork work, Paper paper, DateOnly received)
    {
        var caseFile = work.Case;
        switch (paper.Code)
        {
            case PaperCode.ResultNotice:
                if (
                    await work.Db.Set<CaseEvidence>().SingleOrDefaultAsync(e => e.CaseId == caseFile.Id && e.NoticePaperId == paper.Id, work.Cancellation) is
                    { } report
                )
                    report.ResultToldOn = received;
                break;
            case PaperCode.RectificationOrder when caseFile.Rectification?.PaperId == paper.Id:
                caseFile.Rectification = caseFile.Rectification with { ServedOn = received };
                await work.EndClock("daily_order_after_report", "已送达", received);
                await work.StartClock("daily_reinspection", received, paper);
                break;
            case PaperCode.PaymentDemand:
                caseFile.Execution = caseFile.Execution! with { DemandedOn = received };
                await work.StartClock("demand", received, paper);
                break;
        }
        return null;
    }
}
