using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Redress;

/// <summary>登记行政诉讼, straight against the decision or after a review (行政诉讼法 arts 45, 46).</summary>
internal sealed class BeginSuit(CaseServices services, Debts debts, FileStore files) : BeginRemedy<BeginSuit.Request>(services, debts, files)
{
    internal sealed record Request(
        long Version,
        [FormField<Remedy>("受诉法院", Picker = Picker.Court)] string Body,
        [FormField<Remedy>] string Number,
        [FormField<Remedy>("起诉日期", Hint = "自该日起不计加处罚款")] DateOnly AppliedOn,
        [FormField<Remedy>("收到起诉状副本的日期")] DateOnly CopyReceivedOn,
        [FormField<Remedy>("诉讼请求和理由")] string Claim,
        [FormField("应诉通知书和起诉状副本", Optional = true)] IReadOnlyList<string>? FileIds = null,
        [FormField("逾期受理的理由", Optional = true, Hint = "超过起诉期限时填写")] string? LateReason = null
    ) : IRemedyNotice;

    protected override RemedyKind Kind => RemedyKind.Suit;

    protected override (DateOnly? Day, string Article) LastDay(Case caseFile, IReadOnlyList<DeadlineInstance> clocks) =>
        caseFile.Execution?.Contests.Max(each => each.FinalOn) is { } afterReview
            ? (clocks.LastOrDefault(clock => clock is { Key: Remedy.SuitAfterReview, DoneOn: null })?.DueOn ?? afterReview, "行政诉讼法第四十五条")
            : (DueOf(caseFile, clocks, "litigation"), "行政诉讼法第四十六条");
}
