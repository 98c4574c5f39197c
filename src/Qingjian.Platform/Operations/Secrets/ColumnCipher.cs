using System.Reflection;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Storage.ValueConversion;

namespace Qingjian.Platform.Operations.Secrets;

/// <summary>Encrypts the properties marked with <see cref="EncryptedAttribute"/> on their way into the database, and decrypts them on their way out.</summary>
internal static class ColumnCipher
{
    private const string Declared = "Qingjian:Encrypted",
        Inner = "Qingjian:ClearConverter";

    private static readonly AsyncLocal<DbContext?> Writer = new();
    private static readonly AsyncLocal<bool> Listing = new();
    private static readonly ValueConverter Bytes = new ValueConverter<byte[], byte[]>(clear => Key().Encrypt(clear), stored => Clear(stored));

    /// <summary>Adds the encryption to a property; call it after the property's own conversion is set.</summary>
    public static void Map(IMutableProperty property)
    {
        if (property.PropertyInfo?.GetCustomAttribute<EncryptedAttribute>() is not { } declared)
            return;
        property.SetAnnotation(Declared, declared);
        if (declared.ByBox)
            return;
        var inner = property.GetValueConverter();
        property.SetAnnotation(Inner, inner);
        var standIn = declared.InLists;
        var texts = new ValueConverter<string, string>(clear => Key().Encrypt(clear), stored => Clear(stored, standIn));
        property.SetValueConverter(inner?.ComposeWith(texts) ?? (property.ClrType == typeof(byte[]) ? Bytes : texts));
        if (property.ClrType == typeof(byte[]))
            property.SetValueComparer(new ValueComparer<byte[]>(favorStructuralComparisons: false));
    }

    public static EncryptedAttribute? Of(IProperty property) => property[Declared] as EncryptedAttribute;

    /// <summary>Whatever the callback writes is encrypted with the key of this context's installation.</summary>
    public static async Task<int> Writing(DbContext db, Func<Task<int>> write)
    {
        Writer.Value = db;
        return await write();
    }

    /// <summary>Within the callback, a value whose key is lost reads as <see cref="EncryptedAttribute.InLists"/>. Nothing read this way may be saved.</summary>
    public static async Task<T> ForList<T>(Func<Task<T>> read)
    {
        Listing.Value = true;
        return await read();
    }

    /// <summary>Converts a program value to what its column would store without encryption.</summary>
    public static object? ClearOfValue(IProperty property, object? value) =>
        value is null || ClearConverter(property) is not { } converter ? value : converter.ConvertToProvider(value);

    /// <summary>The converter between program values and unencrypted column values; null if they are the same.</summary>
    public static ValueConverter? ClearConverter(IProperty property) =>
        Of(property) is { ByBox: false } ? property[Inner] as ValueConverter : property.GetTypeMapping().Converter;

    /// <summary>Converts a stored value to what its column would store without encryption. A value that does not decrypt is returned unchanged.</summary>
    public static object ClearOfStored(IProperty property, object stored)
    {
        try
        {
            return stored is string text && Of(property) is { ByBox: false } ? Clear(text) : stored;
        }
        catch (CryptographicException)
        {
            return stored;
        }
    }

    public static string Clear(string stored) => DataKey.HeadOf(stored) is { } head ? DataKeys.Named(head).Decrypt(stored) : stored;

    public static byte[] Clear(byte[] stored) => DataKey.HeadOf(stored) is { } head ? DataKeys.Named(head).Decrypt(stored) : stored;

    private static string Clear(string stored, string? standIn)
    {
        try
        {
            return Clear(stored);
        }
        catch (LostKeyException) when (standIn is not null && Listing.Value)
        {
            return standIn;
        }
    }

    private static DataKey Key() =>
        (Writer.Value ?? throw new InvalidOperationException("An encrypted column cannot be compared, and is written by Commit or within Encrypting."))
            .GetService<DataKeys>()
            .Newest
        ?? throw new InvalidOperationException("The house has no data key: its start makes one.");
}
