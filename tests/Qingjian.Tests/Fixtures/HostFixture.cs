using System.Net.Http.Headers;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Routing;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Qingjian.Cases.Contract;
using Qingjian.Host;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn;
using Xunit;

namespace Qingjian.Tests.Fixtures;

/// <summary>The real host on a free port with an empty store of its own. Use <see cref="SqliteHost"/> and <see cref="PostgresHost"/> as class fixtures of a
/// shared abstract test class.</summary>
public abstract class HostFixture(StorageKind kind) : IAsyncLifetime
{
    private readonly string folder = Path.Combine(Path.GetTempPath(), $"qingjian-test-{Guid.NewGuid():N}");
    private static int strangers;
    private WebApplication app = null!;
    private string? database;

    /// <summary>2026-11-18 10:00 Beijing, a Wednesday, until the test sets it.</summary>
    public SettableClock Clock { get; } = new(new DateTimeOffset(2026, 11, 18, 10, 0, 0, TimeSpan.FromHours(8)));

    public IServiceProvider Services => app.Services;
    public Uri Address { get; private set; } = null!;
    public string Folder => folder;

    /// <summary>Where backups go by default; it is there only after the first.</summary>
    public string BackupFolder => $"{folder}-backup";

    /// <summary>The settings that a command of the program needs to find this installation.</summary>
    public string[] CommandSettings => [$"--Storage:Kind={kind}", $"--Storage:Folder={folder}", $"--Storage:ConnectionString={database}"];

    /// <summary>More settings for this host, e.g. gateway port 0.</summary>
    protected virtual IEnumerable<KeyValuePair<string, string?>> Settings => [];

    /// <summary>Puts the store into an empty data folder before the program starts.</summary>
    /// <returns>The connection string on PostgreSQL; null for SQLite.</returns>
    protected virtual Task<string?> Furnish() => PreparedInstallation.Copy(kind, folder);

    public async ValueTask InitializeAsync()
    {
        Directory.CreateDirectory(folder);
        database = await Furnish();
        await Start();
    }

    /// <summary>Ends the program and starts it again on the same store. Clients made before are of no use after.</summary>
    public Task Restart() => Restart(_ => { });

    /// <summary>The same with more services. They are registered before those of the program, so a hosted one starts first.</summary>
    public async Task Restart(Action<IServiceCollection> add)
    {
        await app.StopAsync();
        await app.DisposeAsync();
        await Start(add);
    }

    private async Task Start(Action<IServiceCollection>? add = null)
    {
        app = CompositionRoot.Build([], builder =>
        {
            builder.Configuration.AddInMemoryCollection(
                new Dictionary<string, string?>
                {
                    ["Storage:Kind"] = kind.ToString(),
                    ["Storage:Folder"] = folder,
                    ["Storage:LawFolder"] = Path.Combine(Repository, "law"),
                    ["Storage:ConnectionString"] = database,
                    ["SignIn:PasswordRounds"] = "1000",
                    ["Gateway:Address"] = "127.0.0.1",
                    ["Gateway:Port"] = "0",
                    // A job that runs by itself at a moment of its own would race the test; tests run the jobs they are about.
                    ["Schedule:Enabled"] = "false",
                    // Tests that run every job would otherwise copy the whole installation each time.
                    ["Backup:OffForTests"] = "true",
                    // Tests that want loggers to be asked for missing data ask themselves.
                    ["Backfill:Enabled"] = "false",
                    // Every host that serves metrics would measure the requests of all others in the process.
                    ["Telemetry:Scraping"] = "false",
                    // Mail servers and gateways of the tests listen there.
                    ["Messages:Networks"] = "127.0.0.1",
                    // A test that switches live video on neither starts the machine's MediaMTX nor calls one that runs there.
                    ["Media:Program"] = "",
                    ["Media:ControlPort"] = $"{Ports.Free(3)}",
                    // Beside the other suites a request may wait long for a core.
                    ["SensorThings:MostSeconds"] = "600",
                    ["Urls"] = "http://127.0.0.1:0",
                }
            );
            builder.Configuration.AddInMemoryCollection(Settings);
            builder.Services.AddSingleton<TimeProvider>(Clock);
            // The cases of the stories are discussed, as in the demo city, unless a test stores another rule.
            builder.Services.Configure<DiscussionOptions>(rule => rule.From = DiscussionFrom.Hearing);
            builder.Services.AddSingleton<EndpointDataSource>(_ => CompiledEndpoints.Share(app));
            builder.Services.AddSingleton(CompiledEndpoints.Description);
            builder.Services.AddSingleton(CompiledEndpoints.Json);
            if (LargeStoreTimes.All.TryGetValue(kind, out var large))
                builder.Services.AddSingleton<IStartupFilter>(large);
            builder.Services.AddSingleton<IStartupFilter>(ActObserver.Start()).AddSingleton<IStartupFilter, RouteTimes>();
            builder.Services.AddProblemDetails(options => options.CustomizeProblemDetails += RefusalObserver.Record);
            InterpretedQueries.AddTo(builder.Services);
            add?.Invoke(builder.Services);
            builder.Logging.SetMinimumLevel(LogLevel.Warning);
        });
        CompiledEndpoints.Share(app);
        app.Urls.Clear();
        foreach (var url in app.Configuration["Urls"]!.Split(';'))
            app.Urls.Add(url);
        await app.Start();
        Address = new Uri(app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First());
    }

    public async ValueTask DisposeAsync()
    {
        using var pooled = new SqliteConnection(app.Services.GetRequiredService<MainDatabase>().SqliteConnectionString);
        await app.StopAsync();
        await app.DisposeAsync();
        // Its own pool only: a host that loses its connections has to read the whole schema again for each.
        SqliteConnection.ClearPool(pooled);
        if (database is not null)
            PostgresServer.Drop(database);
        try
        {
            if (Directory.Exists(BackupFolder))
                Directory.Delete(BackupFolder, true);
            Directory.Delete(folder, true);
        }
        catch (IOException)
        { /* a log file still closing is no failure of the test */
        }
    }

    /// <summary>Root of the checkout.</summary>
    public static string Repository { get; } = FindRepository();

    private static string FindRepository()
    {
        var at = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(at, "Qingjian.slnx")))
            at = Path.GetDirectoryName(at) ?? throw new InvalidOperationException("Not in a checkout.");
        return at;
    }

    /// <summary>A client signed in as a new person in a post. Division is a full code, e.g. 611002.</summary>
    public async Task<HttpClient> As(
        Role role,
        string division = "611000",
        string? enterpriseId = null,
        string? name = null,
        string? personId = null,
        string? organisationId = null
    )
    {
        await using var scope = app.Services.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = Caller.System;
        var db = scope.ServiceProvider.GetRequiredService<SignInDb>();
        var person = personId ?? NewId.Make();
        var account = new Account
        {
            Id = NewId.Make(),
            UserName = NewId.Make(),
            PersonId = person,
            DisplayName = name ?? role.ToString(),
            LockoutEnabled = true,
        };
        account.NormalizedUserName = account.UserName.ToUpperInvariant();
        var post = new Post
        {
            Id = NewId.Make(),
            PersonId = person,
            Title = role.ToString(),
            Role = role,
            OrganisationId = organisationId,
            OrganisationName = "演示市生态环境局",
            Division = division,
            DivisionName = division,
            EnterpriseId = enterpriseId,
            Since = new DateOnly(2020, 1, 1),
        };
        var secret = Sessions.NewSecret();
        db.Add(account);
        db.Add(post);
        db.Add(
            new Session
            {
                Hash = Sessions.HashOf(secret),
                AccountId = account.Id,
                PostId = post.Id,
                Kind = "token",
                Name = "test",
                CreatedAt = Clock.GetUtcNow(),
                SeenAt = Clock.GetUtcNow(),
                EndsAt = DateTimeOffset.MaxValue.AddYears(-1),
            }
        );
        await db.Commit(new AuditRecord("test.sign-in", "account", account.Id, "测试登录"), default);
        var client = Anonymous();
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", secret);
        return client;
    }

    /// <summary>A client that is not signed in. It calls as the pages do.</summary>
    public HttpClient Anonymous()
    {
        // The limit only ends a call that hangs: beside the other suites a call may wait long for a core.
        var client = new HttpClient { BaseAddress = Address, Timeout = TimeSpan.FromMinutes(15) };
        client.DefaultRequestHeaders.Add("X-Requested-With", "qingjian");
        return client;
    }

    /// <summary>A signed-out client from an address of its own. All hosts share their endpoints, and with them what an address may send in an hour.</summary>
    public HttpClient Stranger()
    {
        var (client, number) = (Anonymous(), Interlocked.Increment(ref strangers));
        client.DefaultRequestHeaders.Add("X-Forwarded-For", $"198.18.{number / 250}.{1 + number % 250}");
        return client;
    }

    /// <summary>Runs something with services of a scope, as the system.</summary>
    public async Task<T> InScope<T>(Func<IServiceProvider, Task<T>> work)
    {
        await using var scope = app.Services.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = Caller.System;
        return await work(scope.ServiceProvider);
    }

    /// <summary>Runs a data migration again, on rows that the test has stored as an earlier version did.</summary>
    public Task Migrate(DataMigration migration) => Services.GetRequiredService<DataMigrations>().Run(migration, default);

    /// <summary>Tells all pending facts now, until none is left.</summary>
    public async Task DeliverEvents()
    {
        while (await app.Services.GetRequiredService<Dispatcher>().DeliverPending(default) > 0) { }
    }
}

public sealed class SqliteHost() : HostFixture(StorageKind.Embedded);

public sealed class PostgresHost() : HostFixture(StorageKind.Postgres);
