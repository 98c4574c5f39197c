using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Host;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Storage;

/// <summary>The program builds its models with few conventions, and does not validate them.</summary>
public sealed class ModuleModelTests
{
    [Theory]
    [InlineData("Embedded")]
    [InlineData("Postgres")]
    public async Task The_model_of_every_module_is_valid_and_the_same_as_with_all_conventions(string store)
    {
        var folder = Directory.CreateTempSubdirectory("qingjian-models-");
        await using var app = CompositionRoot.Build([$"--Storage:Kind={store}", "--Storage:ConnectionString=Host=127.0.0.1", $"--Storage:Folder={folder}"]);
        using var scope = app.Services.CreateScope();
        var modules = app
            .Services.GetServices<DbContextOptions>()
            .Select(each => (DbContext)scope.ServiceProvider.GetRequiredService(each.ContextType))
            .ToList();
        modules.Count.ShouldBeGreaterThan(9);
        // The model for the design tools is validated as it is built.
        var differing = modules.SelectMany(db => Describe(db.GetService<IDesignTimeModel>().Model).Select(line => $"{db.GetType().Name} {line}")).ToHashSet();
        differing.SymmetricExceptWith(modules.SelectMany(db => Describe(db.Model).Select(line => $"{db.GetType().Name} {line}")));
        differing.ShouldBeEmpty();
        folder.Delete(recursive: true);
    }

    private static IEnumerable<string> Describe(IModel model) =>
        model.GetEntityTypes().SelectMany(type => Describe(type).Select(line => $"{type.Name}: {line}"));

    private static IEnumerable<string> Describe(IEntityType type) =>
        [
            $"{type.GetTableName()} {type.GetViewName()} {type.BaseType?.Name} {type.ConstructorBinding?.ParameterBindings.Count}",
            .. type.GetProperties().Select(Describe),
            .. type.GetKeys().Select(key => key.ToDebugString()),
            .. type.GetForeignKeys().Select(key => key.ToDebugString()),
            .. type.GetIndexes().Select(index => index.ToDebugString()),
            .. type.GetNavigations().Select(navigation => navigation.Name),
            .. type.GetServiceProperties().Select(service => service.Name),
            .. type.GetComplexProperties().Select(complex => complex.Name),
            .. type.GetDeclaredQueryFilters().Select(filter => $"{filter.Key} {filter.Expression}"),
        ];

    private static string Describe(IProperty property) =>
        string.Join(
            ' ',
            property.ToDebugString(),
            property.FieldInfo?.Name,
            property.GetColumnName(),
            property.GetColumnType(),
            property.GetTypeMapping().Converter?.ProviderClrType,
            property.GetElementType()?.IsNullable,
            property.GetValueGeneratorFactory() is null,
            NpgsqlPropertyExtensions.GetValueGenerationStrategy(property)
        );
}
