using Microsoft.AspNetCore.DataProtection;
using OtpNet;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.People.SignIn.Policy;
using QRCoder;

namespace Qingjian.Registry.People.SignIn.Factors;

/// <summary>动态码 of the signed-in person. Nothing is stored until a code proves that the person's authenticator has the secret.</summary>
internal static class KeepOwnFactor
{
    private const string Issuer = "清鉴";

    /// <param name="Since">Null without a second factor.</param>
    /// <param name="Wanted">Whether the policy requires a second factor for this post from this address.</param>
    internal sealed record View(DateTimeOffset? Since, int RecoveryCodes, bool Wanted);

    /// <param name="Ticket">To be sent back with the first code; valid for this session only.</param>
    /// <param name="Secret">Base32, for typing.</param>
    /// <param name="Picture">The QR code, as a data URL.</param>
    internal sealed record Offer(string Ticket, string Secret, CodeHash Hash, string Picture);

    internal sealed record Request(string Ticket, string Code);

    /// <param name="Codes">The recovery codes, which are shown only this once.</param>
    internal sealed record Recovery(IReadOnlyList<string> Codes);

    public static void Map(RouteGroupBuilder session)
    {
        var factor = session.MapGroup("/factor").Requires(Permission.SignedIn);
        factor.MapGet("/", Show).WithSummary("本人动态码的状态");
        factor.MapGet("/offer", MakeOffer).WithSummary("取得设置动态码用的二维码");
        factor.MapPost("/", SetUp).WithMetadata(Reauthentication.Always).WithSummary("启用本人的动态码");
        factor.MapDelete("/", Remove).WithMetadata(Reauthentication.Always).WithSummary("关闭本人的动态码");
        factor.MapPost("/recovery-codes", RenewRecoveryCodes).WithMetadata(Reauthentication.Always).WithSummary("重新生成恢复码");
    }

    private static async Task<Ok<View>> Show(SignInDb db, Sessions sessions, Policies policies, CancellationToken ct)
    {
        var id = sessions.InUse.AccountId;
        return TypedResults.Ok(
            new View(
                await db.Factors.Where(factor => factor.AccountId == id).Select(factor => (DateTimeOffset?)factor.Since).SingleOrDefaultAsync(ct),
                await db.RecoveryCodes.CountAsync(code => code.AccountId == id, ct),
                (await policies.GetCurrent(ct)).RequiresFactor(db.Caller.Role!.Value, db.Caller.Address)
            )
        );
    }

    private static async Task<Ok<Offer>> MakeOffer(Sessions sessions, Policies policies, IDataProtectionProvider protection, CancellationToken ct)
    {
        var (account, hash) = (await sessions.LoadAccount(ct), (await policies.GetCurrent(ct)).CodeHash);
        // The secret has the length of the hash output (RFC 6238, 5.1).
        var secret = Base32Encoding.ToString(RandomNumberGenerator.GetBytes(hash == CodeHash.Sha1 ? 20 : 32)).TrimEnd('=');
        var (issuer, name) = (Uri.EscapeDataString(Issuer), Uri.EscapeDataString(account.UserName!));
        using var data = QRCodeGenerator.GenerateQrCode(
            $"otpauth://totp/{issuer}:{name}?secret={secret}&issuer={issuer}&algorithm={hash.ToString().ToUpperInvariant()}",
            QRCodeGenerator.ECCLevel.M
        );
        using var png = new PngByteQRCode(data);
        var ticket = CreateTicketProtector(protection, sessions).Protect($"{hash} {secret}");
        return TypedResults.Ok(new Offer(ticket, secret, hash, $"data:image/png;base64,{Convert.ToBase64String(png.GetGraphic(4))}"));
    }

    private static async Task<Outcome<Recovery>> SetUp(
        Request request,
        SignInDb db,
        Sessions sessions,
        SecondFactors factors,
        SecretBox box,
        IDataProtectionProvider protection,
        CancellationToken ct
    )
    {
        var account = await sessions.LoadAccount(ct);
        if (account.TwoFactorEnabled)
            return Refusal.Of("factor-set", "该账号已经设置了动态码。如更换手机，请先解除再设置。");
        if (ReadTicket(CreateTicketProtector(protection, sessions), request.Ticket) is not var (hash, secret))
            return Refusal.Of("factor-offer", "该二维码已经失效，请刷新页面重新扫码。");
        if (OneTimeCodes.FindStep(Base32Encoding.ToBytes(secret), hash, OneTimeCodes.NormaliseCode(request.Code), db.Now) is not { } step)
            return Refusal.OfField("factor-code", "code", $"动态码不正确。请核对手机的时间，并确认验证器支持 {hash.InChinese()}。");
        db.Factors.Add(
            new SecondFactor
            {
                AccountId = account.Id,
                Secret = box.Seal(secret),
                Hash = hash,
                Since = db.Now,
                LastStep = step,
            }
        );
        account.TwoFactorEnabled = true;
        // Ends the other browser sessions, which were opened without the second factor.
        var currentHash = sessions.InUse.Hash;
        db.Sessions.RemoveRange(await db.Sessions.Where(s => s.AccountId == account.Id && s.Kind == Sessions.Browser && s.Hash != currentHash).ToListAsync(ct));
        var codes = await factors.RenewRecoveryCodes(account, ct);
        await db.Commit(new AuditRecord("factor.set-up", "account", account.Id, "设置动态码"), ct);
        return new Recovery(codes);
    }

    private static async Task<NoContent> Remove(SignInDb db, Sessions sessions, SecondFactors factors, CancellationToken ct)
    {
        var account = await sessions.LoadAccount(ct);
        await factors.Remove(account, ct);
        await db.Commit(new AuditRecord("factor.remove", "account", account.Id, "解除本人的动态码"), ct);
        return TypedResults.NoContent();
    }

    private static async Task<Outcome<Recovery>> RenewRecoveryCodes(SignInDb db, Sessions sessions, SecondFactors factors, CancellationToken ct)
    {
        var account = await sessions.LoadAccount(ct);
        if (!account.TwoFactorEnabled)
            return Refusal.Of("factor-missing", "该账号尚未设置动态码，请先设置。");
        var codes = await factors.RenewRecoveryCodes(account, ct);
        await db.Commit(new AuditRecord("factor.recovery-codes", "account", account.Id, "重新生成恢复码"), ct);
        return new Recovery(codes);
    }

    private static IDataProtector CreateTicketProtector(IDataProtectionProvider protection, Sessions sessions) =>
        protection.CreateProtector("qingjian.factor-offer.1", sessions.InUse.Hash);

    private static (CodeHash Hash, string Secret)? ReadTicket(IDataProtector tickets, string ticket)
    {
        try
        {
            var parts = tickets.Unprotect(ticket).Split(' ');
            return (Enum.Parse<CodeHash>(parts[0]), parts[1]);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
