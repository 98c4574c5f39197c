using System.Net;

namespace Qingjian.Platform.Files.Media;

/// <summary>A stream that the media server fetches.</summary>
/// <param name="Source">Its address with the credentials. The caller has checked that this address may be called.</param>
/// <param name="OnDemand">It is fetched only while somebody watches.</param>
/// <param name="RecordFor">How long its recording is kept, a minute at least; null for no recording.</param>
public sealed record PulledStream(string Source, bool OnDemand, TimeSpan? RecordFor);

/// <summary>The state of a stream.</summary>
/// <param name="Name">Its path.</param>
/// <param name="Ready">Whether the stream is arriving.</param>
/// <param name="Tracks">Its codecs, such as H264.</param>
/// <param name="BytesReceived">Since it last began to arrive.</param>
public sealed record MediaStream(string Name, bool Ready, IReadOnlyList<string> Tracks, long BytesReceived);

/// <summary>A time that is recorded without a break, by the clock of the media server's machine.</summary>
public sealed record RecordedSpan(DateTimeOffset From, DateTimeOffset To);

/// <summary>The control and playback interfaces of MediaMTX. All calls but <see cref="CheckAvailable"/> may throw <see cref="MediaServerException"/>.</summary>
public sealed class MediaServer
{
    private readonly IOptions<MediaOptions> options;
    private readonly MediaConnection connection;
    private readonly MediaProcess process;

    internal MediaServer(IOptions<MediaOptions> options, MediaConnection connection, MediaProcess process) =>
        (this.options, this.connection, this.process) = (options, connection, process);

    /// <summary>Whether the installation uses the media server.</summary>
    public bool Enabled => options.Value.Enabled;

    /// <summary>The folder that has one folder of recordings for each path; null unless this process runs the media server.</summary>
    public string? RecordingFolder => process.Runs ? Path.Combine(process.Folder, "recordings") : null;

    /// <summary>What a page says in place of live video; null while the media server answers.</summary>
    public async Task<string?> CheckAvailable(CancellationToken ct)
    {
        try
        {
            return await connection.CallControl(HttpMethod.Get, "info", body: null, ct) ? null : MediaConnection.NoAnswerMessage;
        }
        catch (MediaServerException fault)
        {
            return fault.Message;
        }
    }

    /// <summary>Makes the media server fetch a stream until it restarts. Repeating the same call does not interrupt the stream.</summary>
    public async Task Pull(string path, PulledStream stream, CancellationToken ct)
    {
        var settings = new
        {
            source = stream.Source,
            sourceOnDemand = stream.OnDemand,
            record = stream.RecordFor is not null,
            recordDeleteAfter = $"{(long)Math.Max(60, (stream.RecordFor ?? TimeSpan.FromHours(1)).TotalSeconds)}s",
        };
        await connection.CallControl(HttpMethod.Post, $"config/paths/replace/{Uri.EscapeDataString(path)}", settings, ct);
        // The media server answers before it has applied the change.
        for (var tries = 0; tries < 20 && !await connection.CallControl(HttpMethod.Get, $"paths/get/{Uri.EscapeDataString(path)}", body: null, ct); tries++)
            await Task.Delay(25, ct);
    }

    /// <summary>Stops fetching a stream, and disconnects those who watch it.</summary>
    public Task Drop(string path, CancellationToken ct) =>
        connection.CallControl(HttpMethod.Delete, $"config/paths/delete/{Uri.EscapeDataString(path)}", body: null, ct);

    /// <summary>The paths that the media server is configured to fetch.</summary>
    public async Task<IReadOnlyList<string>> ListPulledPaths(CancellationToken ct) =>
        [.. (await connection.List<ConfiguredPath>("config/paths", ct)).Where(path => path.Source != "publisher").Select(path => path.Name)];

    /// <summary>All streams that the media server fetches or receives.</summary>
    public Task<IReadOnlyList<MediaStream>> ListStreams(CancellationToken ct) => connection.List<MediaStream>("paths", ct);

    /// <summary>What is recorded of a path between two instants.</summary>
    public async Task<IReadOnlyList<RecordedSpan>> ListRecordedSpans(string path, DateTimeOffset from, DateTimeOffset to, CancellationToken ct)
    {
        var query = $"list?path={Uri.EscapeDataString(path)}&start={FormatInstant(from)}&end={FormatInstant(to)}";
        using var answer = await connection.Send(MediaPort.Playback, HttpMethod.Get, query, body: null, ct);
        if (await HasNothing(answer, ct))
            return [];
        var entries = await MediaConnection.Read<List<Entry>>(answer, ct);
        return [.. entries.Where(entry => entry.Duration > 0).Select(entry => new RecordedSpan(entry.Start, entry.Start.AddSeconds(entry.Duration)))];
    }

    /// <summary>Writes a span that <see cref="ListRecordedSpans"/> gave as an MP4 file, without encoding it anew; false if nothing of it is there.</summary>
    public async Task<bool> WriteClip(string path, RecordedSpan span, Stream into, CancellationToken ct)
    {
        var seconds = (span.To - span.From).TotalSeconds.ToString("0.###", CultureInfo.InvariantCulture);
        var query = $"get?path={Uri.EscapeDataString(path)}&start={FormatInstant(span.From)}&duration={seconds}&format=mp4";
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(TimeSpan.FromMinutes(2));
        try
        {
            using var answer = await connection.Send(MediaPort.Playback, HttpMethod.Get, query, body: null, limit.Token, streamed: true);
            if (await HasNothing(answer, limit.Token))
                return false;
            await (answer.IsSuccessStatusCode ? answer.Content.CopyToAsync(into, limit.Token) : throw MediaConnection.ToException(answer));
            return true;
        }
        catch (Exception fault) when (fault is HttpRequestException or HttpIOException or OperationCanceledException && !ct.IsCancellationRequested)
        {
            throw new MediaServerException(MediaConnection.NoAnswerMessage, fault);
        }
    }

    // A path that was never recorded has no folder, which the media server answers with 400.
    private static async Task<bool> HasNothing(HttpResponseMessage answer, CancellationToken ct) =>
        answer.StatusCode == HttpStatusCode.NotFound
        || (answer.StatusCode == HttpStatusCode.BadRequest && (await answer.Content.ReadAsStringAsync(ct)).Contains("no such file", StringComparison.Ordinal));

    private static string FormatInstant(DateTimeOffset at) => at.UtcDateTime.ToString("O", CultureInfo.InvariantCulture);

    private sealed record ConfiguredPath(string Name, string Source);

    private sealed record Entry(DateTimeOffset Start, double Duration);
}
