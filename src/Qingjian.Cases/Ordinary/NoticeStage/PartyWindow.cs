using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>
/// The party's time to state its case and to ask for a hearing: from the service of a notice to the last day, whatever the agency does
/// meanwhile (处罚法 arts 44, 45, 64).
/// </summary>
/// <param name="Statement">Latest clock of the statement, running or ended; null before any notice was served.</param>
/// <param name="Hearing">Latest clock of the hearing request; null where none was offered.</param>
/// <param name="Today">Beijing day.</param>
internal sealed record PartyWindow(Case Case, DeadlineInstance? Statement, DeadlineInstance? Hearing, DateOnly Today)
{
    public const string AlreadyStated = "已提交陈述申辩，不能再登记放弃。";
    private const string Article = "生态环境行政处罚办法第四十四条";

    public static async Task<PartyWindow> Of(CaseWork work) =>
        new(
            work.Case,
            await work.Clocks.FindLatest(work.Case.Id, "statement", work.Cancellation),
            await work.Clocks.FindLatest(work.Case.Id, "hearing_request", work.Cancellation),
            work.Today
        );

    /// <summary>Loads the window for the user who makes an entry. It stays open for an officer, because a letter may arrive after the last day.</summary>
    public static async Task<PartyWindow> LoadForCaller(CaseWork work) =>
        (await work.LoadOnce(() => Of(work))) with
        {
            OnPaper = work.Caller.EnterpriseId is null,
        };

    private bool OnPaper { get; init; }

    public static readonly Rule<PartyWindow>[] StatementRules =
    [
        RequireNoticeServed("陈述申辩"),
        new("window-closed", "当事人在陈述申辩期限内提出", "", it => it.OnPaper ? null : CheckNotExpired(it.Statement!, "陈述申辩", it.Today)),
    ];

    public static readonly Rule<PartyWindow>[] HearingRequestRules =
    [
        RequireNoticeServed("申请听证"),
        new(
            "no-hearing-right",
            "拟作的处罚达到听证门槛",
            "生态环境行政处罚办法第四十六条",
            it => it.Hearing is null || it.Case.Notice is { ReceivedOn: not null, HearingOffered: false },
            "本案拟作的处罚未达到听证门槛。当事人可以提出陈述申辩；书面要求听证的，可以由局领导“准予听证”。"
        ),
        new("hearing-waived", "当事人未放弃听证", "", it => it.Case.Defence?.HearingWaived == true, "已书面放弃听证，不能再申请。"),
        new("hearing-asked", "尚未申请过听证", "", it => it.Case.Defence?.HearingAskedAt is not null, "已经申请听证，请等待听证通知。"),
        new("window-closed", "当事人在申请听证的期限内提出", "", it => it.OnPaper ? null : CheckNotExpired(it.Hearing!, "申请听证", it.Today)),
    ];

    /// <summary>Rights can be waived only under a served notice that is still valid. A party that has made a statement can only waive the hearing.</summary>
    public static readonly Rule<Case>[] WaiverRules =
    [
        new("case-state", "事先告知书已经送达", Article, it => it.Notice?.ReceivedOn is null, "事先告知书尚未送达，不能放弃陈述申辩。请在告知书送达后办理。"),
        new(
            "already-stated",
            "还有可以放弃的权利",
            "",
            it => it.Defence?.Statement is not null && (!it.Notice!.HearingOffered || it.Defence.HearingWaived),
            AlreadyStated
        ),
    ];

    public static readonly Rule<(PartyWindow Window, DateOnly? Typed)> DayFits = new(
        "made-on",
        "提出日期在告知书送达之日到今天之间",
        "",
        it => it.Window.ResolveSubmitDay(it.Typed) is var day && day != it.Window.Today && (day > it.Window.Today || day < it.Window.Statement?.StartOn),
        "提出日期应在告知书送达之日到今天之间，请核对。"
    )
    {
        Field = "on",
    };

    public static readonly Rule<(PartyWindow Window, DateOnly? Typed)> AskedInTime = new("window-closed", "书面的听证申请在期限内提出或交邮", "", it =>
        CheckNotExpired(it.Window.Hearing!, "申请听证", it.Window.ResolveSubmitDay(it.Typed))
    )
    {
        Field = "on",
        Advice = "如期满前交邮，请填写邮戳日期；逾期提出的意见可以登记为陈述申辩。",
    };

    /// <summary>The Beijing day on which the party handed in or posted what is entered now. Only an officer can name an earlier one.</summary>
    public DateOnly ResolveSubmitDay(DateOnly? typed) => OnPaper ? typed ?? Today : Today;

    private static Rule<PartyWindow> RequireNoticeServed(string rightName) =>
        new("case-state", "事先告知书已经送达", Article, it => it.Statement is null, $"事先告知书尚未送达，不能{rightName}。请在告知书送达后办理。");

    private static string? CheckNotExpired(DeadlineInstance clock, string rightName, DateOnly day) =>
        clock.DueOn is { } due && day > due ? $"{rightName}的期限已于{BeijingTime.InChinese(due)}届满（{clock.RuleSource}）。" : null;
}
