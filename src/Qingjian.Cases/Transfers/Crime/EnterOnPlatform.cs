using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>录入衔接平台 (衔接办法 art 34): an officer says under which number he entered the agency's decision there.</summary>
internal sealed class EnterOnPlatform(CaseServices services) : SubProcedureAction<CrimeTransfer, EnterOnPlatform.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("平台编号或者通报方式", Hint = "尚未建成平台的，写明何时以何种方式通报")] string Entry,
        [FormField("录入或通报的日期", Optional = true, NotFuture = true, Hint = EventDay.Hint)] DateOnly? On = null
    ) : IRequest;

    protected override Task<bool> IsOffered(CrimeTransfer procedure, CaseWork work) => Task.FromResult(procedure.ToEnter);

    protected override Task<Refusal?> Guard(CrimeTransfer procedure, CaseWork work) =>
        Task.FromResult(work.CheckIsHandler() ?? (procedure.ToEnter ? null : Refusal.Of("nothing-to-enter", "没有待录入的决定。")));

    protected override async Task<Refusal?> Execute(CrimeTransfer procedure, Request request, CaseWork work)
    {
        if (await work.EndClockOn("crime_platform", "已录入", request.On ?? work.Today) is { } early)
            return early;
        procedure.ToEnter = false;
        work.AddHistory($"录入衔接平台：{request.Entry.Trim()}");
        return null;
    }
}
