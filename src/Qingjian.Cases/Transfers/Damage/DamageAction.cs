using Qingjian.Cases.Measures;
using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Damage;

/// <summary>What every entry of a claim says.</summary>
internal interface IDamageNote : IRequest
{
    /// <summary>Beijing day on which it happened.</summary>
    DateOnly On { get; }
    string Text { get; }
    IReadOnlyList<string>? FileIds { get; }
}

internal sealed record DamageNote(
    long Version,
    [FormField("日期")] DateOnly On,
    [FormField("情况", MaxLength = 4000)] string Text,
    [FormField("材料", Optional = true)] IReadOnlyList<string>? FileIds
) : IDamageNote;

/// <summary>An action that enters what happened, with its papers, into a claim.</summary>
internal abstract class DamageAction<TRequest>(CaseServices services, FileStore files, DamageStep step) : ByHandler<DamageClaim, TRequest>(services)
    where TRequest : IDamageNote
{
    /// <summary>The name of the document that must be uploaded with the entry; null if none is needed.</summary>
    protected virtual string? RequiredDocument(DamageClaim claim) => null;

    /// <summary>Applies the entry's effects to the claim.</summary>
    protected virtual Task<Refusal?> ApplyEntry(DamageClaim claim, TRequest request, CaseWork work) => TransferGuards.Done;

    protected sealed override async Task<Refusal?> Execute(DamageClaim procedure, TRequest request, CaseWork work)
    {
        if (request.On > work.Today || request.On < work.Case.FoundOn)
            return Refusal.OfField("damage-day", "on", "日期应在发现线索之后、今天之前。");
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var uploads, out var why))
            return why;
        if (uploads.Count == 0 && RequiredDocument(procedure) is { } proof)
            return Refusal.OfField("damage-proof", "fileIds", $"请上传{proof}（{DamageStateMachine.Rules}）。");
        work.AddHistory(work.Audit.Title, request.Text);
        if (await ApplyEntry(procedure, request, work) is { } refused)
            return refused;
        List<DamageFile> entryFiles = [.. uploads.Select(file => new DamageFile(file.Id, file.Name, file.Sha256))];
        procedure.Entries = [.. procedure.Entries, new(step, request.On, request.Text.Trim(), work.Caller.Name, entryFiles)];
        return null;
    }

    protected static Refusal? ValidateAmount(Money amount) =>
        amount.Yuan is < 0 or > 1_000_000_000_000m || !amount.IsWholeFen
            ? Refusal.OfField("damage-amount", "amount", "金额以元为单位，不能为负数或者超过一万亿，最多两位小数。")
            : null;
}
