using Qingjian.Platform.Core.Rules;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Keys;

namespace Qingjian.Platform.Documents.OfficialSeals.Seals;

/// <summary>The key for each of a seal's two files.</summary>
internal sealed record SealKeys(SigningKeyView Ofd, SigningKeyView Pdf)
{
    /// <summary>OFD readers verify SM2, and the usual PDF readers do not. Nobody relies on a trial certificate, so it may sign either file.</summary>
    public static readonly Rule<SealKeys>[] Rules =
    [
        new(
            "seal-ofd-key",
            "OFD 用国密 SM2 密钥签名",
            "",
            it => it.Ofd.Algorithm != KeyAlgorithm.Sm2 && it.Ofd.Certificate?.Trial != true,
            "OFD 的签名密钥不是国密 SM2，对方的阅读器可能无法验章。请局领导在“签名密钥”中添加 SM2 密钥，再为印章选用。"
        )
        {
            Field = "keyId",
        },
        new(
            "seal-pdf-key",
            "PDF 用 RSA 或 ECDSA 密钥签名",
            "",
            it => it.Pdf.Algorithm == KeyAlgorithm.Sm2 && it.Pdf.Certificate?.Trial != true,
            "PDF 的签名密钥是国密 SM2，一般的 PDF 阅读器无法验章。请局领导在“签名密钥”中添加 RSA 密钥，再为印章选用。"
        )
        {
            Field = "pdfKeyId",
        },
    ];

    public IEnumerable<SigningKeyView> Both => new[] { Ofd, Pdf }.Distinct();
}
