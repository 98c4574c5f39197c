using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Tests.Platform.Events;

/// <summary>All names of types and members that the running program writes into rows, one line for each place.</summary>
internal static class StoredNames
{
    private static readonly JsonSerializerOptions Json = new(StoredJson.Options) { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };

    public static IEnumerable<string> Of(IServiceProvider services)
    {
        var types = Types(services).ToList();
        var heard = services.GetServices<Subscription>().ToList();
        var listeners = heard.Select(s => s.HandlerType).ToHashSet();
        var facts = types.Where(t => t.IsDefined(typeof(StoredNameAttribute), false) && !listeners.Contains(t)).Union(heard.Select(s => s.EventType));
        return facts
            .Select(fact => $"fact {StoredNameAttribute.Of(fact)}: {Shape(fact)}")
            .Concat(listeners.Select(listener => $"listener {StoredNameAttribute.Of(listener)}"))
            .Concat(Tables(services).SelectMany(Columns))
            .Concat(Tables(services).Where(table => table.GetTableName() is not null).Select(Table))
            .Concat(services.GetServices<JobKind>().Select(job => $"job {job.Key}"))
            .Distinct()
            .Order(StringComparer.Ordinal);
    }

    /// <summary>All classes that are stored as rows, with their tables.</summary>
    public static IEnumerable<IEntityType> Tables(IServiceProvider services) =>
        Types(services)
            .Where(t => t.IsSubclassOf(typeof(ModuleDb)) && !t.IsAbstract)
            .SelectMany(db => ((DbContext)services.GetRequiredService(db)).Model.GetEntityTypes());

    private static IEnumerable<Type> Types(IServiceProvider services) =>
        services.GetServices<MigrationSource>().Select(m => m.Assembly).Distinct().SelectMany(a => a.GetTypes());

    // The name of the class stands in the search index and in the digests of the audit log, and undoing an import finds references by it.
    private static string Table(IEntityType table) => $"table {table.GetTableName()}: {table.ClrType.Name}";

    // Enums lie in columns by the name of the member, lists and records as JSON. Other columns hold no name of the program.
    private static IEnumerable<string> Columns(IEntityType table) =>
        from column in table.GetProperties()
        let type = Nullable.GetUnderlyingType(column.ClrType) ?? column.ClrType
        let json = column.GetValueConverter() is { } own && own.ProviderClrType == typeof(string)
        let names = type.IsEnum ? string.Join(' ', Enum.GetNames(type))
        : json ? Shape(type)
        : ""
        where names.Length > 0
        select $"column {table.GetTableName()}.{column.GetColumnName()}: {names}";

    /// <summary>The names in the JSON of a type: <c>{name day{from to}}</c>, with the words of enums in brackets.</summary>
    private static string Shape(Type type, params Type[] around)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (type.IsEnum)
            return $"[{string.Join(' ', Enum.GetValues(type).Cast<object>().Select(word => JsonSerializer.SerializeToElement(word, type, Json)))}]";
        if (around.Contains(type))
            return "…";
        var info = Json.GetTypeInfo(type);
        Type[] inside = [.. around, type];
        return info.Kind switch
        {
            JsonTypeInfoKind.Object when info.PolymorphismOptions is { } many =>
                $"<{string.Join(' ', many.DerivedTypes.Select(one => $"{one.TypeDiscriminator}{Shape(one.DerivedType, inside)}"))}>",
            JsonTypeInfoKind.Object => $"{{{string.Join(' ', info.Properties.Select(p => p.Name + Shape(p.PropertyType, inside)))}}}",
            JsonTypeInfoKind.Enumerable or JsonTypeInfoKind.Dictionary => Shape(info.ElementType!, inside),
            _ => "",
        };
    }
}
