using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>How the criminal case ended. Without a criminal penalty the agency decides on its own (衔接办法 arts 16, 18).</summary>
internal sealed class TellCriminalResult(CaseServices services, FileStore files) : ReplyAction<CrimeTransfer, TellCriminalResult.Request>(services, files)
{
    internal sealed record Request(
        long Version,
        [FormField("结果")] CriminalResult Result,
        [FormField("内容", MaxLength = 2000, Hint = "作出机关、刑罚和罚金，或予以行政处罚的检察意见")] string Text,
        [FormField("文号", Optional = true, MaxLength = 60)] string? Number,
        [FormField("作出日期", Optional = true, Hint = ReplyHints.On)] DateOnly? On,
        [FormField("生态环境部门收到日期", Optional = true, Hint = ReplyHints.ToldOn)] DateOnly? ToldOn,
        [FormField("文书", Optional = true, Hint = ReplyHints.Files)] IReadOnlyList<string>? FileIds
    ) : IReplying;

    public override Refusal? StateRefusal(CrimeTransfer entity) =>
        entity.State == CrimeState.Filed ? Refusal.Of("goods-first", $"涉案物品和材料尚未移交公安机关（{TransferLaw.LinkageMeasures}第十条）。") : null;

    protected override Task<Refusal?> ApplyReply(CrimeTransfer procedure, Request request, TransferReply reply, CaseWork work)
    {
        procedure.Result = request.Result;
        if (request.Result is not (CriminalResult.Fined or CriminalResult.Guilty))
            procedure.State = CrimeState.Returned;
        work.Case.FinedByCourt |= request.Result == CriminalResult.Fined;
        // From now on the case waits for the heads, and the officers are no longer asked for further investigation.
        if (work.Case.EndsByTransfer())
            (work.Case.ActedAt, work.Case.SentBack) = (work.Now, false);
        work.AddHistory($"{work.Audit.Title}：{request.Result.InChinese()}");
        // A case that was ended for the transfer has nothing left to decide after a conviction.
        return procedure.State != CrimeState.Returned && work.Case.State == CaseState.Transferred
            ? TransferGuards.Done
            : work.ResumeDecisionClock(reply.ToldOn);
    }
}
