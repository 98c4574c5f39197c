namespace Qingjian.Cases.PaperChecks;

/// <summary>Deletes a check with its text, or all checks of a batch. The audit log records who did so.</summary>
internal static class RemovePaperCheck
{
    internal sealed record BatchRequest([FormField("批次", MaxLength = 80)] string Batch);

    [Signals("paper-checks")]
    public static async Task<Refusal?> RemoveOne(string id, MattersDb db, CancellationToken ct) =>
        await Remove(await PaperCheck.VisibleToCaller(db).Where(each => each.Id == id).ToListAsync(ct), db, ct);

    [Signals("paper-checks")]
    public static async Task<Refusal?> RemoveBatch([Validated] BatchRequest request, MattersDb db, CancellationToken ct) =>
        await Remove(await PaperCheck.VisibleToCaller(db).Where(each => each.Batch == request.Batch).ToListAsync(ct), db, ct);

    private static async Task<Refusal?> Remove(List<PaperCheck> checks, MattersDb db, CancellationToken ct)
    {
        if (checks is not [var first, ..])
            return Refusal.NotFound;
        if (checks.Find(check => !db.Caller.Is(check.UploaderId)) is { } foreign && !db.Caller.May(Permission.ScoreFiles))
            return Refusal.OfCaller("paper-check-foreign", $"这是{foreign.UploaderName}上传的文书，请由本人或负责案卷评查的人员删除。");
        db.RemoveRange(checks);
        var title = checks.Count == 1 ? $"删除文书核查 {first.Number}".TrimEnd() : $"删除一批文书核查，共{checks.Count}份";
        await db.Commit(new AuditRecord("paper-check.remove", PaperCheck.Type, first.Id, title), ct);
        return null;
    }
}
