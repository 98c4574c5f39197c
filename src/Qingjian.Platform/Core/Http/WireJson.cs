using System.Collections;
using System.Reflection;
using System.Text.Json.Serialization.Metadata;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Http;

/// <summary>JSON settings for HTTP: the non-nullable members of a request type must be present, and meaningless values are never stored.</summary>
internal static class WireJson
{
    public static void Apply(JsonSerializerOptions options)
    {
        StoredJson.Apply(options);
        options.RespectNullableAnnotations = true;
        options.TypeInfoResolver = new DefaultJsonTypeInfoResolver().WithAddedModifier(RequireNonNullables).WithAddedModifier(NoteInvalidValues);
    }

    private static void RequireNonNullables(JsonTypeInfo type)
    {
        foreach (var property in type.Properties)
            if (
                property is { Set: not null, AssociatedParameter: { IsNullable: false, HasDefaultValue: false } parameter }
                && Nullable.GetUnderlyingType(parameter.ParameterType) is null
            )
                property.IsRequired = true;
    }

    // The JSON reader accepts null within a list, any number for an enum, and 1e999 as infinity.
    private static void NoteInvalidValues(JsonTypeInfo type)
    {
        if (type.Kind != JsonTypeInfoKind.Object)
            return;
        var fields = new Lazy<List<(JsonPropertyInfo Field, NullabilityInfo Shape)>>(() =>
            [
                .. from field in type.Properties
                where field is { Get: not null, AttributeProvider: PropertyInfo } && (field.Set is not null || field.AssociatedParameter is not null)
                select (field, new NullabilityInfoContext().Create((PropertyInfo)field.AttributeProvider!)),
            ]
        );
        type.OnDeserialized += read =>
        {
            foreach (var (field, nullability) in fields.Value)
                if (field.Get!(read) is { } value && !IsMeaningful(value, nullability))
                    UnfitBody.Note(new("A null or a number that stands for nothing.", $"$.{field.Name}", null, null));
        };
    }

    private static bool IsMeaningful(object? value, NullabilityInfo? nullability) =>
        value switch
        {
            null => nullability?.ReadState != NullabilityState.NotNull,
            Enum choice => Enum.IsDefined(choice.GetType(), choice) || choice.GetType().IsDefined(typeof(FlagsAttribute)),
            double number => double.IsFinite(number),
            string or byte[] => true,
            IDictionary dictionary => dictionary.Values.Cast<object?>().All(each => IsMeaningful(each, nullability?.GenericTypeArguments.LastOrDefault())),
            IList list => list.Cast<object?>().All(each => IsMeaningful(each, nullability?.ElementType ?? nullability?.GenericTypeArguments.FirstOrDefault())),
            _ => true,
        };
}
