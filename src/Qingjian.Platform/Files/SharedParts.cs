using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Files;

/// <summary>The <see cref="FileParts"/> of a cluster, stored in the database because each part may reach a different process.</summary>
internal sealed class SharedParts(PostgresServers database)
{
    public Task Put(string upload, int index, ReadOnlyMemory<byte> bytes, DateTimeOffset now, CancellationToken ct) =>
        database
            .Sql(
                """
                INSERT INTO platform_part (upload, place, bytes, at) VALUES ($1, $2, $3, $4)
                ON CONFLICT (upload, place) DO UPDATE SET bytes = excluded.bytes, at = excluded.at
                """,
                upload,
                index,
                bytes,
                now.ToUnixTimeMilliseconds()
            )
            .Run(ct);

    public List<int> ListParts(string upload) =>
        database.Sql("SELECT place FROM platform_part WHERE upload = $1 ORDER BY place", upload).Rows(row => row.GetInt32(0));

    public Stream Open(string upload, int index) =>
        database.Sql("SELECT bytes FROM platform_part WHERE upload = $1 AND place = $2", upload, index).ReadValue() is byte[] bytes
            ? new MemoryStream(bytes)
            : throw new FileNotFoundException($"Part {index} of the upload {upload} is not there.");

    public void Delete(string upload) => database.Sql("DELETE FROM platform_part WHERE upload = $1", upload).WithoutTimeout().ReadValue();

    public void DeleteAbandoned(DateTimeOffset before) =>
        database
            .Sql(
                "DELETE FROM platform_part WHERE upload IN (SELECT upload FROM platform_part GROUP BY upload HAVING max(at) < $1)",
                before.ToUnixTimeMilliseconds()
            )
            .WithoutTimeout()
            .ReadValue();
}
