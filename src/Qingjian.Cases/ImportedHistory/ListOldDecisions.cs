namespace Qingjian.Cases.ImportedHistory;

/// <summary>The imported decisions that somebody has to look at. All others are listed with the rest of the past.</summary>
internal static class ListOldDecisions
{
    /// <summary>A decision that an earlier release imported and that could not be converted to a case, so it is not counted anywhere.</summary>
    /// <param name="Why">Why the conversion failed.</param>
    internal sealed record Left(string Id, string Number, string Party, string? CreditCode, string Facts, DateOnly DecidedOn, Money? Fine, string Why);

    internal sealed record Removal([FormField("删除的理由", MaxLength = 200)] string Reason);

    public static void Map(RouteGroupBuilder old)
    {
        old.MapGet("/left", ListUnconverted).Requires(Permission.ReadCases).WithSummary("列出升级时没有归入案件的历史处罚决定");
        old.MapGet("/doubtful", ListDoubtfulFines.Handle).Requires(Permission.ReadCases).WithSummary("列出罚款金额与导入的文字不符的历史处罚决定");
        old.MapPost("/{id}/remove", Remove).Requires(Permission.Publish).WithSummary("删除没有归入案件的历史处罚决定");
    }

    private static async Task<Ok<List<Left>>> ListUnconverted(MattersDb db, CancellationToken ct)
    {
        var unconverted =
            from old in db.Set<OldDecision>().AsNoTracking()
            join fault in db.Set<OldDecisionFault>() on old.Id equals fault.Id
            orderby old.DecidedOn, old.Id
            select new { Old = old, fault.Why };
        return TypedResults.Ok(
            (await unconverted.ToListAsync(ct)).ConvertAll(each => new Left(
                each.Old.Id,
                each.Old.Number,
                each.Old.Party,
                each.Old.CreditCode,
                each.Old.Facts,
                each.Old.DecidedOn,
                each.Old.Fine,
                each.Why
            ))
        );
    }

    private static async Task<Refusal?> Remove([ById<MattersDb>] OldDecision unconverted, [Validated] Removal removal, MattersDb db, CancellationToken ct)
    {
        db.Remove(unconverted);
        db.RemoveRange(await db.Set<OldDecisionFault>().Where(each => each.Id == unconverted.Id).ToListAsync(ct));
        await db.Commit(
            new AuditRecord("past.remove", "case", unconverted.Id, $"删除没有归入案件的历史处罚决定 {unconverted.Number}") { Reason = removal.Reason.Trim() },
            ct
        );
        return null;
    }
}
