namespace Qingjian.Matters.Mobile.Phones;

/// <summary>Decrypts for an officer the data that waited to be sent when his phone's key was lost, so that the phone can send them the usual way. The server
/// stores none of them, never hands the key out, and decrypts nothing else with it: each value is bound to its name in the phone's storage.</summary>
internal static class OpenStranded
{
    private const int KeyBytes = 32;
    private static readonly string[] PendingValueNames = ["site.outbox", "site.running", "handovers"];

    /// <param name="Key">The lost key followed by the id of the phone, wrapped for the installation.</param>
    /// <param name="Name">The name of the value in the phone's storage.</param>
    internal sealed record Request(byte[] Key, string Name, byte[] Sealed);

    /// <param name="Text">The value as the phone wrote it.</param>
    internal sealed record DecryptedValue(string Text);

    public static void Map(RouteGroupBuilder phones) =>
        phones.MapPost("/{id}/stranded", Handle).Requires(Permission.HandleTasks).WithSummary("取回手机密钥丢失时未发出的内容");

    private static async Task<Outcome<DecryptedValue>> Handle(string id, Request request, MattersDb db, InstallationKeys keys, CancellationToken ct)
    {
        if (await db.Set<Phone>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } phone || !db.Caller.Is(phone.PersonId))
            return Refusal.NotFound;
        if (phone.State == PhoneState.Lost)
            return Refusal.Of("phone-lost", "该手机已经报失。请负责人登记找回，之后自动再试。");
        if (!PendingValueNames.Contains(request.Name) || Decrypt(request, id, await keys.Get(ct)) is not { } text)
            return Refusal.Of("stranded-unreadable", "使用旧密钥加密的该项内容无法打开。请凭记忆重新登记。");
        await db.Commit(new AuditRecord("phone.stranded", "phone", id, $"为{phone.DescribeForInbox().Title}打开旧钥匙加密的待传内容"), ct);
        return new DecryptedValue(Encoding.UTF8.GetString(text));
    }

    private static byte[]? Decrypt(Request request, string phoneId, InstallationKeys.Pair installation)
    {
        if (installation.Unwrap(request.Key) is not { Length: > KeyBytes } secret || Encoding.UTF8.GetString(secret.AsSpan(KeyBytes)) != phoneId)
            return null;
        using var key = new AesGcm(secret.AsSpan(0, KeyBytes), PhoneSeal.TagBytes);
        return PhoneSeal.Open(key, request.Sealed, request.Name);
    }
}
