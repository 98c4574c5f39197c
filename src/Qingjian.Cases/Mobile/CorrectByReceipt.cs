using Qingjian.Cases.Corrections;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.SpotPenalties;

namespace Qingjian.Cases.Mobile;

/// <summary>If the office and the phone recorded a service differently, the signed receipt can replace the registered service. This is an ordinary correction
/// of the case: its clocks are recalculated, and a second person approves.</summary>
internal sealed class CorrectByReceipt(MattersDb db)
{
    private const string PrevailingKey = "counts",
        Office = "office",
        Phone = "phone";

    public static IEnumerable<CorrectedPart> ListParts(PhoneService service) =>
        service.Differs
            ? [new(PrevailingKey, "两次登记不一致", "采信的送达记录", Office) { Choices = [new(Office, "已登记的送达"), new(Phone, "该手机回证")] }]
            : [];

    public async Task<Refusal?> Correct(CorrectionContext<PhoneService> correction)
    {
        var (entity, work) = (correction.Entity, correction.Work);
        var paper = await db.Set<Paper>().SingleAsync(each => each.Id == entity.PaperId, work.Cancellation);
        correction.NoteUnchanged("签过名的回证", "不改写");
        if (correction.Part(PrevailingKey, Office) == Office)
            return !entity.IsOfCase() && paper.Service?.ProofFileId == entity.ReceiptId ? FileReceipt.RegisterWithoutClocks(entity, paper, work.Today) : null;
        return await ReplaceService(correction, paper) ?? await work.RunAction<PhoneService, PreferReceipt, EmptyRequest>(entity, new(entity.Version));
    }

    private async Task<Refusal?> ReplaceService(CorrectionContext<PhoneService> correction, Paper paper)
    {
        var (entity, signed, ct) = (correction.Entity, correction.Entity.ToService(), correction.Work.Cancellation);
        if (!entity.IsOfCase())
            return FileReceipt.RegisterWithoutClocks(entity, paper, correction.Work.Today);
        var oldService = paper.Service!;
        paper.Service = oldService with { ProofFileId = entity.ReceiptId, ServedByNames = signed.ServedByNames };
        if (await db.Set<Case>().FindAsync([entity.OwnerId], ct) is not { } caseFile)
            return await correction.Get<CorrectCase>().Correct(EnterService(await db.Set<SpotPenalty>().SingleAsync(each => each.Id == entity.OwnerId, ct)));
        return caseFile.Closing?.Archived is not null
            ? Refusal.Of("case-archived", "案卷已经归档，不得修改（生态环境行政处罚办法第八十条）。请作出书面说明，交档案人员记入备考表。")
            : await correction.Get<CorrectCase>().Correct(EnterService(caseFile));

        CorrectionContext<T> EnterService<T>(T owner)
            where T : class, IStateful
        {
            var ownerCorrection = correction
                .IncludeEntity(owner)
                .AddHistory($"《{paper.Title}》的送达", FileReceipt.DescribeService(oldService), FileReceipt.DescribeService(signed));
            CorrectService.Enter(ownerCorrection, paper.Id, signed);
            return ownerCorrection;
        }
    }
}

/// <summary>The receipt has become the proof of the service.</summary>
internal sealed class PreferReceipt : EntityAction<PhoneService, EmptyRequest>
{
    public override Task<Refusal?> Execute(PhoneService entity, EmptyRequest request, UnitOfWork work)
    {
        (entity.Obstacle, entity.Differs) = (null, false);
        return Task.FromResult<Refusal?>(null);
    }
}
