using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Collection;

/// <summary>催告后陈述申辩 (强制法 art 36): by the party in its own account, or entered by an officer who received it.</summary>
internal sealed class ObjectToDemand(CaseServices services, Debts debts, FileStore files) : CaseAction<ObjectToDemand.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("陈述申辩的事实和理由", MaxLength = 2000)] string Text,
        [FormField("书面意见和证据", Optional = true)] IReadOnlyList<string>? FileIds = null,
        [FormField("收到日期", Optional = true, Hint = "不填默认为今天")] DateOnly? On = null
    ) : IRequest;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules =>
        [
            new("demand-not-served", "催告书已经送达", "行政强制法第三十六条", it => it.Case.Execution?.DemandedOn is null, "催告书尚未送达，请先登记送达。"),
            new(
                "objection-open",
                "没有等待复核的陈述申辩",
                "",
                it => it.Case.Execution!.Objections is [.., { AnsweredOn: null }],
                "已经提出陈述申辩，请等待复核。"
            ),
            new("nothing-owed", "尚有款项未缴清", "", async it => (await debts.GetAmountOwed(it)).Yuan <= 0, "款项已经缴清，无须陈述申辩。"),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "objection-day",
                "收到日期在催告书送达之后，不晚于今天",
                "",
                it => GetReceivedDay(it.Work, it.Request) is var on && (on < it.Case.Execution!.DemandedOn || on > it.Today),
                "收到日期不得早于催告书送达之日，不得晚于今天。"
            )
            {
                Field = "on",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (execution, fileIds) = (work.Case.Execution!, request.FileIds ?? []);
        var on = GetReceivedDay(work, request);
        if (await files.CheckFileIds(fileIds, work.Cancellation) is { } why)
            return why;
        var debt = (await debts.LoadDebt(work.Case, work.Today, work.Cancellation))!;
        var objection = new Objection(on, request.Text.Trim(), fileIds) { Disputed = debt.Steady };
        work.Case.Execution = execution with { Objections = [.. execution.Objections, objection] };
        await work.Attach(files, fileIds);
        work.AddHistory("当事人收到催告书后陈述申辩", request.Text.Trim());
        return null;
    }

    private static DateOnly GetReceivedDay(CaseWork work, Request request) =>
        work.Caller.May(Permission.ExecuteDecisions) ? request.On ?? work.Today : work.Today;
}
