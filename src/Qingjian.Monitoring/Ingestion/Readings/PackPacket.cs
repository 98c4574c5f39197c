using Qingjian.Hj212;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;
using Medium = Qingjian.Hj212.Medium;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Makes a reading from a packet: the period that it covers, and its factors with current codes, flags and marks.</summary>
internal sealed class PackPacket(Rulings rulings, PlaceAnalyses analyses)
{
    /// <summary>The code under which a logger of HJ 212-2025 reports the operating state of its production unit.</summary>
    public const string StateCode = "p99101";

    private const int LongestOnSiteName = 40;

    // A log may fill a packet; what the checks read are parameters and short entries.
    private const int LongestOnSiteText = 200;

    private static readonly byte[] StateBytes = Encoding.ASCII.GetBytes(StateCode);

    private readonly PartPacker packer = new();
    private readonly Dictionary<Pollutant, byte[]> codes = [];

    /// <summary>The kind of reading a command carries, null when it carries none.</summary>
    public static PeriodKind? KindOf(int command) =>
        command switch
        {
            2011 => PeriodKind.Realtime,
            2051 => PeriodKind.Minute,
            2061 => PeriodKind.Hour,
            2031 => PeriodKind.Day,
            2111 => PeriodKind.FiveMinute,
            2021 => PeriodKind.FacilityState,
            2041 => PeriodKind.FacilityDay,
            2013 => PeriodKind.Sample,
            2062 => PeriodKind.StandardCheck,
            2052 => PeriodKind.NoiseSingle,
            3019 or 3020 => PeriodKind.OnSite,
            _ => null,
        };

    /// <summary>Adds what the packet holds: one reading, or several where water was sampled in other hours than the packet's. False when it has no values of a
    /// period.</summary>
    public bool TryPack(in Packet packet, Station station, Origin origin, List<IncomingReading> readings)
    {
        if (KindOf(packet.Command) is not { } kind || (packet.DataTime ?? (kind == PeriodKind.OnSite ? packet.QnTime : null)) is not { } local)
            return false;
        var medium = station.Medium == Vocabulary.Medium.Water ? Medium.Water : Medium.Air;
        var length = LengthOf(kind, station);
        if (station.DataTimeIsPeriodEnd && kind is PeriodKind.Minute or PeriodKind.Hour or PeriodKind.Day)
            local -= length;
        var time = SecondsOf(local);
        var age = DateTimeOffset.FromUnixTimeMilliseconds(origin.ReceivedAt) - Times.ToInstant(local);
        var late = age > length * rulings.LateAfterIntervals;
        var sampledAt = kind == PeriodKind.Hour && medium == Medium.Water ? FindSampleHours(packet, station.Mn, time) : null;
        var countBefore = readings.Count;
        packer.Begin();
        scoped var state = ReadOnlySpan<byte>.Empty;
        if (kind == PeriodKind.OnSite)
            PackOnSite(packet);
        else
            state = PackFactors(packet, medium, sampledAt, time, time);
        if (!packer.IsEmpty)
            readings.Add(new IncomingReading(station.Mn, kind, time, packer.End(origin, late)));
        // The operating state is also stored among the few facility states, so that judging finds it without reading every logger's realtime values.
        if (kind == PeriodKind.Realtime && state is not ([] or [(byte)'N']))
        {
            packer.Begin();
            packer.OpenFactor(StateBytes);
            packer.AddValue("Rtd"u8, state);
            readings.Add(new IncomingReading(station.Mn, PeriodKind.FacilityState, time, packer.End(origin, late)));
        }
        foreach (var hour in sampledAt?.Values.Distinct() ?? [])
        {
            packer.Begin();
            PackFactors(packet, medium, sampledAt, time, hour);
            readings.Add(new IncomingReading(station.Mn, kind, hour, packer.End(origin, late)));
        }
        return readings.Count > countBefore;
    }

    /// <summary>Seconds of Beijing time since 1970.</summary>
    internal static long SecondsOf(DateTime local) => (local.Ticks - DateTime.UnixEpoch.Ticks) / TimeSpan.TicksPerSecond;

    /// <summary>The hours of the factors that were sampled in an hour other than the packet's; null when all belong to the packet's hour.</summary>
    private Dictionary<string, long>? FindSampleHours(in Packet packet, string mn, long time)
    {
        Dictionary<string, long>? found = null;
        Span<byte> buffer = stackalloc byte[16];
        foreach (var factor in packet.Factors)
        {
            if (factor.Time(Suffix.SampleTime) is not { } sampledAt)
                continue;
            var code = Encoding.ASCII.GetString(NormaliseCode(factor.Code, Medium.Water, buffer, factor.Pollutant, out _));
            if (analyses.FindHour(mn, code, time, SecondsOf(sampledAt)) is var hour && hour != time)
                (found ??= [])[code] = hour;
        }
        return found;
    }

    /// <summary>The interval of a kind at a station.</summary>
    public static TimeSpan LengthOf(PeriodKind kind, Station station) =>
        kind switch
        {
            PeriodKind.Realtime => station.RtdInterval,
            PeriodKind.Minute => station.MinInterval,
            PeriodKind.FiveMinute => TimeSpan.FromMinutes(5),
            PeriodKind.Day or PeriodKind.FacilityDay => TimeSpan.FromDays(1),
            _ => TimeSpan.FromHours(1),
        };

    /// <param name="sampledAt">The hours of the factors that belong to an hour other than <paramref name="time"/>.</param>
    /// <param name="hour">Only factors of this hour are taken.</param>
    /// <returns>The operating state that the packet reports; empty for none.</returns>
    private ReadOnlySpan<byte> PackFactors(in Packet packet, Medium medium, Dictionary<string, long>? sampledAt, long time, long hour)
    {
        var suspect = false;
        var state = ReadOnlySpan<byte>.Empty;
        Span<byte> buffer = stackalloc byte[16];
        foreach (var pair in packet.Pairs)
        {
            if (pair.Suffix == Suffix.None)
                continue;
            var code = NormaliseCode(pair.Code, medium, buffer, pair.Pollutant, out var pollutant);
            if (sampledAt is not null && sampledAt.GetValueOrDefault(Encoding.ASCII.GetString(code), time) != hour)
                continue;
            if (packer.OpenFactor(code))
            {
                suspect = false;
                if (pollutant is null)
                    packer.AddMark(FactorMarks.UnknownCode);
                if (hour != time)
                    packer.AddMark(FactorMarks.SentLater);
            }
            var value = pair.Value;
            if (pair.Suffix == Suffix.Flag && value.Length > 0)
            {
                PackFlag(value, packet.Version);
                continue;
            }
            packer.AddValue(pair.SuffixText, value);
            if (pollutant is null && pair.Suffix == Suffix.Rtd && code.SequenceEqual(StateBytes))
                state = value;
            if (!suspect && pollutant is not null && IsMeasured(pair.Suffix) && pair.TryGetNumber(out var number) && pollutant.IsSuspect(number))
            {
                suspect = true;
                packer.AddMark(FactorMarks.Suspect);
            }
        }
        return state;
    }

    // The meaning of a flag is not stored: it is looked up in the law and in the engineers' registrations when the flag is read.
    private void PackFlag(ReadOnlySpan<byte> flag, ProtocolVersion version)
    {
        var letter = flag.Length == 1 ? DataFlags.Capital((char)flag[0]) : default;
        if (DataFlags.NameOf(letter) is null)
            packer.Flag(flag);
        else
            packer.Flag(letter);
        if (letter != 'N' && version == ProtocolVersion.V2025)
            packer.AddMark(FactorMarks.Flag2025);
    }

    // Today's code as the standard writes it. Old codes mean different things in water and gas: the registered medium decides.
    private ReadOnlySpan<byte> NormaliseCode(ReadOnlySpan<byte> code, Medium medium, Span<byte> buffer, Pollutant? read, out Pollutant? pollutant)
    {
        pollutant = read;
        if (code.Length > 3)
            return Pollutants.Spell(code, buffer);
        if (Pollutants.Find(code, medium) is not { } old)
            return code;
        pollutant = old;
        return pollutant.Code.Length > 0 ? BytesOf(pollutant) : code;
    }

    // Two factors can have the same parameters, so the factor (PolId) is prefixed to the item's code.
    private void PackOnSite(in Packet packet)
    {
        Span<byte> name = stackalloc byte[LongestOnSiteName];
        Span<byte> buffer = stackalloc byte[16];
        scoped var factor = ReadOnlySpan<byte>.Empty;
        foreach (var pair in packet.Pairs)
        {
            if (pair.Suffix == Suffix.None && pair.Name.SequenceEqual("PolId"u8))
                factor = Pollutants.Spell(pair.Value, buffer);
            if (pair.Suffix is not (Suffix.Info or Suffix.SN) || pair.Text.Length is 0 or > LongestOnSiteText)
                continue;
            var prefix = pair.Suffix == Suffix.Info ? factor : default;
            var length = prefix.Length + (prefix.Length > 0 ? 1 : 0) + pair.Code.Length;
            if (length > LongestOnSiteName)
                continue;
            prefix.CopyTo(name);
            if (prefix.Length > 0)
                name[prefix.Length] = (byte)'.';
            pair.Code.CopyTo(name[(length - pair.Code.Length)..]);
            packer.OpenFactor(name[..length]);
            packer.AddValue(pair.SuffixText, pair.Text);
        }
    }

    private static bool IsMeasured(Suffix suffix) =>
        suffix is Suffix.Rtd or Suffix.Min or Suffix.Avg or Suffix.Max or Suffix.ZsRtd or Suffix.ZsMin or Suffix.ZsAvg or Suffix.ZsMax;

    private byte[] BytesOf(Pollutant pollutant)
    {
        if (!codes.TryGetValue(pollutant, out var bytes))
            codes[pollutant] = bytes = Encoding.ASCII.GetBytes(pollutant.Code);
        return bytes;
    }
}
