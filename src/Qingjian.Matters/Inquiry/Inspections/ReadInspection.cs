using Qingjian.Judgement.Forms;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>One record with all that belongs to it.</summary>
internal static class ReadInspection
{
    internal sealed record PhotoView(
        string Id,
        string FileId,
        string Sha256,
        string Name,
        string Subject,
        string Proves,
        string Place,
        double? Longitude,
        double? Latitude,
        double? Accuracy,
        DateTimeOffset TakenAt,
        string TakenByName,
        string? ItemId
    )
    {
        /// <summary>The picture that a page shows.</summary>
        public required string ShownFileId { get; init; }
    }

    internal sealed record SignatureView(
        SignatureRole Role,
        string? PersonId,
        string Name,
        string? FileId,
        bool Refused,
        string? Reason,
        string? Witness,
        DateTimeOffset At
    );

    internal sealed record AmendmentView(int Ordinal, string Reason, string Text, string ByName, DateTimeOffset At, string Sha256, string? PaperId);

    /// <summary>The clue and order that led here, so that the facts stand beside the form.</summary>
    internal sealed record SourceView(string Number, string Content, string? OrderId, string? OrderNumber);

    internal sealed record RecordFile(
        string Id,
        string Number,
        InspectionState State,
        long Version,
        string TaskId,
        string TaskNumber,
        string? ClueId,
        string? EnterpriseId,
        string Target,
        string Division,
        string DivisionName,
        IReadOnlyList<CrewMember> Crew,
        DateTimeOffset StartedAt,
        DateTimeOffset? EndedAt,
        RecordContent Content,
        FormDefinition? Checklist,
        string? ChecklistSha256,
        IReadOnlyList<SignatureView> Signatures,
        IReadOnlyList<PhotoView> Photos,
        IReadOnlyList<AmendmentView> Amendments,
        IReadOnlyList<SourceView> Sources,
        DateTimeOffset? SealedAt,
        string? Sha256,
        string? DiscardReason,
        IReadOnlyList<StepView> Steps,
        bool MayWrite,
        bool MayAmend,
        IReadOnlyList<NextAction> Next,
        bool ByPhone,
        bool OnPhone,
        EntityProgress Progress
    );

    public static void Map(RouteGroupBuilder records) => records.MapGet("/{id}", Handle).Requires(Permission.ReadClues).WithSummary("检查笔录详情");

    private static async Task<Outcome<RecordFile>> Handle(
        [ById<MattersDb>] Inspection r,
        MattersDb db,
        IDivisions divisions,
        Workflow<Inspection> workflow,
        Workflow<FieldTask> tasks,
        CancellationToken ct
    )
    {
        var photos = await db.LoadPhotos(r.Id, ct);
        var amendments = await db.Set<InspectionAmendment>()
            .AsNoTracking()
            .Where(a => a.InspectionId == r.Id)
            .OrderBy(a => a.Ordinal)
            .Select(a => new AmendmentView(a.Ordinal, a.Reason, a.Text, a.ByName, a.At, a.Sha256, a.PaperId))
            .ToListAsync(ct);
        var sources = await db
            .Clues.AsNoTracking()
            .Where(c => c.TaskId == r.TaskId)
            .OrderBy(c => c.RegisteredAt)
            .Select(c => new SourceView(c.Number, c.Content, c.OrderId, c.OrderNumber))
            .ToListAsync(ct);
        var task = await db.Tasks.AsNoTracking().FirstOrDefaultAsync(t => t.Id == r.TaskId, ct);
        // A record has no inbox entries of its own: the work on it is awaited in its task.
        var turns = task is null || r.State == InspectionState.Discarded ? [] : (await tasks.ReadProgress(task, ct)).Turns;
        var steps = await db.Steps.AsNoTracking().ToHistory([r.Id]).ToListAsync(ct);
        var next = await workflow.NextActions(r, ct);
        return new RecordFile(
            r.Id,
            r.Number,
            r.State,
            r.Version,
            r.TaskId,
            task?.Number ?? "无",
            r.ClueId,
            r.EnterpriseId,
            r.Target,
            r.Division,
            divisions.NameOf(r.Division),
            r.Crew,
            r.StartedAt,
            r.EndedAt,
            r.Content.MaskFor(db.Caller),
            r.Checklist,
            r.ChecklistSha256,
            [.. r.Signatures.Select(s => new SignatureView(s.Role, s.PersonId, s.Name, s.FileId, s.Refused, s.Reason, s.Witness, s.At))],
            [
                .. photos.Select(p => new PhotoView(
                    p.Id,
                    p.FileId,
                    p.Sha256,
                    p.Name,
                    p.Subject,
                    p.Proves,
                    p.Place,
                    p.Longitude,
                    p.Latitude,
                    p.Accuracy,
                    p.TakenAt,
                    p.TakenByName,
                    p.ItemId
                )
                {
                    ShownFileId = p.ShownFileId ?? p.FileId,
                }),
            ],
            amendments,
            sources,
            r.SealedAt,
            r.Sha256,
            r.DiscardReason,
            steps,
            !r.OnPhone && next.Any(each => each.Act == "sign"),
            next.Any(each => each.Act == "amend"),
            next,
            r.NotebookId is not null,
            r.OnPhone,
            await workflow.ReadProgress(r, ct) with
            {
                Turns = [.. turns.Select(turn => turn with { Path = turn.Mine ? turn.Path ?? $"/tasks/{r.TaskId}" : null })],
            }
        );
    }
}
