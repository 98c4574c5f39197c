using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.Mobile.Phones;

/// <summary>The keys that the installation uses with its phones: PKCS #8, sealed.</summary>
internal sealed class FieldKey
{
    public required string Id { get; init; }

    [Encrypted("移动执法的密钥", ByBox = true)]
    public required string Opening { get; init; }

    [Encrypted("移动执法的密钥", ByBox = true)]
    public required string Signing { get; init; }
}

/// <summary>Two RSA keys, made when the first phone comes and never changed. With one the installation decrypts whatever a phone sealed, also when nobody can
/// unlock that phone; with the other it signs orders and receipts. The same text always gets the same signature, so a receipt need not be stored.</summary>
internal sealed class InstallationKeys(IServiceScopeFactory scopes, SecretBox box)
{
    private const string SingleRowId = "house";
    private const int Bits = 3072;
    private Pair? cachedPair;

    public async Task<Pair> Get(CancellationToken ct)
    {
        if (cachedPair is { } known)
            return known;
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<MattersDb>();
        var row = await db.Set<FieldKey>().SingleOrDefaultAsync(ct) ?? await CreateKeys(db, ct);
        return cachedPair = new(ImportKey(row.Opening), ImportKey(row.Signing));
    }

    private async Task<FieldKey> CreateKeys(MattersDb db, CancellationToken ct)
    {
        db.Add(
            new FieldKey
            {
                Id = SingleRowId,
                Opening = GenerateSealedKey(),
                Signing = GenerateSealedKey(),
            }
        );
        try
        {
            await db.Commit(new AuditRecord("phone.keys", "phone", SingleRowId, "生成移动执法密钥"), ct);
        }
        catch (DbUpdateException)
        {
            // Another process created the keys first, so its keys are used.
            await db.DiscardChanges();
        }
        return await db.Set<FieldKey>().SingleAsync(ct);
    }

    private string GenerateSealedKey()
    {
        using var key = RSA.Create(Bits);
        return box.Seal(key.ExportPkcs8PrivateKeyPem());
    }

    private RSA ImportKey(string sealedPem)
    {
        var key = RSA.Create();
        key.ImportFromPem(box.Open(sealedPem));
        return key;
    }

    /// <summary>Public keys are SubjectPublicKeyInfo; they and signatures are base64.</summary>
    internal sealed class Pair(RSA opening, RSA signing)
    {
        private readonly Lock keyLock = new();

        public string ForSealing { get; } = Convert.ToBase64String(opening.ExportSubjectPublicKeyInfo());
        public string ForChecking { get; } = Convert.ToBase64String(signing.ExportSubjectPublicKeyInfo());

        /// <summary>A key that a phone wrapped with RSA-OAEP and SHA-256; null when it was not wrapped for this installation.</summary>
        public byte[]? Unwrap(byte[] wrapped)
        {
            try
            {
                lock (keyLock)
                    return opening.Decrypt(wrapped, RSAEncryptionPadding.OaepSHA256);
            }
            catch (CryptographicException)
            {
                return null;
            }
        }

        /// <summary>RSASSA-PKCS1-v1_5 with SHA-256 over the text in UTF-8.</summary>
        public string Sign(string text)
        {
            lock (keyLock)
                return Convert.ToBase64String(signing.SignData(Encoding.UTF8.GetBytes(text), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1));
        }

        public bool HasSigned(string text, string signature) =>
            CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(Sign(text)), Encoding.UTF8.GetBytes(signature));
    }
}
