namespace Qingjian.Platform.Core.Duplicates;

/// <summary>The answer to a request, as it is given again.</summary>
internal sealed record StoredAnswer(int Status, string? ContentType, string? Disposition, byte[] Body)
{
    private const int NonceSize = 12,
        TagSize = 16,
        HeadSize = NonceSize + TagSize;

    public async Task Send(HttpResponse response, CancellationToken ct)
    {
        (response.StatusCode, response.ContentType, response.Headers.ContentDisposition) = (Status, ContentType, Disposition);
        if (Body.Length > 0)
            await response.Body.WriteAsync(Body, ct);
    }

    public string Encrypt(byte[] key)
    {
        var plain = JsonSerializer.SerializeToUtf8Bytes(this);
        var stored = new byte[HeadSize + plain.Length].AsSpan();
        RandomNumberGenerator.Fill(stored[..NonceSize]);
        using var cipher = new AesGcm(key, TagSize);
        cipher.Encrypt(stored[..NonceSize], plain, stored[HeadSize..], stored[NonceSize..HeadSize]);
        return Convert.ToBase64String(stored);
    }

    public static StoredAnswer Decrypt(string text, byte[] key)
    {
        var stored = Convert.FromBase64String(text).AsSpan();
        var plain = new byte[stored.Length - HeadSize];
        using var cipher = new AesGcm(key, TagSize);
        cipher.Decrypt(stored[..NonceSize], stored[HeadSize..], stored[NonceSize..HeadSize], plain);
        return JsonSerializer.Deserialize<StoredAnswer>(plain)!;
    }
}
