using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.Mobile;

/// <summary>Accepts a receipt from a phone. A receipt that conflicts with the paper's current state waits for manual review. Sending it twice is
/// harmless.</summary>
internal sealed class ReceiveReceipt(MattersDb db, Workflow<PhoneService> workflow, PapersToServe papers, FileReceipt filing, FileStore files)
{
    /// <param name="Id">Stays the same on every retry.</param>
    internal sealed record Request(string Id, string PaperId, SignedReceipt Receipt);

    /// <param name="Obstacle">Why the receipt waits for review; null if it was filed.</param>
    internal sealed record Taken(string Id, string? Obstacle);

    /// <param name="officerId">The officer on whose phone the receipt was signed.</param>
    public async Task<Outcome<Taken>> Handle(Request request, string officerId, CancellationToken ct)
    {
        var (id, signed) = (SignedReceipt.RowId(officerId, request.Id), request.Receipt);
        if (await db.Set<PhoneService>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is { } existing)
            return new Taken(id, existing.Obstacle);
        if (await db.Set<Paper>().FindAsync([request.PaperId], ct) is not { } paper || await papers.FindOwner(paper, ct) is not { } owner)
            return Refusal.Of("paper-unknown", "您当前无权查看该文书。请打印回证，交给承办人登记。").WithStatus(StatusCodes.Status404NotFound);
        if (!(await signed.Store(files, paper.Number, paper.Division, ct)).Try(out var sheet, out var refusal))
            return refusal;

        var service = new PhoneService
        {
            Id = id,
            State = PhoneServiceState.Filed,
            Division = paper.Division,
            PaperId = paper.Id,
            Title = paper.Title,
            Number = paper.Number ?? paper.Title,
            PartyName = owner.Party,
            FileType = owner.Type,
            OwnerId = owner.Id,
            ReceivedOn = BeijingTime.DayOf(signed.At),
            Receiver = signed.Receiver,
            Relation = signed.Relation,
            Place = signed.Place,
            RefusalReason = signed.RefusalReason,
            Witness = signed.Witness,
            Officers = string.Join('、', signed.Officers),
            SentBy = db.Caller.PersonId,
            ReceiptId = sheet.Id,
            ArrivedAt = db.Now,
        };
        var line = $"手机传来《{paper.Title}》的送达回证，{BeijingTime.InChinese(service.ReceivedOn)}{ServiceProof.WordOf(service.ToService().Method)}";
        var work = workflow.BeginCreate(service, "receive", line, ct);
        if (await filing.Execute(service, new(0), work) is { } why)
        {
            await db.DiscardChanges();
            (service.State, service.Obstacle, service.Differs) = (PhoneServiceState.Waiting, why.Message, why.Code == FileReceipt.DiffersCode);
            work = workflow.BeginCreate(service, "receive", line, ct).WithReason(why.Message);
            // An archived case file accepts nothing more, so the receipt is then stored only here.
            _ = await filing.FileSheet(service, $"{line}，有待核对：{why.Message}", work);
        }
        work.Audit.AttachFile(sheet.Id, sheet.Sha256, sheet.Size);
        await workflow.Commit(service, work);
        return new Taken(id, service.Obstacle);
    }
}
