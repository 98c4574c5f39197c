using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>发出送达公告 (民事诉讼法 art 95): the notice is a paper, its time runs from publication and is not counted in the time to decide (办法30 art 57).</summary>
[Issues("ANNOUNCE")]
internal sealed class AnnouncePaper(CaseServices services) : PaperAction<AnnouncePaper.Request>(services)
{
    // Set by this program: a newspaper takes some days, and a later day, entered by mistake, would suspend the case's deadline.
    private const int FarthestDays = 14;

    private const string Article = "《民事诉讼法》第九十五条";

    /// <param name="Reason">Why no other way reaches the party, and what was tried.</param>
    /// <param name="PublishedOn">Beijing day on which it appears; today or soon.</param>
    internal sealed record Request(
        long Version,
        [FormField("公告送达的原因和经过", MaxLength = 1000, Hint = "仅在当事人下落不明，或用其他方式无法送达时，才可以公告。")] string Reason,
        [FormField("公告载体", MaxLength = 100, Hint = "报纸、网站或公告栏的名称。")] string Medium,
        [FormField("刊登日期", DaysAhead = FarthestDays, Code = "announce-day", From = ClockFact.Today)] DateOnly PublishedOn
    ) : IRequest, IHasReason
    {
        /// <summary>Beijing day of the last attempt to serve the party in another way.</summary>
        [FormField("最近一次送达未果的日期", Optional = true, NotFuture = true, Hint = "如本案上一份文书已经公告送达，可以不填。")]
        public DateOnly? TriedOn { get; init; }

        [FormField("无法送达的证明", Optional = true, Hint = "退回的邮件、上门送达的记录或基层组织的证明。")]
        public string? AttemptFileId { get; init; }
    }

    protected override Rule<CaseWork>[] PaperRules =>
        [
            new("not-for-service", "是等待送达的文书", "", it =>
                it.Sheet is var paper
                && !(paper is { ForParty: true, Service: null, CancelledReason: null } && (!paper.IsNotice() || it.Case.Notice?.PaperId == paper.Id))
                    ? $"《{paper.Title}》不是等待送达的文书，不能公告。"
                    : null
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("announced", "还没有公告过", "", async it =>
                await Announcement.FindForPaper(it.Work, it.Work.Sheet) is { } earlier
                    ? $"这份文书已于{BeijingTime.InChinese(earlier.PublishedOn)}在{earlier.Medium}公告，期满后请登记送达。"
                    : null
            ),
            new(
                "party-minor",
                "不公告未成年人的姓名",
                "生态环境行政处罚办法第六十四条",
                it => it.Case.Party.IsMinorOn(it.Today),
                "当事人是未成年人，不能公告其姓名。请向其监护人送达。"
            ),
            new(
                "no-attempt",
                "有其他方式无法送达的记录",
                Article,
                async it =>
                    it.Request is not { TriedOn: not null, AttemptFileId: not null }
                    && await Whereabouts.FindLastService(it.Work) is not { Method: ServiceMethod.PublicNotice },
                "当事人下落不明，或者用其他方式无法送达的，才可以公告。请填写最近一次送达未果的日期，并上传证明。"
            )
            {
                Field = "attemptFileId",
            },
            Whereabouts.NotReachedSince.For<CaseRequest<Request>>(it => (it.Work, it.Request.TriedOn)) with
            {
                Article = Article,
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Paper paper, Request request)
    {
        if (request.AttemptFileId is { } attempt)
        {
            if (await work.Files.Find([attempt], work.Cancellation) is not [var proof])
                return Refusal.OfField("no-file", "attemptFileId", "未找到上传的证明，请重新上传。");
            work.Audit.AttachFile(proof.Id, proof.Sha256, proof.Size);
        }
        var (caseFile, on, medium) = (work.Case, request.PublishedOn, UserInput.Line(request.Medium));
        var notice = await work.Issue("ANNOUNCE", head => ServicePapers.AnnouncementBlocks(caseFile, paper, medium, on, work.Limits, head));
        work.Db.Add(
            new Announcement
            {
                Id = paper.Id,
                Division = caseFile.Division,
                NoticeId = notice.Id,
                Medium = medium,
                PublishedOn = on,
            }
        );
        await work.Clocks.Start(new(work.Audit.ObjectType, caseFile.Id, caseFile.Division), Announcement.Clock, on, paper.Id, work.Today, work.Cancellation);
        if (caseFile.Decision?.PaperId == paper.Id)
            await work.EndClock("service", "已发出公告", on);
        work.AddHistory($"公告送达《{paper.Title}》{paper.Number}，{BeijingTime.InChinese(on)}刊登于{medium}");
        return await work.Clocks.Pause(caseFile.Id, "decision", on, Announcement.Pause, "公告", work.Cancellation);
    }
}
