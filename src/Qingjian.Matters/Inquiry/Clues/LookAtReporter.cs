using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>查看举报人 of a clue that was entered with the informant in its text: for a stated purpose, and recorded permanently in the history.</summary>
internal sealed class LookAtReporter(MattersDb db) : EntityAction<Clue, ReasonRequest>
{
    public static Rule<(string? ClueId, CancellationToken Stop)> NotInvestigatorRule(MattersDb db) =>
        new("informant-investigator", "不由承办该事项的执法人员查看", "生态环境法典第一百四十六条", async it =>
            await db.IsInvestigator(it.ClueId, it.Stop) ? "承办该事项的执法人员不能查看举报人。" : null
        );

    internal sealed record RevealedWords(IReadOnlyList<OriginalWords> Words);

    public static void Map(RouteGroupBuilder clues)
    {
        clues.MapPost("/{id}/informant", Handle).Requires(Permission.TriageClues).WithSummary("写明理由，查看线索的举报人和原文");
        clues.MapGet("/{id}/originals/{fileId}", DownloadOriginal).Requires(Permission.TriageClues).WithSummary("下载线索附件的原件，留下记录");
    }

    private static async Task<Outcome<FileStreamHttpResult>> DownloadOriginal(
        string id,
        string fileId,
        MattersDb db,
        OriginalFiles originals,
        CancellationToken ct
    ) =>
        await db.Clues.AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { } clue && clue.FileIds.Contains(fileId)
            ? await originals.Download("clue", id, clue.Number, fileId, ct)
            : Refusal.NotFound;

    private static async Task<Outcome<RevealedWords>> Handle(string id, ReasonRequest request, Workflow<Clue> workflow, CancellationToken ct) =>
        (await workflow.RunForUser<LookAtReporter, ReasonRequest>(id, request, ct)).Try(out var done, out var problem)
            ? done.Work.Created.OfType<RevealedWords>().Single()
            : problem;

    private Rule<(string? ClueId, CancellationToken Stop)>[] Rules =>
        [
            new("informant-none", "线索有隐去的内容", "", async it =>
                await db.HasSealed(it.ClueId!, it.Stop) ? null : "该条线索没有隐去的内容。如来自举报件，请在举报件上查看举报人。"
            ),
            NotInvestigatorRule(db),
        ];

    public override Task<Refusal?> Guard(Clue entity, UnitOfWork work) => Rules.Check((entity.Id, work.Cancellation));

    public override async Task<Refusal?> Execute(Clue entity, ReasonRequest request, UnitOfWork work)
    {
        var words = await db.ListOriginals(entity.Id, work.Cancellation);
        work.WithReason(InformantMask.Of("", "", words.Select(each => each.Text)).Hide(request.Reason)).AddResult(new RevealedWords(words));
        return null;
    }
}
