using System.Text;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Readings;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Readings;

/// <summary>What every reading store promises: a value once stored is never changed in silence, revisions are in order, late ones are known.</summary>
public abstract class ReadingStoreContract : IDisposable
{
    private protected const string Mn = "010000A8900016F000169DC0";

    // 2026-11-22 08:00 in seconds of Beijing time since 1970, and as an instant in milliseconds.
    private protected static readonly long Eight = new DateTimeOffset(2026, 11, 22, 8, 0, 0, TimeSpan.Zero).ToUnixTimeSeconds();
    private static readonly long Now = (Eight * 1000) - (8 * 3_600_000L);

    private protected abstract IReadingStore Store { get; }

    private protected abstract void Restart();

    public abstract void Dispose();

    /// <param name="text">e.g. <c>a21026:Rtd=1.50,Flag=N;a21002:Rtd=2</c>.</param>
    private protected static IncomingReading Reading(
        string text,
        long raw,
        PeriodKind kind = PeriodKind.Hour,
        long? time = null,
        string mn = Mn,
        long? qn = null,
        bool late = false
    )
    {
        var packer = new PartPacker();
        packer.Begin();
        foreach (var item in text.Split(';'))
        {
            packer.OpenFactor(Encoding.UTF8.GetBytes(item.Split(':')[0]));
            foreach (var pair in item.Split(':')[1].Split(',', StringSplitOptions.RemoveEmptyEntries))
            {
                var (name, value) = (pair.Split('=')[0], pair.Split('=')[1]);
                if (name == "Flag")
                    packer.Flag(value[0]);
                else
                    packer.AddValue(Encoding.UTF8.GetBytes(name), Encoding.UTF8.GetBytes(value));
            }
        }
        return new IncomingReading(mn, kind, time ?? Eight, packer.End(new Origin(new RawId(raw), Now + raw, qn ?? raw), late));
    }

    private void Write(params IncomingReading[] readings) => Store.Write(readings, Store.Cursor + 1, Now);

    private static string Show(StoredReading? reading) =>
        reading is null
            ? ""
            : string.Join(
                ';',
                reading
                    .UnpackCells()
                    .OrderBy(cell => cell.Code, StringComparer.Ordinal)
                    .Select(cell =>
                        $"{cell.Code}:{string.Join(',', cell.Values.Select(v => $"{v.Field}={v.Number?.ToString(System.Globalization.CultureInfo.InvariantCulture) ?? v.Text ?? "-"}"))},{cell.Flag}"
                    )
            );

    private string Current(PeriodKind kind = PeriodKind.Hour, long? time = null) => Show(Store.FindLatest(Mn, kind, time ?? Eight, (time ?? Eight) + 1));

    [Fact]
    public void Spans_that_are_read_ahead_are_those_that_are_read_singly()
    {
        string[] loggers = [Mn, "OTHER"];
        PeriodKind[] kinds = [PeriodKind.Hour, PeriodKind.Minute];
        long[] hours = [-2000, -1999, -30, 0, 1];
        (long From, long Until)[] times = [(-2000, -1999), (-2001, 2), (-30, 1), (0, 2), (5, 6)];
        Write([.. from mn in loggers from kind in kinds from hour in hours select Reading($"a21026:Avg={hour}", 1, kind, Eight + hour * 3600, mn)]);
        Store.Archive(Eight - 1000 * 3600, default).ShouldBe(4);
        List<ReadingSpan> spans =
        [
            .. from time in times
            from mn in loggers.Append("NEVER")
            from kind in kinds
            from lastOnly in (bool[])[false, true]
            select new ReadingSpan(mn, kind, Eight + time.From * 3600, Eight + time.Until * 3600, lastOnly),
        ];
        var ahead = new ReadAhead(Store, stored => new(Text(stored), stored.Kind, default, 0, []), spans);
        // The second time they are no longer announced.
        foreach (var span in spans.Concat(spans))
        {
            var singly = Store.Read(span.Mn, span.Kind, span.From, span.Until).Select(Text).ToList();
            ahead.Read(span).Select(reading => reading.Mn).ShouldBe(span.LastOnly ? singly.TakeLast(1) : singly, $"{span}");
            Store.ReadAll(span.Kind, span.From, span.Until, new HashSet<string> { span.Mn }).Select(Text).ShouldBe(singly, ignoreOrder: true);
        }

        static string Text(StoredReading reading) => $"{reading.Mn} {reading.Time} {Show(reading)}";
    }

    [Fact]
    public void A_gap_that_is_filled_beside_live_values_keeps_repeats_and_revisions_apart()
    {
        void Send(int hour, int value, long raw) => Write(Reading($"a21026:Avg={value}", raw, time: Eight + hour * 3600));
        Send(3, 1, 1);
        // The writer no longer knows that this hour of the gap is stored.
        Restart();
        foreach (var (hour, value, raw) in new[] { (0, 1, 2), (9, 1, 3), (1, 1, 4), (10, 1, 5), (2, 1, 6), (2, 1, 7), (3, 2, 8), (4, 1, 9) })
            Send(hour, value, raw);

        var stored = Store.Read(Mn, PeriodKind.Hour, Eight, Eight + 86_400).Select(each => $"{(each.Time - Eight) / 3600}/{each.Revision}");
        stored.ShouldBe(["0/0", "1/0", "2/0", "3/1", "4/0", "9/0", "10/0"]);
        Store.ReadChanges(0, 20).Count.ShouldBe(8);
    }

    [Fact]
    public void The_oldest_and_the_newest_few_are_found_across_days_and_months()
    {
        long[] hours = [-1000, -999, -30, 0, 1];
        Write([.. hours.Select(hour => Reading("a21026:Avg=1", 1, time: Eight + hour * 3600)), Reading("a21026:Avg=2", 2, mn: "OTHER")]);
        IEnumerable<long> Taken(long from, long until, int max, bool newestFirst) =>
            Store.Take(Mn, PeriodKind.Hour, Eight + from * 3600, Eight + until * 3600, max, newestFirst).Select(each => (each.Time - Eight) / 3600);

        Taken(-90_000, 90_000, 3, false).ShouldBe([-1000, -999, -30]);
        Taken(-90_000, 90_000, 4, true).ShouldBe([1, 0, -30, -999]);
        Taken(-999, 1, 9, true).ShouldBe([0, -30, -999]);
    }

    [Fact]
    public void Changes_keep_their_order_when_a_value_of_next_month_came_between()
    {
        Write(Reading("a21026:Avg=1", 1, time: Eight + 10 * 86_400));
        Write(Reading("a21026:Avg=2", 2));
        Store.ReadChanges(0, 1).ShouldHaveSingleItem().Time.Month.ShouldBe(12);
        Store.ReadChanges(0, 9).Select(change => change.Time.Month).ShouldBe([12, 11]);
    }

    [Theory]
    [InlineData("a21026:Avg=35.10,Min=-0.152,Max=1234567.123456,Flag=N;a19001:Avg=0,Flag=D", "a19001:Avg=0,D;a21026:Avg=35.10,Min=-0.152,Max=1234567.123456,N")]
    [InlineData("w01018:Avg=NaN,Cou=,Max=1e3,Min=<0.5", "w01018:Avg=-,Cou=-,Max=1000,Min=<0.5,N")]
    [InlineData("w01018:SampleTime=20261122081500,Avg=99999999999999999999.5,Flag=T", "w01018:SampleTime=20261122081500,Avg=99999999999999999999.5,T")]
    public void Values_come_back_digit_for_digit(string sent, string stored)
    {
        Write(Reading(sent, 1));
        Restart();
        Current().ShouldBe(stored);
    }

    [Fact]
    public void A_repeat_changes_nothing_and_only_moves_the_qn_forward()
    {
        Write(Reading("a21026:Avg=35.1,Flag=N", 1));
        Write(Reading("a21026:Avg=35.10,Flag=N", 2, qn: 50));
        var reading = Store.FindLatest(Mn, PeriodKind.Hour, Eight, Eight + 1)!;
        reading.Revision.ShouldBe(0);
        reading.Parts.Single().Origin.ShouldBe(new Origin(new RawId(1), Now + 1, 50));
        // A third value, younger than the first but older than its repeat, does not become current.
        Write(Reading("a21026:Avg=36,Flag=N", 3, qn: 40));
        Current().ShouldBe("a21026:Avg=35.1,N");
    }

    [Fact]
    public void Another_value_becomes_current_and_the_earlier_one_stays_readable()
    {
        Write(Reading("a21026:Avg=35.1,Flag=N;a21002:Avg=7,Flag=N", 1));
        Write(Reading("a21026:Avg=20,Flag=N;a21002:Avg=7,Flag=N", 2));
        Current().ShouldBe("a21002:Avg=7,N;a21026:Avg=20,N");
        Store.FindLatest(Mn, PeriodKind.Hour, Eight, Eight + 1)!.Revision.ShouldBe(1);
        var old = Store.ReadRevisions(Mn, PeriodKind.Hour, Eight).Single();
        Show(old).ShouldBe("a21026:Avg=35.1,N");
        old.Parts.Single().Origin.Raw.ShouldBe(new RawId(1));
    }

    [Fact]
    public void A_late_old_packet_and_a_repeat_of_a_superseded_one_never_become_current()
    {
        Write(Reading("a21026:Avg=35.1,Flag=N", 1, qn: 10));
        Write(Reading("a21026:Avg=20,Flag=N", 2, qn: 20));
        Write(Reading("a21026:Avg=35.1,Flag=N", 3, qn: 10));
        Write(Reading("a21026:Avg=44,Flag=N", 4, qn: 15));
        Write(Reading("a21026:Avg=44,Flag=N", 5, qn: 15));
        Current().ShouldBe("a21026:Avg=20,N");
        Store.ReadRevisions(Mn, PeriodKind.Hour, Eight).Select(Show).ShouldBe(["a21026:Avg=35.1,N", "a21026:Avg=44,N"]);
    }

    [Fact]
    public void Values_equal_to_an_older_revision_with_a_newer_qn_are_a_new_revision()
    {
        Write(Reading("a21026:Avg=1,Flag=N", 1));
        Write(Reading("a21026:Avg=2,Flag=N", 2));
        Write(Reading("a21026:Avg=1,Flag=N", 3));
        Current().ShouldBe("a21026:Avg=1,N");
        Store.FindLatest(Mn, PeriodKind.Hour, Eight, Eight + 1)!.Revision.ShouldBe(2);
    }

    [Fact]
    public void Parts_of_a_split_packet_add_their_factors_in_any_order()
    {
        Write(Reading("w01018:Avg=40,Flag=N", 2), Reading("w00000:Avg=17.5,Flag=N", 1));
        Current().ShouldBe("w00000:Avg=17.5,N;w01018:Avg=40,N");
        var reading = Store.FindLatest(Mn, PeriodKind.Hour, Eight, Eight + 1)!;
        reading.Revision.ShouldBe(0);
        reading.UnpackCells().Single(cell => cell.Code == "w00000").Origin.Raw.ShouldBe(new RawId(1));
    }

    [Fact]
    public void A_flag_alone_may_change_and_is_a_revision_too()
    {
        Write(Reading("a21026:Avg=35.1,Flag=N", 1));
        Write(Reading("a21026:Avg=35.1,Flag=M", 2));
        Current().ShouldBe("a21026:Avg=35.1,M");
        Store.ReadRevisions(Mn, PeriodKind.Hour, Eight).Count.ShouldBe(1);
    }

    [Fact]
    public void Work_done_again_after_a_crash_leaves_the_same_readings_and_tells_the_change_again()
    {
        var batch = new[] { Reading("a21026:Avg=1,Flag=N", 1), Reading("a21026:Avg=2,Flag=N", 2) };
        Store.Write(batch, 7, Now);
        var told = Store.ReadChanges(0, 100).Count;
        Restart();
        Store.Cursor.ShouldBe(7);
        Store.Write(batch, 7, Now);
        Current().ShouldBe("a21026:Avg=2,N");
        Store.ReadRevisions(Mn, PeriodKind.Hour, Eight).Count.ShouldBe(1);
        Store.ReadChanges(0, 100).Count.ShouldBeGreaterThan(told);
    }

    [Fact]
    public void Changes_name_period_values_once_each_and_what_was_revised()
    {
        Write(Reading("a21026:Avg=1,Flag=N", 1), Reading("a21026:Rtd=1,Flag=N", 2, PeriodKind.Realtime));
        Write(Reading("a21026:Avg=1,Flag=N", 3));
        Write(Reading("a21026:Avg=9,Flag=N", 4, late: true));
        Restart();
        var changes = Store.ReadChanges(0, 100);
        changes.Count.ShouldBe(2);
        changes[0].Revised.ShouldBeEmpty();
        changes[0].Time.ShouldBe(new DateTimeOffset(2026, 11, 22, 8, 0, 0, TimeSpan.FromHours(8)));
        changes[1].Revised.ShouldBe(["a21026"]);
        changes[1].Late.ShouldBeTrue();
        Store.ReadChanges(changes[0].Position, 100).Count.ShouldBe(1);
    }

    [Fact]
    public void A_series_is_read_over_month_ends_for_one_logger_only_in_order_of_time()
    {
        var start = new DateTimeOffset(2026, 10, 31, 22, 0, 0, TimeSpan.Zero).ToUnixTimeSeconds();
        var readings = new List<IncomingReading>();
        for (var n = 0; n < 6; n++)
        {
            readings.Add(Reading($"a21026:Avg={n},Flag=N", n + 1, time: start + (n * 3600)));
            readings.Add(Reading("a21026:Avg=77,Flag=N", n + 100, time: start + (n * 3600), mn: "OTHER"));
        }
        readings.Reverse();
        Write([.. readings]);
        Restart();
        Store
            .Read(Mn, PeriodKind.Hour, start + 3600, start + (5 * 3600))
            .Select(Show)
            .ShouldBe(["a21026:Avg=1,N", "a21026:Avg=2,N", "a21026:Avg=3,N", "a21026:Avg=4,N"]);
        Store.ReadAll(PeriodKind.Hour, start, start + 7200).Count.ShouldBe(4);
        Store.FindLatest(Mn, PeriodKind.Hour, start, start + 86400)!.Time.ShouldBe(start + (5 * 3600));
    }

    [Fact]
    public void Several_moments_of_one_minute_are_kept_apart()
    {
        Write(Reading("a21026:Rtd=1,Flag=N", 1, PeriodKind.Realtime, Eight), Reading("a21026:Rtd=2,Flag=N", 2, PeriodKind.Realtime, Eight + 30));
        Store.Read(Mn, PeriodKind.Realtime, Eight, Eight + 60).Count.ShouldBe(2);
        Store.FindLatest(Mn, PeriodKind.Realtime, Eight - 600, Eight + 60)!.Time.ShouldBe(Eight + 30);
    }

    [Fact]
    public void The_last_word_of_a_logger_is_found_days_later_and_none_is_made_up()
    {
        const int day = 86_400;
        Write(
            Reading("a21026:Rtd=1,Flag=N", 1, PeriodKind.Realtime, Eight),
            Reading("a21026:Rtd=2,Flag=N", 2, PeriodKind.Realtime, Eight + (9 * day), "OTHER")
        );
        Write(Reading("a21026:Rtd=3,Flag=N", 3, PeriodKind.Realtime, Eight + (3 * day)));
        Store.FindLatest(Mn, PeriodKind.Realtime, Eight - day, Eight + (9 * day))!.Time.ShouldBe(Eight + (3 * day));
        Store.FindLatest(Mn, PeriodKind.Realtime, Eight - day, Eight + (3 * day))!.Time.ShouldBe(Eight);
        Store.FindLatest(Mn, PeriodKind.Realtime, Eight + 60, Eight + (3 * day)).ShouldBeNull();
        Store.FindLatest(Mn, PeriodKind.Minute, Eight - day, Eight + (9 * day)).ShouldBeNull();
    }

    [Fact]
    public void A_stored_hour_is_revised_though_it_is_later_than_all_that_came_since_the_start()
    {
        Write(Reading("a21026:Avg=1", 1));
        Restart();
        Write(Reading("a21026:Avg=7", 2, time: Eight - 7200));
        Write(Reading("a21026:Avg=8", 3, time: Eight - 3600), Reading("a21026:Avg=2", 4));
        Write(Reading("a21026:Avg=3", 5, time: Eight + 3600), Reading("a21026:Avg=4", 6, time: Eight + 3600));

        Store
            .Read(Mn, PeriodKind.Hour, Eight - 7200, Eight + 7200)
            .Select(Show)
            .ShouldBe(["a21026:Avg=7,N", "a21026:Avg=8,N", "a21026:Avg=2,N", "a21026:Avg=4,N"]);
        Show(Store.ReadRevisions(Mn, PeriodKind.Hour, Eight).ShouldHaveSingleItem()).ShouldBe("a21026:Avg=1,N");
        Store.ReadChanges(0, 9).Select(change => change.Revised.Count).ShouldBe([0, 0, 0, 1, 0, 1]);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    [InlineData(15)]
    public void Of_many_loggers_a_few_or_most_are_read_alone(int wanted)
    {
        var mns = Enumerable.Range(0, 20).Select(number => $"MN{number:00}").ToList();
        Write([.. from hour in Enumerable.Range(0, 3) from mn in mns select Reading("a21026:Avg=1", 1, time: Eight + (hour * 3600), mn: mn)]);

        var asked = mns.Take(wanted).Select(mn => mn.ToLowerInvariant()).Append("unknown").ToHashSet(StringComparer.OrdinalIgnoreCase);
        Store
            .ReadAll(PeriodKind.Hour, Eight, Eight + 7200, asked)
            .Select(reading => (reading.Mn, reading.Time))
            .ShouldBe(mns.Take(wanted).SelectMany(mn => new[] { (mn, Eight), (mn, Eight + 3600) }), ignoreOrder: true);
    }

    [Fact]
    public void Changes_go_when_they_are_old()
    {
        for (var hour = 0; hour < 3; hour++)
            Store.Write([Reading("a21026:Avg=1", hour + 1, time: Eight + (hour * 3600))], hour + 1, Now + hour);
        Store.Drop(PeriodKind.Realtime, Eight, Now + 2);
        Store.ReadChanges(0, 9).ShouldHaveSingleItem().Position.ShouldBe(3);
        Store.Drop(PeriodKind.Realtime, Eight, Now + 3);
        Store.ReadChanges(0, 9).ShouldBeEmpty();
    }

    [Fact]
    public void Old_changes_go_from_a_month_whose_readings_stay_and_many_rows_go_to_the_last()
    {
        Store.Write([Reading("a21026:Avg=1", 1)], 1, Now + 5 * 86_400_000L);
        Write([.. Enumerable.Range(0, 4500).Select(n => Reading("a21026:Avg=1", n, PeriodKind.Minute, Eight + n * 60))]);
        Store.Drop(PeriodKind.Minute, Eight - 180 * 86_400, Now + 1);
        Store.ReadChanges(0, 9).ShouldHaveSingleItem().Kind.ShouldBe(PeriodKind.Hour);
        Store.ReadAll(PeriodKind.Minute, 0, 2 * Eight).Count.ShouldBe(4500);
        Store.Drop(PeriodKind.Minute, Eight + 62 * 86_400, 0);
        Store.ReadAll(PeriodKind.Minute, 0, 2 * Eight).ShouldBeEmpty();
    }

    // Samples are never archived, and are otherwise kept as hours are: both get the same packets, and must give the same answers.
    [Fact]
    public void Archiving_changes_no_answer_whatever_is_repeated_corrected_or_sent_late()
    {
        var (random, raw, archived) = (new Random(18), 0, 0L);
        for (var round = 0; round < 10; round++)
        {
            var batch = Enumerable
                .Range(0, 60)
                .Select(_ =>
                    Reading($"a{random.Next(2)}:Avg={random.Next(3)}.10,Flag={"NND"[random.Next(3)]}", ++raw, time: Time(), mn: Logger(), qn: random.Next(99))
                )
                .ToList();
            Write([.. batch, .. batch.Select(hour => hour with { Kind = PeriodKind.Sample })]);
            Compare();
            archived += Store.Archive(Time() + 16 * 86_400, default);
            if (round == 5)
                Restart();
            Compare();
        }
        archived.ShouldBeGreaterThan(200);
        var told = Store.ReadChanges(0, 9999).ToLookup(change => change.Kind, change => $"{change.Mn} {change.Time} {string.Join(',', change.Revised)}");
        told[PeriodKind.Hour].ShouldBe(told[PeriodKind.Sample]);

        // The first and the last hours of days, and so of blocks and months.
        long Time() => Eight - 8 * 3600 + (random.Next(-8, 8) * 2 + 1) * 86_400 - random.Next(2) * 3600;

        string Logger() => $"MN{random.Next(random.Next(2) == 0 ? 2 : 12)}";

        void Compare()
        {
            Same(kind => Sorted(Store.ReadAll(kind, 0, 2 * Eight)));
            Same(kind => Store.ReadAllRevisions(kind, 0, 2 * Eight));
            for (var question = 0; question < 6; question++)
            {
                var (mn, one, other, max) = (Logger(), Time(), Time(), random.Next(1, 9));
                var (first, end) = (Math.Min(one, other), Math.Max(one, other));
                Same(kind => Store.Read(mn, kind, first, end));
                Same(kind => [Store.FindLatest(mn, kind, first, end)]);
                Same(kind => Store.Take(mn, kind, first, end, max, newestFirst: one < other));
                Same(kind => Sorted(Store.ReadAll(kind, first, end, new HashSet<string> { mn, "MN0" })));
            }
        }

        static IEnumerable<StoredReading> Sorted(IEnumerable<StoredReading> all) => all.OrderBy(each => (each.Mn, each.Time));

        static void Same(Func<PeriodKind, IEnumerable<StoredReading?>> ask) =>
            HourBlockTests
                .Exactly(ask(PeriodKind.Hour))
                .ShouldBe(HourBlockTests.Exactly(ask(PeriodKind.Sample)).Replace("Sample", "Hour", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Hours_that_are_corrected_and_read_while_they_are_archived_lose_nothing()
    {
        var correcting = Task.Run(() =>
        {
            for (var n = 0; n < 30; n++)
            {
                Write(Reading($"a21026:Avg={n}", n));
                Store.Read(Mn, PeriodKind.Hour, Eight, Eight + 1).ShouldHaveSingleItem().Revision.ShouldBe(n);
            }
        });
        while (!correcting.IsCompleted)
            Store.Archive(2 * Eight, default);
        await correcting;
        Current().ShouldBe("a21026:Avg=29,N");
    }

    [Fact]
    public void Hours_are_archived_once_when_their_block_has_ended_and_can_be_forgotten_there()
    {
        Write(Reading("a21026:Avg=35.10", 1));
        var end = HourBlock.EndOf(HourBlock.StartOf(Eight));
        (Store.Archive(end - 1, default), Store.Archive(end, default), Store.Archive(end, default)).ShouldBe((0, 1, 0));
        Store.Drop(PeriodKind.Minute, 2 * Eight, 0);
        Current().ShouldBe("a21026:Avg=35.10,N");
        Store.Drop(PeriodKind.Hour, 2 * Eight, 0);
        Current().ShouldBe("");
    }

    [Fact]
    public void Retention_forgets_one_kind_and_leaves_the_others()
    {
        Write(Reading("a21026:Rtd=1,Flag=N", 1, PeriodKind.Realtime), Reading("a21026:Avg=1,Flag=N", 2));
        // PostgreSQL lets whole months go.
        Store.Drop(PeriodKind.Realtime, Eight + (62 * 86400), 0);
        Current(PeriodKind.Realtime).ShouldBe("");
        Current().ShouldBe("a21026:Avg=1,N");
    }
}
