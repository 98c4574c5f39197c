using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Redress;

/// <summary>Ends the bureau's handling of a review application, and stops its clocks.</summary>
internal abstract class EndReviewApplication<TRequest>(CaseServices services) : SubProcedureAction<ReviewApplication, TRequest>(services)
{
    protected static async Task<Refusal?> EndApplication(ReviewApplication procedure, CaseWork work, string result, DateOnly on)
    {
        procedure.EndedOn = on;
        foreach (var key in ReviewApplication.DeadlineKeys)
            await work.EndClock(key, result, on);
        return null;
    }
}

/// <summary>转送复议机关 (行政复议法 art 32): forwards the application to the review body, because the bureau maintains its decision.</summary>
[Issues("REVIEW-FORWARD")]
internal sealed class PassReviewOn(CaseServices services) : EndReviewApplication<PassReviewOn.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("复议机关", Picker = Picker.Unit, Optional = true, MaxLength = 100, Hint = "不填时，用本机关登记的复议机关")] string? Body,
        [FormField("维持决定的理由", MaxLength = 2000)] string Reason
    ) : IRequest, IHasReason;

    protected override async Task<Refusal?> Execute(ReviewApplication procedure, Request request, CaseWork work)
    {
        if ((string.IsNullOrWhiteSpace(request.Body) ? work.Case.Agency.ReviewBody : request.Body.Trim()) is not { } body)
            return Refusal.OfField("required", "body", "本机关未登记复议机关，请填写。");
        var paper = await work.Issue("REVIEW-FORWARD", head => RemedyPapers.ForwardingBlocks(work.Case, procedure, body, request.Reason, head));
        work.AddHistory($"复议申请转送{body}（{paper.Number}）");
        return await EndApplication(procedure, work, "已转送", work.Today);
    }
}

/// <summary>登记自行纠正 (实施条例 art 38): the decision was revoked or changed, and applicant and review body were told.</summary>
internal sealed class RecordOwnCorrection(CaseServices services) : EndReviewApplication<RecordOwnCorrection.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("告知申请人和复议机关的日期", NotFuture = true, Code = "remedy-day")] DateOnly On,
        [FormField("纠正和告知的情况", MaxLength = 1000, Hint = "如申请人仍坚持申请，应当告知其向复议机关申请")] string Reason
    ) : IRequest, IHasReason;

    protected override Task<Refusal?> Guard(ReviewApplication procedure, CaseWork work) =>
        Task.FromResult(
            work.Case.Decision?.PaperId == procedure.DecisionPaperId
                ? Refusal.Of("not-corrected", "决定尚未撤销或变更。如需自行纠正，请负责人先办理“撤销决定”或“变更决定”（行政复议法实施条例第三十八条）。")
                : null
        );

    protected override async Task<Refusal?> Execute(ReviewApplication procedure, Request request, CaseWork work)
    {
        var corrected = work.Case.Undone.FindLast(each => each.Decision.PaperId == procedure.DecisionPaperId)?.On;
        return request.On < procedure.ReceivedOn || request.On < corrected
            ? Refusal.OfField("remedy-day", "on", "告知的日期不能早于收到申请和纠正决定的日期。")
            : await EndApplication(procedure, work, "已自行纠正", request.On);
    }
}

/// <summary>登记撤回: the party took it back, or it was entered by mistake.</summary>
internal sealed class WithdrawReviewApplication(CaseServices services) : EndReviewApplication<ReasonRequest>(services)
{
    protected override Task<Refusal?> Execute(ReviewApplication procedure, ReasonRequest request, CaseWork work) =>
        EndApplication(procedure, work, "申请已撤回", work.Today);
}
