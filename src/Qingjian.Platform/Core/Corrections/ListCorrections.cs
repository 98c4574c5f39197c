using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Corrections;

/// <summary>更正和撤回记录: the list, which also leads to withdrawn entities, and the page of one correction.</summary>
internal static class ListCorrections
{
    private const string SealedText = "（有权查看举报人的人员可见）";

    internal sealed record Row(
        string Id,
        string Division,
        string Summary,
        string Kind,
        string Title,
        CorrectionCause Cause,
        string Reason,
        CorrectionState State,
        string AskedBy,
        DateTimeOffset AskedAt,
        string? DecidedBy
    );

    internal sealed record View(
        Row Row,
        CorrectionPurpose Purpose,
        string Path,
        IReadOnlyList<CorrectedValue> Changes,
        IReadOnlyList<CorrectionConsequence> Consequences,
        IReadOnlyList<string> FileIds,
        string? ApprovalWhy
    );

    public static readonly ListDefinition<Correction, Row> Definition = new("更正和撤回记录", Permission.ReadCases, each => each.AskedAt)
    {
        Source = QueryVisible,
        ["summary"] = new("事项", 24),
        ["kind"] = new("类别", 12),
        ["title"] = new("编号和对象", 40),
        ["cause"] = new("原因", 12),
        ["state"] = new("状态"),
        ["askedBy"] = new("申请人", 12),
        ["askedAt"] = new("申请时间"),
        ["decidedBy"] = new("批准人", 12) { EmptyText = "无" },
        ["reason"] = new("说明", 40) { Hidden = true },
    };

    /// <summary>Heads see all corrections of their area; others see those that they requested, have to approve, or could have requested.</summary>
    public static IQueryable<Correction> QueryVisible(PlatformDb db, CorrectionKinds kinds)
    {
        var (rows, caller) = (db.Set<Correction>().AsNoTracking(), db.Caller);
        if (caller.SeesPlannedVisits)
            return rows;
        var (person, readsCases) = (caller.PersonId, caller.May(Permission.ReadCases));
        var types = readsCases ? kinds.ListAllowedTypes() : [];
        var approvesAsColleague = readsCases && caller.May(CorrectionSettings.Colleague);
        return rows.Where(each =>
            each.AskedById == person || types.Contains(each.ObjectType) || (approvesAsColleague && each.Approver == CorrectionSettings.Colleague)
        );
    }

    public static async Task<Outcome<EntityDetails<View>>> ReadDetails(
        string id,
        PlatformDb db,
        CorrectionKinds kinds,
        Workflow<Correction> workflow,
        CancellationToken ct
    )
    {
        if (await QueryVisible(db, kinds).FirstOrDefaultAsync(each => each.Id == id, ct) is not { } correction)
            return Refusal.NotFound;
        var row = Definition.ApplyView(correction);
        // A correction may have removed a name that the mask had missed. While the correction waits, the old text is still on the entity's page.
        var kind = correction.State == CorrectionState.Waiting || db.Caller.May(Permission.TriageClues) ? null : kinds.FindByType(correction.ObjectType);
        var changes = correction
            .Changes.Select(each => kind?.MayQuoteInformant(each.Key) == true ? new CorrectedValue(each.Key, each.Label, SealedText, SealedText) : each)
            .ToList();
        var view = new View(row, correction.Purpose, correction.Path, changes, correction.Consequences, correction.FileIds, correction.ApprovalWhy);
        // The consequences would reveal how far a withheld planned visit has come, so they are hidden.
        var touched = correction.Touches.Split('|', StringSplitOptions.RemoveEmptyEntries).ToList();
        if (await db.WithheldVisits().AnyAsync(visit => touched.Contains(visit.ObjectId), ct))
            view = view with { Consequences = [], ApprovalWhy = null };
        return new EntityDetails<View>(view, correction.Version, await workflow.ReadHistory(correction, ct), await workflow.NextActions(correction, ct), [])
        {
            Progress = await workflow.ReadProgress(correction, ct),
        };
    }
}
