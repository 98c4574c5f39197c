using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Qingjian.Platform;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.ClusterSetup;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Tests.Platform.Cluster;

/// <summary>The infrastructure alone as a process of a cluster, with a folder of its own and an installation-wide job that counts its runs.</summary>
internal sealed class BareProgram : IAsyncDisposable
{
    private readonly IHost host;
    private int runs;

    internal sealed class Count(BareProgram program) : IRecurringJob
    {
        public Task Run(CancellationToken ct) => Task.FromResult(Interlocked.Increment(ref program.runs));
    }

    public BareProgram(string database, string folder, string name, string? roles, string? key)
    {
        var builder = Microsoft.Extensions.Hosting.Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection(
            new Dictionary<string, string?>
            {
                ["Storage:Kind"] = "Postgres",
                ["Storage:ConnectionString"] = database,
                ["Storage:Folder"] = Path.Combine(folder, name),
                ["Storage:MasterKey"] = key,
                ["Cluster:Roles"] = roles,
                ["Cluster:Name"] = name,
                ["Evidence:Sm3"] = "true",
            }
        );
        builder.Services.AddPlatform(builder.Configuration).AddSingleton(this).AddRecurring<Count>(TimeSpan.FromDays(1));
        host = builder.Build();
    }

    public int Runs => Volatile.Read(ref runs);

    public T Get<T>()
        where T : notnull => host.Services.GetRequiredService<T>();

    public async Task Start()
    {
        await using var turn = await host.Services.TakeTurnToStart(_ => { }, default);
        // This bare program would take the tables of a full installation for those of a newer version.
        if (!await Get<MainDatabase>().HasTable("platform_migration", default))
            await Get<Migrations>().Run(default);
        await host.Services.JoinInstallation(_ => { }, default);
        await host.StartAsync();
    }

    public Task Stop() => host.StopAsync();

    public async Task Enter(int entries)
    {
        await using var scope = host.Services.AsSystem();
        var audit = new AuditRecord("test.act", "case", NewId.Make(), "测试");
        for (var step = 0; step < entries; step++)
            audit.AddEvidence("case.step", new { step });
        await scope.ServiceProvider.GetRequiredService<PlatformDb>().Commit(audit, default);
    }

    public async ValueTask DisposeAsync()
    {
        await host.StopAsync();
        await ((IAsyncDisposable)host).DisposeAsync();
    }
}
