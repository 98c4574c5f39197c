using System.Net;

namespace Qingjian.Platform.Files.Media;

/// <summary>The configuration of MediaMTX 1.17 to 1.20. Its only user is Qingjian, it listens to no protocol but WebRTC, and it asks no STUN server.</summary>
internal static class MediaConfiguration
{
    public const string User = "qingjian";

    /// <summary>The environment variables that switch the other protocols off. MediaMTX refuses a file that names a protocol it lacks, but ignores such a
    /// variable. The version number is no guide, because some builds report 0.0.0.</summary>
    public static readonly string[] UnusedProtocols = ["MTX_RTSP", "MTX_RTMP", "MTX_HLS", "MTX_SRT", "MTX_MOQ"];

    /// <summary>Servers that are on and not used, with their addresses. Each has a switch, and addresses that begin with its name.</summary>
    /// <param name="running">The global settings as the media server reports them.</param>
    public static IEnumerable<string> ListUnwantedServers(Dictionary<string, JsonElement> running) =>
        from server in running
        where server is { Value.ValueKind: JsonValueKind.True, Key: not ("api" or "playback" or "webrtc") }
        from address in running
        where address.Key.StartsWith(server.Key, StringComparison.Ordinal) && address.Key.EndsWith("Address", StringComparison.Ordinal)
        select $"{server.Key} {address.Value}";

    public static string BuildYaml(MediaOptions options, string password)
    {
        var bound = options.Listen.Length > 0 && IPAddress.Parse(options.Listen).GetAddressBytes().Any(part => part != 0);
        var media = Quote(bound ? $"{new IPEndPoint(IPAddress.Parse(options.Listen), options.Port)}" : $":{options.Port}");
        return $$"""
            # Qingjian writes this file at each start of the media server. Change the settings in Qingjian instead.
            logLevel: warn
            authInternalUsers:
              - user: {{User}}
                pass: 'sha256:{{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(password)))}}'
                permissions: [{action: api}, {action: playback}, {action: read}, {action: publish, path: '~^call-'}]
            api: true
            apiAddress: '{{options.AddressOf(MediaPort.Control)}}'
            apiAllowOrigins: []
            playback: true
            playbackAddress: '{{options.AddressOf(MediaPort.Playback)}}'
            playbackAllowOrigins: []
            webrtcAddress: '{{options.AddressOf(MediaPort.Signalling)}}'
            webrtcAllowOrigins: []
            webrtcLocalUDPAddress: {{media}}
            webrtcLocalTCPAddress: {{media}}
            webrtcIPsFromInterfaces: {{(bound ? "false" : "true")}}
            webrtcAdditionalHosts: [{{string.Join(", ", (bound ? [options.Listen, .. options.HostList] : options.HostList).Select(Quote))}}]
            webrtcICEServers2: []
            # On a slow phone the first picture follows the first sound by seconds.
            webrtcTrackGatherTimeout: 8s
            pathDefaults:
              rtspTransport: tcp
              recordPath: ./recordings/%path/%Y-%m-%d_%H-%M-%S-%f
              recordSegmentDuration: 1m
              recordDeleteAfter: 1d
            paths:
              '~^call-.+-field$':
                record: true
              # The recordings of a camera stay readable while it is not pulled. Qingjian deletes them itself.
              all_others:
                recordDeleteAfter: 0s

            """;
    }

    private static string Quote(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";
}
