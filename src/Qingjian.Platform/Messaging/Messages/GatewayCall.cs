using System.Net.Http.Headers;
using System.Security;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>Builds the request that hands a text message to a gateway; each placeholder is filled in with the escaping of the body's media type.</summary>
internal static class GatewayCall
{
    /// <exception cref="FormatException">The media type is none that <see cref="ParseContentType"/> knows.</exception>
    public static HttpRequestMessage BuildRequest(ChannelSettings settings, string token, OutsideMessage message)
    {
        var url = Fill(settings.Url, text => PercentEncode(text, Encoding.UTF8));
        if (settings.Body.Length == 0)
            return new(HttpMethod.Get, url);
        var (type, encoding) = ParseContentType(settings.ContentType) ?? throw new FormatException("无法识别正文类型或其字符集");
        var body = encoding.GetBytes(Fill(settings.Body, GetEscaper(type.MediaType!, encoding)));
        return new(HttpMethod.Post, url) { Content = new ByteArrayContent(body) { Headers = { ContentType = type } } };

        string Fill(string text, Func<string, string> escape) =>
            text.Replace("{密钥}", escape(token), StringComparison.Ordinal)
                .Replace("{手机}", escape(message.Address), StringComparison.Ordinal)
                .Replace("{内容}", escape(message.Text), StringComparison.Ordinal)
                .Replace("{序号}", escape(message.Id), StringComparison.Ordinal);
    }

    /// <summary>The media type as it is sent, and its encoding: UTF-8 unless it says GBK, GB 2312 or GB 18030. Null for an invalid media type or another
    /// encoding.</summary>
    public static (MediaTypeHeaderValue Type, Encoding Encoding)? ParseContentType(string text)
    {
        if (!MediaTypeHeaderValue.TryParse(text, out var type))
            return null;
        type.CharSet ??= "utf-8";
        return type.CharSet.Trim('"').ToUpperInvariant() switch
        {
            "UTF-8" or "UTF8" => (type, Encoding.UTF8),
            "GBK" or "GB2312" or "GB18030" => (type, EncodedText.Gb18030),
            _ => null,
        };
    }

    private static Func<string, string> GetEscaper(string type, Encoding encoding) =>
        type.ToUpperInvariant() switch
        {
            var json when json.Contains("JSON", StringComparison.Ordinal) => text => JsonEncodedText.Encode(text).ToString(),
            var xml when xml.Contains("XML", StringComparison.Ordinal) => text => SecurityElement.Escape(text),
            "TEXT/PLAIN" => text => text,
            _ => text => PercentEncode(text, encoding),
        };

    private static string PercentEncode(string text, Encoding encoding) =>
        string.Concat(
            encoding
                .GetBytes(text)
                .Select(each => (char)each)
                .Select(each => char.IsAsciiLetterOrDigit(each) || each is '-' or '.' or '_' or '~' ? $"{each}" : $"%{(int)each:X2}")
        );
}
