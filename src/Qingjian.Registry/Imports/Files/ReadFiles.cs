using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports.Files;

/// <summary>Works through a batch of many files, one file at a time, with the layouts and answers that the bureau has asked to remember. No rows are kept
/// in between, so the memory needed is that of the largest file.</summary>
internal sealed class ReadFiles(RegistryDb db, ISources sources, IDivisions divisions, FileStore store, TakeImport take, LiveSignals live)
{
    private const int MaxDoubts = 50;

    // An answer may bring up another question in the same row.
    private const int MaxRounds = 3;

    /// <summary>Stores a file, or each table in a zip, as further files of a claimed batch.</summary>
    public async Task<Refusal?> Add(string id, Stream content, string name, FileStep step, CancellationToken ct)
    {
        var number = await ImportFile.QueryMany(db, id).CountAsync(ct);
        foreach (var one in SheetFiles.Unpack(content, name))
        {
            if (++number > SheetFiles.MaxFiles)
                return Refusal.Of("import-too-many", $"一批最多{SheetFiles.MaxFiles}个文件，其余的请另作一批上传。");
            var path = string.Join('/', one.Name.Split('/', '\\').TakeLast(3).Select(part => SentName.Sanitise(part)));
            StoredFile? storedFile = null;
            var isStored =
                one.Content.Try(out var bytes, out var why)
                && (await store.SaveEvidence(new MemoryStream(bytes), path.Replace('/', '_'), db.Caller.DivisionCode, sha256: null, ct)).Try(
                    out storedFile,
                    out why
                );
            db.Add(
                new ImportFile
                {
                    ImportId = id,
                    Number = number,
                    FileId = storedFile?.Id,
                    Name = path,
                    Step = isStored ? step : FileStep.None,
                    Waits = !isStored,
                    Check = new() { Problem = why?.Message },
                }
            );
            await db.Commit(new AuditRecord("import.upload", "import", id, $"上传第{number}个文件：{path}"), ct);
            db.ChangeTracker.Clear();
            await ExtendClaim(id, ct);
        }
        return null;
    }

    /// <summary>Checks or imports each file of a claimed batch, according to its step, and then releases the batch.</summary>
    /// <param name="judge">Whether the imported values are judged.</param>
    public async Task Run(string id, IExportKind kind, bool judge, CancellationToken ct)
    {
        await using var lease = await take.WaitForTurn(kind, ct);
        var columns = await kind.Columns(ct);
        var sheets = await ImportSheets.Create(kind, columns, db, sources, ct);
        var memory = await WordMemory.Load(db, kind.Key, columns, ct);
        var (taken, files) = (0, 0);
        kind.ImportId = id;
        foreach (
            var number in await ImportFile
                .QueryMany(db, id)
                .Where(file => file.Step != FileStep.None)
                .OrderBy(file => file.Number)
                .Select(file => file.Number)
                .ToListAsync(ct)
        )
        {
            var file = await ImportFile.QueryMany(db, id).SingleAsync(each => each.Number == number, ct);
            var (isTaking, takenBefore) = (file.Step == FileStep.Take, taken);
            kind.File = new(file.FileId, file.Name);
            if (!(await ReadTable(file)).Try(out var table, out var why))
                file.Check = new() { Problem = why.Message, Answers = file.Check.Answers };
            else
            {
                var (good, found) = await CheckRows([.. table.Rows.Select(row => row with { Settled = file.Check.Answers })], kind, columns, memory, ct);
                file.Check = Summarise(found, table) with { Verdicts = file.Check.Verdicts, Answers = file.Check.Answers };
                if (!isTaking || file.Check.Verdicts == new VerdictCounts())
                    file.Check = await kind.Verdicts(ct) is var verdicts
                        ? file.Check with
                        {
                            Verdicts = verdicts.Counts,
                            Remarks = verdicts.Remarks,
                        }
                        : file.Check;
                if (isTaking && file.Check.Good > 0)
                {
                    // Rows that were good a moment ago but were not imported have clashed with another import. They stay good, and are imported the next time.
                    var notTakenCount = await ImportRows(id, kind, columns, good, ct);
                    taken += file.Check.Good - notTakenCount;
                    file.Check = file.Check with { Good = notTakenCount, Known = file.Check.Known + file.Check.Good - notTakenCount };
                }
            }
            (file.Step, file.Waits, files) = (FileStep.None, file.Check.Problem is not null || file.Check.Waiting > 0, files + (isTaking ? 1 : 0));
            await db.Commit(
                new AuditRecord("import.file", "import", id, isTaking ? $"导入“{file.Name}”：收下{taken - takenBefore}行" : $"检查“{file.Name}”"),
                ct
            );
            db.ChangeTracker.Clear();
            await ExtendClaim(id, ct);
        }
        if (files > 0)
            await take.FinishBatch(id, kind, judge, $"{files}个文件，接收{taken}行", ct);
        else
            await ImportBatch.Release(id, db);
        live.Raise("imports");

        async Task<Outcome<ImportTable>> ReadTable(ImportFile file)
        {
            using var content = new MemoryStream();
            await using (var stored = store.Open((await store.FindNamed([file.FileId!], ct))[0]))
                await stored.CopyToAsync(content, ct);
            return !SheetReader.ReadAll(content).Try(out var tables, out var why) || !(await sheets.Choose(tables, file.Name, new())).Try(out var read, out why)
                ? why
                : ImportTable.Read(read, kind, columns, new Dictionary<string, string>(), new(kind, columns, divisions, db.Caller.Division));
        }
    }

    private static async Task<(List<CheckedRow> Good, CheckedImport Found)> CheckRows(
        IReadOnlyList<ImportRow> rows,
        IExportKind kind,
        IReadOnlyList<TemplateColumn> columns,
        WordMemory memory,
        CancellationToken ct
    )
    {
        for (var round = 0; ; round++)
        {
            var (check, tally, settled) = (
                RowWarnings.Guard((await kind.Begin(columns, changes: true, ct)).WithUnreadColumnCheck()),
                new ImportTally(),
                new List<ImportRow>()
            );
            var good = new List<CheckedRow>();
            foreach (var row in rows)
            {
                var one = await check(row);
                if (one is { IsGood: true, Changes: not [] })
                    good.Add(one);
                tally.Add(one with { Take = null });
                settled.Add(
                    one.Doubts.Where(doubt => doubt.Chosen is null)
                        .Select(doubt =>
                            doubt with
                            {
                                Chosen = memory.FindAnswer(new(doubt.Column, doubt.Typed, doubt.Options, "", Chosen: null, 0, 0, Remembered: false)),
                            }
                        )
                        .Where(doubt => doubt.Chosen is not null)
                        .Aggregate(row, SettleImport.ApplyAnswer)
                );
            }
            if (round == MaxRounds || settled.SequenceEqual(rows, ReferenceEqualityComparer.Instance))
                return (good, tally.BuildResult(columns));
            rows = settled;
        }
    }

    private static FileCheck Summarise(CheckedImport found, ImportTable table) =>
        new()
        {
            Good = found.Counts.Added + found.Counts.Changed,
            Known = found.Counts.Known,
            Waiting = found.Counts.Waiting,
            Refused = found.Counts.Refused,
            Problem = found.Rows.FirstOrDefault(row => ImportTally.OutcomeOf(row) == RowOutcome.Refused) is { } bad
                ? $"{bad.Row.DescribePlace()}：{bad.Faults[0].Message}"
                : table
                    .Left.Where(what => what.StartsWith("工作表", StringComparison.Ordinal) && !what.Contains("填写说明", StringComparison.Ordinal))
                    .Select(what => $"未读取{what}。")
                    .FirstOrDefault(),
            Doubts =
            [
                .. found
                    .Doubts.Where(doubt => doubt.Waiting > 0)
                    .Take(MaxDoubts)
                    .Select(doubt => new FileDoubt(
                        doubt.Column == RowWarnings.Column ? FileDoubt.WarningTitle
                            : doubt.Column < 0 ? ""
                            : found.Columns[doubt.Column].Title,
                        doubt.Typed,
                        doubt.Options,
                        doubt.Why,
                        doubt.Waiting
                    )),
            ],
        };

    // Imports the rows and returns how many were not imported.
    private async Task<int> ImportRows(string id, IExportKind kind, IReadOnlyList<TemplateColumn> columns, List<CheckedRow> rows, CancellationToken ct)
    {
        var notTakenCount = 0;
        foreach (var (at, chunk) in rows.Chunk(ImportPart.MaxRows).Index())
        {
            notTakenCount += (await TakeImport.CommitGoodRows(kind, columns, id, [.. chunk], ct)).Count;
            if (at % 25 == 24)
                await ExtendClaim(id, ct);
        }
        return notTakenCount;
    }

    private async Task ExtendClaim(string id, CancellationToken ct)
    {
        var until = db.Now + TakeImport.ClaimDuration;
        await db.Imports.Where(b => b.Id == id).ExecuteUpdateAsync(set => set.SetProperty(b => b.WorkingUntil, until), ct);
        live.Raise("imports");
    }
}
