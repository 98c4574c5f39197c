namespace Qingjian.Cases.Ordinary.Interviews;

/// <summary>The text of an interview while it is typed. Saving it is recorded, and is no step of the case.</summary>
internal static class InterviewDraft
{
    private const int MaxRows = 300,
        LongestLine = 200,
        LongestAnswer = 5000;

    /// <param name="Version">To be sent back with the next text.</param>
    /// <param name="Text">As last saved.</param>
    /// <param name="Causes">Codes of the causes of the case, whose questions are offered first.</param>
    /// <param name="Known">What the file says of the interviewee, by field, so that the page can show where a prefilled detail came from.</param>
    internal sealed record View(long Version, InterviewText Text, IReadOnlyList<string> Causes, IReadOnlyDictionary<string, KnownValue> Known);

    internal sealed record Request(long Version, InterviewText Text) : IRequest;

    internal sealed record Saved(long Version);

    public static async Task<Outcome<View>> Read([ById<MattersDb>] CaseInterview interview, MattersDb db, KnownFields fields, CancellationToken ct)
    {
        if (CheckHandler(interview, db) is { } why)
            return why;
        var caseFile = await db.Set<Case>().AsNoTracking().SingleAsync(each => each.Id == interview.CaseId, ct);
        var known = await fields.List(typeof(InterviewText), new(caseFile, interview.Text.Person, db.Caller, db.Now, ct));
        return new View(interview.Version, interview.Text, [.. caseFile.Violations().Select(one => one.CauseCode)], known);
    }

    public static async Task<Outcome<Saved>> Save(
        [ById<MattersDb>(ChecksVersion = true)] CaseInterview interview,
        Request request,
        MattersDb db,
        CancellationToken ct
    )
    {
        if ((CheckHandler(interview, db) ?? ValidateText(interview, request.Text)) is { } why)
            return why;
        if (interview.Version != request.Version)
            return Refusal.ChangedByOther;
        interview.Text = request.Text;
        await db.Commit(new AuditRecord("interview.save", "interview", interview.Id, "保存询问笔录草稿"), ct);
        return new Saved(interview.Version);
    }

    private static Refusal? CheckHandler(CaseInterview interview, MattersDb db) =>
        db.Caller.IsAmong(interview.Handlers.Split('|')) ? null : Refusal.Of("not-handler", "询问笔录由本案的承办人记录。");

    private static Refusal? ValidateText(CaseInterview interview, InterviewText text) =>
        interview.State != InterviewState.Draft ? Refusal.Of("interview-fixed", "笔录已经定稿。尚未入卷的，可以先“退回修改”。")
        : new[] { text.Person, text.Identity, text.Employer, text.Duty, text.Address, text.Phone, text.Place }.Any(line => line.Length > LongestLine)
            ? Refusal.Of("field-unfit", $"被询问人的情况和地点，每项不超过{LongestLine}个字。")
        : text.Rows.Count > MaxRows || text.Rows.Any(row => Math.Max(row.Asked.Length, row.Answered.Length) > LongestAnswer)
            ? Refusal.Of("field-unfit", $"一份笔录不超过{MaxRows}问，每问、每答不超过{LongestAnswer}个字。如超出，请分开记录。")
        : null;
}
