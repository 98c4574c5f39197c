using Qingjian.Insight.Disclosure;
using Qingjian.Judgement.Deadlines;
using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Announcements;

/// <summary>发布公告: of a public hearing (处罚法 art 64), or to serve a paper that cannot be served otherwise (民事诉讼法 art 95).</summary>
internal sealed class PostAnnouncement(InsightDb db, Workflow<Announcement> workflow, ICasePublicity cases, Rulebook book)
{
    internal sealed record OfHearing([FormField("本案不涉及国家秘密、商业秘密或个人隐私", Hint = "如涉及，听证不公开举行，不发公告。")] bool Open);

    internal sealed record OfService([FormField("备注", Optional = true, Hint = "不公开。公告的原因和日期取自案件中的送达公告。")] string? Reason = null);

    internal sealed record Posted(string Id);

    public static void Map(RouteGroupBuilder ofCase)
    {
        ofCase
            .MapPost("/{id}/hearing", (string id, OfHearing request, PostAnnouncement act, CancellationToken ct) => act.AnnounceHearing(id, request, ct))
            .Requires(Permission.ServeDocuments)
            .WithSummary("发布听证公告");
        ofCase
            .MapPost("/{id}/papers/{paper}", (string id, string paper, OfService request, PostAnnouncement act, CancellationToken ct) =>
                act.AnnounceService(id, paper, request, ct)
            )
            .Requires(Permission.ServeDocuments)
            .WithSummary("发布送达公告");
    }

    private async Task<Outcome<Posted>> AnnounceHearing(string id, OfHearing request, CancellationToken ct)
    {
        if (await cases.FindAnnounceable(id, ct) is not { } file)
            return Refusal.NotFound;
        if (file.Hearing is not { } hearing || hearing.At <= db.Now)
            return Refusal.Of("no-hearing", "本案没有将要公开举行的听证。请先通知听证；不公开举行的不发公告（《行政处罚法》第六十四条）。");
        if (!request.Open)
            return Refusal.OfField("hearing-closed", "open", "涉及国家秘密、商业秘密或个人隐私的，听证不公开举行，不发公告（《行政处罚法》第六十四条）。");
        var text =
            $"依据《中华人民共和国行政处罚法》第六十四条，我局就{file.Title}公开举行听证。\n时间：{PaperWords.Of(hearing.At)}\n地点：{hearing.Place}\n"
            + $"需要旁听的，请在听证开始前与我局联系。\n联系电话：{file.Phone}";
        var content = new NoticeContent(AnnouncementKind.Hearing, hearing.PaperId, $"{file.Title}听证公告", text, BeijingTime.DayOf(hearing.At));
        return await Post(id, file, content, reason: null, ct);
    }

    private async Task<Outcome<Posted>> AnnounceService(string id, string paperId, OfService request, CancellationToken ct)
    {
        if (await cases.FindAnnounceable(id, ct) is not { } file)
            return Refusal.NotFound;
        if (file.Unserved.FirstOrDefault(each => each.PaperId == paperId) is not { } paper)
            return Refusal.Of("not-for-service", "该文书没有等待期满的送达公告（《民事诉讼法》第九十五条）。请先在案件的文书旁点击“公告”。");
        if (paper.AnnouncedOn > db.Today)
            return Refusal.Of("announce-day", $"送达公告定于{BeijingTime.InChinese(paper.AnnouncedOn)}刊登，请于当日发布。");
        if (FormFields.Validate(request) is { } fault)
            return fault;
        if (book.Deadlines.Compute(new DeadlineRequest("service_public_notice", paper.AnnouncedOn)) is not DeadlineAnswer.Known(var noticePeriod))
            return Refusal.Of("public-notice", "公告送达的期限无法计算，请系统管理员核对工作日历。");
        var text =
            $"{file.PartyName}：\n因无法以其他方式送达，依据《中华人民共和国行政处罚法》第六十一条、《中华人民共和国民事诉讼法》第九十五条，现向{file.You}公告送达{paper.Name}。{paper.Gist}\n"
            + $"请到我局领取文书。自{PaperWords.Of(paper.AnnouncedOn)}公告之日起经过{noticePeriod.Rule.LimitOnPaper}，即{PaperWords.Of(noticePeriod.OpensOn)}，视为送达。\n地址：{file.Address}\n联系电话：{file.Phone}";
        return await Post(
            id,
            file,
            new(AnnouncementKind.Service, paperId, $"向{file.PartyName}送达{paper.Name}的公告", text, noticePeriod.End),
            request.Reason,
            ct
        );
    }

    private sealed record NoticeContent(AnnouncementKind Kind, string PaperId, string Title, string Text, DateOnly LastDay);

    private async Task<Outcome<Posted>> Post(string caseId, CaseInPublic file, NoticeContent content, string? reason, CancellationToken ct)
    {
        if (await db.Publications.WhereWithheld(caseId).AnyAsync(ct))
            return Refusal.Of("case-withheld", "本案的决定不予公开或正在提请不予公开，不得在网站上公告（《生态环境行政处罚办法》第六十三条）。");
        if (await db.Set<Announcement>().WhereRunning().AnyAsync(a => a.PaperId == content.PaperId && a.Kind == content.Kind, ct))
            return Refusal.Of("announced", "该公告已经发布，无需重复发布。");
        var bytes = Encoding.UTF8.GetBytes($"{content.Title}\n{content.Text}");
        var notice = new Announcement
        {
            Id = NewId.Make(),
            CaseId = caseId,
            PaperId = content.PaperId,
            Division = file.Division,
            Kind = content.Kind,
            Title = content.Title,
            Text = content.Text,
            Agency = file.Agency,
            Sha256 = Convert.ToHexStringLower(SHA256.HashData(bytes)),
            PostedBy = db.Caller.PersonId,
            PostedAt = db.Now,
            LastDay = content.LastDay,
        };
        var work = workflow.BeginCreate(notice, "post", "发布", ct).WithReason(reason).AttachDigest(notice.Sha256);
        work.Audit.AddEvidence("publish", notice.Sha256, bytes.Length);
        await workflow.Commit(notice, work);
        return new Posted(notice.Id);
    }
}
