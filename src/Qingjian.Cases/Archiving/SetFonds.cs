using Qingjian.Cases.Ordinary.ClosingStage;

namespace Qingjian.Cases.Archiving;

/// <summary>Reads and sets the fonds of the caller's bureau. Archive numbers that were already assigned do not change.</summary>
internal static class SetFonds
{
    internal sealed record Request(
        long Version,
        [FormField("全宗号", MaxLength = 10, Hint = "由综合档案馆给定，一般为4位，请向本单位档案员询问", Example = "例如：G258")] string Code,
        [FormField("接收单位", MaxLength = 100, Hint = "接收案卷的档案室或档案馆")] string Archive,
        [FormField("档案馆（室）代号", MaxLength = 10, Optional = true)] string? ArchiveCode = null,
        [FormField("已用到的案卷号", Max = 99999, Optional = true, Hint = "如此前已手工编号，系统从下一号起编")] int? UsedUpTo = null,
        [FormField("一般案卷的保管期限", Optional = true, Hint = "按本单位的档案保管期限表；归档时仍可逐卷选择")] ArchiveTerm? UsualTerm = null
    );

    /// <param name="Version">0 if the bureau has no fonds of its own.</param>
    /// <param name="Code">Empty if no fonds applies to the bureau.</param>
    internal sealed record View(long Version, string Code, string Archive, string ArchiveCode, int? UsedUpTo, ArchiveTerm? UsualTerm);

    public static async Task<Ok<View>> Read(MattersDb db, Volumes volumes, CancellationToken ct) =>
        TypedResults.Ok(
            await volumes.FindFonds(db.Caller.DivisionCode, ct) is { } fonds
                ? new View(
                    fonds.Id == db.Caller.DivisionCode ? fonds.Version : 0,
                    fonds.Code,
                    fonds.Archive,
                    fonds.ArchiveCode,
                    fonds.UsedUpTo,
                    fonds.UsualTerm
                )
                : new View(0, "", "", "", UsedUpTo: null, UsualTerm: null)
        );

    public static async Task<Refusal?> Handle([Validated] Request request, MattersDb db, CancellationToken ct)
    {
        var code = Volumes.NormaliseCode(request.Code).ToUpperInvariant();
        if (!code.All(char.IsAsciiLetterOrDigit))
            return Refusal.OfField("fonds-code", "code", "全宗号只能由字母和数字组成，例如 G258。");
        var fonds = await db.Set<ArchiveFonds>().FindAsync([db.Caller.DivisionCode], ct);
        if (request.Version != (fonds?.Version ?? 0))
            return Refusal.ChangedByOther;
        fonds ??= db.Add(new ArchiveFonds { Id = db.Caller.DivisionCode }).Entity;
        (fonds.Code, fonds.Archive, fonds.ArchiveCode) = (code, UserInput.Line(request.Archive), Volumes.NormaliseCode(request.ArchiveCode));
        (fonds.UsedUpTo, fonds.UsualTerm) = (request.UsedUpTo ?? 0, request.UsualTerm);
        db.RemoveRange(await db.Set<FondsCheck>().Where(check => check.Id == fonds.Id).ToListAsync(ct));
        await db.Commit(new AuditRecord("setting.fonds", "setting", fonds.Id, $"设置全宗号 {code}"), ct);
        return null;
    }
}
