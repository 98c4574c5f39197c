using Qingjian.Judgement.AlarmConditions;
using Qingjian.Monitoring.Checking.AlarmConditions;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Checking.AlarmConditions;

public sealed class AlarmRestTests
{
    private static readonly DateTime Begin = new(2026, 11, 18);

    private static AlarmRule Rule(AlarmTerm when, int hold = 0) => new([new("提示", "blue", when, hold, 0)], new(60, 3), null);

    private static AlarmFeed Feed(string factor, AlarmPeriod period, IEnumerable<DateTime> came) =>
        new()
        {
            Values = new Dictionary<(string, AlarmPeriod), IReadOnlyList<AlarmReading>>(),
            Came = new Dictionary<(string, AlarmPeriod), IReadOnlyList<DateTime>> { [(factor, period)] = [.. came] },
            LimitOf = (_, _, _) => null,
            NameOf = code => code,
            UnitOf = _ => "",
        };

    [Theory]
    [InlineData(10, 0)]
    [InlineData(30, 0)]
    [InlineData(30, 20)]
    public void A_silence_is_noticed_at_the_same_look_with_fewer_than_half_of_the_looks(int minutes, int hold)
    {
        var (rule, random) = (Rule(new(AlarmTermKind.NoData) { Period = AlarmPeriod.Realtime, Minutes = minutes }, hold), new Random(minutes));
        var came = new List<DateTime> { Begin.AddMinutes(7) };
        while (came[^1] < Begin.AddDays(1))
            came.Add(came[^1].AddSeconds(random.Next(100) == 0 ? random.Next(5400) : 60));

        var (always, resting) = (Follow(rest: false), Follow(rest: true));

        always.Steps.ShouldNotBeEmpty();
        resting.Steps.ShouldBe(always.Steps);
        resting.Looks.ShouldBeLessThan(always.Looks / 2);

        (List<(DateTime Noticed, AlarmEvent Step)> Steps, int Looks) Follow(bool rest)
        {
            var (state, until, looks, steps) = (AlarmState.New(Begin), (DateTime?)null, 0, new List<(DateTime, AlarmEvent)>());
            foreach (var now in Enumerable.Range(0, 2880).Select(tick => Begin.AddSeconds(tick * 30)).Where(now => !(until > now)))
            {
                var feed = Feed("", AlarmPeriod.Realtime, came.Where(at => at < now && at > now.AddHours(-3)));
                // A condition without hours of watch asks no calendar.
                (state, var events) = FollowAlarm.Advance(rule, state, feed, feed.KnownUntil(rule, now), null!);
                steps.AddRange(events.Select(step => (now, step)));
                (until, looks) = (rest ? AlarmRest.CalculateRestEnd(rule, state, feed, now) : null, looks + 1);
            }
            return (steps, looks);
        }
    }

    [Theory]
    [InlineData(AlarmPeriod.Hour, 0, true)]
    [InlineData(AlarmPeriod.Hour, -60, false)]
    [InlineData(AlarmPeriod.Realtime, 0, false)]
    public void A_comparison_rests_only_when_all_that_came_is_taken_up_and_arrivals_will_tell_of_more(AlarmPeriod period, int lookedTo, bool rests) =>
        AlarmRest
            .CalculateRestEnd(
                Rule(new(AlarmTermKind.Compare) { Factor = "a34013", Period = period }),
                AlarmState.New(Begin.AddMinutes(lookedTo)),
                Feed("a34013", period, [Begin]),
                Begin
            )
            .HasValue.ShouldBe(rests);
}
