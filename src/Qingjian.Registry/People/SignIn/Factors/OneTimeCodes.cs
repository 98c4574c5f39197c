using Org.BouncyCastle.Crypto.Digests;
using Org.BouncyCastle.Crypto.Macs;
using Org.BouncyCastle.Crypto.Parameters;
using OtpNet;

namespace Qingjian.Registry.People.SignIn.Factors;

/// <summary>The hash algorithm of the HMAC that produces a code.</summary>
internal enum CodeHash
{
    [Label("通用算法")]
    Sha1,

    [Label("加强算法")]
    Sha256,

    [Label("国密算法")]
    Sm3,
}

/// <summary>动态码 by RFC 6238: six digits for each step of 30 seconds.</summary>
internal static class OneTimeCodes
{
    public const int Digits = 6;

    public static string ComputeCode(byte[] secret, CodeHash hash, DateTimeOffset at) => CreateTotp(secret, hash).ComputeTotp(at.UtcDateTime);

    /// <summary>The step that a code belongs to, the present one or a neighbour; null for none.</summary>
    public static long? FindStep(byte[] secret, CodeHash hash, string code, DateTimeOffset now) =>
        CreateTotp(secret, hash).VerifyTotp(now.UtcDateTime, code, out var step, new VerificationWindow(previous: 1, future: 1)) ? step : null;

    /// <summary>Normalises a typed code by removing blanks and hyphens and converting full-width characters.</summary>
    public static string NormaliseCode(string typed) => string.Concat(UserInput.ToHalfWidth(typed).Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant();

    private static Totp CreateTotp(byte[] secret, CodeHash hash) =>
        hash == CodeHash.Sm3 ? new(new Sm3Key(secret)) : new(secret, mode: hash == CodeHash.Sha256 ? OtpHashMode.Sha256 : OtpHashMode.Sha1);

    private sealed class Sm3Key(byte[] secret) : IKeyProvider
    {
        public byte[] ComputeHmac(OtpHashMode mode, byte[] data)
        {
            var mac = new HMac(new SM3Digest());
            var tag = new byte[mac.GetMacSize()];
            mac.Init(new KeyParameter(secret));
            mac.BlockUpdate(data, 0, data.Length);
            mac.DoFinal(tag, 0);
            return tag;
        }
    }
}
