using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Storage.ValueConversion;

namespace Qingjian.Platform.Documents.Masking;

/// <summary>Columns into which the words of a complaint may have been copied. Every query reads them through <see cref="StoredQuotes"/>, so pages, exports and
/// new papers all get the masked text. Never name a column whose bytes are compared with a digest.</summary>
public static class QuotingColumns
{
    private sealed class MaskingConverter(bool keepLength) : ValueConverter<string, string>(text => text, stored => StoredQuotes.Hide(stored, keepLength));

    /// <summary>Declares such text and JSON columns. Call it after they have their own conversion.</summary>
    /// <param name="model">The model of a module.</param>
    /// <param name="names"><c>Type.Property</c>, or a property alone for all of the module's own types that have it.</param>
    /// <param name="keepLength">Writes one star for each character, for texts whose positions are stored beside them.</param>
    public static void MayQuoteInformants(this ModelBuilder model, IReadOnlyCollection<string> names, bool keepLength = false)
    {
        ArgumentNullException.ThrowIfNull(model);
        var columns =
            from type in model.Model.GetEntityTypes()
            from property in type.GetDeclaredProperties()
            where names.Contains($"{type.ClrType.Name}.{property.Name}") || (names.Contains(property.Name) && type.ClrType.Assembly != typeof(Quote).Assembly)
            select property;
        foreach (var column in columns)
            if (column.ClrType == typeof(string))
                column.SetValueConverter(new MaskingConverter(keepLength));
            else if (!column.ClrType.IsValueType && column.GetValueConverter() is { } json && json.ProviderClrType == typeof(string))
                column.SetValueConverter(
                    json.ComposeWith(new ValueConverter<string, string>(text => text, stored => StoredQuotes.HideInJson(stored, keepLength)))
                );
    }

    /// <summary>Whether a text is written into its column as it is.</summary>
    internal static bool IsWrittenAsItIs(IProperty column) => column.GetValueConverter() is null or MaskingConverter;
}
