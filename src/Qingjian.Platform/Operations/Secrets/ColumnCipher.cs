using System.Reflection;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Storage.ValueConversion;

namespace Qingjian.Platform.Operations.Secrets;

/// <summary>Encrypts the properties marked with <see cref="EncryptedAttribute"/> on their way into the database, and decrypts them on their way out.</summary>
internal static class ColumnCipher
{
    private const string DeclaredAnnotation = "Qingjian:Encrypted",
        InnerAnnotation = "Qingjian:ClearConverter";

    private static readonly AsyncLocal<DbContext?> Writer = new();
    private static readonly AsyncLocal<bool> IsListing = new();
    private static readonly ValueConverter BytesConverter = new ValueConverter<byte[], byte[]>(
        clear => GetWriteKey().Encrypt(clear),
        stored => Decrypt(stored)
    );

    /// <summary>Adds the encryption to a property; call it after the property's own conversion is set.</summary>
    public static void Map(IMutableProperty property)
    {
        if (property.PropertyInfo?.GetCustomAttribute<EncryptedAttribute>() is not { } declared)
            return;
        property.SetAnnotation(DeclaredAnnotation, declared);
        if (declared.ByBox)
            return;
        var inner = property.GetValueConverter();
        property.SetAnnotation(InnerAnnotation, inner);
        var standIn = declared.InLists;
        var textConverter = new ValueConverter<string, string>(clear => GetWriteKey().Encrypt(clear), stored => Decrypt(stored, standIn));
        property.SetValueConverter(inner?.ComposeWith(textConverter) ?? (property.ClrType == typeof(byte[]) ? BytesConverter : textConverter));
        if (property.ClrType == typeof(byte[]))
            property.SetValueComparer(new ValueComparer<byte[]>(favorStructuralComparisons: false));
    }

    public static EncryptedAttribute? FindAttribute(IProperty property) => property[DeclaredAnnotation] as EncryptedAttribute;

    /// <summary>Whatever the callback writes is encrypted with the key of this context's installation.</summary>
    public static async Task<int> WriteEncrypted(DbContext db, Func<Task<int>> write)
    {
        Writer.Value = db;
        return await write();
    }

    /// <summary>Within the callback, a value whose key is lost reads as <see cref="EncryptedAttribute.InLists"/>. Nothing read this way may be saved.</summary>
    public static async Task<T> ReadForList<T>(Func<Task<T>> read)
    {
        IsListing.Value = true;
        return await read();
    }

    /// <summary>Converts a program value to what its column would store without encryption.</summary>
    public static object? ToClearColumnValue(IProperty property, object? value) =>
        value is null || FindClearConverter(property) is not { } converter ? value : converter.ConvertToProvider(value);

    /// <summary>The converter between program values and unencrypted column values; null if they are the same.</summary>
    public static ValueConverter? FindClearConverter(IProperty property) =>
        FindAttribute(property) is { ByBox: false } ? property[InnerAnnotation] as ValueConverter : property.GetTypeMapping().Converter;

    /// <summary>Converts a stored value to what its column would store without encryption. A value that does not decrypt is returned unchanged.</summary>
    public static object DecryptOrKeep(IProperty property, object stored)
    {
        try
        {
            return stored is string text && FindAttribute(property) is { ByBox: false } ? Decrypt(text) : stored;
        }
        catch (CryptographicException)
        {
            return stored;
        }
    }

    public static string Decrypt(string stored) => DataKey.HeadOf(stored) is { } head ? DataKeys.FindAnywhere(head).Decrypt(stored) : stored;

    public static byte[] Decrypt(byte[] stored) => DataKey.HeadOf(stored) is { } head ? DataKeys.FindAnywhere(head).Decrypt(stored) : stored;

    private static string Decrypt(string stored, string? standIn)
    {
        try
        {
            return Decrypt(stored);
        }
        catch (LostKeyException) when (standIn is not null && IsListing.Value)
        {
            return standIn;
        }
    }

    private static DataKey GetWriteKey() =>
        (Writer.Value ?? throw new InvalidOperationException("An encrypted column cannot be compared, and is written by Commit or within Encrypting."))
            .GetService<DataKeys>()
            .Newest
        ?? throw new InvalidOperationException("The installation has no data key: its start makes one.");
}
