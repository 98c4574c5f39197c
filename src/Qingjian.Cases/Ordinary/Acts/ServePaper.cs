using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Judgement;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>送达 (DOC36): records method, receiver and the day of receipt, which starts the clocks of the paper. Notice and decision lead the case on
/// besides.</summary>
[Issues("DOC36")]
internal class ServePaper(CaseOffice office, Rulebook book, FileStore files) : ActOnPaper<ServePaper.Request>(office)
{
    /// <param name="Method">送达方式.</param>
    /// <param name="Receiver">Who took it.</param>
    /// <param name="ReceiverRelation">Relation of a substitute receiver to the party.</param>
    /// <param name="Place">送达地点.</param>
    /// <param name="ReceivedOn">Day of receipt; for a public notice the day it was published.</param>
    /// <param name="Witness">见证人.</param>
    /// <param name="RefusalReason">拒收理由.</param>
    /// <param name="ProofFileId">Signed proof, picture of the leaving, postal receipt, record of the electronic arrival, or the notice as it appeared.</param>
    /// <param name="Version">Version of the case shown.</param>
    /// <param name="Through">Number of the letter, or the body that was entrusted or passed it on; empty for other ways. Null asks no proof of the way.</param>
    internal sealed record Request(
        ServiceMethod Method,
        string Receiver,
        string? ReceiverRelation,
        string Place,
        DateOnly ReceivedOn,
        string? Witness,
        string? RefusalReason,
        string? ProofFileId,
        long Version,
        string? Through = null
    ) : IAsk
    {
        /// <summary>Those who signed the receipt on a phone. No request can set it.</summary>
        internal IReadOnlyList<string>? ServedBy { get; init; }

        /// <summary>The program delivers it itself and knows all the rest. No request can set it.</summary>
        internal bool ByPortal { get; init; }
    }

    protected override bool Fits(Paper paper) => !paper.IsNotice() && !paper.IsDecision();

    protected override Refusal? Not(CaseWork work, Paper paper) =>
        !paper.ForParty ? Refusal.Of("not-for-service", $"《{paper.Title}》是内部文书，不需要送达。")
        : paper.Service is { } service
            ? Refusal.Of("already-served", $"《{paper.Title}》{paper.Number} 已于{BeijingTime.InChinese(service.ReceivedOn)}送达，送达后的文书不得更改。")
        : paper.CancelledReason is not null ? Refusal.Of("paper-cancelled", "该文书已作废，不能送达。")
        : paper.Code == "DOC20" && work.Case.Hearing?.NoticePaperId != paper.Id
            ? Refusal.Of("notice-superseded", "这份通知书所定的听证已经改期或者不再举行，不能送达，请作废。")
        : CaseGuards.AheadOfDecision(work.Case, paper, work.Today);

    protected override async Task<Refusal?> Do(CaseWork work, Paper paper, Request request)
    {
        var file = work.Case;
        if (!(request.ByPortal ? await PortalService.Deliver(work, paper) : await Entered(work, paper, request)).Try(out var service, out var why))
            return why;
        var received = service.ReceivedOn;
        await work.TellStamping(paper);
        paper.Service = service with { ProofPaperId = (await work.Issue("DOC36", _ => ServiceProof.Blocks(file, paper, service))).Id };
        file.ToldParty = true;
        work.Say($"送达《{paper.Title}》{paper.Number}，{ServiceProof.WordOf(request.Method)}，收到日期 {BeijingTime.InChinese(received)}");
        var refused = await Announcement.End(work, paper, received, "已送达")
            ?? (paper.OwnerId == file.Id ? await Follow(work, paper, received) : await work.Served(paper, received));
        var started = work.Db.ChangeTracker.Entries<DeadlineInstance>().Where(each => each.State == EntityState.Added).Select(each => each.Entity);
        if (refused is null && PlainWords.Of(file, paper, [.. started]) is { } page)
            work.Db.Add(
                new PlainPage
                {
                    Id = paper.Id,
                    Division = file.Division,
                    Content = page.ToJson(),
                }
            );
        return refused;
    }

    // A service that happened outside the program.
    private async Task<Outcome<Service>> Entered(CaseWork work, Paper paper, Request request)
    {
        if ((CaseGuards.Blank(request.Receiver, "receiver", "收件人") ?? CaseGuards.Blank(request.Place, "place", "送达地点")) is { } blank)
            return blank;
        if (!(await WaysOfService.Through(work, paper, request)).Try(out var through, out var why))
            return why;
        if (request.ProofFileId is { } proof)
        {
            if (await files.Find([proof], work.Stop) is not [var stored])
                return Refusal.OfField("no-file", "proofFileId", "没有找到上传的送达凭证，请重新上传。");
            work.Act.TakeIn(stored.Id, stored.Sha256, stored.Size);
        }
        if (!Received(request, paper, work.Today).Try(out var received, out why))
            return why;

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
    private Outcome<DateOnly> Received(Request request, Paper paper, DateOnly today)
    {
        var received = request.ReceivedOn;
        if (received < paper.PrintedOn || received > today)
            return Refusal.OfField("received-day", "receivedOn", $"收到日期应在文书日期（{BeijingTime.InChinese(paper.PrintedOn)}）之后、今天之前。");
        if (request.Method != ServiceMethod.PublicNotice)
            return received;
        if (book.Deadlines.Compute(new DeadlineRequest("service_public_notice", received)) is not DeadlineAnswer.Known(var notice))
            return Refusal.Of("public-notice", "公告送达的期限无法计算，请系统管理员核对工作日历。");
        // A public notice takes effect on the day after its 30th day (ruling U4).
        return notice.OpensOn <= today
            ? notice.OpensOn
            : Refusal.OfField(
                "public-notice-open",
                "receivedOn",
                $"公告期{notice.Rule.LimitInChinese}尚未届满，{BeijingTime.InChinese(notice.OpensOn)}起视为送达。"
            );
    }

    /// <summary>What the receipt starts.</summary>
    protected virtual async Task<Refusal?> Follow(CaseWork work, Paper paper, DateOnly received)
    {
        var file = work.Case;
        switch (paper.Code)
        {
            case "DOC08":
                if (await work.Db.Set<CaseEvidence>().SingleOrDefaultAsync(e => e.CaseId == file.Id && e.NoticePaperId == paper.Id, work.Stop) is { } report)
                    report.ResultToldOn = received;
                break;
            case "DOC15" when file.Rectification?.PaperId == paper.Id:
                file.Rectification = file.Rectification with { ServedOn = received };
                await work.End("daily_order_after_report", "已送达", received);
                await work.Start("daily_reinspection", received, paper);
                break;
            case "DOC20" when file.Hearing is { RecordedAt: null } hearing && hearing.NoticePaperId == paper.Id:
                return NoticeHearing.TooSoon(hearing.At, received, book, "请作废这份通知书，另定听证日期后重新通知。");
            case "DOC39":
                file.Execution = file.Execution! with { DemandedOn = received };
                await work.Start("demand", received, paper);
                break;
        }
        return null;
    }
}
