using Qingjian.Platform.Operations.Health;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Health;

public sealed class HealthRuleTests
{
    private const long GB = 1L << 30;
    private static readonly DateTimeOffset Now = new(2026, 11, 18, 10, 0, 0, TimeSpan.FromHours(8));

    [Theory]
    [InlineData("x.x.x.", "......")]
    [InlineData("xxx...", ".AAA..")]
    [InlineData("xx.x..", ".AAAA.")]
    public void A_part_is_worth_an_alarm_after_two_bad_beats_and_until_two_good_ones(string beats, string lasting)
    {
        ProgramReport? last = null;
        var seen = beats.Select(beat =>
        {
            last = new ProgramReport(
                "a",
                "a",
                "1",
                Now,
                Now,
                [new("磁盘", beat == 'x' ? HealthLevel.Faulty : HealthLevel.Doubtful, "", "")],
                []
            ).CarryOverFaults(last);
            return last.Lasting.Count == 0 ? '.' : 'A';
        });
        string.Concat(seen).ShouldBe(lasting);
    }

    [Fact]
    public void A_disk_is_faulty_below_15_per_cent_or_when_it_steadily_fills_within_a_day()
    {
        (Part(21).State, Part(16).State, Part(14).State).ShouldBe((HealthLevel.Sound, HealthLevel.Doubtful, HealthLevel.Faulty));
        (Part(14).Grave, Part(4).Grave).ShouldBe((false, true));
        var filling = Part(60, minute => minute * GB / 20);
        (filling.State, filling.Detail.Contains("约 20 小时", StringComparison.Ordinal)).ShouldBe((HealthLevel.Faulty, true));
        Part(60, minute => minute * GB / 30).State.ShouldBe(HealthLevel.Sound, "30 hours are left");
        Part(60, minute => minute > 50 ? 20 * GB : 0).State.ShouldBe(HealthLevel.Sound, "one backup is no rate");
        Part(60, minute => minute * GB, minutes: 10).State.ShouldBe(HealthLevel.Sound, "ten minutes are no rate");

        static HealthPart Part(long free, Func<int, long>? written = null, int minutes = 60) =>
            DiskRoom.BuildPart(
                free * GB,
                (100 - free) * GB,
                [
                    .. Enumerable
                        .Range(0, minutes + 1)
                        .Select(minute => new Beat
                        {
                            Program = "a",
                            At = minute * 60_000L,
                            FreeBytes = (100 * GB) - (written?.Invoke(minute) ?? 0),
                        }),
                ]
            );
    }

    [Theory]
    [InlineData(-3, 0.01, "快 3.0 秒", true)]
    [InlineData(3.5, 0.5, "慢 3.0 秒", true)]
    [InlineData(-1, 0.01, "快 1.0 秒", false)]
    [InlineData(8, 9, "一致", false)]
    public void A_clock_is_wrong_beyond_two_seconds_and_not_by_a_slow_answer(double said, double answered, string figure, bool faulty)
    {
        var part = ClockHealth.BuildPart(null, ClockHealth.CalculateLead(Now, Now.AddSeconds(said), Now.AddSeconds(answered)));
        (part.Figure, part.State == HealthLevel.Faulty).ShouldBe((figure, faulty));
    }

    [Theory]
    [InlineData("ANY 1 (s1, s2, s3)", "s1", "s3")]
    [InlineData("FIRST 1 (\"S2\",\"db-4\")", "", "db-4")]
    [InlineData("s1,s2,s3", "s3", "s1")]
    [InlineData("s2, s3", "", "s3")]
    [InlineData("ANY 1 (*)", "", "")]
    [InlineData("", "", "")]
    public void A_standby_that_is_named_and_does_not_follow_is_missed(string named, string primary, string missing)
    {
        var all = Standbys.AddMissing([new("s2", StandbyState.Synchronous, 0, 0)], named, primary);
        string.Concat(all.Where(one => one.State == StandbyState.Missing).Select(one => one.Name)).ShouldBe(missing);
        Standbys.BuildPart(all).State.ShouldBe(missing.Length > 0 ? HealthLevel.Faulty : HealthLevel.Sound);
    }

    [Fact]
    public void A_database_whose_commits_wait_for_no_standby_is_in_doubt()
    {
        Standbys.BuildPart([]).State.ShouldBe(HealthLevel.Doubtful);
        Standbys.BuildPart([new("s2", StandbyState.Asynchronous, 0, 0)]).Advice!.ShouldContain("synchronous_standby_names");
        Standbys.BuildPart([new("s2", StandbyState.Asynchronous, 0, 0), new("s3", StandbyState.Synchronous, 0, 0)]).State.ShouldBe(HealthLevel.Sound);
    }

    [Fact]
    public void A_cluster_without_a_synchronous_standby_raises_the_highest_alarm()
    {
        Of().ShouldBe((HealthLevel.Faulty, true));
        Of(StandbyState.Asynchronous).ShouldBe((HealthLevel.Faulty, true));
        Of(StandbyState.CatchingUp).ShouldBe((HealthLevel.Faulty, true));
        Of(StandbyState.Synchronous, StandbyState.Missing).ShouldBe((HealthLevel.Faulty, false));
        Of(StandbyState.Synchronous, StandbyState.Asynchronous).ShouldBe((HealthLevel.Sound, false));

        static (HealthLevel, bool) Of(params StandbyState[] states)
        {
            var part = Standbys.BuildPart([.. states.Select(state => new Standby("s", state, 0, 0))], needed: true);
            return (part.State, part.Grave);
        }
    }

    [Fact]
    public void While_nothing_can_be_written_the_standby_comes_first_and_other_advice_points_to_it()
    {
        var (sound, cause) = (new HealthPart("磁盘", HealthLevel.Sound, "", ""), Standbys.BuildPart([], needed: true));
        var shown = Standbys.PutCauseFirst([sound, sound.WorsenIf(true, HealthLevel.Faulty, "请重启程序。"), cause]);
        shown.Select(part => part.Advice).ShouldBe([cause.Advice, null, "请先恢复数据库备库。恢复后如果仍有此项：请重启程序。"]);
    }

    [Fact]
    public void A_stop_of_the_database_is_a_fault_until_ten_minutes_after_it()
    {
        var since = new DateTimeOffset(2026, 11, 17, 23, 6, 0, TimeSpan.Zero);
        var stop = new DatabaseStop(since, since.AddMinutes(5));
        var part = stop.PartAt(since.AddMinutes(14)).ShouldNotBeNull();
        (part.State, part.Figure).ShouldBe((HealthLevel.Faulty, "约 5 分钟"));
        part.Detail.ShouldContain("数据库自11月18日07:06至11月18日07:11不能写入");
        stop.PartAt(since.AddMinutes(15)).ShouldBeNull();
        stop.Explains(since.AddSeconds(-30), since.AddMinutes(6)).ShouldBeTrue();
        stop.Explains(since.AddHours(-1), since.AddMinutes(6)).ShouldBeFalse();
    }

    [Fact]
    public void A_standby_is_faulty_a_minute_behind() => Standbys.BuildPart([new("s2", StandbyState.Asynchronous, 61, GB)]).State.ShouldBe(HealthLevel.Faulty);
}
