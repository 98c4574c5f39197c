using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Finds the modules' types that have an attribute. <see cref="Assembly.GetTypes"/> would load every other type too, and none is ever unloaded.</summary>
internal static class MarkedTypes
{
    public static List<Type> FindTypesWith<TAttribute>(this IEnumerable<MigrationSource> modules)
        where TAttribute : Attribute =>
        [.. modules.Select(module => module.Assembly).Distinct().SelectMany(assembly => Find(assembly.ManifestModule, typeof(TAttribute)))];

    private static List<Type> Find(Module module, Type attribute)
    {
        using var file = new PEReader(File.OpenRead(module.FullyQualifiedName));
        var metadata = file.GetMetadataReader();
        return
        [
            .. from mark in metadata.CustomAttributes.Select(metadata.GetCustomAttribute)
            where mark.Parent.Kind == HandleKind.TypeDefinition
            group mark.Parent by mark.Constructor into marked
            where module.ResolveMethod(MetadataTokens.GetToken(marked.Key))!.DeclaringType == attribute
            from type in marked
            select module.ResolveType(MetadataTokens.GetToken(type)),
        ];
    }
}
