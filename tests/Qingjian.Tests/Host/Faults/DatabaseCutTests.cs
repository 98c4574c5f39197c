using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.Imports;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Faults;

/// <summary>P6: PostgreSQL cannot be reached. Loggers get no answer, users get a message, the program keeps running, and all goes on when the connection is
/// back.</summary>
[Trait("run", "full")]
public sealed class DatabaseCutTests(DatabaseCutTests.BehindRelay host, ITestOutputHelper output) : IClassFixture<DatabaseCutTests.BehindRelay>
{
    private const string Exceeded = "a34013-Avg=90,a34013-ZsAvg=90,a34013-Flag=N;a19001-Avg=10,a19001-Flag=N";

    public sealed class BehindRelay() : HostFixture(StorageKind.Postgres), IDisposable
    {
        public const string Page = "<div id=\"app\"></div>";

        internal DatabaseLine Line { get; private set; } = null!;

        private string Pages => Path.Combine(Folder, "pages");

        protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Web:Root", Pages)];

        protected override async Task<string?> Furnish()
        {
            await File.WriteAllTextAsync(Path.Combine(Directory.CreateDirectory(Pages).FullName, "index.html"), Page);
            return (Line = new DatabaseLine((await base.Furnish())!)).Database;
        }

        public void Dispose() => Line.Dispose();
    }

    [Fact]
    public async Task Without_the_database_nothing_is_answered_pages_say_when_to_ask_again_and_all_comes_back_by_itself()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var officer = await scene.Officer();
        using var anyone = host.Anonymous();
        List<string> sent = [];
        for (var round = 0; round < Campaign.Size(1, 10); round++)
        {
            var at = new DateTime(2026, 11, 18 + round, 8, 0, 0);
            host.Clock.SetBeijing(2026, 11, at.Day, 10);
            sent.AddRange(Feed.Dust(scene.Mn, at), Feed.Packet(scene.Mn, 2061, at.AddHours(1), at, Exceeded));
            using var logger = host.Logger();
            logger.Deliver([sent[^2]]);

            host.Line.Cut();
            var lasts = Task.Delay(TimeSpan.FromSeconds(Campaign.Size(8, 60)));
            logger.Send(sent[^1]);
            host.Services.GetRequiredService<TakeImports>()
                .Add("under-way", Caller.System, (services, ct) => services.GetRequiredService<TakeImport>().Run("under-way", false, ct));
            await Feed.Until(() => Task.FromResult(host.Services.GetRequiredService<GatewayHealth>().IsDegraded), "the gateway notices");
            await Task.WhenAll(
                Away(officer.GetAsync("/api/orders"), "请稍后刷新"),
                Away(anyone.GetAsync("/api/public/exceedances"), "请稍后刷新"),
                Away(anyone.PostAsJsonAsync("/api/session", new { name = "somebody", password = "something" }), "请稍后刷新"),
                Away(officer.PostAsJsonAsync("/api/clues", new { }), "先刷新核对")
            );
            // The page itself comes, and says in words what its first call was told.
            (await officer.GetStringAsync("/orders")).ShouldBe(BehindRelay.Page);
            (await anyone.GetAsync("/health/ready")).StatusCode.ShouldBe(HttpStatusCode.ServiceUnavailable);
            (await anyone.GetAsync("/health/live")).StatusCode.ShouldBe(HttpStatusCode.OK);
            foreach (var path in new[] { "/health/live", "/health/standby" })
                (await officer.GetAsync(path)).StatusCode.ShouldBe(HttpStatusCode.OK, "his session is not looked up");
            await lasts;
            logger.Answer(100).ShouldBeNull();

            host.Line.Mend();
            var since = Stopwatch.GetTimestamp();
            logger.Deliver([sent[^1]]);
            output.WriteLine($"answered {Stopwatch.GetElapsedTime(since).TotalSeconds:0.0} s after the line was back");
            await Feed.Until(
                async () => await (await anyone.GetAsync("/health")).Content.ReadFromJsonAsync<JsonNode>() is { } health && $"{health["status"]}" == "healthy",
                "health"
            );
            // Nobody is pushed: readings, judging, facts and the evidence log come back by themselves.
            (await host.Stored(scene.Mn)).Select(packet => packet.Frame).ShouldBe(sent);
            await Feed.Until(async () => (await scene.Orders(officer)).GetProperty("total").GetInt32() == round + 1, "the order for that hour");
            await Feed.Until(
                () => host.InScope(async all => !await all.GetRequiredService<PlatformDb>().Evidence.AnyAsync(row => row.LogIndex == null)),
                "its entries in the evidence log"
            );
        }
        host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.IsCancellationRequested.ShouldBeFalse();
    }

    private static async Task Away(Task<HttpResponseMessage> asked, string advice)
    {
        using var answer = await asked;
        var problem = (await answer.Content.ReadFromJsonAsync<JsonNode>())!;
        (answer.StatusCode, $"{problem["code"]}").ShouldBe((HttpStatusCode.ServiceUnavailable, "store-away"), $"{answer.RequestMessage!.RequestUri}");
        $"{problem["title"]}".ShouldContain(advice);
        answer.Headers.RetryAfter.ShouldNotBeNull().Delta.ShouldBe(TimeSpan.FromSeconds(10));
    }
}
