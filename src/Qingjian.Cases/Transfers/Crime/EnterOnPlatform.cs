using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>录入衔接平台 (衔接办法 art 34): an officer says under which number he entered the agency's decision there.</summary>
internal sealed class EnterOnPlatform(CaseServices services) : ByHandler<CrimeTransfer, EnterOnPlatform.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("平台编号或通报方式", Hint = "如尚未建成平台，请填写通报的时间和方式")] string Entry,
        [FormField("录入或通报的日期", Optional = true, NotFuture = true, Hint = EventDay.Hint)] DateOnly? On = null
    ) : IRequest;

    protected override Rule<ProcedureWork<CrimeTransfer>>[] FurtherRules =>
        [new("nothing-to-enter", "有待录入的决定", "", it => !it.Procedure.ToEnter, "没有待录入的决定。") { Hides = true }];

    protected override async Task<Refusal?> Execute(CrimeTransfer procedure, Request request, CaseWork work)
    {
        if (await work.EndClockOn("crime_platform", "已录入", request.On ?? work.Today) is { } early)
            return early;
        procedure.ToEnter = false;
        work.AddHistory($"录入衔接平台：{request.Entry.Trim()}");
        return null;
    }
}
