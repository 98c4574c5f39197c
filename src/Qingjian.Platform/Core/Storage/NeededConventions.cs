using System.Collections;
using Microsoft.EntityFrameworkCore.Metadata.Conventions;
using Microsoft.EntityFrameworkCore.Metadata.Conventions.Infrastructure;

namespace Qingjian.Platform.Core.Storage;

/// <summary>The conventions of Entity Framework that the models need. The others look at every property for navigations, inheritance and attributes that no
/// entity has, which takes most of the time of building a model. A test compares each model with the one that all conventions give.</summary>
internal sealed class NeededConventions(IConventionSetBuilder all) : IConventionSetBuilder
{
    private static readonly Type[] Needed =
    [
        typeof(DbSetFindingConvention),
        typeof(NotMappedMemberAttributeConvention),
        typeof(PropertyDiscoveryConvention),
        typeof(KeyDiscoveryConvention),
        typeof(NonNullableReferencePropertyConvention),
        typeof(BackingFieldConvention),
        typeof(ValueGenerationConvention),
        typeof(ForeignKeyIndexConvention),
        typeof(ConstructorBindingConvention),
        typeof(QueryFilterRewritingConvention),
        typeof(RuntimeModelConvention),
    ];

    public ConventionSet CreateConventionSet()
    {
        var set = all.CreateConventionSet();
        var present = typeof(ConventionSet).GetProperties().SelectMany(list => ((IEnumerable)list.GetValue(set)!).Cast<object>());
        foreach (var convention in present.Select(each => each.GetType()).Where(type => !IsNeeded(type)).ToHashSet())
            set.Remove(convention);
        return set;
    }

    // Those of PostgreSQL are few, and say how it generates keys.
    private static bool IsNeeded(Type convention) =>
        Needed.Any(convention.IsAssignableTo) || convention.Namespace!.StartsWith(nameof(Npgsql), StringComparison.Ordinal);
}
