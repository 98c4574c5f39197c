using Qingjian.Platform.Documents.Signing.Keys;

namespace Qingjian.Platform.Documents.Signing.Formats;

/// <summary>The visible seal. Its page counts from 0, and its place is in millimetres from the top left corner.</summary>
/// <param name="Issued">The file of an issued seal; null for a self-made one.</param>
public sealed record SealMark(string SealId, string Name, byte[] Png, int Page, double Left, double Top, double Width, double Height, byte[]? Issued = null);

/// <summary>What the check of a PDF or OFD found.</summary>
public enum SignatureVerdict
{
    [Label("文件完整", Tone.Good)]
    Whole,

    [Label("盖章后被改动", Tone.Bad)]
    Changed,

    [Label("盖章后被追加内容", Tone.Bad)]
    Appended,

    [Label("没有电子印章", Tone.Near)]
    NoSignature,

    [Label("不能确认是本机关盖章的文书", Tone.Bad)]
    Foreign,

    [Label("盖章时证书不在有效期内", Tone.Bad)]
    OutOfValidity,

    [Label("不是可以核验的文件", Tone.Near)]
    Unreadable,
}

/// <summary>The verdict with its explanation in Chinese. Signer and time are given only if the signature itself is valid.</summary>
public sealed record SignatureCheck(SignatureVerdict Verdict, string Message, CertificateView? Signer = null, DateTimeOffset? SignedAt = null)
{
    internal static readonly SignatureCheck Changed = new(
        SignatureVerdict.Changed,
        "该文件在盖章之后被改动、另存过，或已经损坏，不能当作原件使用。请向制作机关索取原件。"
    );
    internal static readonly SignatureCheck NoSignature = new(
        SignatureVerdict.NoSignature,
        "该文件中没有电子签名，即使显示红色印章，也只是图片。扫描件和打印生成的文件均属此类，请改用收到的原文件，或用文书上的核验码核验。"
    );
    internal static readonly SignatureCheck Foreign = new(
        SignatureVerdict.Foreign,
        "该文件的签名不是用本系统登记的印章证书作出的，印章上的名称相同也不能说明它属实。请向文书上写明的机关核实。"
    );
    internal static readonly SignatureCheck Unreadable = new(
        SignatureVerdict.Unreadable,
        "这不是 PDF 或 OFD 文件，或文件已经损坏。请选择收到的原文件；压缩包请先解压。"
    );

    /// <summary>The verdict on a file whose signature is valid.</summary>
    internal static SignatureCheck OfSigned(SignerCertificate signer, DateTimeOffset at, bool appended)
    {
        var (verdict, message) =
            appended ? (SignatureVerdict.Appended, "该文件在盖章之后被追加了内容（例如批注、页面或其他签名），看到的可能与盖章时不同。请以原件为准。")
            : signer.CheckValidAt(at) is not null ? (SignatureVerdict.OutOfValidity, "文件没有改动，但盖章的时间不在证书的有效期内。请向制作机关核实。")
            : (SignatureVerdict.Whole, "文件自盖章以来没有任何改动。");
        return new(verdict, message + (signer.View.Trial ? "所用的是试用（自签名）证书，未经电子认证机构认证。" : ""), signer.View, at);
    }
}

/// <summary>Checks a PDF or OFD against the certificate that it carries. <see cref="SigningKeys.Check"/> decides whose certificate that is.</summary>
public static class SignedFile
{
    /// <summary>Never throws. Pages, fonts and pictures are not parsed, so the work grows only with the size of the file.</summary>
    public static SignatureCheck Check(byte[] file) =>
        file.AsSpan().StartsWith("%PDF-"u8) ? Malformed.OrNull(() => PdfSignature.Check(file)) ?? SignatureCheck.Changed
        : file.AsSpan().StartsWith("PK"u8) ? OfdSignature.Check(file)
        : SignatureCheck.Unreadable;

    /// <summary>A file that was just signed is handed out only if it passes the check.</summary>
    internal static Outcome<byte[]> EnsureVerified(byte[] file) => Check(file).Verdict == SignatureVerdict.Whole ? file : VerifiedKey.WrongSignature;
}
