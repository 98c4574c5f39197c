using Qingjian.Cases.Ordinary.Law;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>The wait for the party.</summary>
/// <param name="Window">Clock of the statement, or null when none runs.</param>
/// <param name="On">Beijing day of the decision.</param>
internal sealed record PartyWait(Case Case, DeadlineInstance? Window, DateOnly On)
{
    public static async Task<PartyWait> Of(CaseWork work) =>
        new(work.Case, await work.LoadOnce(() => work.Clocks.FindLatest(work.Case.Id, "statement", work.Cancellation)), work.Today);
}

/// <summary>The rules that the party is heard, and the case reviewed and discussed, before the decision. They read no database, so the inbox uses them
/// too.</summary>
internal static class HearingRules
{
    /// <summary>The step that the heads take without anybody requesting it.</summary>
    public const string DiscussStep = "集体讨论";

    private const string NoticeArticle = "生态环境行政处罚办法第四十四条",
        DiscussionArticle = DiscussionLaw.Article;

    public static readonly Rule<Case> NoticeServed = new(
        "notice-not-served",
        "事先告知书已经送达",
        NoticeArticle,
        it => it.Notice?.ReceivedOn is null,
        "事先告知书尚未送达，不能作出决定。"
    )
    {
        Todo = "制作并送达事先告知书",
    };

    /// <summary>Deciding earlier without an explicit waiver is a fatal defect.</summary>
    public static readonly Rule<PartyWait>[] WaitingRules =
    [
        NoticeServed.For<PartyWait>(it => it.Case),
        new(
            "no-window",
            "陈述申辩期限已经起算",
            NoticeArticle,
            it => !it.Case.IsWindowWaived() && it.Window is null,
            "没有陈述申辩期限的记录，请先登记告知书的送达。"
        ),
        new("window-unknown", "陈述申辩期限能够计算", "", it =>
            !it.Case.IsWindowWaived() && it.Window is { DueOn: null }
                ? $"陈述申辩期限无法计算：{it.Window.Refusal} 待日历载入后再办理，或取得当事人签名的放弃声明。"
                : null
        ),
        new("window-open", "陈述申辩、申请听证的期限已经届满，或当事人签名放弃", NoticeArticle, it =>
            !it.Case.IsWindowWaived() && it.Window?.DueOn is { } due && it.On <= due
                ? $"陈述申辩{(it.Case.Notice!.HearingOffered ? "、申请听证" : "")}期限至{BeijingTime.InChinese(due)}届满，期满次日起才能作出决定；当事人签名放弃的除外。"
                : null
        ),
    ];

    public static readonly Rule<Case> Answered = new(
        "statement-unanswered",
        "当事人的陈述申辩已经复核",
        "生态环境行政处罚办法第四十五条",
        it => it.Defence?.Unanswered == true,
        "当事人的陈述申辩尚未复核。请逐条填写是否采纳及理由。"
    )
    {
        MustKeepHolding = true,
        Defect = 15,
    };

    public static readonly Rule<Case> RecusalDecided = new("recusal-open", "回避申请已经作出决定", "行政处罚法第四十三条", it =>
        it.Recusal is { Granted: null } asked ? $"对{asked.Name}的回避申请未作出决定。请先决定回避。" : null
    )
    {
        MustKeepHolding = true,
        Defect = 15,
    };

    /// <summary>The rules for a hearing that the party has requested.</summary>
    public static readonly Rule<Case>[] Hearing =
    [
        new(
            "hearing-not-held",
            "当事人申请听证的，已经通知听证",
            "生态环境行政处罚办法第四十六条、第四十七条",
            it => it is { Notice: not null, Defence.HearingAskedAt: not null, Hearing: null },
            "当事人申请了听证，未举行。请先通知听证。"
        )
        {
            Todo = "通知听证",
            MustKeepHolding = true,
            Defect = 15,
        },
        new(
            "hearing-not-held",
            "听证已经举行并形成笔录",
            "生态环境行政处罚办法第四十八条",
            it => it is { Notice: not null, Defence.HearingAskedAt: not null, Hearing.RecordedAt: null },
            "当事人申请了听证，未举行。须举行听证并形成笔录后才能作出决定。"
        )
        {
            Todo = "举行听证",
            MustKeepHolding = true,
            Defect = 15,
        },
    ];

    public static readonly Rule<Case>[] HeardRules = [Answered, RecusalDecided, .. Hearing];

    public static readonly Rule<Case> LegallyReviewed = new(
        "legal-review-needed",
        "须经法制审核的已经审核，此后没有新的事实、证据和申辩",
        "生态环境行政处罚办法第四十九条",
        it =>
            CaseGuards.ExplainMandatoryReview(it) is { } why && !it.LegalReviewStands()
                ? $"本案须经法制审核（{why}），{(it.LegalReview is null ? "没有审核或未通过" : "法制审核后取得了新的证据或当事人又陈述申辩、听证，未再次审核")}。请先提请法制审核。"
                : null
    )
    {
        Todo = "提请法制审核",
        MustKeepHolding = true,
        Defect = 19,
    };

    public static readonly Rule<(Case Case, DiscussionNeed Need)>[] Discussed =
    [
        new("discussion-needed", "须经集体讨论的已经讨论通过，此后事实、证据没有变化", DiscussionArticle, it =>
            it.Need.Why is not null && !(it.Case.Discussion is { Agreed: true } held && held.EvidenceVersion == it.Case.EvidenceVersion)
                ? $"本案须经集体讨论（{it.Need.Why}；{(it.Need.OwnRule ? "本局依" + DiscussionArticle + "自定" : DiscussionArticle)}），尚未讨论或未通过。请局领导先“登记集体讨论”。"
                : null
        )
        {
            Todo = DiscussStep,
            MustKeepHolding = true,
            Defect = 17,
        },
        new(
            "discuss-again",
            "集体讨论后当事人又陈述申辩或听证的，已经再次讨论",
            DiscussionArticle,
            it => it.Need.Why is not null && it.Case.Discussion is { } held && it.Case.WasHeardAfter(held.At),
            "集体讨论后当事人又陈述申辩或听证，未再次讨论。请再次讨论并“登记集体讨论”。"
        )
        {
            Todo = DiscussStep,
            MustKeepHolding = true,
            Defect = 17,
        },
    ];
}
