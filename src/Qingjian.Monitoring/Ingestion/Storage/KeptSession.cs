using Npgsql;

namespace Qingjian.Monitoring.Ingestion.Storage;

/// <summary>A session for one loop: it gives a frozen server up within seconds, and is opened anew after a fault, wherever the primary is then.</summary>
internal sealed class KeptSession(MainDatabase database, string name) : IDisposable
{
    private NpgsqlConnection? session;

    public async Task Use(Func<NpgsqlConnection, Task> work, CancellationToken ct)
    {
        try
        {
            await work(session ??= await database.OpenOwnSession(name, "", ct));
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public void Dispose() => Interlocked.Exchange(ref session, null)?.Dispose();
}
