using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Permits;

/// <summary>A permit that a source lacks, and its reports that understate a total, until somebody has settled them or made a clue of them.</summary>
internal sealed class PermitDoubts(MattersDb db, FindUnpermitted unpermitted, CompareReports reports) : ISourceDoubts
{
    public async Task<IReadOnlyList<SourceDoubt>> ListDoubts(string enterpriseId, CancellationToken ct)
    {
        var (notes, path) = (await PermitNotes.Read(db, enterpriseId, ct), $"/permits/{enterpriseId}");
        return
        [
            .. from lack in await unpermitted.ListUnpermitted(enterpriseId, ct)
            where lack.Lack is PermitLack.Needed or PermitLack.Expired && IsOpen(notes.GetStatus(lack).State)
            select new SourceDoubt("档案中没有有效的排污许可证", lack.Why, path),
            .. from gap in await reports.FindGaps(enterpriseId, ct)
            where IsOpen(notes.GetStatus(gap).State)
            select new SourceDoubt("执行报告的排放量低于实测", gap.Facts, path),
        ];
    }

    private static bool IsOpen(PermitQuestionState state) => state is not (PermitQuestionState.Clue or PermitQuestionState.Settled);
}
