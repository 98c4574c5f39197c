using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Proofreading;

namespace Qingjian.Cases.PaperChecks;

/// <summary>The page of one check.</summary>
internal static class ReadPaperCheck
{
    /// <param name="Text">With its identity numbers masked.</param>
    /// <param name="Reading">Null, like the report, for a file that could not be read.</param>
    /// <param name="Kinds">The penalties beside the fine that a reading may name.</param>
    internal sealed record View(
        string Id,
        long Version,
        string Name,
        string? Batch,
        string UploaderName,
        DateTimeOffset UploadedAt,
        string Text,
        string? Unread,
        PaperReading? Reading,
        string? CorrectedByName,
        PaperReport? Report,
        IReadOnlyList<FindingReview> Reviews,
        IReadOnlyList<string> Kinds
    );

    public static async Task<Outcome<View>> Handle(string id, MattersDb db, CancellationToken ct) =>
        await PaperCheck.VisibleToCaller(db).AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { } check ? ToView(check) : Refusal.NotFound;

    public static View ToView(PaperCheck check) =>
        new(
            check.Id,
            check.Version,
            check.Name,
            check.Batch,
            check.UploaderName,
            check.UploadedAt,
            SecondReader.MaskIdentityNumbers(check.Text),
            check.Unread,
            check.Reading,
            check.CorrectedByName,
            check.Report,
            check.Reviews,
            FurtherPenalty.Known
        );
}
