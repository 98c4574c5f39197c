using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>撤回听证申请: by the party in its own account, or on paper that an officer enters. It keeps its right to make a statement.</summary>
internal sealed class WithdrawHearing(CaseServices services) : CaseAction<WithdrawHearing.Request>(services)
{
    /// <param name="Confirmed">The party knows that it cannot ask again.</param>
    /// <param name="FileIds">The signed withdrawal; required when an officer enters it.</param>
    /// <param name="On">Beijing day on which the paper was handed in or posted; null for today.</param>
    internal sealed record Request(
        long Version,
        [FormField("撤回申请由当事人本人或受委托人签名"), SignerLabel("已知悉撤回后不能再申请听证")] bool Confirmed,
        [FormField("当事人签名的撤回申请", Optional = true)] IReadOnlyList<string>? FileIds = null,
        [FormField("撤回日期", Optional = true, NotFuture = true, From = ClockFact.Today)] DateOnly? On = null
    ) : IRequest;

    protected override Rule<CaseWork>[] Rules =>
        [new("hearing-not-asked", "当事人申请了听证，听证尚未举行", "", it => !IsPending(it.Case), "本案没有尚未举行的听证，无需撤回申请。") { Hides = true }];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("not-confirmed", "当事人确认撤回", "", it => !it.Request.Confirmed, "请确认已知悉撤回后不能再申请听证。") { Field = "confirmed" },
            new(
                "no-waiver-paper",
                "代为登记的，有当事人签名的书面申请",
                "行政处罚法第六十三条",
                it => it.Caller.EnterpriseId is null && it.Request.FileIds is not [_, ..],
                "代为登记撤回听证申请的，须上传当事人签名的书面申请。"
            )
            {
                Field = "fileIds",
            },
            new(
                "made-on",
                "撤回日期不早于申请听证之日",
                "",
                it => ResolveDay(it.Work, it.Request) < BeijingTime.DayOf(it.Case.Defence!.HearingAskedAt!.Value),
                "撤回日期不得早于申请听证的日期，请核对。"
            )
            {
                Field = "on",
            },
        ];

    /// <summary>Whether the party has asked for a hearing that is not recorded yet.</summary>
    public static bool IsPending(Case caseFile) => caseFile is { Defence.HearingAskedAt: not null, Hearing: not { RecordedAt: not null } };

    /// <summary>Drops the request and the hearing that was announced. The time to decide runs on from the given Beijing day.</summary>
    public static async Task<Refusal?> CallOff(CaseWork work, DateOnly on)
    {
        var caseFile = work.Case;
        var resumeOn = caseFile.Hearing?.DayAfter() is { } after && after < work.Today ? after : work.Today;
        caseFile.Defence = caseFile.Defence! with { HearingAskedAt = null, HearingWaived = true, HearingWithdrawnOn = on, HearingGranted = false };
        caseFile.Hearing = null;
        if (caseFile.State == CaseState.Hearing)
            caseFile.State = CaseState.Notified;
        return await work.VoidUnserved("当事人撤回听证申请", PaperCode.HearingNotice)
            ?? await work.Clocks.Resume(caseFile.Id, "decision", resumeOn, "hearing", work.Cancellation);
    }

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var on = ResolveDay(work, request);
        work.AddHistory($"当事人于{BeijingTime.InChinese(on)}撤回听证申请");
        return await work.EnterFiles(request.FileIds) ?? await CallOff(work, on);
    }

    private static DateOnly ResolveDay(CaseWork work, Request request) => work.Caller.EnterpriseId is null ? request.On ?? work.Today : work.Today;
}
