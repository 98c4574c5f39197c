using Qingjian.Cases.Collection;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Redress;

/// <summary>收到复议申请 (行政复议法 art 32). Whether it came in time and may be handed in here is for the review body to say.</summary>
internal sealed class ReceiveReview(CaseServices services) : CaseAction<ReceiveReview.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField(
            "收到申请的日期",
            NotFuture = true,
            Code = "remedy-day",
            Hint = "当事人向本机关提交申请时在此登记；如复议机关已经受理，请使用“登记行政复议”"
        )]
            DateOnly On,
        [FormField<ReviewApplication>] string Claim,
        [FormField("复议申请书", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    protected override bool AfterArchive => true;

    protected override Rule<CaseWork>[] Rules =>
        [
            new("not-served", "决定已经送达", "", it => it.Case.Decision?.ReceivedOn is null, "本案没有已经送达的决定，不能登记复议申请。") { Hides = true },
            new(
                "remedy-open",
                "前一份复议申请已经处理",
                "",
                async it => (await it.SubProcedures()).Any(procedure => procedure is ReviewApplication { State: ReviewApplicationState.Received }),
                "已有一份复议申请未处理，请先处理。"
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("remedy-day", "收到申请的日期不早于作出决定", "", it =>
                it.Case.Decision is { } decision && it.Request.On < decision.On
                    ? $"收到申请的日期不能早于作出决定的{BeijingTime.InChinese(decision.On)}。"
                    : null
            )
            {
                Field = "on",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var decision = work.Case.Decision!;
        if (await work.Files.CheckFileIds(request.FileIds ?? [], work.Cancellation) is { } why)
            return why;
        var application = new ReviewApplication
        {
            OnTheSpot = work.Case.OnTheSpot,
            DecisionPaperId = decision.PaperId,
            DecisionNumber = decision.Number,
            ReceivedOn = request.On,
            Claim = request.Claim.Trim(),
            FileIds = [.. request.FileIds ?? []],
        };
        const string line = "当事人通过本机关提交行政复议申请";
        work.Create(application, "receive", line);
        await work.Attach(work.Files, application.FileIds);
        work.AddHistory(line);
        return await work.RunAction<ReviewApplication, AwaitPassingOn, EmptyRequest>(application, new(application.Version));
    }
}

/// <summary>Starts the bureau's deadlines to forward the application and to correct its decision (行政复议法 art 32, its 实施条例 art 38).</summary>
internal sealed class AwaitPassingOn(CaseServices services) : SubProcedureAction<ReviewApplication, EmptyRequest>(services)
{
    protected override async Task<Refusal?> Execute(ReviewApplication procedure, EmptyRequest request, CaseWork work)
    {
        foreach (var key in ReviewApplication.DeadlineKeys)
        {
            if (work.Clocks.Limits(procedure.ReceivedOn).Find(key) is null)
                return Refusal.OfField("remedy-day", "on", "期限表中没有该日适用的转送期限，请核对日期。");
            await work.StartClock(key, procedure.ReceivedOn);
        }
        return null;
    }
}
