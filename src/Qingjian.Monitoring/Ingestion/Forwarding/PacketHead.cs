namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>The fields that match an answer to its packet. They are read without the strict reader, because a head is unencrypted even when the packet's key is
/// gone, and a 2005 platform answers without MN and with the QN among the data.</summary>
/// <param name="Qn">Empty where it has none.</param>
/// <param name="Mn">Empty where it has none.</param>
internal readonly partial record struct PacketHead(int Command, string Qn, string Mn, bool AnswerWanted)
{
    private const int MaxHeadLength = 256;

    public bool IsAnswer => Command is 9013 or 9014;

    public static PacketHead Parse(ReadOnlySpan<byte> frame)
    {
        string? qn = null,
            mn = null,
            cn = null,
            flag = null;
        for (
            var field = FieldRegex().Match(Encoding.Latin1.GetString(frame[..Math.Min(frame.Length, MaxHeadLength)]));
            field.Success;
            field = field.NextMatch()
        )
        {
            var value = field.Groups[2].Value;
            _ = char.ToUpperInvariant(field.ValueSpan[0]) switch
            {
                'Q' => qn ??= value,
                'M' => mn ??= value,
                'C' => cn ??= value,
                _ => flag ??= value,
            };
        }
        return new(ParseNumber(cn), qn ?? "", mn ?? "", ParseNumber(flag) % 2 == 1);
    }

    /// <summary>Whether this is the answer to a packet, judging by the fields that both contain.</summary>
    public bool Answers(PacketHead packet) =>
        (Mn.Length == 0 || Mn.Equals(packet.Mn, StringComparison.OrdinalIgnoreCase)) && (Qn.Length == 0 || packet.Qn.Length == 0 || Qn == packet.Qn);

    private static int ParseNumber(string? text) => int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;

    [GeneratedRegex(@"(?<![A-Za-z-])(QN|MN|CN|Flag)\s*=\s*([^;,&\s]*)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex FieldRegex();
}
