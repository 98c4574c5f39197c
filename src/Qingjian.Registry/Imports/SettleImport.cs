using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>选定写法: the sender says what doubtful words mean, once for all rows of a batch that have them.</summary>
internal static class SettleImport
{
    private const int MaxAnswers = 1000;

    // An answer may bring up another question in the same row.
    private const int MaxRounds = 3;

    /// <param name="Answers">May be empty where only <paramref name="Remember"/> changes.</param>
    /// <param name="Remember">True keeps all settled words of the batch for the bureau's next imports of the kind; false forgets them.</param>
    internal sealed record Request(IReadOnlyList<Answer> Answers, bool? Remember = null);

    /// <param name="Column">Column of the template, from 0.</param>
    /// <param name="Typed">The word.</param>
    /// <param name="Options">As they were offered.</param>
    /// <param name="Chosen">One of them; null leaves the word open again.</param>
    /// <param name="Row">Number of the one row that the answer is for; null for all rows.</param>
    /// <param name="Sheet">Sheet of that row.</param>
    internal sealed record Answer(int Column, string Typed, IReadOnlyList<string> Options, string? Chosen, int? Row = null, string? Sheet = null);

    public static async Task<Outcome<ImportEndpoints.View>> Handle(
        string id,
        Request request,
        ImportKinds kinds,
        RegistryDb db,
        CheckImport check,
        CancellationToken ct
    )
    {
        if (await ImportBatch.FindOwn(id, db, ct) is not { } batch || kinds.FindAllowed(batch.Kind) is not { } allowed)
            return Refusal.NotFound;
        if (!allowed.Try(out var kind, out var why))
            return why.WithStatus(403);
        if (request.Answers.Count > MaxAnswers)
            return Refusal.OfField("import-answer", "answers", $"一次最多选定{MaxAnswers}种写法，请分批选择。");
        if (request.Answers.Any(answer => answer is null || (answer.Chosen is { } chosen && !answer.Options.Contains(chosen))))
            return Refusal.OfField("import-answer", "answers", "请从列出的选项中选择。");
        // Rows that are being taken must not be written back.
        if (!await ImportBatch.Claim(id, db, ct))
            return ImportBatch.Busy;
        try
        {
            await Apply(batch, kind, request.Answers, "选定", db, check, ct);
            var found = await check.Run(batch, kind, ct);
            found = await Remember(batch, kind, found, request.Remember, db, ct);
            return ImportEndpoints.View.Of((await ImportBatch.FindOwn(id, db, ct))!, kind, found, [], []);
        }
        finally
        {
            await ImportBatch.Release(id, db);
        }
    }

    /// <summary>Checks a batch that has just been uploaded, with the answers that the bureau has asked to remember.</summary>
    public static async Task<CheckedImport> CheckWithMemory(ImportBatch batch, IImportKind kind, RegistryDb db, CheckImport check, CancellationToken ct)
    {
        var found = await check.Run(batch, kind, ct);
        for (var round = 0; round < MaxRounds && found.Counts.OpenWords > 0; round++)
        {
            var memory = await WordMemory.Load(db, kind.Key, found.Columns, ct);
            List<Answer> answers =
            [
                .. found
                    .Doubts.Where(doubt => doubt.Waiting > 0)
                    .Select(doubt => new Answer(doubt.Column, doubt.Typed, doubt.Options, memory.FindAnswer(doubt)))
                    .Where(answer => answer.Chosen is not null),
            ];
            if (await Apply(batch, kind, answers, "沿用记住的", db, check, ct) is not { } version)
                break;
            batch.Version = version;
            found = await check.Run(batch, kind, ct);
        }
        return found;
    }

    // Gives the new version of the batch, or null where no row changes.
    private static async Task<long?> Apply(
        ImportBatch batch,
        IImportKind kind,
        IReadOnlyList<Answer> answers,
        string verb,
        RegistryDb db,
        CheckImport check,
        CancellationToken ct
    )
    {
        if (answers.Count == 0)
            return null;
        var byWord = answers.ToLookup(answer => (answer.Column, answer.Typed));
        var (changedDoubts, at) = (new Dictionary<int, List<CellDoubt>>(), 0);
        await foreach (var row in check.CheckRows(batch, kind, await check.LoadColumns(batch, kind, ct), ct))
        {
            foreach (var doubt in row.Doubts)
                if (
                    byWord[(doubt.Column, doubt.Typed)].LastOrDefault(answer => IsFor(answer, doubt, row.Row)) is { } matchingAnswer
                    && matchingAnswer.Chosen != doubt.Chosen
                )
                    changedDoubts[at] = [.. changedDoubts.GetValueOrDefault(at, []), doubt with { Chosen = matchingAnswer.Chosen }];
            at++;
        }
        if (changedDoubts.Count == 0)
            return null;
        at = 0;
        await foreach (var part in ImportPart.ReadParts(db, batch.Id, ct))
        {
            var first = at;
            at += part.Rows.Count;
            if (!Enumerable.Range(first, part.Rows.Count).Any(changedDoubts.ContainsKey))
                continue;
            db.Attach(part);
            part.Rows = [.. part.Rows.Select((row, place) => changedDoubts.GetValueOrDefault(first + place, []).Aggregate(row, ApplyAnswer))];
            db.Entry(part).Property(p => p.Rows).IsModified = true;
        }
        var trackedBatch = await db.Imports.SingleAsync(b => b.Id == batch.Id, ct);
        db.Entry(trackedBatch).Property(b => b.Version).IsModified = true;
        await db.Commit(new AuditRecord("import.settle", "import", batch.Id, $"导入{kind.Name}：{verb}{byWord.Count}种写法，涉及{changedDoubts.Count}行"), ct);
        db.ChangeTracker.Clear();
        return trackedBatch.Version;
    }

    private static bool IsFor(Answer answer, CellDoubt doubt, ImportRow row) =>
        answer.Options.SequenceEqual(doubt.Options) && (answer.Row is null || (answer.Row, answer.Sheet) == (row.Number, row.Sheet));

    /// <summary>The row with an answer to one of its doubts, or without the one that it had.</summary>
    public static ImportRow ApplyAnswer(ImportRow row, CellDoubt doubt)
    {
        var words = (row.Settled ?? []).ToList();
        // With a different answer it is a different row, and no longer the duplicate that it was handed back as.
        var clashes = words.RemoveAll(word => (word.Column, word.Typed) == (doubt.Column, doubt.Typed)) > 0 ? null : row.Clashes;
        if (doubt.Chosen is { } chosen)
            words.Add(new(doubt.Column, doubt.Typed, chosen));
        return row with { Settled = words, Clashes = clashes };
    }

    private static async Task<CheckedImport> Remember(
        ImportBatch batch,
        IImportKind kind,
        CheckedImport found,
        bool? remember,
        RegistryDb db,
        CancellationToken ct
    )
    {
        var memory = await WordMemory.Load(db, kind.Key, found.Columns, ct);
        // The answer that a column is not needed is given once, and always remembered.
        foreach (var doubt in found.Doubts.Where(doubt => remember is not null || IsOfUnreadColumn(doubt)))
            memory.Remember(doubt, ShouldRemember(doubt) ? doubt.Chosen : null);
        if (db.ChangeTracker.HasChanges())
            await db.Commit(
                new AuditRecord("import.remember", "import", batch.Id, $"{(remember != false ? "记住" : "不再记住")}导入{kind.Name}时选定的写法"),
                ct
            );
        return found with { Doubts = [.. found.Doubts.Select(doubt => doubt with { Remembered = ShouldRemember(doubt) && doubt.Chosen is not null })] };

        bool ShouldRemember(ImportDoubt doubt) => WordMemory.CanRemember(doubt) && (IsOfUnreadColumn(doubt) || (remember ?? doubt.Remembered));

        static bool IsOfUnreadColumn(ImportDoubt doubt) => doubt.Column is < 0 and not RowWarnings.Column;
    }
}
