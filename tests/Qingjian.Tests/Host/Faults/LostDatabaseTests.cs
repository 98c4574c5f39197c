using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Qingjian.Host;
using Qingjian.Host.Demo;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Faults;

/// <summary>A data folder that was in use is started with an empty database, or as the demo.</summary>
[Trait("run", "full")]
public sealed class LostDatabaseTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Theory, InlineData(StorageKind.Embedded), InlineData(StorageKind.Postgres)]
    public async Task An_empty_database_beside_an_evidence_log_is_not_taken_for_a_new_installation(StorageKind kind)
    {
        await using var lost = new LostHost(kind);
        await lost.InitializeAsync();
        using var visitor = lost.Stranger();
        using var page = await visitor.GetAsync("/");
        page.StatusCode.ShouldBe(HttpStatusCode.ServiceUnavailable);
        (await page.Content.ReadAsStringAsync()).ShouldContain("从备份恢复");
        (await lost.Services.GetRequiredService<MainDatabase>().HasTable("platform_migration", default)).ShouldBeFalse();
        File.Exists(Path.Combine(lost.Folder, DatabaseDamage.MarkFileName)).ShouldBeFalse();
    }

    [Fact]
    public async Task A_data_folder_that_is_gone_beside_its_backups_is_not_begun_anew()
    {
        var above = Directory.CreateTempSubdirectory("qingjian-lost-");
        await File.WriteAllTextAsync(Path.Combine(above.CreateSubdirectory("data-backup/auto").FullName, "format"), "");
        var folder = Path.Combine(above.FullName, "data");
        await using (var app = CompositionRoot.Build([$"--Storage:Folder={folder}", $"--Storage:LawFolder={Path.Combine(HostFixture.Repository, "law")}"]))
            (await Should.ThrowAsync<DataFolderException>(app.Start)).Message.ShouldContain($"qingjian restore {folder}-backup");
        File.Exists(Path.Combine(folder, "house.db")).ShouldBeFalse();
        above.Delete(recursive: true);
    }

    [Fact]
    public async Task The_demo_does_not_start_on_the_data_of_a_bureau()
    {
        (await host.As(Role.EnforcementLead)).Dispose();
        var city = Path.Combine(host.Services.GetRequiredService<IHostEnvironment>().ContentRootPath, new DemoOptions().City);
        var refused = await Should.ThrowAsync<UnfitStoreException>(() => host.Services.SeedDemoCity(city, default));
        refused.Message.ShouldContain("Demo:Enabled");
    }

    private sealed class LostHost(StorageKind kind) : HostFixture(kind)
    {
        private readonly bool onPostgres = kind == StorageKind.Postgres;

        protected override async Task<string?> Furnish()
        {
            await File.WriteAllTextAsync(Path.Combine(Directory.CreateDirectory(Path.Combine(Folder, "evidence")).FullName, "entries.jsonl"), "{}\n");
            await File.WriteAllTextAsync(Path.Combine(Folder, "house.db"), "");
            return onPostgres ? PostgresServer.NewDatabase() : null;
        }
    }
}
