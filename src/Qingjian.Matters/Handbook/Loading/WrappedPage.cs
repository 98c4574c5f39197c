using MimeKit;

namespace Qingjian.Matters.Handbook.Loading;

/// <summary>A web page that was saved as one file with its pictures (MHTML, RFC 2557). Many sites offer such a file inside a Word document.</summary>
internal static class WrappedPage
{
    /// <summary>Extracts the page from MHTML; any other content is returned unchanged.</summary>
    public static byte[] ExtractPage(byte[] bytes)
    {
        var head = Encoding.ASCII.GetString(bytes, 0, Math.Min(bytes.Length, 1000)).Split("<html")[0];
        if (!head.Contains("MIME-Version:", StringComparison.OrdinalIgnoreCase))
            return bytes;
        try
        {
            using var source = new MemoryStream(bytes is [0xEF, 0xBB, 0xBF, .. var rest] ? rest : bytes);
            using var message = MimeMessage.Load(source);
            using var page = new MemoryStream();
            message.BodyParts.OfType<TextPart>().FirstOrDefault(part => part.IsHtml || part.IsPlain)?.Content?.DecodeTo(page);
            return page.ToArray();
        }
        catch (FormatException)
        {
            return bytes;
        }
    }
}
