using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Clocks;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

/// <summary>Loggers that ask for the time, and loggers whose clocks are off.</summary>
public abstract class ClockTests(HostFixture host)
{
    private Task<int> Look() => host.Services.GetRequiredService<SetClocks>().SetDueClocks(default);

    private static string Word(string frame, string name)
    {
        var from = frame.IndexOf(name + "=", StringComparison.Ordinal) + name.Length + 1;
        return frame[from..frame.IndexOfAny([';', '&'], from)];
    }

    internal static string Packet(string mn, DateTimeOffset says, int command = 2011, string area = "a21026-Rtd=1,a21026-Flag=N", int flag = 5) =>
        GatewayBench.Frame(
            $"QN={says.ToOffset(TimeSpan.FromHours(8)):yyyyMMddHHmmssfff};ST=31;CN={command};PW=123456;MN={mn};Flag={flag};CP=&&"
                + (command == 2011 ? $"DataTime={says.ToOffset(TimeSpan.FromHours(8)):yyyyMMddHHmmss};{area}&&" : $"{area}&&")
        );

    private static void Obey(TestLogger logger, string frame, string mn, string result = "ExeRtn=1")
    {
        logger.Send(GatewayBench.Frame($"QN={Word(frame, "QN")};ST=91;CN=9011;PW=123456;MN={mn};Flag=4;CP=&&QnRtn=1&&"));
        logger.Send(GatewayBench.Frame($"QN={Word(frame, "QN")};ST=91;CN=9012;PW=123456;MN={mn};Flag=4;CP=&&{result}&&"));
    }

    private void At(int hour, int minute) => host.Clock.SetBeijing(2026, 11, 19, hour, minute);

    [Theory]
    [InlineData(5, 4, 5)]
    [InlineData(1, 0, 1)]
    [InlineData(9, 8, 9)]
    public async Task Who_asks_for_the_time_is_answered_and_then_told_it(int flag, int answered, int told)
    {
        At(9, 59);
        using var engineer = await host.Engineer();
        var (_, _, monitor, mn) = await host.NewMonitor(engineer);
        using var logger = host.Logger();
        logger.Send(Packet(mn, host.Clock.GetUtcNow().AddSeconds(-90), 1013, "", flag));
        var answer = logger.Answer().ShouldNotBeNull();
        (Word(answer, "CN"), Word(answer, "Flag")).ShouldBe(("9013", $"{answered}"));
        var frame = logger.Answer().ShouldNotBeNull();
        (Word(frame, "CN"), Word(frame, "Flag"), Word(frame, "SystemTime")).ShouldBe(("1012", $"{told}", "20261119095900"));
        Obey(logger, frame, mn);

        var seen = await GatewayHosts.Until(
            () => engineer.GetAsync($"/api/links/{monitor}").Done(),
            file => file.GetProperty("clockSet").ValueKind != System.Text.Json.JsonValueKind.Null
        );
        seen.GetProperty("clockSet").GetProperty("offSeconds").GetDouble().ShouldBe(-90);
        seen.GetProperty("clockTried").ValueKind.ShouldBe(System.Text.Json.JsonValueKind.Null);
    }

    [Fact]
    public async Task The_clock_of_an_analyser_is_set_for_that_analyser()
    {
        At(9, 30);
        using var engineer = await host.Engineer();
        var (_, _, _, mn) = await host.NewMonitor(engineer);
        using var logger = host.Logger();
        logger.Send(Packet(mn, host.Clock.GetUtcNow(), 1013, "PolId=a21026"));
        logger.Answer()!.ShouldContain("CN=9013");
        logger.Answer()!.ShouldContain("CP=&&PolId=a21026;SystemTime=20261119093000&&");
    }

    [Fact]
    public async Task A_clock_so_far_ahead_that_all_data_are_refused_is_set_once_an_hour_even_over_a_restart()
    {
        At(8, 59);
        var engineer = await host.Engineer();
        var (_, _, monitor, mn) = await host.NewMonitor(engineer);
        var logger = host.Logger();
        var ahead = TimeSpan.FromMinutes(20);
        // A minute more each time shows that this very packet was read. Read after the next hour was set, it would be taken and answered.
        void Speak()
        {
            ahead += TimeSpan.FromMinutes(1);
            logger.Send(Packet(mn, host.Clock.GetUtcNow() + ahead));
            SpinWait.SpinUntil(() => host.Services.GetRequiredService<LinkBoard>().Find(mn)?.ClockDifference == ahead, 60_000).ShouldBeTrue();
        }
        Speak();
        // Not while an hour closes.
        await Look();
        logger.Answer(300).ShouldBeNull();

        At(9, 5);
        await Look();
        var frame = logger.Answer().ShouldNotBeNull();
        (Word(frame, "CN"), Word(frame, "SystemTime")).ShouldBe(("1012", "20261119090500"));
        Obey(logger, frame, mn, "ExeRtn=2");
        var seen = await GatewayHosts.Until(
            () => engineer.GetAsync($"/api/links/{monitor}").Done(),
            file => file.GetProperty("clockTried").ValueKind != System.Text.Json.JsonValueKind.Null
        );
        seen.GetProperty("clockSet").ValueKind.ShouldBe(System.Text.Json.JsonValueKind.Null);
        logger.Dispose();
        engineer.Dispose();

        await host.Restart();
        // A command that a busy machine answers late would be sent again, and be counted twice.
        host.AnswerCommandsWithin(TimeSpan.FromMinutes(1));
        using var later = await host.Engineer();
        logger = host.Logger();
        At(9, 50);
        Speak();
        await Look();
        logger.Answer(300).ShouldBeNull();
        // It does not obey: three times in a day are enough.
        var sent = 0;
        for (var hour = 10; hour < 20; hour++)
        {
            At(hour, 10);
            Speak();
            if (await Look() == 0)
                continue;
            sent++;
            Obey(logger, logger.Answer().ShouldNotBeNull(), mn, "ExeRtn=2");
            // Else the next hour finds it unanswered and sends it again.
            await GatewayHosts.Until(
                () => later.GetAsync($"/api/conversations?monitor={monitor}").Done(),
                talks => talks.GetProperty("items").EnumerateArray().All(talk => talk.GetProperty("state").GetString() is not ("asking" or "executing"))
            );
        }
        sent.ShouldBe(2);
        logger.Answer(300).ShouldBeNull();
        logger.Dispose();
    }

    [Fact]
    public async Task A_packet_that_waited_in_the_logger_does_not_make_its_clock_wrong()
    {
        At(15, 30);
        using var engineer = await host.Engineer();
        var (_, _, _, mn) = await host.NewMonitor(engineer);
        using var logger = host.Logger();
        logger.Send(Packet(mn, host.Clock.GetUtcNow()) + Packet(mn, host.Clock.GetUtcNow().AddHours(-3)));
        logger.Answer()!.ShouldContain("CN=9014");
        logger.Answer()!.ShouldContain("CN=9014");
        host.Services.GetRequiredService<LinkBoard>().Find(mn)!.ClockDifference.ShouldBe(TimeSpan.Zero);
        await Look();
        logger.Answer(300).ShouldBeNull();
    }
}

[Trait("run", "full")]
public sealed class SqliteClockTests(SqliteHost host) : ClockTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class PostgresClockTests(PostgresHost host) : ClockTests(host), IClassFixture<PostgresHost>;
