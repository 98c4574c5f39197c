using System.IO.Compression;
using System.Xml;
using Qingjian.Matters.Handbook.Loading;

namespace Qingjian.Cases.PaperChecks.Files;

/// <summary>Extracts the text of an uploaded paper, or refuses with the reason. The file type is detected from the content, not the name.</summary>
internal static class PaperFileText
{
    /// <summary>The largest accepted file size, in bytes.</summary>
    public const int MaxBytes = 20 << 20;

    public const int MaxPages = 60;

    // A scan may contain its stamp and page numbers as text, but any real paper is longer than this.
    private const int FewestCharacters = 60;
    private const string UploadAdvice = "请上传办案系统导出的 Word、PDF 或 OFD，或将文字粘贴到此处。";

    public static Refusal TooLarge { get; } =
        Refusal.Of("paper-too-large", $"一个文件不能超过{MaxBytes >> 20} MB、{MaxPages}页。请只上传文书本身，不带案卷的其他材料；扫描件请点击“识别扫描件”。");

    public static Refusal Locked { get; } = Refusal.Of("paper-locked", "该文件设有密码，无法识别文字。请打开后另存一份不带密码的再上传。");

    public static Refusal Broken { get; } = Refusal.Of("paper-broken", $"该文件已经损坏，或被加密软件加密，无法识别文字。{UploadAdvice}");

    private static Refusal ScanRefusal { get; } = Refusal.Of("paper-scan", "该文件是扫描件或照片，请点击“识别扫描件”，确认关键内容后核查。");

    private static Refusal OldFormatRefusal { get; } =
        Refusal.Of("paper-old-format", "该文件为旧格式（.doc、.wps、.rtf）。请用 Word 或 WPS 打开，另存为 .docx 后再上传。");

    private static Refusal ArchiveRefusal { get; } = Refusal.Of("paper-packed", "该文件是压缩包或表格，不是文书。压缩包请先解压，再选择整个文件夹。");

    private static Refusal EmptyRefusal { get; } = Refusal.Of("paper-empty", "该文件中几乎没有文字。请核对是否选错文件。");

    public static Outcome<string> Read(byte[] bytes) =>
        bytes switch
        {
            [] => EmptyRefusal,
            [(byte)'P', (byte)'K', ..] => ReadPackage(bytes),
            [0xD0, 0xCF, 0x11, 0xE0, ..] => bytes.AsSpan().IndexOf(Encoding.Unicode.GetBytes("EncryptedPackage")) >= 0 ? Locked : OldFormatRefusal,
            [0xFF, 0xD8, 0xFF, ..] or [0x89, 0x50, 0x4E, 0x47, ..] or [0x49, 0x49, 0x2A, 0, ..] or [0x4D, 0x4D, 0, 0x2A, ..] or [0x42, 0x4D, ..] => ScanRefusal,
            [0x52, 0x61, 0x72, 0x21, ..] or [0x37, 0x7A, 0xBC, 0xAF, ..] => ArchiveRefusal,
            _ when bytes.AsSpan(0, Math.Min(bytes.Length, 1024)).IndexOf("%PDF-"u8) >= 0 => RequireLegible(PdfText.Read(bytes), ScanRefusal),
            _ => ReadPlainText(bytes),
        };

    private static Outcome<string> ReadPackage(byte[] bytes)
    {
        try
        {
            using var package = new ZipArchive(new MemoryStream(bytes));
            bool HasEntry(string name) => package.Entries.Any(entry => entry.FullName.Replace('\\', '/').StartsWith(name, StringComparison.OrdinalIgnoreCase));
            if (package.Entries.Any(entry => entry.IsEncrypted) || HasEntry("Encryptions.xml"))
                return Locked;
            if (HasEntry("OFD.xml"))
                return RequireLegible(OfdText.Read(package), ScanRefusal);
            if (!HasEntry("word/document.xml"))
                return ArchiveRefusal;
            return WordText.Read(bytes) is { } words ? RequireLegible(words, HasEntry("word/media/") ? ScanRefusal : EmptyRefusal) : TooLarge;
        }
        catch (Exception fault) when (fault is InvalidDataException or XmlException or IOException or NotSupportedException or ArgumentException)
        {
            return Broken;
        }
    }

    // Systems often export a web page or Word's old XML under the name .doc.
    private static Outcome<string> ReadPlainText(byte[] bytes)
    {
        if (
            bytes.AsSpan().StartsWith("{\\rtf"u8)
            || bytes.AsSpan().StartsWith("MIME-Version"u8)
            || bytes.AsSpan(0, Math.Min(bytes.Length, 400)).IndexOf("<?mso-application"u8) >= 0
        )
            return OldFormatRefusal;
        return EncodedText.Read(bytes) is { } text && !text.Contains('\0', StringComparison.Ordinal)
            ? RequireLegible(StatuteFile.StripTags(text), EmptyRefusal)
            : Broken;
    }

    private static Outcome<string> RequireLegible(Outcome<string> read, Refusal blankRefusal)
    {
        if (!read.Try(out var text, out var why))
            return why;
        var (chineseCount, characterCount) = (text.Count(sign => sign is >= '\u4e00' and <= '\u9fff'), text.Count(sign => !char.IsWhiteSpace(sign)));
        return characterCount > 4 * FewestCharacters && chineseCount * 4 < characterCount
                ? Refusal.Of("paper-garbled", $"该文件中识别出的不是中文，可能是字体缺少文字编码。{UploadAdvice}")
            : chineseCount < FewestCharacters ? blankRefusal
            : text;
    }
}
