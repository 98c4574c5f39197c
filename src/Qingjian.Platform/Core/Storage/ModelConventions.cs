using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Microsoft.EntityFrameworkCore.Storage.ValueConversion;

namespace Qingjian.Platform.Core.Storage;

/// <summary>How values are stored in the main database's tables, the same on both engines, so that sorting and comparing agree.</summary>
public static class ModelConventions
{
    internal static void Apply(ModelConfigurationBuilder builder)
    {
        builder.Properties<DateTimeOffset>().HaveConversion<InstantConverter>();
        builder.Properties<DateOnly>().HaveConversion<DateConverter>();
        builder.Properties<decimal>().HaveConversion<DecimalConverter>();
        builder.Properties<Money>().HaveConversion<MoneyConverter>();
        builder.Properties<Enum>().HaveConversion<string>();
    }

    /// <summary>Stores a value as JSON text in one column.</summary>
    public static PropertyBuilder<T> AsJson<T>(this PropertyBuilder<T> property)
    {
        property.HasConversion(
            value => JsonSerializer.Serialize(value, StoredJson.Options),
            text => JsonSerializer.Deserialize<T>(text, StoredJson.Options)!,
            new ValueComparer<T>(
                (a, b) => JsonSerializer.Serialize(a, StoredJson.Options) == JsonSerializer.Serialize(b, StoredJson.Options),
                value => JsonSerializer.Serialize(value, StoredJson.Options).GetHashCode(StringComparison.Ordinal),
                value => JsonSerializer.Deserialize<T>(JsonSerializer.Serialize(value, StoredJson.Options), StoredJson.Options)!
            )
        );
        return property;
    }

    /// <summary>Keeps an amount in a released column that holds yuan as text. A new column holds whole fen and needs no mapping.</summary>
    public static PropertyBuilder<Money?> AsYuanText(this PropertyBuilder<Money?> property) => property.HasConversion<YuanTexts>();

    /// <summary>CreditCode becomes credit_code.</summary>
    public static string ToSnakeCase(string name)
    {
        var text = new StringBuilder();
        foreach (var c in name)
        {
            if (char.IsUpper(c) && text.Length > 0)
                text.Append('_');
            text.Append(char.ToLowerInvariant(c));
        }
        return text.ToString();
    }

    private sealed class InstantConverter()
        : ValueConverter<DateTimeOffset, long>(v => v.ToUnixTimeMilliseconds(), v => DateTimeOffset.FromUnixTimeMilliseconds(v));

    private sealed class DateConverter()
        : ValueConverter<DateOnly, string>(
            v => v.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
            v => DateOnly.ParseExact(v, "yyyy-MM-dd", CultureInfo.InvariantCulture)
        );

    private sealed class DecimalConverter()
        : ValueConverter<decimal, string>(
            v => v.ToString(CultureInfo.InvariantCulture),
            v => decimal.Parse(v, NumberStyles.Float, CultureInfo.InvariantCulture)
        );

    private sealed class MoneyConverter() : ValueConverter<Money, long>(v => v.Fen, v => Money.FromFen(v));

    private sealed class YuanTexts()
        : ValueConverter<Money, string>(
            v => v.Yuan.ToString(CultureInfo.InvariantCulture),
            v => new Money(decimal.Parse(v, NumberStyles.Float, CultureInfo.InvariantCulture))
        );
}
