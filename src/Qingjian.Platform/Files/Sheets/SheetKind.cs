namespace Qingjian.Platform.Files.Sheets;

/// <summary>Detects the kind of an uploaded file from its first bytes, whatever its name says.</summary>
public static class SheetKind
{
    private static readonly (byte[] Head, string What)[] OtherFormats =
    [
        ("%PDF"u8.ToArray(), "PDF文件"),
        ([0xFF, 0xD8, 0xFF], "图片"),
        ([0x89, (byte)'P', (byte)'N', (byte)'G'], "图片"),
        ("GIF8"u8.ToArray(), "图片"),
        ("Rar!"u8.ToArray(), "压缩包，请先解压"),
        ("7z\u00BC\u00AF"u8.ToArray(), "压缩包，请先解压"),
        ([0x1F, 0x8B], "压缩包，请先解压"),
        ("MIME-Version"u8.ToArray(), "单个文件的网页"),
    ];

    private static readonly byte[] OldOffice = [0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1, 0x1A, 0xE1];

    public static bool IsZip(Stream content) => ReadHead(content) is [(byte)'P', (byte)'K', 3, 4, ..];

    public static bool IsBook(Stream content) => IsZip(content) || ReadHead(content).AsSpan().StartsWith(OldOffice);

    internal static bool IsWordFile(Stream content)
    {
        if (!IsZip(content))
            return false;
        using var parts = new OfficeParts(content);
        return parts.Find(OfficeParts.WordText) is not null;
    }

    /// <summary>Refuses a file that is not a table; null when its first bytes show no other format.</summary>
    public static Refusal? CheckIsTable(Stream content)
    {
        var head = ReadHead(content);
        if (OtherFormats.FirstOrDefault(other => head.AsSpan().StartsWith(other.Head)).What is { } kindName)
            return RefuseKind(kindName);
        if (!IsZip(content))
            return null;
        using var parts = new OfficeParts(content);
        var names = parts.Names.ToHashSet();
        return parts.Workbook is not null || names.Contains(OfficeParts.WordText) ? null
            : names.Contains("content.xml") ? RefuseKind("ods表格（LibreOffice）")
            : names.Any(name => name.StartsWith("index/", StringComparison.Ordinal)) ? RefuseKind("Numbers表格")
            : names.Count == 0 ? Refusal.Of("sheet-unreadable", "文件是空的压缩包，请重新保存表格后再上传。")
            : RefuseKind("压缩包，请先解压");
    }

    private static Refusal RefuseKind(string kindName) => Refusal.Of("sheet-unreadable", $"该文件是{kindName}，不是表格。请用Excel或WPS另存为xlsx后再上传。");

    private static byte[] ReadHead(Stream content)
    {
        content.Position = 0;
        var head = new byte[16];
        var length = content.ReadAtLeast(head, head.Length, throwOnEndOfStream: false);
        content.Position = 0;
        return head[..length];
    }
}
