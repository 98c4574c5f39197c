using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Redress;

/// <summary>登记行政复议 (行政复议法 art 20).</summary>
internal sealed class BeginReview(CaseServices services, Debts debts, FileStore files) : BeginRemedy<BeginReview.Request>(services, debts, files)
{
    internal sealed record Request(
        long Version,
        [FormField<Remedy>("复议机关")] string Body,
        [FormField<Remedy>] string Number,
        [FormField<Remedy>("申请日期", Hint = "自该日起不计加处罚款")] DateOnly AppliedOn,
        [FormField<Remedy>("收到申请书副本的日期")] DateOnly CopyReceivedOn,
        [FormField<Remedy>("复议请求和理由")] string Claim,
        [FormField("适用简易程序", Optional = true)] bool Simplified = false,
        [FormField("答复通知书和申请书副本", Optional = true)] IReadOnlyList<string>? FileIds = null,
        [FormField("逾期受理的理由", Optional = true, Hint = "超过申请期限时填写")] string? LateReason = null
    ) : IRemedyNotice;

    protected override RemedyKind Kind => RemedyKind.Review;

    protected override bool IsSimplified(Request request) => request.Simplified;

    protected override (DateOnly? Day, string Article) LastDay(Case caseFile, IReadOnlyList<DeadlineInstance> clocks) =>
        (DueOf(caseFile, clocks, "review_apply"), "行政复议法第二十条");

    protected override Rule<CaseWork>[] Rules =>
        [
            .. base.Rules,
            new("remedy-twice", "本决定尚未经过复议、诉讼", "行政复议法第三十条", it =>
                it.Case.Execution?.Contests.FirstOrDefault(each => each.FinalOn is not null) is { } heard ? $"本决定已经过{heard.Word}，不能再申请复议。" : null
            ),
        ];
}
