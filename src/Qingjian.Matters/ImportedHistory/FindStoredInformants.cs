using Qingjian.Matters.Complaints;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Matters.ImportedHistory;

/// <summary>Screens once each complaint and clue that an earlier build stored, and records where its informant is mentioned (<see cref="StoredQuotes"/>). No
/// text is changed. A row that needs a lost key is screened again at the next start.</summary>
internal sealed class FindStoredInformants(MattersDb db, MainDatabase database, SealInformant seal, InformantMasks masks, ILogger<FindStoredInformants> log)
    : IDataMigration
{
    private const int BatchSize = 200;

    private readonly HashSet<Quote> quotes = [];
    private readonly List<(string Type, string Id, string Number, string Label, string Text)> originals = [];

    public async Task<bool> Run(CancellationToken ct)
    {
        await ScreenTable<Complaint>("matters_complaint", ScreenComplaints, ct);
        await ScreenTable<Clue>("matters_clue", ScreenClues, ct);
        return !await database.Any("SELECT 1 FROM matters_complaint WHERE NOT screened UNION ALL SELECT 1 FROM matters_clue WHERE NOT screened", ct);
    }

    private async Task ScreenTable<T>(string table, Func<List<T>, CancellationToken, Task<List<string>>> screenBatch, CancellationToken ct)
        where T : class
    {
        foreach (var ids in (await database.Rows($"SELECT id FROM {table} WHERE NOT screened", row => row.GetString(0), ct)).Chunk(BatchSize))
            try
            {
                await StoredQuotes.ReadUnmasked(async () =>
                {
                    var screenedIds = await screenBatch(await QueryRows(ids).AsNoTracking().ToListAsync(ct), ct);
                    await QueryRows([.. screenedIds])
                        .ExecuteUpdateAsync(set => set.SetProperty(row => EF.Property<bool>(row, nameof(Clue.Screened)), true), ct);
                });
            }
            // The program starts even without its keys, and logs the failure.
            catch (Exception fault) when (fault is CryptographicException or DbUpdateException { InnerException: CryptographicException })
            {
                log.LogError(fault, "The originals of stored informants could not be sealed.");
                await db.DiscardChanges();
            }

        IQueryable<T> QueryRows(string[] ids) => db.Set<T>().Where(row => ids.Contains(EF.Property<string>(row, nameof(Clue.Id))));
    }

    private async Task<List<string>> ScreenComplaints(List<Complaint> rows, CancellationToken ct)
    {
        var (ids, clueIds) = (rows.ConvertAll(each => each.Id), rows.ConvertAll(each => each.ClueId));
        var clues = await db.Clues.AsNoTracking().Where(clue => clueIds.Contains(clue.Id)).ToDictionaryAsync(clue => clue.Id, ct);
        var steps = (await db.Steps.AsNoTracking().Where(step => ids.Contains(step.ObjectId)).ToListAsync(ct)).ToLookup(step => step.ObjectId);
        List<string> screenedIds = [];
        foreach (var one in rows)
        {
            var (mask, fullyRecalled) = await seal.LoadMask(one, one.EnterpriseId, ct);
            foreach (var (label, text, officePhones) in SealInformant.TextsOf(one))
                Note(("complaint", one.Id, one.Number), label, text, mask, officePhones);
            quotes.UnionWith(mask.FindQuotes(one.DescribeForInbox().Title));
            var clue = clues.GetValueOrDefault(one.ClueId ?? "");
            if (clue is not null)
                Note(clue, mask);
            // In the office's own notes, only details known to be the informant's are collected.
            foreach (var text in steps[one.Id].SelectMany(step => new[] { step.Title, step.Reason }).Append(clue?.Opinion).OfType<string>())
                quotes.UnionWith(mask.FindQuotes(text, onlyKnown: true));
            if (fullyRecalled)
                screenedIds.Add(one.Id);
            else
                originals.RemoveAll(each => each.Id == one.Id || each.Id == one.ClueId);
        }
        await SaveQuotes(ct);
        foreach (var one in rows)
            await masks.SealFiles("complaint", one.Id, one.Number, one.FileIds, ct);
        await db.DiscardChanges();
        return screenedIds;
    }

    private async Task<List<string>> ScreenClues(List<Clue> rows, CancellationToken ct)
    {
        foreach (var clue in rows)
            if (await masks.BuildClueMask(clue, ct) is { } mask)
                Note(clue, mask);
        await SaveQuotes(ct);
        foreach (var clue in rows)
            await masks.SealFiles(clue, ct);
        await db.DiscardChanges();
        return rows.ConvertAll(clue => clue.Id);
    }

    private void Note(Clue clue, InformantMask mask)
    {
        var entity = ("clue", clue.Id, clue.Number);
        Note(entity, "事项", clue.Content, mask);
        Note(entity, "地点", clue.Place, mask);
        // The name of a firm came from the register, not from the informant.
        if (clue.EnterpriseId is null)
            Note(entity, "对象", clue.Target, mask);
    }

    private void Note((string Type, string Id, string Number) entity, string label, string text, InformantMask mask, bool officePhones = false)
    {
        if (mask.FindQuotes(text, officePhones) is not { Count: > 0 } found)
            return;
        quotes.UnionWith(found);
        originals.Add((entity.Type, entity.Id, entity.Number, label, text));
    }

    // Saves the quotes first, because they need no key. The originals are copied because a later action may save the text as it was read.
    private async Task SaveQuotes(CancellationToken ct)
    {
        var (found, texts) = (quotes.ToList(), originals.Distinct().ToList());
        quotes.Clear();
        originals.Clear();
        foreach (var batch in found.Chunk(BatchSize))
            await database.Execute(
                "INSERT INTO matters_stored_quote (id, words_before, hidden, words_after) VALUES "
                    + string.Join(", ", batch.Select((_, at) => $"(@p{4 * at}, @p{(4 * at) + 1}, @p{(4 * at) + 2}, @p{(4 * at) + 3})"))
                    + " ON CONFLICT (id) DO NOTHING",
                ct,
                [.. batch.SelectMany(quote => new[] { IdOf(quote), quote.Before, quote.Hidden, quote.After })]
            );
        if (texts.Count == 0)
            return;
        texts.ForEach(each => db.StoreSealed(each.Id, each.Label, each.Text));
        await db.CommitAll(
            [
                .. texts
                    .DistinctBy(each => each.Id)
                    .Select(each => new AuditRecord($"{each.Type}.seal", each.Type, each.Id, $"{each.Number} 封存原文中的个人信息")),
            ],
            ct
        );

        static string IdOf(Quote quote) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{quote.Before}\n{quote.Hidden}\n{quote.After}")));
    }
}
