using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Readings;

public sealed class SqliteReadingStoreTests : ReadingStoreContract
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("qj-readings");
    private SqliteReadingStore store;

    public SqliteReadingStoreTests() => store = new SqliteReadingStore(folder.FullName);

    private protected override IReadingStore Store => store;

    private protected override void Restart()
    {
        store.Dispose();
        store = new SqliteReadingStore(folder.FullName);
    }

    [Fact]
    public void The_log_stays_short_with_one_reading_a_commit_and_shrinks_when_a_long_reader_has_gone()
    {
        var path = Path.Combine(folder.FullName, "readings-2026-11.db");
        var log = new FileInfo(path + "-wal");
        var written = 0;
        Write(5000);
        Length().ShouldBeLessThan(40);

        using (var reader = SqliteFile.OpenForReading(path))
        {
            reader.Run("BEGIN");
            reader.Scalar("SELECT count(*) FROM reading").ShouldBe(5000);
            Write(5000);
            Length().ShouldBeGreaterThan(40); // what the reader may still need is not thrown away
            reader.Run("COMMIT");
        }
        Write(1000);
        Length().ShouldBeLessThan(40);
        Restart();
        store.ReadAll(PeriodKind.Realtime, Eight, Eight + 20_000).Count.ShouldBe(11_000);

        void Write(int commits)
        {
            for (var n = 0; n < commits; n++, written++)
                store.Write([Reading("w01018:Rtd=1", written, PeriodKind.Realtime, Eight + written)], written + 1, (Eight + written - 28_800) * 1000);
        }

        double Length()
        {
            log.Refresh();
            return log.Length / 1048576.0;
        }
    }

    [Fact]
    public void A_month_whose_file_is_just_being_made_has_no_readings()
    {
        using (SqliteFile.OpenForWriting(Path.Combine(folder.FullName, "readings-2026-11.db")))
            store.Read(Mn, PeriodKind.Realtime, Eight - 600, Eight + 600).ShouldBeEmpty();
        store.Write([Reading("a21026:Rtd=1,Flag=N", 1, PeriodKind.Realtime)], 1, Eight * 1000);
        store.Read(Mn, PeriodKind.Realtime, Eight - 600, Eight + 600).Count.ShouldBe(1);
    }

    [Fact]
    public void A_month_from_before_the_days_were_noted_answers_the_same()
    {
        store.Write([Reading("a21026:Rtd=1,Flag=N", 1, PeriodKind.Realtime)], 1, Eight * 1000);
        store.Dispose();
        using (var file = SqliteFile.OpenForWriting(Path.Combine(folder.FullName, "readings-2026-11.db")))
            file.Run("DROP TABLE heard; DROP TABLE block");
        store = new SqliteReadingStore(folder.FullName);
        store.Write([Reading("a21026:Rtd=2,Flag=N", 2, PeriodKind.Realtime, Eight + 86_400)], 2, Eight * 1000);
        store.FindLatest(Mn, PeriodKind.Realtime, Eight - 600, Eight + 600)!.Time.ShouldBe(Eight);
        store.FindLatest(Mn, PeriodKind.Realtime, Eight, Eight + 900_000)!.Time.ShouldBe(Eight + 86_400);
    }

    [Fact]
    public void The_log_of_a_month_that_is_closed_is_empty_though_somebody_has_the_month_open()
    {
        var path = Path.Combine(folder.FullName, "readings-2026-11.db");
        store.Write([Reading("w01018:Rtd=1", 1, PeriodKind.Realtime)], 1, (Eight - 28_800) * 1000);
        using var reader = SqliteFile.OpenForReading(path);
        reader.Scalar("SELECT count(*) FROM reading").ShouldBe(1);
        store.Dispose();
        new FileInfo(path + "-wal").Length.ShouldBe(0);
        reader.Scalar("SELECT count(*) FROM reading").ShouldBe(1);
    }

    public override void Dispose()
    {
        store.Dispose();
        folder.Delete(recursive: true);
    }
}
