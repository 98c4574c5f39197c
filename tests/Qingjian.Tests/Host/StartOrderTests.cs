using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.FileProviders;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Primitives;
using Qingjian.Host;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host;

public sealed class StartOrderTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("qingjian-start-");

    /// <summary>One endpoint without an access rule. The start stands still while it is being built.</summary>
    private sealed class MuteEndpoint : EndpointDataSource
    {
        public TaskCompletionSource Asked { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
        public TaskCompletionSource Released { get; } = new();

        public override IReadOnlyList<Endpoint> Endpoints
        {
            get
            {
                Asked.TrySetResult();
                Released.Task.Wait(TimeSpan.FromMinutes(1));
                return [new RouteEndpoint(_ => Task.CompletedTask, RoutePatternFactory.Parse("/mute"), 0, EndpointMetadataCollection.Empty, "GET /mute")];
            }
        }

        public override IChangeToken GetChangeToken() => NullChangeToken.Singleton;
    }

    [Fact]
    public async Task The_gateway_listens_before_anything_else_runs_and_an_endpoint_without_a_rule_stops_the_start()
    {
        await PreparedInstallation.Copy(StorageKind.Embedded, folder.FullName);
        var endpoints = new MuteEndpoint();
        await using var app = CompositionRoot.Build(
            [
                $"--Storage:Folder={folder.FullName}",
                "--Urls=http://127.0.0.1:0",
                "--Gateway:Address=127.0.0.1",
                "--Gateway:Port=0",
                "--Telemetry:Scraping=false",
            ],
            builder => builder.Services.AddSingleton<EndpointDataSource>(endpoints)
        );
        var start = Task.Run(app.Start);
        await await Task.WhenAny(endpoints.Asked.Task, start);

        app.Services.GetRequiredService<IStations>().Generation.ShouldBe(1);
        using (var logger = new TcpClient())
            await logger.ConnectAsync(IPAddress.Loopback, app.Services.GetRequiredService<GatewayService>().Port);
        app.Services.GetServices<IHostedService>().OfType<BackgroundService>().ShouldAllBe(service => service.ExecuteTask == null);

        endpoints.Released.SetResult();
        (await Should.ThrowAsync<InvalidOperationException>(start)).Message.ShouldContain("GET /mute");
        app.Lifetime.ApplicationStarted.IsCancellationRequested.ShouldBeFalse();
    }

    public void Dispose()
    {
        Microsoft.Data.Sqlite.SqliteConnection.ClearAllPools();
        folder.Delete(recursive: true);
    }
}
