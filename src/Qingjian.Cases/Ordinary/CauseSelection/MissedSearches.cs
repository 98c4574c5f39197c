namespace Qingjian.Cases.Ordinary.CauseSelection;

/// <summary>One search for a cause that found none.</summary>
internal sealed class MissedSearch : IInstallationWide
{
    public required string Id { get; init; }
    public required string Words { get; init; }
    public DateTimeOffset At { get; init; }
}

/// <summary>Words that found no cause, and how often they were tried.</summary>
internal sealed record MissedWords(string Words, int Times, DateTimeOffset LastAt);

/// <summary>Stores the searches that found no cause for some days, so that the legal desk can add their words to the catalogue.</summary>
[Job("清除过期的案由检索词")]
internal sealed partial class MissedSearches(MattersDb db, Rulebook book) : IRecurringJob
{
    public const int KeptDays = 30;

    private const int MaxLength = 30,
        MaxRows = 5000;

    internal sealed record Request(string Words);

    /// <param name="Days">How long a search is kept.</param>
    internal sealed record Answer(IReadOnlyList<MissedWords> Items, int Days);

    // A telephone or identity number that was pasted into the wrong box.
    [GeneratedRegex("[0-9]{7}")]
    private static partial Regex LongNumber { get; }

    private DateTimeOffset Since => db.Now.AddDays(-KeptDays);

    public static void Map(RouteGroupBuilder search)
    {
        search.MapPost("/missed", Note).Requires(Permission.InvestigateCases).WithSummary("记下没有找到案由的检索词");
        search.MapGet("/missed", List).Requires(Permission.ConfirmRules).WithSummary("近期没有找到案由的检索词");
        search.MapPost("/missed/clear", Dismiss).Requires(Permission.ConfirmRules).WithSummary("清除一个没有找到案由的检索词");
    }

    /// <summary>Lists the missed searches, most frequent first, without those that now find a cause.</summary>
    public async Task<IReadOnlyList<MissedWords>> Read(CancellationToken ct)
    {
        var since = Since;
        var rows = await db.Set<MissedSearch>().AsNoTracking().Where(each => each.At >= since).ToListAsync(ct);
        return
        [
            .. rows.GroupBy(each => each.Words, (words, same) => new MissedWords(words, same.Count(), same.Max(each => each.At)))
                .Where(each => !MatchesAnyCause(each.Words))
                .OrderByDescending(each => each.Times)
                .ThenByDescending(each => each.LastAt),
        ];
    }

    /// <summary>Deletes the searches for these words in the caller's next commit.</summary>
    public async Task Clear(IReadOnlyList<string> words, CancellationToken ct) =>
        db.RemoveRange(await db.Set<MissedSearch>().Where(each => words.Contains(each.Words)).ToListAsync(ct));

    public async Task Run(CancellationToken ct)
    {
        var since = Since;
        await db.Set<MissedSearch>().Where(each => each.At < since).ExecuteDeleteAsync(ct);
    }

    private bool MatchesAnyCause(string words) => book.Causes(db.Today).Search(words, "", db.Today).Count > 0;

    private async Task RecordMiss(string typed, CancellationToken ct)
    {
        var words = UserInput.ToHalfWidth(UserInput.Line(typed));
        if (words.Length is < 2 or > MaxLength || LongNumber.IsMatch(words) || MatchesAnyCause(words) || await db.Set<MissedSearch>().CountAsync(ct) >= MaxRows)
            return;
        db.Add(
            new MissedSearch
            {
                Id = NewId.Make(),
                Words = words,
                At = db.Now,
            }
        );
        await db.Commit(new AuditRecord("cause.search.missed", "list", "missed-searches", "检索案由，没有找到"), ct);
    }

    private static async Task<NoContent> Note(Request request, MissedSearches missed, CancellationToken ct)
    {
        await missed.RecordMiss(request.Words, ct);
        return TypedResults.NoContent();
    }

    private static async Task<Ok<Answer>> List(MissedSearches missed, CancellationToken ct) => TypedResults.Ok(new Answer(await missed.Read(ct), KeptDays));

    private static async Task<NoContent> Dismiss(Request request, MissedSearches missed, MattersDb db, CancellationToken ct)
    {
        await missed.Clear([request.Words], ct);
        await db.Commit(new AuditRecord("cause.search.clear", "list", "missed-searches", "清除没有找到案由的检索词"), ct);
        return TypedResults.NoContent();
    }
}
