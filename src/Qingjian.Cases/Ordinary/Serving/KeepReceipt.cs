namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>A receipt from a phone that does not become the proof of service is still stored in the file, and the history says why.</summary>
internal sealed class KeepReceipt(CaseServices services) : CaseAction<KeepReceipt.ExtraReceipt>(services)
{
    internal sealed record ExtraReceipt(StoredFile Sheet, string Line);

    protected override Task<Refusal?> Execute(CaseWork work, ExtraReceipt request)
    {
        work.Audit.AttachFile(request.Sheet.Id, request.Sheet.Sha256, request.Sheet.Size);
        work.AddHistory(request.Line);
        return Task.FromResult<Refusal?>(null);
    }
}
