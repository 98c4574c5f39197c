using System.Security.Cryptography;
using Qingjian.Platform.Operations.Secrets;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Secrets;

public sealed class DataKeyTests
{
    [Theory]
    [InlineData(CipherSuite.Aes, "qj1.aes.")]
    [InlineData(CipherSuite.Sm4, "qj1.sm4.")]
    public void A_value_names_suite_and_key_and_opens_only_unchanged_and_under_that_key(CipherSuite suite, string mark)
    {
        var (id, secret) = (DataKey.NewId(), DataKey.NewSecret(suite));
        var key = new DataKey(suite, id, secret);
        foreach (var clear in new[] { "", "张三", new string('证', 16), new string('x', 70_001) })
        {
            var stored = key.Encrypt(clear);
            DataKey.HeadOf(stored).ShouldBe($"{mark}{id}.");
            stored.ShouldNotBe(key.Encrypt(clear));
            key.Decrypt(stored).ShouldBe(clear);
            Should.Throw<CryptographicException>(() => new DataKey(suite, id, DataKey.NewSecret(suite)).Decrypt(stored));
            Should.Throw<CryptographicException>(() => new DataKey(suite, DataKey.NewId(), secret).Decrypt(stored));
            Should.Throw<CryptographicException>(() => key.Decrypt(stored + "*"));
        }

        var bytes = key.Encrypt("610102199001011237"u8.ToArray());
        for (var place = DataKey.HeadLength; place < bytes.Length; place++)
        {
            var changed = (byte[])bytes.Clone();
            changed[place] ^= 1;
            Should.Throw<CryptographicException>(() => key.Decrypt(changed));
            Should.Throw<CryptographicException>(() => key.Decrypt(bytes[..place]));
        }
    }
}
