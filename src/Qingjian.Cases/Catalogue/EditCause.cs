using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Catalogue;

/// <summary>The endpoints that a draft's form calls during editing. An unfinished cause is saved too; its faults only prevent it from being
/// submitted.</summary>
internal static class EditCause
{
    internal sealed record CheckRequest(CauseEntry Entry);

    internal sealed record Request(long Version, CauseEntry Entry) : IRequest;

    internal sealed record Saved(long Version, DateTimeOffset At);

    /// <summary>Checks the cause as typed, without saving anything.</summary>
    public static async Task<Outcome<CauseReading>> Check(string id, CheckRequest request, MattersDb db, CauseReader reader, CancellationToken ct)
    {
        if (await db.Set<CauseDraft>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } draft)
            return Refusal.NotFound;
        if (CauseFaults.CheckSize(request.Entry) is { } sizeRefusal)
            return sizeRefusal;
        return await reader.BuildReading(reader.Tidy(request.Entry with { Code = draft.Code }), draft, ct);
    }

    public static async Task<Outcome<Saved>> Save(
        [ById<MattersDb>(ChecksVersion = true)] CauseDraft draft,
        Request request,
        MattersDb db,
        CauseReader reader,
        IInstallationArea area,
        CancellationToken ct
    )
    {
        if (await area.CheckMayEditCauses(ct) is { } refusal)
            return refusal.WithStatus(StatusCodes.Status403Forbidden);
        if (draft.State != CauseDraftState.Drafting)
            return Refusal.Of("act-not-allowed", $"案由草案现在是“{draft.State.InChinese()}”，不能修改。请刷新页面。");
        if (draft.Version != request.Version)
            return Refusal.ChangedByOther;
        if (CauseFaults.CheckSize(request.Entry) is { } sizeRefusal)
            return sizeRefusal;
        var entry = reader.Tidy(request.Entry with { Code = draft.Code });
        if (CauseVersions.AreEqual(entry, draft.ReadEntry()))
            return new Saved(draft.Version, draft.SavedAt);
        (draft.Text, draft.Name, draft.SavedAt) = (CauseVersions.Write(entry), entry.Name[..Math.Min(entry.Name.Length, 60)], db.Now);
        draft.AddWriter(db.Caller);
        await db.Commit(new AuditRecord("cause-draft.save", "cause-draft", draft.Id, $"保存案由草案 {draft.Code}"), ct);
        return new Saved(draft.Version, draft.SavedAt);
    }
}
