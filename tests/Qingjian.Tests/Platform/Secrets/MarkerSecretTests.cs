using System.Collections.Concurrent;
using System.Text;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Secrets;

/// <summary>Looks for planted secrets in every output of the program. Exports and public pages are read from the program, so a new one is searched
/// automatically.</summary>
[Trait("run", "sweep")]
public sealed class MarkerSecretTests(MarkerSecretTests.Listened host) : IClassFixture<MarkerSecretTests.Listened>
{
    private static readonly Role[] Readers =
    [
        Role.EnforcementLead,
        Role.MonitoringEngineer,
        Role.SecurityAdministrator,
        Role.AuditAdministrator,
        Role.SystemAdministrator,
    ];

    public sealed class Listened() : HostFixture(StorageKind.Embedded)
    {
        protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Logging:Kept:LogLevel:Default", "Information")];
    }

    [ProviderAlias("Kept")]
    private sealed class KeptLog : ILoggerProvider, ILogger
    {
        public ConcurrentQueue<string> Lines { get; } = [];

        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            Lines.Enqueue($"{formatter(state, exception)} {exception}");

        public void Dispose() { }
    }

    [Fact]
    public async Task R21_P14_No_marker_shows_in_log_audit_exports_public_pages_or_files()
    {
        using var log = new KeptLog();
        host.Services.GetRequiredService<ILoggerFactory>().AddProvider(log);
        var planted = await Planted.In(host);
        await host.Services.GetRequiredService<Sequencer>().CatchUp(default);
        var said = await Answers(planted);
        said.Count(each => each.Where.EndsWith("/export", StringComparison.Ordinal)).ShouldBeGreaterThan(50);
        said.Count(each => each.Where.StartsWith("/api/public/", StringComparison.Ordinal)).ShouldBeGreaterThan(10);
        said.ShouldContain(each => each.Text.Contains("PW=******", StringComparison.Ordinal));
        log.Lines.ShouldContain(line => line.Contains("/api/public/complaints", StringComparison.Ordinal));
        said.AddRange(log.Lines.Select(line => ("log", line)));
        foreach (var file in Directory.EnumerateFiles(host.Folder, "*", SearchOption.AllDirectories).Where(IsReadable))
        {
            using var reader = new StreamReader(File.Open(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete), Encoding.Latin1);
            said.Add((Path.GetRelativePath(host.Folder, file), await reader.ReadToEndAsync()));
        }

        var seen =
            from each in said
            from marker in planted.Markers
            where each.Text.Contains(marker, StringComparison.Ordinal)
            select $"{marker} in {(each.Where.StartsWith("raw-", StringComparison.Ordinal) ? "raw packets" : each.Where)}";
        // Raw packets are evidence and stay as they came.
        seen.Distinct().ShouldBe([$"{Planted.LoggerPassword} in raw packets", $"{Planted.WrongLoggerPassword} in raw packets"], ignoreOrder: true);
    }

    // The program holds its lock files open.
    private static bool IsReadable(string file) => Path.GetFileName(file) != "in-use" && new FileInfo(file).Length > 0;

    private async Task<List<(string Where, string Text)>> Answers(Planted planted)
    {
        using var visitor = host.Anonymous();
        var readers = new Dictionary<Role, HttpClient>();
        foreach (var role in Readers)
            readers[role] = await host.As(role);
        var (engineer, lead) = (readers[Role.MonitoringEngineer], readers[Role.EnforcementLead]);
        var packet = (await engineer.GetAsync($"/api/packets?monitor={planted.Monitor}").Done()).GetProperty("items")[0].GetProperty("id");
        var held = (await engineer.GetAsync($"/api/quarantine?q={planted.Mn}").Done()).GetProperty("items")[0].GetProperty("id");
        List<(string, string)> said = [];
        foreach (var path in new[] { $"/api/packets/{packet}", $"/api/quarantine/{held}", $"/api/links/{planted.Monitor}" })
            said.Add((path, await engineer.GetStringAsync(path)));
        said.Add(("complaint", await lead.GetStringAsync($"/api/complaints/{planted.Complaint}")));
        said.Add(("public complaint", await visitor.GetStringAsync($"/api/public/complaints/{planted.ComplaintCode}")));

        var asked =
            from endpoint in host.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            let path = endpoint.RoutePattern.RawText!
            let duty = endpoint.Metadata.GetMetadata<AccessRule>()!.Permission
            where endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods.Contains("GET") == true && endpoint.RoutePattern.Parameters.Count == 0
            where path.StartsWith("/api/", StringComparison.Ordinal) && (duty is null || path.EndsWith("/export", StringComparison.Ordinal))
            select (path, duty is { } needed ? readers.FirstOrDefault(reader => Permissions.Of(reader.Key).Contains(needed)).Value : visitor);
        foreach (var (path, reader) in asked.Where(each => each.Item2 is not null).ToList())
        {
            using var answer = await reader.GetAsync($"{path}?format=csv");
            said.Add((answer.IsSuccessStatusCode ? path : $"refusal of {path}.", await answer.Content.ReadAsStringAsync()));
        }
        return said;
    }
}
