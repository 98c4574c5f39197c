using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Host;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Storage;

/// <summary>The program does not validate its models when it builds them.</summary>
public sealed class ModuleModelTests
{
    [Theory]
    [InlineData("Embedded")]
    [InlineData("Postgres")]
    public async Task Entity_Framework_accepts_the_model_of_every_module(string store)
    {
        var folder = Directory.CreateTempSubdirectory("qingjian-models-");
        await using var app = CompositionRoot.Build([$"--Storage:Kind={store}", "--Storage:ConnectionString=Host=127.0.0.1", $"--Storage:Folder={folder}"]);
        using var scope = app.Services.CreateScope();
        var modules = app
            .Services.GetServices<DbContextOptions>()
            .Select(each => (DbContext)scope.ServiceProvider.GetRequiredService(each.ContextType))
            .ToList();
        modules.Count.ShouldBeGreaterThan(9);
        foreach (var db in modules)
        {
            // The model for the design tools is validated as it is built.
            var validated = db.GetService<IDesignTimeModel>().Model;
            validated.GetEntityTypes().Select(type => type.Name).ShouldBe(db.Model.GetEntityTypes().Select(type => type.Name));
        }
        folder.Delete(recursive: true);
    }
}
