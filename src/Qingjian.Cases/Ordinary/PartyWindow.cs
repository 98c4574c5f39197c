using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary;

/// <summary>
/// The party's time to state its case and to ask for a hearing: from the service of a notice to the last day, whatever the agency does
/// meanwhile (处罚法 arts 44, 45, 64).
/// </summary>
/// <param name="Statement">Latest clock of the statement, running or ended; null before any notice was served.</param>
/// <param name="Hearing">Latest clock of the hearing request; null where none was offered.</param>
/// <param name="Today">Beijing day.</param>
internal sealed record PartyWindow(DeadlineInstance? Statement, DeadlineInstance? Hearing, DateOnly Today)
{
    public static async Task<PartyWindow> Of(CaseWork work) =>
        new(await work.Clocks.Latest(work.Case.Id, "statement", work.Stop), await work.Clocks.Latest(work.Case.Id, "hearing_request", work.Stop), work.Today);

    /// <summary>The window for whoever enters something. A letter may arrive after the last day, so it stays open for an officer.</summary>
    public static async Task<PartyWindow> ToEnter(CaseWork work) => (await Of(work)) with { OnPaper = work.Caller.EnterpriseId is null };

    private bool OnPaper { get; init; }

    /// <summary>The Beijing day on which the party handed in or posted what is entered now. Only an officer can name an earlier one.</summary>
    public Outcome<DateOnly> MadeOn(DateOnly? typed)
    {
        if (!OnPaper || typed is not { } day || day == Today)
            return Today;
        if (day > Today || day < Statement?.StartOn)
            return Refusal.OfField("made-on", "on", "提出日期应在告知书送达之日到今天之间，请核对。");
        return day;
    }

    /// <summary>Why a request for a hearing that was made on a Beijing day is too late; null when it is in time.</summary>
    public Refusal? AskedLate(DateOnly day) =>
        Ended(Hearing!, "申请听证", day) is { } late
            ? Refusal.OfField(late.Code, "on", $"{late.Message}期满前交邮的，请填写邮戳日期；逾期提出的意见可以登记为陈述申辩。")
            : null;

    /// <summary>Why a statement is not taken now; null when it is.</summary>
    public Refusal? ToState() => Statement is null ? NotServed("陈述申辩") : Over(Statement, "陈述申辩");

    /// <summary>Why a request for a hearing is not taken now; null when it is.</summary>
    public Refusal? ToAskHearing(Case file) =>
        Statement is null ? NotServed("申请听证")
        : Hearing is null || file.Notice is { ReceivedOn: not null, HearingOffered: false }
            ? Refusal.Of("no-hearing-right", "本案拟作的处罚未达到听证门槛，没有听证程序；可以提出陈述申辩（生态环境行政处罚办法第四十六条）。")
        : file.Defence?.HearingWaived == true ? Refusal.Of("hearing-waived", "已书面放弃听证，不能再申请。")
        : file.Defence?.HearingAskedAt is not null ? Refusal.Of("hearing-asked", "已经申请听证，请等待听证通知。")
        : Over(Hearing, "申请听证");

    /// <summary>Why a waiver is not taken now; null when it is. Only a notice that stands can be waived.</summary>
    public static Refusal? ToWaive(Case file) =>
        file.Notice?.ReceivedOn is null ? NotServed("放弃陈述申辩")
        : file.Defence?.Statement is not null && (!file.Notice.HearingOffered || file.Defence.HearingWaived) ? AlreadyStated
        : null;

    /// <summary>Who has stated his case has only the hearing left to waive.</summary>
    public static Refusal AlreadyStated => Refusal.Of("already-stated", "已提交陈述申辩，不能再登记放弃。");

    private static Refusal NotServed(string what) =>
        Refusal.Of("case-state", $"事先告知书尚未送达，不能{what}（生态环境行政处罚办法第四十四条）。请在告知书送达后办理。");

    private Refusal? Over(DeadlineInstance clock, string what) => OnPaper ? null : Ended(clock, what, Today);

    private static Refusal? Ended(DeadlineInstance clock, string what, DateOnly day) =>
        clock.DueOn is { } due && day > due ? Refusal.Of("window-closed", $"{what}的期限已于{BeijingTime.InChinese(due)}届满（{clock.RuleSource}）。") : null;
}
