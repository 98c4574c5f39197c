using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Readings;

public sealed class PostgresReadingStoreTests : ReadingStoreContract
{
    private readonly PostgresServers source = new(PostgresServer.NewDatabase());
    private PostgresReadingStore store;

    public PostgresReadingStoreTests() => store = new PostgresReadingStore(source);

    private protected override IReadingStore Store => store;

    private protected override void Restart()
    {
        store.Dispose();
        store = new PostgresReadingStore(source);
    }

    [Fact]
    public async Task Split_packets_of_many_loggers_are_joined_without_reading_other_tables_through()
    {
        var mns = Enumerable.Range(0, 2000).Select(number => $"{number:D24}").ToList();
        store.Write(mns.ConvertAll(mn => Reading("a21026:Avg=1", 1, PeriodKind.Day, mn: mn)), 1, 0);
        store.Write([.. mns.SelectMany(mn => new[] { Reading("a21026:Avg=2", 2, mn: mn), Reading("a21002:Avg=3", 3, mn: mn) })], 2, 0);
        store.ReadAll(PeriodKind.Hour, Eight, Eight + 1).Count(hour => hour.UnpackCells().Count == 2).ShouldBe(mns.Count);

        // A session tells its counts when it ends.
        Restart();
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (Counted("n_tup_upd", PeriodKind.Hour) < mns.Count)
            await Task.Delay(50, limit.Token);
        Counted("seq_tup_read + idx_tup_fetch", PeriodKind.Day).ShouldBe(0);

        long Counted(string what, PeriodKind kind)
        {
            using var ask = source.CreateCommand($"SELECT sum({what})::bigint FROM pg_stat_user_tables WHERE starts_with(relname, 'reading_{(int)kind}_')");
            return (long)ask.ExecuteScalar()!;
        }
    }

    public override void Dispose()
    {
        store.Dispose();
        source.Dispose();
    }
}
