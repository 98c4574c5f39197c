using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Collection;

/// <summary>催告后陈述申辩 (强制法 art 36): by the party in its own account, or entered by an officer who received it.</summary>
internal sealed class ObjectToDemand(CaseOffice office, Debts debts, FileStore files) : ActOnCase<ObjectToDemand.Request>(office)
{
    internal sealed record Request(
        long Version,
        [Asks("陈述申辩的事实和理由", Most = 2000)] string Text,
        [Asks("书面意见和证据", Optional = true)] IReadOnlyList<string>? FileIds = null,
        [Asks("收到日期", Optional = true, Hint = "不填为今天")] DateOnly? On = null
    ) : IAsk;

    protected override async Task<bool> Useful(CaseWork work) => await Not(work) is null;

    protected override async Task<Refusal?> Not(CaseWork work) =>
        work.Case.Execution is not { DemandedOn: not null } execution
            ? Refusal.Of("demand-not-served", "催告书尚未送达（行政强制法第三十六条），请先登记送达。")
        : execution.Objections is [.., { AnsweredOn: null }] ? Refusal.Of("objection-open", "已经提出陈述申辩，请等待复核。")
        : (await debts.Owed(work)).Yuan <= 0 ? Refusal.Of("nothing-owed", "款项已经缴清，无须陈述申辩。")
        : null;

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var (execution, fileIds) = (work.Case.Execution!, request.FileIds ?? []);
        var on = work.Caller.May(Duty.ExecuteDecisions) ? request.On ?? work.Today : work.Today;
        if (on < execution.DemandedOn || on > work.Today)
            return Refusal.OfField("objection-day", "on", "收到日期应在催告书送达之后、今天之前。");
        if (await files.Lacking(fileIds, work.Stop) is { } why)
            return why;
        work.Case.Execution = execution with { Objections = [.. execution.Objections, new(on, request.Text.Trim(), fileIds)] };
        await work.Attach(files, fileIds);
        work.Say("当事人收到催告书后陈述申辩", request.Text.Trim());
        return null;
    }
}
