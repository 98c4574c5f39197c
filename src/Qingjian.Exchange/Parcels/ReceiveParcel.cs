using Qingjian.Exchange.Batches;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Exchange.Parcels;

/// <summary>接收交换包: checks who sent the parcel, that it is unchanged, and that it is the sender's next. A parcel that fails leaves an entry in the audit
/// log.</summary>
internal static class ReceiveParcel
{
    internal sealed record Request(
        [FormField("交换包", Hint = "对方系统制成的压缩文件，请勿解压", MaxBytes = ParcelZip.MaxBytes)] IReadOnlyList<string> FileIds
    );

    internal sealed record Received(string Id);

    private sealed record VerifiedParcel(Parcel Parcel, ParcelZip Zip, Manifest Manifest);

    public static async Task<Outcome<Received>> Handle(
        Request request,
        ExchangeDb db,
        FileStore files,
        Workflow<Parcel> workflow,
        AuditTrail auditTrail,
        CancellationToken ct
    )
    {
        if (await files.Find(request.FileIds, ct) is not [{ Size: <= ParcelZip.MaxBytes } file])
            return Refusal.OfField("no-file", "fileIds", "请上传一个交换包；如有多个，请按序号逐个接收。");
        if (!(await VerifyParcel(file, files, db, ct)).Try(out var verified, out var why) || !(await Unpack(verified, files, ct)).Try(out var rows, out why))
        {
            await auditTrail.RecordRefusal(new AuditRecord("parcel.receive", "file", file.Id, $"接收交换包 {file.Name}"), why.Message, ct);
            return why;
        }
        var (parcel, work) = (
            verified.Parcel,
            workflow.BeginCreate(verified.Parcel, "receive", $"核验通过，收到{verified.Parcel.Count}条", ct).AttachDigest(file.Sha256)
        );
        rows.ForEach(row => work.Publish(row));
        await workflow.Commit(parcel, work);
        return new Received(parcel.Id);
    }

    // A partner's rows are entered in the register automatically, with their attachments.
    private static async Task<Outcome<List<PartnerRow>>> Unpack(VerifiedParcel verified, FileStore files, CancellationToken ct)
    {
        if (verified.Manifest.To is null)
            return new List<PartnerRow>();
        if (!verified.Zip.Table().Try(out var table, out var why))
            return why;
        var stored = new List<(int? Row, string Id)>();
        foreach (var (manifestFile, bytes) in verified.Manifest.Files.Skip(1).Zip(verified.Zip.Attached))
        {
            using var content = new MemoryStream(bytes);
            if (
                !(await files.SaveEvidence(content, manifestFile.Title ?? manifestFile.Name, verified.Parcel.Division, manifestFile.Sha256, ct)).Try(
                    out var file,
                    out why
                )
            )
                return why;
            stored.Add((manifestFile.Row, file.Id));
        }
        return table
            .Skip(1)
            .Select(
                (row, at) => verified.Parcel.ToPartnerRow(table[0], row) with { FileIds = [.. stored.Where(file => file.Row == at).Select(file => file.Id)] }
            )
            .ToList();
    }

    private static async Task<Outcome<VerifiedParcel>> VerifyParcel(StoredFile file, FileStore files, ExchangeDb db, CancellationToken ct)
    {
        await using var content = files.Open(file);
        if (!ParcelZip.Open(content).Try(out var opened, out var why))
            return why;
        var ((zip, manifest), division) = (opened, db.Caller.DivisionCode);
        var senders = await db.Senders.AsNoTracking().Where(one => one.Division == division).ToListAsync(ct);
        if (senders.Find(one => one.SenderDivision == manifest.Sender) is not { } sender)
            return Refusal.Of("parcel-sender", "该交换包的发送方未登记。请先通过其他途径取得对方的公钥，登记发送方或协作单位。");
        var attested = Attestations.Check(zip.Attestation, sender.PublicKeys, UpwardBatchStateMachine.Type, zip.ManifestBytes);
        if (attested == Attested.ByOtherKey)
            return Refusal.Of("parcel-key", $"该交换包不是用{sender.Name}登记的密钥签名的。请向对方核实；如对方已更换密钥，请重新登记公钥。");
        if (attested != Attested.Proved || !manifest.Files.Zip(zip.Attached.Prepend(zip.Rows)).All(file => file.First.Matches(file.Second)))
            return Refusal.Of("parcel-altered", $"该交换包在制成以后被改动过，不能接收。请{sender.Name}重新下载。");
        if (manifest.To != (sender.AsPartner() is null ? null : division))
            return Refusal.Of("parcel-for-other", $"该交换包不是发给本局的。请{sender.Name}核对其登记的本局区划代码，应当是{division}。");
        var parcel = new Parcel
        {
            Id = NewId.Make(),
            Division = division,
            SenderDivision = manifest.Sender,
            Sender = sender.Name,
            FormName = manifest.Form,
            Subject = manifest.Subject,
            Number = manifest.Number,
            Batch = manifest.Batch,
            Count = manifest.Files[0].Rows,
            Sha256 = Convert.ToHexStringLower(SHA256.HashData(zip.ManifestBytes)),
            FileId = file.Id,
            PackedAt = manifest.PackedAt,
            ReceiverId = db.Caller.PersonId,
            ReceivedAt = db.Now,
            // A partner's rows are entered automatically, so its parcel needs no further action.
            State = manifest.To is null ? ParcelState.Arrived : ParcelState.Finished,
        };
        return await CheckSequence(parcel, manifest.Previous, db, ct) is { } gap ? gap : new VerifiedParcel(parcel, zip, manifest);
    }

    private static async Task<Refusal?> CheckSequence(Parcel parcel, string? previous, ExchangeDb db, CancellationToken ct)
    {
        var receivedDigests = await db
            .Parcels.Where(one => one.Division == parcel.Division && one.SenderDivision == parcel.SenderDivision && one.FormName == parcel.FormName)
            .OrderBy(one => one.Number)
            .Select(one => one.Sha256)
            .ToListAsync(ct);
        if (receivedDigests.Contains(parcel.Sha256))
            return Refusal.Of("parcel-twice", $"第{parcel.Number}号交换包已经接收，无需再接收。");
        if (parcel.Number > receivedDigests.Count + 1)
            return Refusal.Of(
                "parcel-gap",
                $"这是第{parcel.Number}号交换包，第{receivedDigests.Count + 1}号尚未收到。请先接收在先的；如丢失，请对方重新下载。"
            );
        return parcel.Number == receivedDigests.Count + 1 && previous == receivedDigests.LastOrDefault()
            ? null
            : Refusal.Of("parcel-fork", $"第{parcel.Number}号交换包与已接收的交换包不连续，对方可能恢复过备份。请对方以新的名称添加报表，从第1号重新发送。");
    }
}
