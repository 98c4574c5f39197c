using Qingjian.Hj212;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway.Commands;

/// <summary>The command 1014, whoever sends it: the new key, and the data area that carries it.</summary>
internal sealed record KeyCommand(ReadOnlyMemory<byte> Key, DataArea Area)
{
    public const int Number = 1014;
    public const string KeyField = "NewSK";
    private const string TimeField = "SKCreateTime";

    // Without C: one known library of loggers drops every field that holds the letters CP, and confirms all the same.
    private const string Letters = "0123456789ABDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    private static readonly TimeSpan TakenWithin = TimeSpan.FromMinutes(1);

    /// <summary>The fields for a key that we generate. A key that was sent before is sent again, because the logger may have adopted it.</summary>
    public static Dictionary<string, string> BuildFields(Station station, DateTimeOffset now) =>
        new()
        {
            [KeyField] = station.KeyNext.IsEmpty ? RandomNumberGenerator.GetString(Letters, Sm4Key.Size) : FormatKey(station.KeyNext.ToArray()),
            [TimeField] = BeijingTime.ClockOf(now).ToString("yyyyMMddHHmmssfff", CultureInfo.InvariantCulture),
        };

    /// <summary>The command for fields that have passed <see cref="Composition"/>, or a refusal if it would expose the key or cut the logger off.</summary>
    public static Outcome<KeyCommand> Of(Station station, StationSession session, IReadOnlyDictionary<string, string> fields)
    {
        if (!station.HasKey)
            return Refusal.Of("key-none", "该数采仪未登记密钥，新密钥无法加密，命令未发送；首个密钥请在现场设置，并填入数采仪档案");
        var text = fields[KeyField];
        if (text.Length != Sm4Key.Size && !text.All(char.IsAsciiHexDigit))
            return Refusal.OfField("command-fields", KeyField, "新密钥应为16位字母或数字，或32位十六进制数");
        var key = text.Length == Sm4Key.Size ? Encoding.ASCII.GetBytes(text) : Convert.FromHexString(text);
        if (station.Key.Span.SequenceEqual(key))
            return Refusal.OfField("command-fields", KeyField, "新密钥与现用的密钥相同，请更换");
        // A 9012 alone does not prove that the last key is in use, and a further change would invalidate the key before it.
        if (session.Key is { } usedKey ? !usedKey.Is(station.Key) : station.KeySentAt is not null)
            return Refusal.Of("key-unsettled", "该数采仪最近的报文未使用登记的现用密钥，命令未发送；请待其使用现用密钥上报后再试");
        var wasNotTaken = DateTimeOffset.FromUnixTimeMilliseconds(session.KeyUsedAt) - station.KeySentAt > TakenWithin;
        if (!station.KeyNext.IsEmpty && !station.KeyNext.Span.SequenceEqual(key) && !wasNotTaken)
            return Refusal.Of("key-unsettled", "尚不能确定数采仪是否已启用上次下发的密钥，命令未发送；请在一分钟后，待其再次上报时重试");
        // What follows the last whole block of 16 bytes stays plain. With the key at the end, five of its characters could be read on the line.
        return new KeyCommand(key, new DataArea().Field(KeyField, FormatKey(key)).Field(TimeField, fields[TimeField].PadRight(17, '0')));
    }

    private static string FormatKey(byte[] key) =>
        key.All(each => char.IsAsciiLetterOrDigit((char)each)) ? Encoding.ASCII.GetString(key) : Convert.ToHexString(key);
}
