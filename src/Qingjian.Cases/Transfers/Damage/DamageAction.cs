using Qingjian.Cases.Measures;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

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
internal abstract class DamageAction<TRequest>(CaseServices services, FileStore files, DamageStep step) : SubProcedureAction<DamageClaim, TRequest>(services)
    where TRequest : IDamageNote
{
    /// <summary>The name of the document that must be uploaded with the entry; null if none is needed.</summary>
    protected virtual string? RequiredDocument(DamageClaim claim) => null;

    /// <summary>Applies the entry's effects to the claim.</summary>
    protected virtual Task<Refusal?> ApplyEntry(DamageClaim claim, TRequest request, CaseWork work) => TransferGuards.Done;

    /// <summary>Who may make the entry.</summary>
    protected virtual Rule<CaseWork> CallerRule => TransferGuards.Handler;

    /// <summary>The rules that follow the one about the caller.</summary>
    protected virtual Rule<ProcedureWork<DamageClaim>>[] FurtherRules => [];

    protected sealed override Rule<ProcedureWork<DamageClaim>>[] Rules => [.. OnCase(CallerRule), .. FurtherRules];

    protected override Rule<ProcedureRequest<DamageClaim, TRequest>>[] RequestRules =>
        [
            new(
                "damage-day",
                "日期在发现线索之后，不晚于今天",
                "",
                it => it.Request.On > it.Today || it.Request.On < it.Case.FoundOn,
                "日期不得早于发现线索之日，不得晚于今天。"
            )
            {
                Field = "on",
            },
            new("damage-proof", "须有文书或报告的，已经上传", DamageStateMachine.Rules, it =>
                it.Request.FileIds is null or [] && RequiredDocument(it.Procedure) is { } proof ? $"请上传{proof}（{DamageStateMachine.Rules}）。" : null
            )
            {
                Field = "fileIds",
            },
        ];

    protected sealed override async Task<Refusal?> Execute(DamageClaim procedure, TRequest request, CaseWork work)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var uploads, out var why))
            return why;
        work.AddHistory(work.Audit.Title, request.Text);
        if (await ApplyEntry(procedure, request, work) is { } refused)
            return refused;
        List<DamageFile> entryFiles = [.. uploads.Select(file => new DamageFile(file.Id, file.Name, file.Sha256))];
        procedure.Entries = [.. procedure.Entries, new(step, request.On, request.Text.Trim(), work.Caller.Name, entryFiles)];
        return null;
    }

    /// <summary>The rule that an amount is a sum of yuan that can be owed.</summary>
    protected static Rule<ProcedureRequest<DamageClaim, TRequest>> RequireAmount(Func<TRequest, Money> getAmount) =>
        new(
            "damage-amount",
            "金额不是负数，精确到分",
            "",
            it => getAmount(it.Request) is var amount && (amount.Yuan is < 0 or > 1_000_000_000_000m || !amount.IsWholeFen),
            "金额以元为单位，不能为负数或超过一万亿，最多两位小数。"
        )
        {
            Field = "amount",
        };
}
