using Qingjian.Cases.Measures;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers;

internal sealed record Completion(
    long Version,
    [FormField("补充情况", MaxLength = 2000, Hint = "如因客观条件无法补正，请填写原因")] string Text,
    [FormField("补充的材料", Optional = true)] IReadOnlyList<string>? FileIds,
    [FormField("送交公安机关的日期", Optional = true, NotFuture = true, Hint = EventDay.Hint)] DateOnly? On = null
) : IRequest;

/// <summary>补正 what the police asked for, or say in writing why it cannot be done (衔接办法 art 8, 拘留办法 art 13).</summary>
internal sealed class Supplement<T>(CaseServices services, FileStore files) : ByHandler<T, Completion>(services)
    where T : Transfer
{
    protected override Rule<ProcedureRequest<T, Completion>>[] RequestRules =>
        [
            new("event-day", "送交的日期不早于收到公安机关通知的日期", "", it =>
                EventDay.CheckNotBefore(it.Request.On ?? it.Today, it.Procedure.Replies is [.., var last] ? last.ToldOn : null, "收到公安机关通知的日期")
            ),
        ];

    protected override async Task<Refusal?> Execute(T procedure, Completion request, CaseWork work)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var uploads, out var why))
            return why;
        var on = request.On ?? work.Today;
        procedure.AddOutgoingReply(work, request.Text, uploads.Select(file => Enclosure.Of(TransferMaterial.Evidence, file)), on);
        await work.EndClock("crime_complete", "已补正", on);
        work.AddHistory(uploads.Count > 0 ? $"补正材料{uploads.Count}件" : "书面说明补正情况", request.Text);
        return null;
    }
}
