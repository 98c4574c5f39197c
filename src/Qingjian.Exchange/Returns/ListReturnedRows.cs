namespace Qingjian.Exchange.Returns;

/// <summary>What platforms have refused.</summary>
internal static class ListReturnedRows
{
    /// <param name="UpwardRowId">Null for a row of a credit platform.</param>
    internal sealed record Row(
        string Id,
        string Division,
        string Title,
        string Path,
        string FormName,
        string Batch,
        string? UpwardRowId,
        IReadOnlyList<string> Reasons,
        DateTimeOffset ReturnedAt,
        ReturnedRowState State
    );

    public static readonly ListDefinition<ReturnedRow, Row> Definition = new("上报退回", Permission.ReadReports, one => one.ReturnedAt, one => ToRow(one))
    {
        ["title"] = new("事项", 29),
        ["reasons"] = new("退回原因", row => string.Join('；', row.Reasons), 34),
        ["state"] = new("状态"),
        ["formName"] = new("报表", 26),
        ["batch"] = new("批次", 21),
        ["returnedAt"] = new("退回时间"),
    };

    /// <summary>The unsettled refusals of one matter, for the matter's page.</summary>
    public static async Task<Ok<List<Row>>> ListForMatter(string matterId, ExchangeDb db, CancellationToken ct) =>
        TypedResults.Ok(
            await db
                .Returns.AsNoTracking()
                .Where(one => one.MatterId == matterId && (one.State == ReturnedRowState.Open || one.State == ReturnedRowState.Mended))
                .OrderBy(one => one.ReturnedAt)
                .Select(one => ToRow(one))
                .ToListAsync(ct)
        );

    private static Row ToRow(ReturnedRow one) =>
        new(
            one.Id,
            one.Division,
            one.Title,
            one.Matter.Path,
            one.FormName,
            one.Batch,
            one.BatchId is null ? null : one.RowId,
            one.Reasons,
            one.ReturnedAt,
            one.State
        );
}
