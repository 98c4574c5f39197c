using System.Diagnostics.Metrics;
using System.Net;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using OpenTelemetry.Logs;
using OpenTelemetry.Metrics;
using OpenTelemetry.Trace;
using Qingjian.Host.Telemetry;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Health;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;
using Qingjian.Tests.Platform.Messages;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Telemetry;

/// <summary>An installation that sends all its telemetry to a collector of the test.</summary>
public sealed class WatchedHost() : HostFixture(StorageKind.Embedded), IDisposable
{
    internal WebReceiver Collector { get; } = new() { Answer = (200, "") };

    protected override IEnumerable<KeyValuePair<string, string?>> Settings =>
        [
            new("Telemetry:Scraping", "true"),
            new("Telemetry:Address", $"{Collector.Address}/otlp/"),
            new("Telemetry:Headers", "X-Key=of-the-collector"),
            new("Telemetry:TraceShare", "1"),
        ];

    public void Dispose() => Collector.Dispose();
}

[Trait("run", "quick")]
public sealed class TelemetryTests(WatchedHost host) : IClassFixture<WatchedHost>
{
    private const string Marker = "marker-7f3a91";

    [Fact]
    public async Task The_metrics_tell_what_the_gateway_and_the_house_did()
    {
        using var engineer = await host.Engineer();
        using var watcher = host.Anonymous();
        var mn = (await host.NewMonitor(engineer)).Mn;
        var jobs = host.Services.GetRequiredService<Jobs>();
        using var logger = host.Logger();
        foreach (var (second, password) in new[] { (1, "123456"), (2, "wrong"), (3, "123456") })
            logger.Send(
                GatewayBench.Frame($"QN=2026111810000{second}001;ST=31;CN=2011;PW={password};MN={mn};Flag=5;CP=&&DataTime=2026111810000{second};a34013-Rtd=5&&")
            );
        (logger.Answer(), logger.Answer()).Item2.ShouldNotBeNull();
        await watcher.PostAsJsonAsync("/api/session", new { name = "nobody", password = "wrong" }).Refused();
        SpinWait.SpinUntil(() => Own().GetValueOrDefault("qingjian.gateway.answers") == 2, TimeSpan.FromMinutes(1));
        await jobs.Run(typeof(TellPulse), null, default);
        await jobs.Run(typeof(MeasureHouse), null, default);

        var own = Own();
        string[] counted = ["packets", "unanswered", "connections identified", "connections unidentified", "loggers online", "queue"];
        counted.Select(name => own[$"qingjian.gateway.{name}"]).ShouldBe([2, 1, 1, 0, 1, 0]);
        own["qingjian.sign_in.failures"].ShouldBeGreaterThan(0);
        var page = await watcher.GetStringAsync("/metrics");
        const string served = """
            gateway_connections gateway_packets_total gateway_unanswered_total gateway_answers_total gateway_answer_duration_seconds_bucket
            gateway_commit_duration_seconds_bucket gateway_queue gateway_queue_age_seconds gateway_silence_seconds readings_backlog disk_free_bytes
            evidence_lag_seconds audit_failures_total sign_in_failures_total facts_waiting alarms health report_age_seconds
            """;
        foreach (var name in served.Split([' ', '\n']))
            page.ShouldMatch($"\nqingjian_{name}[ {{]");
        page.ShouldNotContain(mn);
    }

    [Fact]
    public void Memory_is_told_by_what_holds_it()
    {
        const int size = 64 << 20;
        var block = System.Runtime.InteropServices.Marshal.AllocHGlobal(size);
        try
        {
            GC.Collect();
            var own = Own();
            own["qingjian.memory native"].ShouldBeGreaterThan(size);
            own["qingjian.memory sqlite"].ShouldBeGreaterThan(0);
            own["qingjian.memory objects"].ShouldBeInRange(1, GC.GetTotalAllocatedBytes());
        }
        finally
        {
            System.Runtime.InteropServices.Marshal.FreeHGlobal(block);
        }
    }

    [Fact]
    public async Task Answers_that_were_slow_in_the_last_beat_make_the_gateway_faulty()
    {
        var (jobs, processHealth) = (host.Services.GetRequiredService<Jobs>(), host.Services.GetRequiredService<ProcessHealth>());
        await jobs.Run(typeof(TellPulse), null, default);
        host.Services.GetRequiredService<GatewayHealth>().RecordWait(TimeSpan.FromSeconds(2.5));
        await jobs.Run(typeof(TellPulse), null, default);
        processHealth.Last!.Parts.ShouldContain(part => part.Figure == "应答过慢" && part.State == HealthLevel.Faulty);
        await jobs.Run(typeof(TellPulse), null, default);
        processHealth.Last.Parts.ShouldNotContain(part => part.Figure == "应答过慢");
    }

    [Fact]
    public async Task The_collector_gets_all_three_signals_and_nothing_that_people_typed()
    {
        using var engineer = await host.Engineer();
        engineer.DefaultRequestHeaders.Add("User-Agent", Marker);
        engineer.DefaultRequestHeaders.Add("X-Forwarded-For", "192.0.2.77");
        engineer.DefaultRequestHeaders.Add("traceparent", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01");
        engineer.DefaultRequestHeaders.Add("tracestate", $"a={Marker}");
        await engineer.GetAsync($"/api/outages/{Marker}?q={Marker}&{Marker}").Refused();
        await host.Services.GetRequiredService<Jobs>().Run(typeof(MeasureHouse), null, default);
        var fault = new InvalidOperationException(Marker, new FormatException(Marker));
        host.Services.GetRequiredService<ILogger<TelemetryTests>>().LogError(fault, "{Job} broke on {Account}.", "JobOfTheTest", Marker);

        // A span ends after its answer has left.
        SpinWait.SpinUntil(Flushed, TimeSpan.FromMinutes(1)).ShouldBeTrue();
        Sent("traces").ShouldSatisfyAllConditions(sent => sent.ShouldContain("GET /api/outages/{id}"), sent => sent.ShouldContain(nameof(MeasureHouse)));
        foreach (var said in new[] { "{Job} broke on {Account}.", "JobOfTheTest", "System.FormatException" })
            Sent("logs").ShouldContain(said);
        Sent("metrics").ShouldContain("qingjian.disk.free");
        foreach (var secret in new[] { Marker, "192.0.2.77", engineer.DefaultRequestHeaders.Authorization!.Parameter! })
            host.Collector.Calls.Where(call => call.Body.Contains(secret, StringComparison.Ordinal)).Select(call => call.Url).ShouldBeEmpty(secret);
        host.Collector.Heads.ShouldAllBe(head => head["X-Key"] == "of-the-collector");

        // What a flush answers says nothing: the page for Prometheus refuses every one.
        bool Flushed()
        {
            host.Services.GetRequiredService<TracerProvider>().ForceFlush();
            host.Services.GetRequiredService<LoggerProvider>().ForceFlush();
            host.Services.GetRequiredService<MeterProvider>().ForceFlush();
            return Sent("traces").Contains("/api/outages/{id}", StringComparison.Ordinal)
                && Sent("logs").Contains("JobOfTheTest", StringComparison.Ordinal)
                && Sent("metrics").Length > 0;
        }
        string Sent(string signal) => string.Concat(host.Collector.Calls.Where(call => call.Url == $"/otlp/v1/{signal}").Select(call => call.Body));
    }

    [Fact]
    public async Task What_a_busy_collector_turned_away_is_sent_again()
    {
        host.Collector.Answer = (429, "busy");
        // The exporter gives a line up after ten seconds, and on a busy machine the first refusal can take as long. Then another line is written.
        var repeated = false;
        for (var line = 0; line < 6 && !repeated; line++)
        {
            var job = $"JobTurnedAway{line}";
            host.Services.GetRequiredService<ILogger<TelemetryTests>>().LogError("{Job} broke.", job);
            repeated = await Task.Run(() => SpinWait.SpinUntil(() => Times(job) > 1, TimeSpan.FromSeconds(30)));
        }
        host.Collector.Answer = (200, "");
        repeated.ShouldBeTrue();

        int Times(string job) => host.Collector.Calls.Count(call => call.Body.Contains(job, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("X-Forwarded-For", "192.0.2.7")]
    [InlineData("X-Forwarded-For", "127.0.0.1")]
    [InlineData("X-Real-IP", "192.0.2.7")]
    [InlineData("Host", "qingjian.example.gov.cn")]
    public async Task A_proxy_on_the_machine_gets_no_metrics(string header, string value)
    {
        using var proxy = host.Anonymous();
        proxy.DefaultRequestHeaders.Add(header, value);
        (await proxy.GetAsync("/metrics").Code()).ShouldBe("metrics-closed");
    }

    [Theory]
    [InlineData("127.0.0.1", "localhost:8080", null, null, true)]
    [InlineData("::ffff:127.0.0.1", "[::1]:8080", null, null, true)]
    [InlineData("192.0.2.7", "127.0.0.1", null, null, false)]
    [InlineData("192.0.2.7", "a", "", "Bearer ", false)]
    [InlineData("192.0.2.7", "a", "the-token", "Bearer the-token", true)]
    [InlineData("192.0.2.7", "a", "the-token", "Bearer the-toke", false)]
    [InlineData("127.0.0.1", "localhost", "the-token", null, false)]
    public void Metrics_are_for_the_machine_itself_or_for_the_token(string peer, string asked, string? token, string? brought, bool admitted)
    {
        var http = new DefaultHttpContext { Connection = { RemoteIpAddress = IPAddress.Parse(peer) }, Request = { Host = new(asked) } };
        http.Request.Headers.Authorization = brought;
        MetricsEndpoint.IsAllowed(http, token).ShouldBe(admitted);
    }

    [Theory]
    [InlineData("Address", "collector:4318")]
    [InlineData("Address", "http://collector:99999")]
    [InlineData("Headers", "no pair")]
    [InlineData("Token", "short")]
    [InlineData("TraceShare", "10")]
    public void A_wrong_setting_is_named(string name, string value) =>
        Should.Throw<OptionsValidationException>(() => With(name, value)).Message.ShouldContain($"Telemetry:{name}");

    [Fact]
    public void Without_an_address_no_trace_and_no_log_is_taken() =>
        With("Address", "").ShouldNotContain(service => service.ServiceType == typeof(TracerProvider) || service.ServiceType == typeof(LoggerProvider));

    private static IServiceCollection With(string name, string value) =>
        new ServiceCollection().AddTelemetry(new ConfigurationBuilder().AddInMemoryCollection([new($"Telemetry:{name}", value)]).Build());

    // The page mixes in the other hosts of this process.
    private Dictionary<string, long> Own()
    {
        var (meters, seen) = (host.Services.GetRequiredService<IMeterFactory>(), new Dictionary<string, long>());
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, it) =>
        {
            if (instrument.IsObservable && instrument.Meter.Scope == meters)
                it.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<int>((instrument, value, _, _) => seen[instrument.Name] = value);
        listener.SetMeasurementEventCallback<long>(
            (instrument, value, tags, _) => seen[tags is [{ Key: "state" or "part" } state] ? $"{instrument.Name} {state.Value}" : instrument.Name] = value
        );
        listener.Start();
        listener.RecordObservableInstruments();
        return seen;
    }
}
