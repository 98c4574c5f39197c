using Npgsql;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Files;

/// <summary>The bytes of a cluster's stored files: in the database by their digest, in pieces, so that a film is neither held in memory nor fetched whole
/// for a look at its middle.</summary>
internal sealed class SharedContents(MainDatabase database)
{
    public const int PieceBytes = 1 << 18;

    /// <summary>Stores the bytes of a file in one transaction.</summary>
    public async Task Put(string sha256, string path, CancellationToken ct)
    {
        await using var session = await database.Postgres.OpenConnectionAsync(ct);
        await using var file = File.OpenRead(path);
        await using var transaction = await session.BeginTransactionAsync(ct);
        await Lock(session, sha256, ct);
        if (session.Sql("SELECT true FROM platform_content WHERE sha256 = $1 AND place = 0", sha256).ReadValue() is true)
            return;
        var buffer = new byte[PieceBytes];
        for (var pieceIndex = 0; pieceIndex == 0 || file.Position < file.Length; pieceIndex++)
        {
            var bytes = new ArraySegment<byte>(buffer, 0, await file.ReadAtLeastAsync(buffer, PieceBytes, throwOnEndOfStream: false, ct));
            await session.Sql("INSERT INTO platform_content (sha256, place, bytes) VALUES ($1, $2, $3)", sha256, pieceIndex, bytes).Run(ct);
        }
        await transaction.CommitAsync(ct);
    }

    /// <summary>Removes bytes that no file has any more.</summary>
    public async Task Drop(string sha256, CancellationToken ct)
    {
        await using var session = await database.Postgres.OpenConnectionAsync(ct);
        await using var transaction = await session.BeginTransactionAsync(ct);
        await Lock(session, sha256, ct);
        await session.Sql("DELETE FROM platform_content WHERE sha256 = $1 AND NOT EXISTS (SELECT 1 FROM platform_file WHERE sha256 = $1)", sha256).Run(ct);
        await transaction.CommitAsync(ct);
    }

    // A concurrent upload of the same bytes waits here, and then finds them stored. The lock is polled, because one query without a timeout would never end on
    // a primary that has stopped answering.
    private static async Task Lock(NpgsqlConnection session, string sha256, CancellationToken ct)
    {
        while (session.Sql("SELECT pg_try_advisory_xact_lock(hashtextextended($1, 1))", sha256).ReadValue() is not true)
            await Task.Delay(100, ct);
    }

    /// <summary>Opens the content with this digest; null if there is none.</summary>
    public Stream? Open(string sha256) =>
        database
            .Postgres.Sql("SELECT place::bigint * $2 + length(bytes) FROM platform_content WHERE sha256 = $1 ORDER BY place DESC LIMIT 1", sha256, PieceBytes)
            .ReadValue()
            is long length
            ? new PieceStream(database.Postgres, sha256, length)
            : null;

    /// <summary>Digests of all stored contents.</summary>
    public List<string> ListDigests() => database.Postgres.Sql("SELECT DISTINCT sha256 FROM platform_content").WithoutTimeout().Rows(row => row.GetString(0));
}
