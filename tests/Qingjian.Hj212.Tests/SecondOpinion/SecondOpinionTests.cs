using System.Buffers;
using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Qingjian.Hj212.Fuzz;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Hj212.Tests.SecondOpinion;

/// <summary>R8: the product and <c>reader.mjs</c> read the same damaged packets. They find the same frames, take and refuse the same packets, and read the
/// same header and numbers, but for the <see cref="KnownDifferences"/>.</summary>
public sealed class SecondOpinionTests(ITestOutputHelper output)
{
    private static readonly int Inputs = Environment.GetEnvironmentVariable("QINGJIAN_LONG") is null ? 20_000 : 500_000;
    private static readonly Suffix[] Measures =
    [
        Suffix.Rtd,
        Suffix.Min,
        Suffix.Avg,
        Suffix.Max,
        Suffix.ZsRtd,
        Suffix.ZsMin,
        Suffix.ZsAvg,
        Suffix.ZsMax,
        Suffix.Cou,
    ];

    private readonly PacketReader packets = new();
    private readonly Dictionary<string, int> counts = [];
    private readonly Dictionary<string, string> unknown = [];

    [Fact]
    public Task Two_readers_differ_only_where_it_is_written_down() => ReadWithBoth(Seeds.Own);

    [FactWithShared(Seeds.Collected)]
    public Task Two_readers_differ_no_further_on_collected_packets() => ReadWithBoth(Seeds.All());

    private async Task ReadWithBoth(IReadOnlyList<byte[]> seeds)
    {
        var start = new ProcessStartInfo("node", [Path.Combine(AppContext.BaseDirectory, "SecondOpinion", "reader.mjs")])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        using var other = Process.Start(start)!;
        var feeding = Task.Run(async () =>
        {
            await using var lines = other.StandardInput;
            foreach (var input in Damaged(seeds))
                await lines.WriteLineAsync(Convert.ToBase64String(input.Span));
        });
        foreach (var input in Damaged(seeds))
            Compare(input, [.. JsonNode.Parse((await other.StandardOutput.ReadLineAsync())!)!.AsArray().Select(frame => frame!)]);
        await feeding;

        foreach (var (what, count) in counts.OrderByDescending(each => each.Value))
            output.WriteLine($"{count, 7} {what}");
        string.Join('\n', unknown.Select(each => $"{counts[each.Key]} times {each.Key}: {each.Value}")).ShouldBeEmpty();
        counts["both take"].ShouldBeGreaterThan(Inputs / 40);
        counts["both refuse"].ShouldBeGreaterThan(Inputs / 40);
    }

    private static IEnumerable<ReadOnlyMemory<byte>> Damaged(IReadOnlyList<byte[]> seeds)
    {
        var mutations = new Mutations([.. seeds], seed: 8);
        return seeds.Select(seed => new ReadOnlyMemory<byte>(seed)).Concat(Enumerable.Range(0, Inputs).Select(_ => mutations.Next()));
    }

    private void Compare(ReadOnlyMemory<byte> input, List<JsonNode> theirs)
    {
        using var frames = new FrameReader();
        var rest = new ReadOnlySequence<byte>(input);
        while (frames.GiveUp(ref rest, out var frame) is not FrameStatus.NeedMore and var status)
        {
            if (status == FrameStatus.Broken)
                continue;
            var segment = Convert.ToBase64String(frame.Segment);
            var plain = frame.Crc == CrcVariant.Hj212 && !frame.Findings.Has(Finding.LengthWrong);
            if (plain && theirs.Find(each => (string?)each["segment"] == segment) is { } same && theirs.Remove(same))
                Compare(frame.Segment, same);
            else
                Differ("no frame", Finding.None, frame.Findings, frame.Raw);
        }
        if (theirs.Count > 0)
            Differ("a frame", Finding.FrameUnfinished, default, input.Span);
    }

    private void Compare(ReadOnlySpan<byte> segment, JsonNode theirs)
    {
        var status = packets.TryRead(segment, out var packet);
        var refusal = (string?)theirs["refused"];
        if (status == PacketStatus.Refused && refusal is not null)
            Count("both refuse");
        else if (status == PacketStatus.Refused)
            Differ(theirs["values"] is null ? "a part" : "takes", packet.Fault.Rule, default, segment);
        else if (refusal is not null)
            Differ(refusal, Finding.None, status == PacketStatus.Part ? packet.Findings.With(Finding.SplitInsideItem) : packet.Findings, segment);
        else if ($"{theirs["mn"]} {theirs["cn"]} {theirs["qn"]} {theirs["answer"]}" != Header(packet))
            Differ("another header", Finding.None, packet.Findings, segment);
        else if (status == PacketStatus.Sound && theirs["values"] is JsonArray values && !Numbers(packet).SequenceEqual(values.Select(Number)))
            Differ("other numbers", Finding.None, packet.Findings, segment);
        else
            Count("both take");
    }

    private static string Header(in Packet packet) => $"{Text(packet.Mn)} {packet.Command} {Text(packet.Qn)} {(packet.AnswerWanted ? "true" : "false")}";

    private static List<(string, Suffix, decimal?)> Numbers(in Packet packet)
    {
        List<(string, Suffix, decimal?)> numbers = [];
        foreach (var pair in packet.Pairs)
            if (Measures.Contains(pair.Suffix) && pair.TryGetNumber(out var number))
                numbers.Add((Text(pair.Code).ToLowerInvariant(), pair.Suffix, number));
        return numbers;
    }

    private static (string, Suffix, decimal?) Number(JsonNode? value) =>
        (
            $"{value![0]}",
            Enum.Parse<Suffix>($"{value[1]}", ignoreCase: true),
            decimal.TryParse($"{value[2]}", CultureInfo.InvariantCulture, out var number) ? number : null
        );

    private void Differ(string theirs, Finding refused, FindingSet noticed, ReadOnlySpan<byte> bytes)
    {
        var known = KnownDifferences.Find(theirs, refused, noticed, Text(bytes));
        var what = known ?? $"the second reader says \"{theirs}\", the product {(refused == Finding.None ? "takes it" : refused)}";
        Count(what);
        if (known is null && (!unknown.TryGetValue(what, out var shortest) || bytes.Length < shortest.Length))
            unknown[what] = Text(bytes);
    }

    private void Count(string what) => counts[what] = counts.GetValueOrDefault(what) + 1;

    private static string Text(ReadOnlySpan<byte> bytes) => Encoding.Latin1.GetString(bytes);
}
