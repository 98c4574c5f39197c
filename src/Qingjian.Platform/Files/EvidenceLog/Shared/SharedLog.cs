using Npgsql;
using Qingjian.Evidence.Log;
using Qingjian.Evidence.Notes;
using Qingjian.Evidence.Tree;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog.Suites;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Files.EvidenceLog.Shared;

/// <summary>The log of a cluster: entries, tiles and checkpoints in the database. Each write is one transaction under one lock and continues from what it finds
/// there, so even two programs that both believe they are the sequencer cannot fork it.</summary>
internal sealed class SharedLog(MainDatabase database, SharedKeys keys, MasterKey master, IOptions<LogOptions> options, TimeProvider clock)
{
    private const long WriterLock = 0x716A_6C6F_6773; // "qjlogs"
    private readonly Lock _second = new();

    /// <summary>Why this program found that the log contradicts what was signed; null while it does not.</summary>
    public string? Fault { get; set; }

    /// <summary>Whether this program is the sequencer now.</summary>
    public bool IsWritten { get; set; }

    /// <summary>The public keys, one per line. A command that was given no master key has to trust the published ones.</summary>
    public string Keys => master.IsSet ? string.Concat(BuildTrees(Read()).Select(KeysOf)) : Read().Keys;

    public SharedView Read() => new(database.Postgres.Sql);

    /// <summary>Makes the next signing key; it signs the next checkpoint beside the old one.</summary>
    public NoteKey CreateNextKey() => new LogKeys(new SharedShelf(keys)).CreateNextKey(options.Value.Origin, clock.GetUtcNow());

    /// <summary>Enters waiting rows in their order and marks them. Does nothing if another program has already entered one of them.</summary>
    /// <exception cref="EvidenceLogBrokenException">Entries are missing although their rows have a log index.</exception>
    public async Task Append(IReadOnlyList<EvidenceRow> rows, CancellationToken ct)
    {
        var (positions, entries) = (rows.Select(static row => row.Position).ToArray(), rows.Select(static row => LogEntries.ToEntry(row).ToBytes()).ToArray());
        await using var session = await database.Postgres.OpenConnectionAsync(ct);
        await using var transaction = await BeginLocked(session, ct);
        var size = new SharedView(session.Sql).Size;
        if (session.Sql("SELECT max(log_index) FROM platform_evidence").ReadValue() is long claimed && claimed >= size)
            throw new EvidenceLogBrokenException($"The log has {size} entries, and a row has the place {claimed}.");
        const string markSql = """
            UPDATE platform_evidence SET log_index = $1 + n - 1 FROM unnest($2) WITH ORDINALITY taken (row_position, n)
            WHERE position = row_position AND log_index IS NULL
            """;
        if (await session.Sql(markSql, size, positions).Run(ct) != rows.Count)
            return;
        await Insert(session, size, entries, ct);
        await transaction.CommitAsync(ct);
    }

    /// <summary>Signs the log as it is, continuing from the root that was last signed.</summary>
    /// <exception cref="EvidenceLogBrokenException">The log does not extend the root that was last signed.</exception>
    public async Task Sign(CancellationToken ct)
    {
        AwaitStandby();
        await using (var session = await database.Postgres.OpenConnectionAsync(ct))
        {
            await using var transaction = await BeginLocked(session, ct);
            var log = new SharedView(session.Sql);
            foreach (var tree in BuildTrees(log))
            {
                var last = VerifyHead(log, tree, ReadSecondCheckpoint(tree.Hash.Name));
                if (last?.Size == log.Size)
                    continue;
                var newHead = await ExtendTree(session, log, tree, last, ct);
                await StoreHead(session, tree, new(newHead, newHead.Sign(tree.Signers)), ct);
            }
            await transaction.CommitAsync(ct);
        }
        UpdateSecondPlace();
    }

    /// <summary>Stores the newest checkpoints in this program's second place, once they are proved to extend those stored there.</summary>
    /// <exception cref="EvidenceLogBrokenException">They do not extend the stored ones: the database was rolled back or exchanged.</exception>
    public void UpdateSecondPlace()
    {
        lock (_second)
        {
            // The second place is read before the log, because two workers of one machine may share it.
            var secondCheckpoint = new[] { Sha256TreeHash.Instance.Name, Sm3TreeHash.Instance.Name }.ToDictionary(hash => hash, ReadSecondCheckpoint);
            var log = Read();
            if (log.Trees.Any() && log.Trees.All(tree => secondCheckpoint[tree].AsSpan().SequenceEqual(log.Note(tree))))
                return;
            AwaitStandby();
            foreach (var tree in BuildTrees(log))
                if (VerifyHead(log, tree, secondCheckpoint[tree.Hash.Name]) is not null)
                    Durable.Replace(
                        Path.Combine(Directory.CreateDirectory(SecondPlace).FullName, LogLayout.Checkpoint(tree.Hash.Name)),
                        log.Note(tree.Hash.Name)
                    );
        }
    }

    /// <summary>Imports the signed log of a standalone installation, with its checkpoints; its keys are here already.</summary>
    public async Task Import(TransparencyLog standaloneLog, CancellationToken ct)
    {
        await using var session = await database.Postgres.OpenConnectionAsync(ct);
        await using var transaction = await BeginLocked(session, ct);
        for (var first = 0L; first < standaloneLog.Size; first += MoveEntries.BatchSize)
            await Insert(
                session,
                first,
                [.. Enumerable.Range(0, (int)Math.Min(MoveEntries.BatchSize, standaloneLog.Size - first)).Select(n => standaloneLog.Entry(first + n))],
                ct
            );
        var log = new SharedView(session.Sql);
        foreach (var tree in BuildTrees(log))
        {
            var signed = standaloneLog.Head(tree.Hash.Name)!;
            if ((await ExtendTree(session, log, tree, last: null, ct)).Root != signed.Checkpoint.Root)
                throw new DataFolderException("存证日志中有条目与签过的检查点不符，不能搬入数据库。请用命令 check 查明原因。");
            await StoreHead(session, tree, signed, ct);
        }
        await transaction.CommitAsync(ct);
    }

    // A primary that is cut off shows rows that no standby has and that a promotion would discard. This commit ends only when a standby has everything before
    // it.
    private void AwaitStandby() => database.Postgres.Sql("SELECT pg_logical_emit_message(true, 'qingjian', '')::text").ReadValue();

    private string SecondPlace => options.Value.SecondPlaceOf(database);

    // A tree that was begun is continued, whatever the settings of this program say.
    private IReadOnlyList<LogTree> BuildTrees(SharedView log) =>
        new LogKeys(new SharedShelf(keys)).BuildTrees(
            options.Value.Origin,
            options.Value.Sm3 || log.Trees.Contains(Sm3TreeHash.Instance.Name),
            clock.GetUtcNow()
        );

    private static string KeysOf(LogTree tree) => string.Concat(tree.Known.Select(static known => known.Key + "\n"));

    private byte[]? ReadSecondCheckpoint(string hash) =>
        Path.Combine(SecondPlace, LogLayout.Checkpoint(hash)) is var path && File.Exists(path) ? File.ReadAllBytes(path) : null;

    // The newest checkpoint of a tree, if our keys signed it and it extends the one in the second place; null before the first.
    private Checkpoint? VerifyHead(SharedView log, LogTree tree, byte[]? second)
    {
        var (head, secondCheckpoint) = (OpenCheckpoint(log.Note(tree.Hash.Name), tree, "The database"), OpenCheckpoint(second, tree, SecondPlace));
        if (head?.Size > log.Size)
            throw new EvidenceLogBrokenException($"The log has {log.Size} entries, {head.Size} were already signed.");
        if (
            secondCheckpoint is not null
            && (
                head is null
                || head.Size < secondCheckpoint.Size
                || !ConsistencyProof.Verify(
                    tree.Hash,
                    secondCheckpoint.Size,
                    secondCheckpoint.Root,
                    head.Size,
                    head.Root,
                    log.Consistency(secondCheckpoint.Size, head.Size, tree.Hash.Name)
                )
            )
        )
            throw new EvidenceLogBrokenException(
                $"The log in the database does not begin with the {secondCheckpoint.Size} entries whose checkpoint lies in {SecondPlace}."
            );
        return head;
    }

    private static Checkpoint? OpenCheckpoint(byte[]? note, LogTree tree, string place) =>
        note is null ? null
        : Checkpoint.Open(note, tree.Known, out var head, tree.Origin) is var refusal && refusal == NoteRefusal.None ? head
        : throw new EvidenceLogBrokenException($"{place} holds no checkpoint of {tree.Origin}: {refusal}.");

    private static async Task<Checkpoint> ExtendTree(NpgsqlConnection session, SharedView log, LogTree tree, Checkpoint? last, CancellationToken ct)
    {
        var tiles = new SharedTiles(session.Sql, tree.Hash);
        var edge = CompactRange.At(tiles, last?.Size ?? 0);
        if (last is not null && edge.Root() != last.Root)
            throw new EvidenceLogBrokenException($"The tiles do not have the root that was signed for {last.Size} entries.");
        while (edge.Size < log.Size)
        {
            var entries = log.Entries(edge.Size, log.Size);
            if (entries is not [.., var end] || end.Place != edge.Size + entries.Count - 1)
                throw new EvidenceLogBrokenException($"An entry of the log is missing after the first {edge.Size}.");
            entries.ForEach(entry => edge.Add(tree.Hash.Leaf(entry.Bytes), tiles.AddSubtree));
            await tiles.Write(ct);
        }
        return new(tree.Origin, edge.Size, edge.Root());
    }

    private Task<int> StoreHead(NpgsqlConnection session, LogTree tree, SignedCheckpoint signed, CancellationToken ct) =>
        session
            .Sql(
                """
                INSERT INTO platform_log_head (tree, size, note, keys, signed_at) VALUES ($1, $2, $3, $4, $5)
                ON CONFLICT (tree) DO UPDATE SET size = excluded.size, note = excluded.note, keys = excluded.keys, signed_at = excluded.signed_at
                """,
                tree.Hash.Name,
                signed.Checkpoint.Size,
                Encoding.UTF8.GetString(signed.Note.Span),
                KeysOf(tree),
                clock.GetUtcNow().ToUnixTimeMilliseconds()
            )
            .Run(ct);

    private static Task<int> Insert(NpgsqlConnection session, long first, byte[][] entries, CancellationToken ct) =>
        session.Sql("INSERT INTO platform_log_entry SELECT $1 + n - 1, entry FROM unnest($2) WITH ORDINALITY taken (entry, n)", first, entries).Run(ct);

    private static async Task<NpgsqlTransaction> BeginLocked(NpgsqlConnection session, CancellationToken ct)
    {
        var transaction = await session.BeginTransactionAsync(ct);
        // A program that freezes in the middle must not keep the lock from the one that takes over.
        await session.Sql("SELECT set_config('idle_in_transaction_session_timeout', '20s', true), pg_advisory_xact_lock($1)", WriterLock).Run(ct);
        return transaction;
    }
}
