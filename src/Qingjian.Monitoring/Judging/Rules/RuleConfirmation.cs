using Qingjian.Judgement;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Judging.Rules;

/// <summary>A legal-desk person confirmed a law file against its text, by its digest. It is replaced only after it has lapsed.</summary>
internal sealed class RuleConfirmation
{
    public required string Digest { get; init; }
    public required string Path { get; init; }
    public required string Title { get; init; }

    /// <summary>What was compared and found, Chinese.</summary>
    public required string Note { get; init; }

    /// <summary>The text it was compared with.</summary>
    public required string Source { get; init; }
    public required string PersonId { get; init; }
    public required string PersonName { get; init; }
    public required string Post { get; init; }
    public DateTimeOffset ConfirmedAt { get; init; }

    /// <summary>How many amendments and successors of a shipped standard the program named then.</summary>
    public int? KnownChanges { get; init; }

    /// <summary>Whether a later release names a change of the standard that the person did not see.</summary>
    public bool HasLapsed(Rulebook book) => book.Find(Digest) is { IsShippedStandard: true } rule && book.ChangesSince(rule).Count() > (KnownChanges ?? 0);

    /// <summary>Creates a confirmation given by the caller now.</summary>
    public static RuleConfirmation Of(string digest, string path, string title, string source, string note, MonitoringDb db, int? knownChanges = null) =>
        new()
        {
            Digest = digest,
            Path = path,
            Title = title,
            Source = source.Trim(),
            Note = note.Trim(),
            PersonId = db.Caller.PersonId,
            PersonName = db.Caller.Name,
            Post = db.Caller.PostTitle,
            ConfirmedAt = db.Now,
            KnownChanges = knownChanges,
        };
}

/// <summary>Answers whether rules were confirmed.</summary>
internal sealed class RuleConfirmations(MonitoringDb db, Rulebook book) : IRuleConfirmations
{
    public async Task<bool> IsConfirmed(string digest, CancellationToken ct) => (await LoadAll(ct)).ContainsKey(digest);

    public async Task<IReadOnlyList<UnconfirmedRule>> ListUnconfirmed(IReadOnlyCollection<string> digests, CancellationToken ct)
    {
        var needConfirming = book.Rules.Where(rule => rule.NeedsConfirming && digests.Contains(rule.Digest)).ToList();
        var confirmations = await LoadAll(ct);
        return
        [
            .. needConfirming
                .Where(rule => !confirmations.ContainsKey(rule.Digest))
                .OrderBy(rule => rule.Path, StringComparer.Ordinal)
                .Select(rule => new UnconfirmedRule(rule.Digest, rule.Path, rule.Title, rule.Document)),
        ];
    }

    public async Task<IReadOnlyDictionary<string, RuleConfirmation>> LoadAll(CancellationToken ct) =>
        (await db.Confirmations.AsNoTracking().ToListAsync(ct)).Where(c => !c.HasLapsed(book)).ToDictionary(c => c.Digest);
}
