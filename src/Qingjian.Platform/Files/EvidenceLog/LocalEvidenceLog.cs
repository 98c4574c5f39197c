using Npgsql;
using Qingjian.Evidence.Log;
using Qingjian.Evidence.Notes;
using Qingjian.Evidence.Verification;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog.Shared;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>The state of this installation's evidence log.</summary>
internal enum LogState
{
    /// <summary>Not opened yet, or another program on the same folder writes it; tried again.</summary>
    Waiting,

    /// <summary>Open for reading; a program that serves alone also writes it.</summary>
    Open,

    /// <summary>The log contradicts what was signed, or its disk failed. Nothing is entered until a person has investigated.</summary>
    Broken,
}

/// <summary>The evidence log of this installation, opened once per program. Anyone may read; only <see cref="Sequencer"/> writes. The log of a cluster is the
/// <see cref="SharedLog"/>, and is never opened in a folder.</summary>
internal sealed class LocalEvidenceLog(MainDatabase database, SharedLog shared, IOptions<LogOptions> options, TimeProvider clock) : IDisposable
{
    private const long WriterLock = 0x716A_6576_6964; // "qjevid"
    private readonly LogKeys _keys = new(new FolderShelf(database.Folder));
    private TransparencyLog? _log;
    private NpgsqlConnection? _writer;
    private DateTimeOffset? _bothUntil;
    private DateTimeOffset? _signedAt;
    private LogState _state;
    private string? _why;
    private string? _openedWith;
    private bool _keyLost;

    /// <summary>The log to read from, or null while it is not open. In a cluster each access queries the database and gives a snapshot.</summary>
    public ISignedLog? Current =>
        database.Shared ? shared.Read()
        : InFolder is { } log ? new FolderLog(log)
        : null;

    /// <summary>The open log of the data folder, or null.</summary>
    public TransparencyLog? InFolder => Volatile.Read(ref _log);

    public LogState State =>
        !database.Shared ? _state
        : shared.Fault is null ? LogState.Open
        : LogState.Broken;

    /// <summary>Whether this program is the one that writes the log.</summary>
    public bool IsWritten => InFolder is not null || shared.IsWritten;

    /// <summary>The log was signed with a key that is no longer in the folder.</summary>
    public bool KeyIsLost => !database.Shared && (_keyLost || (InFolder is not null && _keys.AreMissing));

    /// <summary>Why the log is waiting or broken, for the status page.</summary>
    public string? Why => shared.Fault ?? _why;

    public string Folder => Path.Combine(database.Folder, DataVerification.LogFolder);

    public string SecondPlace => options.Value.SecondPlaceOf(database);

    /// <summary>When the newest checkpoint was signed; null before the first.</summary>
    public DateTimeOffset? SignedAt => database.Shared ? shared.Read().SignedAt : _signedAt;

    /// <summary>The public keys, one a line, as published.</summary>
    public string Keys => database.Shared ? shared.Keys : string.Concat(_trees.SelectMany(static t => t.Known).Select(static v => v.Key + "\n"));

    private IReadOnlyList<LogTree> _trees = [];

    /// <summary>Opens the log, making keys and folders on first start. False when another program holds it.</summary>
    /// <exception cref="EvidenceLogBrokenException">The log contradicts what was signed.</exception>
    public bool TryOpen()
    {
        var now = clock.GetUtcNow();
        try
        {
            if (!TryTakeWriterLock())
                return false;
            // A cluster may have taken over the installation while this program was on standby.
            if (database.RefreshShared())
            {
                ReleaseWriterLock();
                return false;
            }
            // A new key would have the name of the lost one, and could not continue its log.
            if (_keys.AreMissing && new[] { Folder, SecondPlace }.Any(place => File.Exists(Path.Combine(place, "checkpoint"))))
                throw MarkKeyLost();
            _trees = _keys.BuildTrees(options.Value.Origin, options.Value.Sm3, now);
            _bothUntil = _keys.FindOverlapEnd(now);
            var opened = TransparencyLog.Open(
                new EvidenceLogSettings
                {
                    Folder = Folder,
                    SecondPlace = _openedWith = SecondPlace,
                    Trees = _trees,
                }
            );
            if (opened.Head() is null)
                opened.Sign(); // a log is published from its first, empty moment
            _signedAt = File.GetLastWriteTimeUtc(Path.Combine(Folder, "checkpoint"));
            (_state, _why) = (LogState.Open, null);
            Volatile.Write(ref _log, opened);
            return true;
        }
        catch (EvidenceLogInUseException)
        {
            MarkWaiting();
            return false;
        }
        catch (EvidenceLogBrokenException) when (!_keyLost && LacksPublishedKey())
        {
            throw MarkKeyLost();
        }
    }

    private EvidenceLogBrokenException MarkKeyLost()
    {
        _keyLost = true;
        return new("存证密钥丢失，日志不能续写。请将备份中的 keys/evidence 放回数据目录，再重新启动。");
    }

    // The newest key was lost, or an earlier version made another in its place.
    private bool LacksPublishedKey()
    {
        var path = Path.Combine(Folder, "keys");
        var published = File.Exists(path) ? File.ReadAllLines(path) : [];
        // Only the keys of the first tree count, which have the same name as the first line, because the second tree can be switched off.
        return published.Where(line => line.Split('+')[0] == published[0].Split('+')[0]).Except(Keys.Split('\n')).Any();
    }

    /// <summary>True once another second place is in force: the log is to be opened anew, with that one.</summary>
    public bool SecondPlaceChanged => InFolder is not null && _openedWith != SecondPlace;

    /// <summary>True once the old key of a change has signed for its day: the log is to be opened anew, with the new key alone.</summary>
    public bool OldKeyIsDone => _bothUntil is { } until && clock.GetUtcNow() >= until;

    /// <summary>Makes the next signing key; it signs once the log is opened anew.</summary>
    public NoteKey CreateNextKey() => database.Shared ? shared.CreateNextKey() : _keys.CreateNextKey(options.Value.Origin, clock.GetUtcNow());

    /// <summary>Signs the log as it is.</summary>
    public SignedCheckpoint Sign()
    {
        var signed = InFolder!.Sign();
        _signedAt = clock.GetUtcNow();
        return signed;
    }

    /// <summary>True when the log grew and its last checkpoint is old enough.</summary>
    public bool IsCheckpointDue()
    {
        var age = clock.GetUtcNow() - (_signedAt ?? DateTimeOffset.MinValue);
        return InFolder is { } log && log.Size > (log.Head()?.Checkpoint.Size ?? 0) && (age >= options.Value.CheckpointEvery || age < TimeSpan.Zero);
    }

    /// <summary>Asks the database whether this program may still write. A restart or failover of the server, or a broken connection, ends the session and its
    /// lock. The log is then closed and may be opened again.</summary>
    public void CloseIfLockLost()
    {
        if (_writer is null)
            return;
        try
        {
            using var command = new NpgsqlCommand("SELECT 1", _writer);
            command.ExecuteScalar();
        }
        catch (Exception e) when (e is NpgsqlException or InvalidOperationException)
        {
            Close(null);
        }
    }

    /// <summary>Closes the log; it may be opened again.</summary>
    /// <param name="why">The reason when it is broken, or null.</param>
    public void Close(string? why)
    {
        var log = Interlocked.Exchange(ref _log, null);
        (_state, _why) = why is null ? (LogState.Waiting, null) : (LogState.Broken, why);
        log?.Dispose();
        ReleaseWriterLock();
    }

    // With PostgreSQL several programs may share the rows, each with a folder of its own: the database says who writes.
    private bool TryTakeWriterLock()
    {
        if (database.Kind != StorageKind.Postgres || _writer is not null)
            return true;
        var connection = database.Postgres.OpenConnection();
        if (PostgresLock.TryTake(connection, WriterLock))
        {
            _writer = connection;
            return true;
        }
        connection.Dispose();
        MarkWaiting();
        return false;
    }

    // The lock is released explicitly, because a pooled connection keeps its session, and the session keeps the lock.
    private void ReleaseWriterLock()
    {
        using var connection = Interlocked.Exchange(ref _writer, null);
        if (connection is null)
            return;
        try
        {
            using var command = new NpgsqlCommand($"SELECT pg_advisory_unlock({WriterLock})", connection);
            command.ExecuteScalar();
        }
        catch (Exception e) when (e is NpgsqlException or InvalidOperationException)
        {
            // The connection is gone, and the lock with it.
        }
    }

    private void MarkWaiting() => (_state, _why) = (LogState.Waiting, "另一个程序正在写该日志");

    public void Dispose() => Close(null);
}
