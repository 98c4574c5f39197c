using System.Runtime.CompilerServices;
using Qingjian.Hj212;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>One SM4 key of a logger, expanded when it is first tried.</summary>
internal sealed class StationKey(ReadOnlyMemory<byte> bytes)
{
    public Sm4Key Cipher => field ??= new Sm4Key(bytes.Span);

    public bool Is(ReadOnlyMemory<byte> key) => key.Span.SequenceEqual(bytes.Span);
}

/// <summary>The session keys of HJ 212-2025, kept for each station of the snapshot.</summary>
internal sealed class StationKeys(IStations stations)
{
    // The present key, the one before, and one that was sent and is not confirmed.
    private const int AcceptedKeyCount = 3;

    private readonly ConditionalWeakTable<Station, StationKey?[]> keysByStation = [];

    /// <summary>A codec for packets that ask to be admitted. Each connection has its own.</summary>
    public Codec CreateArrivalCodec() => new(this, AcceptedKeyCount, only: null);

    /// <summary>A codec for stored packets, which also knows all former keys.</summary>
    /// <param name="only">Limits it to one station, for people who may see that one.</param>
    public ISegmentCodec CreateStoredCodec(Station? only = null) => new Codec(this, int.MaxValue, only);

    private StationKey?[] FindKeys(ReadOnlySpan<byte> mn, Station? only) =>
        stations.Find(mn) is { } station && (only is null || only.MonitorId == station.MonitorId) ? keysByStation.GetValue(station, ListKeysInOrder) : [];

    private static StationKey?[] ListKeysInOrder(Station station) =>
        [
            .. new[] { station.Key, station.KeyBefore, station.KeyNext }
                .Concat(station.FormerKeys)
                .Select(key => key.Length == Sm4Key.Size ? new StationKey(key) : null),
        ];

    internal sealed class Codec(StationKeys keys, int max, Station? only) : ISegmentCodec
    {
        /// <summary>After a frame was opened, this is the key that opened it.</summary>
        public StationKey? LastTried { get; private set; }

        public int KeyCount(ReadOnlySpan<byte> mn) => Math.Min(max, keys.FindKeys(mn, only).Length);

        public bool TryDecode(ReadOnlySpan<byte> mn, int attempt, Span<byte> area)
        {
            var all = keys.FindKeys(mn, only);
            if (attempt >= all.Length || all[attempt] is not { } key)
                return false;
            key.Cipher.Decrypt(area);
            LastTried = key;
            return true;
        }

        public bool TryEncode(ReadOnlySpan<byte> mn, Span<byte> area)
        {
            if (keys.FindKeys(mn, only) is not [{ } key, ..])
                return false;
            key.Cipher.Encrypt(area);
            return true;
        }
    }
}
