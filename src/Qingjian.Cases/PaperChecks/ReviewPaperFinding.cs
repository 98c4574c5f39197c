namespace Qingjian.Cases.PaperChecks;

/// <summary>A person confirms a finding, rejects it, or withdraws that review.</summary>
internal static class ReviewPaperFinding
{
    /// <param name="Finding">Its number, from 1.</param>
    /// <param name="Confirmed">Null makes the finding unreviewed again.</param>
    internal sealed record Request(long Version, int Finding, bool? Confirmed, [FormField("说明", MaxLength = 300, Optional = true)] string? Note = null);

    [Signals("paper-checks")]
    public static async Task<Outcome<ReadPaperCheck.View>> Handle(string id, [Validated] Request request, MattersDb db, CancellationToken ct)
    {
        if (await PaperCheck.VisibleToCaller(db).SingleOrDefaultAsync(each => each.Id == id, ct) is not { } check)
            return Refusal.NotFound;
        db.ExpectVersion(check, request.Version);
        if (request.Finding < 1 || check.Report?.Findings.ElementAtOrDefault(request.Finding - 1) is not { } finding)
            return Refusal.OfField("paper-finding", "finding", "未找到该问题，请刷新页面后再试。");
        check.SetReview(
            request.Finding,
            request.Confirmed is { } confirmed ? new(request.Finding, confirmed, UserInput.Optional(request.Note), db.Caller.Name, db.Now) : null
        );
        var verb = request.Confirmed switch
        {
            true => "确认",
            false => "排除",
            null => "重新考虑",
        };
        await db.Commit(new AuditRecord("paper-check.review", PaperCheck.Type, id, $"{verb}文书核查的问题：{finding.Title}"), ct);
        return ReadPaperCheck.ToView(check);
    }
}
