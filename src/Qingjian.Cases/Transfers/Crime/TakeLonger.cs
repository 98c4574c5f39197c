using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>The steps of <c>crime_filing</c> in the table of deadlines.</summary>
internal enum LongerReview
{
    [Label("线索需要查证")]
    Verify = 1,

    [Label("重大疑难复杂，经公安机关负责人批准")]
    Major = 2,
}

/// <summary>Replaces the police's short deadline to decide with one of the longer ones (衔接办法 art 9).</summary>
internal sealed class TakeLonger(CaseServices services, FileStore files, Rulebook book) : ReplyAction<CrimeTransfer, TakeLonger.Request>(services, files)
{
    internal sealed record Request(
        long Version,
        [FormField("情形")] LongerReview Ground,
        [FormField("理由", MaxLength = 2000, Hint = "如案件重大、疑难、复杂，请填写批准人")] string Text,
        [FormField("文号", Optional = true, MaxLength = 60)] string? Number,
        [FormField("作出日期", Optional = true, Hint = ReplyHints.On)] DateOnly? On,
        [FormField("生态环境部门收到日期", Optional = true, Hint = ReplyHints.ToldOn)] DateOnly? ToldOn,
        [FormField("文书", Optional = true, Hint = ReplyHints.Files)] IReadOnlyList<string>? FileIds
    ) : IReplying;

    protected override Rule<ProcedureRequest<CrimeTransfer, Request>>[] ReplyRules =>
        [
            new(
                "longest-review",
                "尚未适用该期限或更长的期限",
                $"{TransferLaw.LinkageMeasures}第九条",
                async it => (await LoadClock(it.Procedure, it.Work)).Extensions.Any(earlier => earlier.Step >= (int)it.Request.Ground),
                "已经适用该期限或更长的期限，不能再延长。"
            )
            {
                Field = "ground",
            },
            new("review-over", "审查期限尚未届满", $"{TransferLaw.LinkageMeasures}第九条", async it =>
                await LoadClock(it.Procedure, it.Work) is var clock && GetReplyDay(it.Work, it.Request) > clock.DueOn
                    ? $"审查期限已于{clock.Shown}届满，不能再延长，请立即决定是否立案。"
                    : null
            ),
        ];

    protected override async Task<Refusal?> ApplyReply(CrimeTransfer procedure, Request request, TransferReply reply, CaseWork work)
    {
        var clock = await LoadClock(procedure, work);
        clock.Extensions = [new((int)request.Ground, procedure.Recipient, reply.Text, reply.On)];
        return Clocks.Recount(clock, book, work.Today, request.Ground.InChinese());
    }

    private static async Task<DeadlineInstance> LoadClock(CrimeTransfer procedure, CaseWork work) =>
        (await work.Clocks.FindRunning(procedure.Id, "crime_filing", work.Cancellation))!;
}
