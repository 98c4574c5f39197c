using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Cases.SpotPenalties;

namespace Qingjian.Cases.Mobile;

/// <summary>入卷: the service is registered by the action that the office uses, with the day on which the receipt was signed. Where the office has registered the
/// same service already, the receipt becomes its proof.</summary>
internal sealed class FileReceipt(MattersDb db, FileStore files) : EntityAction<PhoneService, EmptyRequest>
{
    public const string DiffersCode = "service-differs";

    public override async Task<Refusal?> Execute(PhoneService entity, EmptyRequest input, UnitOfWork work)
    {
        if (await db.Set<Paper>().FindAsync([entity.PaperId], work.Cancellation) is not { } paper)
            return Refusal.Of("no-paper", "您当前无权查看该文书，请交给承办人处理。");
        var signed = entity.ToService();
        (entity.Obstacle, entity.Differs) = (null, false);
        if (paper.CancelledReason is { } reason)
            return Refusal.Of("paper-cancelled", $"该文书已经作废（{reason}），但当事人已收到。请书面告知当事人，并送达新的文书。");
        // The receipt for an inspection notice is more detailed than the sentence in the inspection record, so it replaces that entry.
        if (paper is { Code: PaperCode.VisitNotice, Service.ProofFileId: null })
            return RegisterWithoutClocks(entity, paper, work.Today);
        if (paper.Service is { } registered)
            return (registered.ReceivedOn, registered.Method, UserInput.NameKey(registered.Receiver))
                != (signed.ReceivedOn, signed.Method, UserInput.NameKey(signed.Receiver))
                    ? Refusal.Of(
                        DiffersCode,
                        $"{registered.RecordedByName}已经登记为{DescribeService(registered)}，手机回证是{DescribeService(signed)}。期限目前按已登记的日期计算。"
                    )
                : registered.ProofFileId is null
                    ? await RunOnOwner<ProveService, ProveSpotService, ProveService.Request>(entity, paper, new(0, entity.ReceiptId), work)
                : await FileSheet(entity, $"《{paper.Title}》{paper.Number}在手机上签收的回证留卷，与已登记的送达一致", work);
        if (!entity.IsOfCase())
            return RegisterWithoutClocks(entity, paper, work.Today);
        var request = new ServePaper.Request(
            signed.Method,
            entity.Receiver,
            entity.Relation,
            entity.Place,
            entity.ReceivedOn,
            entity.Witness,
            entity.RefusalReason,
            entity.ReceiptId,
            0
        )
        {
            ServedBy = signed.ServedByNames,
        };
        return await (
            paper.IsNotice() ? RunOnOwner<ServeNotice, ServeSpotPaper, ServePaper.Request>(entity, paper, request, work)
            : paper.IsDecision() ? RunOnOwner<ServeDecision, ServeSpotChange, ServePaper.Request>(entity, paper, request, work)
            : RunOnOwner<ServePaper, ServeSpotPaper, ServePaper.Request>(entity, paper, request, work)
        );
    }

    /// <summary>Registers the service of a paper that belongs to no case.</summary>
    public static Refusal? RegisterWithoutClocks(PhoneService entity, Paper paper, DateOnly today)
    {
        if (entity.ReceivedOn < paper.PrintedOn || entity.ReceivedOn > today)
            return Refusal.Of("received-day", $"收到日期应在文书日期（{BeijingTime.InChinese(paper.PrintedOn)}）到今天之间，请更正。");
        paper.Service = entity.ToService();
        return null;
    }

    /// <summary>Adds the signed sheet to the case file, in addition to any existing proof of the service.</summary>
    public async Task<Refusal?> FileSheet(PhoneService entity, string line, UnitOfWork work) =>
        entity.IsOfCase() && await files.FindNamed([entity.ReceiptId], work.Cancellation) is [var sheet]
            ? await RunOnOwner<KeepReceipt, KeepSpotReceipt, KeepReceipt.ExtraReceipt>(entity, sheet, new(sheet, line), work)
            : null;

    public static string DescribeService(Service service) =>
        $"{BeijingTime.InChinese(service.ReceivedOn)}{ServiceProof.WordOf(service.Method)}（{service.Receiver}）";

    private async Task<Refusal?> RunOnOwner<TOnCase, TOnSpot, TRequest>(PhoneService entity, object part, TRequest request, UnitOfWork work)
        where TOnCase : EntityAction<Case, TRequest>
        where TOnSpot : EntityAction<SpotPenalty, TRequest> =>
        entity.FileType == "case"
            ? await work.RunAction<Case, TOnCase, TRequest>((await db.Set<Case>().FindAsync([entity.OwnerId], work.Cancellation))!, part, request)
            : await work.RunAction<SpotPenalty, TOnSpot, TRequest>(
                (await db.Set<SpotPenalty>().FindAsync([entity.OwnerId], work.Cancellation))!,
                part,
                request
            );
}
