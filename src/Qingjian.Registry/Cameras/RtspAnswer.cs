namespace Qingjian.Registry.Cameras;

/// <summary>The answer to one RTSP request (RFC 2326).</summary>
internal sealed partial record RtspAnswer(int Status, IReadOnlyList<string> Challenges, string Body)
{
    private const int MaxBytes = 32 * 1024;

    /// <summary>The first video codec of a description (SDP), such as H264; null when it has no video.</summary>
    public string? Codec =>
        Array.Find(("\n" + Body).Split("\nm="), part => part.StartsWith("video ", StringComparison.Ordinal)) is not { } video ? null
        : NamedCodec().Match(video) is { Success: true } named ? named.Groups[1].Value.ToUpperInvariant()
        // Of the payload types that need no name, cameras use 26 alone (RFC 3551).
        : video.Split('\n')[0].TrimEnd().EndsWith(" 26", StringComparison.Ordinal) ? "JPEG"
        : "未知";

    /// <summary>Reads one answer; null when the response is not RTSP, or is too long.</summary>
    /// <exception cref="IOException">The connection ends before the answer does.</exception>
    public static async Task<RtspAnswer?> Read(Stream stream, CancellationToken ct)
    {
        var buffer = new byte[MaxBytes];
        for (var read = 0; read < MaxBytes; )
        {
            read += await stream.ReadAtLeastAsync(buffer.AsMemory(read), 1, cancellationToken: ct);
            if (Encoding.Latin1.GetString(buffer, 0, read).Split("\r\n\r\n", 2) is not [var head, var body])
                continue;
            if (StatusLine().Match(head) is not { Success: true } status)
                return null;
            var headers = head.Split("\r\n")
                .Select(each => each.Split(':', 2))
                .ToLookup(each => each[0], each => each[^1].Trim(), StringComparer.OrdinalIgnoreCase);
            if (!int.TryParse(headers["Content-Length"].FirstOrDefault(), out var length) || body.Length >= length)
                return new(int.Parse(status.Groups[1].Value, CultureInfo.InvariantCulture), [.. headers["WWW-Authenticate"]], body);
        }
        return null;
    }

    [GeneratedRegex(@"^\s*RTSP/[0-9.]+ ([0-9]{3})")]
    private static partial Regex StatusLine();

    [GeneratedRegex(@"a=rtpmap:[0-9]+ +([A-Za-z0-9.-]{1,20})/")]
    private static partial Regex NamedCodec();
}
