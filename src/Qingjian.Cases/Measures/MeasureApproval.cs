using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures;

/// <summary>The head's approval of a seizure or a preservation. An urgent measure is approved within its hours, or it is lifted (强制法 art 19, 办法30 art
/// 32).</summary>
/// <param name="SignedAt">When the head signed on paper, if that was in time and the approval is entered too late.</param>
internal sealed record MeasureApproval(
    long Version,
    [FormField("意见和理由", MaxLength = 2000)] string Reason,
    [FormField(IHasApprovalItems.Label, Optional = true)] IReadOnlyList<ReviewItem>? Items = null,
    [FormField("纸质审批表的批准时间", Optional = true, Hint = "仅在补办期限内已经书面批准、事后录入时填写")] DateTimeOffset? SignedAt = null,
    [FormField("已签批的纸质审批表", Optional = true)] IReadOnlyList<string>? FileIds = null
) : IHasApprovalItems, IHasReason
{
    /// <summary>Builds the rules for the approval of a measure whose time to be approved is the clock of the given key.</summary>
    public static Rule<ProcedureRequest<T, MeasureApproval>>[] BuildRules<T>(string key, string article)
        where T : Measure =>
        [
            new("approval-late", "紧急情况下当场实施的，在二十四小时内补办批准手续", article, async it =>
                await FindDueTime(it.Procedure, it.Work, key) is { } due && (it.Request.SignedAt ?? it.Work.Now) > due
                    ? $"补办批准手续的期限已于{PaperWords.Of(due)}届满，不能再批准。如期限内已经书面批准，请填写批准时间并上传审批表；否则请不予批准并解除，仍有必要的另行提请。"
                    : null
            )
            {
                Field = "signedAt",
            },
            new(
                "measure-time",
                "书面批准的时间在当场实施之后，不晚于当前时间",
                "",
                it => it.Request.SignedAt is { } at && !(at >= it.Procedure.InEffectAt && at <= it.Work.Now),
                "纸质审批表的批准时间只用于补办审批，不得早于实施时间，不得晚于当前时间。请核对。"
            )
            {
                Field = "signedAt",
            },
            new(
                "approval-unproven",
                "事后录入的书面批准有已签批的审批表",
                article,
                it => it.Request is { SignedAt: not null, FileIds: null or [] },
                "事后录入的书面批准须有凭据。请上传已签批的审批表。"
            )
            {
                Field = "fileIds",
            },
        ];

    /// <summary>Whether the time to approve an urgent measure is over.</summary>
    public static async Task<bool> IsTooLate(Measure measure, CaseWork work, string key) => await FindDueTime(measure, work, key) < work.Now;

    /// <summary>The opinion as the approval form prints it.</summary>
    public string DescribeOpinion() => $"批准。{(SignedAt is { } at ? $"已于{PaperWords.Of(at)}在纸质审批表上签批，本表为事后录入。" : "")}{Reason.Trim()}";

    /// <summary>Ends the clock of an urgent measure at the time of the approval, and returns that time.</summary>
    public async Task<DateTimeOffset> EndClock(Measure measure, CaseWork work, string key)
    {
        var at = SignedAt?.ToUniversalTime() ?? work.Now;
        (await work.Clocks.FindRunning(measure.Id, key, work.Cancellation))?.End(BeijingTime.DayOf(at), "已批准", at);
        return at;
    }

    private static async Task<DateTimeOffset?> FindDueTime(Measure measure, CaseWork work, string key) =>
        (await work.Clocks.FindRunning(measure.Id, key, work.Cancellation))?.DueAt;
}
