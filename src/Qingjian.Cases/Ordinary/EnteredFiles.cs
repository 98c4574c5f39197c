namespace Qingjian.Cases.Ordinary;

/// <summary>The uploads that go with an action on a case.</summary>
internal static class EnteredFiles
{
    /// <summary>Enters the files of the field <c>fileIds</c> in the evidence log with the action, which puts them on the case file.</summary>
    public static async Task<Refusal?> EnterFiles(this CaseWork work, IReadOnlyList<string>? ids)
    {
        if (await work.Files.CheckFileIds(ids, work.Cancellation) is { } why)
            return why;
        foreach (var file in await work.Files.Find([.. ids ?? []], work.Cancellation))
            work.Audit.AttachFile(file.Id, file.Sha256, file.Size);
        return null;
    }

    /// <summary>Enters the voucher of a payment in the evidence log with the action.</summary>
    public static async Task<Refusal?> EnterVoucher(this FileStore files, string id, string field, AuditRecord audit, CancellationToken ct)
    {
        if (await files.Find([id], ct) is not [var voucher])
            return Refusal.OfField("no-file", field, "未找到上传的缴款凭证，请重新上传。");
        audit.AttachFile(voucher.Id, voucher.Sha256, voucher.Size);
        return null;
    }
}
