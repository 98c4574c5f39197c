using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Documents.Signing.Keys;

/// <summary>The one place that encrypts and opens the secret of a key.</summary>
internal sealed class KeySigners(SecretBox box, SigningDevices devices, SealServiceClient service, IServiceScopeFactory scopes)
{
    public SigningKeyRow CreateRow(StoredKey key, string name, string division) =>
        new()
        {
            Division = division,
            Name = name,
            Algorithm = key.Algorithm,
            Secret = box.Seal(Convert.ToBase64String(key.Pkcs8)),
        };

    public void SetSecret(SigningKeyRow row, string secret) => (row.Secret, row.PinRefused) = (box.Seal(secret), false);

    public StoredKey OpenStoredKey(SigningKeyRow row) => new(row.Algorithm, Convert.FromBase64String(box.Open(row.Secret)));

    /// <param name="justTyped">A person has just entered the secret, and the row is not saved yet.</param>
    public SignMessage CreateSigner(SigningKeyRow row, bool justTyped = false)
    {
        if (row.Kind == SigningKeyKind.Stored)
            return OpenStoredKey(row).Signer;
        if (row.Kind == SigningKeyKind.Service)
            return service.CreateSigner(row.Location, box.Open(row.Secret), row.KeyName);
        // The encrypted PIN differs each time that it is entered, so a refusal lasts until somebody enters it again.
        var sign = devices.CreateSigner(row.Location, new(row.TokenLabel, box.Open(row.Secret), justTyped ? null : row.Secret), row.KeyName);
        return async (certificate, message, ct) =>
        {
            if (row.PinRefused)
                return DeviceDriver.PinRefused;
            var outcome = await sign(certificate, message, ct);
            if (!outcome.Try(out _, out var why) && why == DeviceDriver.PinRefused)
                await NoteRefusedPin(row);
            return outcome;
        };
    }

    // Storing the refusal stops the other processes too, and survives a restart.
    private async Task NoteRefusedPin(SigningKeyRow usedKey)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<PlatformDb>();
        if (await db.Set<SigningKeyRow>().FirstOrDefaultAsync(each => each.Id == usedKey.Id && each.Version == usedKey.Version) is not { } row)
            return;
        row.PinRefused = true;
        try
        {
            await row.Commit(db, "pin-refused", "签名设备不接受 PIN，暂停使用", CancellationToken.None);
        }
        catch (DbUpdateConcurrencyException)
        { /* another paper noted it first */
        }
    }
}
