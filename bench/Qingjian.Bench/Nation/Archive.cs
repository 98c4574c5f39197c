using System.Text;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Bench.Nation;

/// <summary>Past values of a crowd, packed and written by the stores' own code. No change is told of them, so they count as judged.</summary>
internal static class Archive
{
    /// <summary>Factors of an hour, and its numbers: least, mean and greatest of each, converted ones and amounts.</summary>
    public const int Factors = 10,
        Numbers = 47;

    private const int RowsAtOnce = 50_000;

    /// <summary>Rows in the order in which they would have come.</summary>
    /// <param name="first">Beijing clock.</param>
    public static void Write(Ground ground, int outfalls, DateTime first, int periods, PeriodKind kind = PeriodKind.Hour)
    {
        var (start, length) = (PackPacket.SecondsOf(first), Slot.Length(kind));
        var kilns = Enumerable.Range(0, outfalls).Select(place => new Kiln(place, start)).ToArray();
        var rows =
            from period in Enumerable.Range(0, periods)
            let time = start + (long)period * length
            from row in kilns.Select(kiln => new IncomingReading(kiln.Mn, kind, time, kiln.Next(time))).OrderBy(row => row.Part.Origin.ReceivedAt)
            select row;
        if (ground.Database is null)
            ToFiles(ground.Folder, rows);
        else
            ToPartitions(ground, rows);
    }

    /// <summary>Hours straight into the blocks of SQLite, months side by side.</summary>
    /// <param name="until">The start of a block.</param>
    public static void WriteBlocks(Ground ground, int outfalls, long from, long until)
    {
        using var months = new MonthFiles(ground.Folder, "readings");
        var blocks = Enumerable.Range(0, (int)(until - from) / 3600).Select(hour => from + hour * 3600L).GroupBy(HourBlock.StartOf);
        Parallel.ForEach(
            blocks.GroupBy(block => Month.OfLocal(block.Key * 1000)).ToList(),
            new() { MaxDegreeOfParallelism = Environment.ProcessorCount },
            month =>
            {
                using var file = new SqliteReadingFile(months.PathOf(month.Key));
                foreach (var block in month)
                foreach (var some in Enumerable.Range(0, outfalls).Chunk(500))
                {
                    file.Begin();
                    foreach (var kiln in some.Select(place => new Kiln(place, block.Key)))
                        file.WriteBlock([.. block.Select(time => new StoredReading(kiln.Mn, PeriodKind.Hour, time, 0, [kiln.Next(time)]))]);
                    file.Commit();
                }
            }
        );
    }

    private static void ToFiles(string folder, IEnumerable<IncomingReading> rows)
    {
        using var months = new MonthFiles(folder, "readings");
        var open = new Dictionary<Month, SqliteReadingFile>();
        foreach (var month in rows.Chunk(RowsAtOnce).SelectMany(some => some.GroupBy(row => Month.OfLocal(row.Time * 1000))))
        {
            if (!open.TryGetValue(month.Key, out var file))
            {
                Close();
                open[month.Key] = file = new(months.PathOf(month.Key));
            }
            file.Begin();
            foreach (var row in month)
                file.Write(row);
            file.Commit();
        }
        Close();

        void Close()
        {
            foreach (var each in open.Values)
                each.Dispose();
            open.Clear();
        }
    }

    private static void ToPartitions(Ground ground, IEnumerable<IncomingReading> rows)
    {
        using var store = ground.OpenReadings();
        foreach (var some in rows.Chunk(RowsAtOnce))
        {
            store.Write(some, 0, 0);
            ground.OnPostgres("TRUNCATE monitoring.reading_change");
        }
    }

    /// <summary>One outfall, restless on purpose: every number of every hour has noise of its own down to its last digit.</summary>
    private sealed class Kiln
    {
        private static readonly (double Level, double Spread, int Decimals, bool Converted, bool Flow)[] Kinds =
        [
            .. CrowdInstallation.PlantAt(0).Factors.Select(factor => (factor.Level, factor.Spread, factor.Decimals, factor.Converted, factor.Code == "a00000")),
        ];
        private static readonly Layout Layout = Layouts.Shared.Get(
            Encoding.ASCII.GetBytes(
                string.Join(
                    ';',
                    CrowdInstallation
                        .PlantAt(0)
                        .Factors.Select(factor =>
                            $"{factor.Code}:Min,Avg,Max{(factor.Converted ? ",ZsMin,ZsAvg,ZsMax,Cou" : factor.Code == "a00000" ? ",Cou" : "")},Flag"
                        )
                )
            )
        );
        private static readonly double[] Tens = [1, 10, 100, 1000, 10_000];

        private readonly double[] drift = new double[Factors];
        private readonly byte[] body = new byte[Factors + Numbers * Varint.MaxLength];
        private readonly bool fine,
            trims;
        private readonly double size;
        private ulong state;
        private int at;

        public Kiln(int place, long seed)
        {
            // One logger in four sends a decimal more, one in five leaves out zeros at the end.
            (Mn, fine, trims, size) = (CrowdInstallation.PlantAt(place).Mn, place % 4 == 1, place % 5 == 2, 0.4 + place * 7 % 13 / 10.0);
            state = ((ulong)seed * 1_000_003 + (ulong)place) * 0x9E3779B97F4A7C15;
        }

        public string Mn { get; }

        public Part Next(long time)
        {
            var marks = (Chance() < 0.04 ? PartMarks.Flags : 0) | (Chance() < 0.02 ? PartMarks.Late : 0);
            for (at = 0; marks.HasFlag(PartMarks.Flags) && at < Factors; at++)
                body[at] = "NNNCMD"u8[(int)(Chance() * 6)];
            var (oxygen, flow) = (0.9 + 0.3 * Chance(), 0.19 + 0.05 * Chance());
            for (var n = 0; n < Factors; n++)
            {
                var (level, spread, decimals, converted, isFlow) = Kinds[n];
                decimals += fine ? 1 : 0;
                drift[n] = 0.7 * drift[n] + 1.5 * (Chance() - Chance());
                var mean = level + spread * drift[n];
                var (min, max) = (mean - spread * Chance(), mean + spread * Chance() * (Chance() < 0.05 ? 10 : 1.5));
                if (converted)
                    (min, mean, max) = (Math.Max(0, min) * size, Math.Max(0, mean) * size, Math.Max(0, max) * size);
                Put(min, decimals);
                Put(mean, decimals);
                Put(max, decimals);
                if (isFlow)
                    Put(mean * 3600, 1);
                if (!converted)
                    continue;
                Put(min * oxygen * (0.9 + 0.09 * Chance()), decimals);
                Put(mean * oxygen * (0.99 + 0.02 * Chance()), decimals);
                Put(max * oxygen * (1.01 + 0.2 * Chance()), decimals);
                Put(mean * flow, 4);
            }
            var sent = (time + 3600) * 1000 + (long)(Chance() * (marks.HasFlag(PartMarks.Late) ? 86_400_000 : 60_000));
            var received = sent - Month.BeijingOffset + (long)(Chance() * 3000);
            // A commit of raw packets every 30 ms since 2023.
            return new(Layout, new(new RawId((received - 1_700_000_000_000) / 30, (int)(Chance() * 400)), received, sent), marks, body.AsSpan(0, at).ToArray());
        }

        // As PackedValue writes it. By way of text, a billion would mostly measure the printing.
        private void Put(double value, int decimals)
        {
            var digits = (long)(value * Tens[decimals]);
            while (trims && decimals > 0 && digits % 10 == 0)
                (digits, decimals) = (digits / 10, decimals - 1);
            at += Varint.Write(body.AsSpan(at), (Varint.ZigZag(digits) << 3) | (uint)decimals);
        }

        private double Chance() => (long)((state = state * 6364136223846793005 + 1442695040888963407) >> 11) / (double)(1L << 53);
    }
}
