using System.Globalization;
using System.Text;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Readings;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Readings;

public sealed class HourBlockTests
{
    private const long November = 1_793_491_200;
    private static readonly string[] Odd = ["", "NaN", "<0.5", "未检出", "1e3", "0.12345678", "35.10", "0", "99999999999999999", "-99999999999.999999"];

    [Fact]
    public void Whatever_loggers_send_comes_back_byte_for_byte()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var hours = Hours(random, random.Next(1, 193), wild: seed % 4 * 0.15);
            var block = HourBlock.Pack(hours);
            Exactly(HourBlock.Unpack(block, "A", 0, 0, long.MaxValue)).ShouldBe(Exactly(hours), $"seed {seed}");
            var (first, end) = (hours[random.Next(hours.Count)].Time, hours[random.Next(hours.Count)].Time);
            Exactly(HourBlock.Unpack(block, "A", 0, first, end)).ShouldBe(Exactly(hours.Where(hour => hour.Time >= first && hour.Time < end)), $"seed {seed}");
        }
    }

    [Fact]
    public void A_block_as_it_was_first_stored_stays_readable()
    {
        var stored = Convert.FromBase64String(
            "Cz+UugEGAAAAAAAAAQSaq+kEAADAmI4QixFb2NmOmM4QixCLEVvYGQCACHQAAAAAAAAAAOsaCg+YpmatAAAAAAAAAAApQ229EaBmrWin5zagHuOBcakpAKAKLgBTAxzAbwcA"
                + "AAAAAOiljuSNADVrBQAAAAAA+Ixk640ANWvFKgBQbgFYMAAQ0QCKMAAAAEDfTNZl0gAAACDTMWILO9sZ0xliEWIxYgs72xHTEWIxYgs7A0CBr1mY2wAAAAAAkTz+g9GG0Afq"
                + "1OkqqgDIpgBAZikAQBkDHQIAAOzNZF2mCgAAgDGdIRYhFiO2sLMdMZ0hFiEWI7awMwAAAAAAAMAYY5T4GVnX3mFFPQAAADgg2bIkM+Quq98JQgFAPxYAoHXxCwAaIQAAADGk"
                + "ErkDAAAAAFDY9SR+Rta1N1/LDQAAGDD2bGcDoA8haggAShEAvDIFAMIaAOINJgEAL6QSub8cCABwJNgMAKDVELN1gUbpbgsCDLASgQoGUPsAVRsAAAAAAAAAAAAAAAA="
        );
        Exactly(HourBlock.Unpack(stored, "A", 0, 0, long.MaxValue)).ShouldBe(Exactly(Hours(new Random(3), 6, 0.25)));
    }

    [Fact]
    public void A_damaged_block_is_refused_and_never_read_as_other_values()
    {
        var block = HourBlock.Pack(Hours(new Random(1), 3, 0));
        for (var at = 0; at < block.Length; at++)
        {
            Should.Throw<DamagedBlockException>(() => HourBlock.Unpack(block.AsSpan(0, at), "A", 0, 0, long.MaxValue));
            block[at] ^= 4;
            Should.Throw<DamagedBlockException>(() => HourBlock.Unpack(block, "A", 0, 0, long.MaxValue)).Message.ShouldContain("A 自 1970-01-01 起 8 天");
            block[at] ^= 4;
        }
    }

    [Fact]
    public void Every_month_has_four_blocks()
    {
        var start = November;
        for (var block = 0; block < 100; block++, start = HourBlock.EndOf(start))
        {
            DateTimeOffset.FromUnixTimeSeconds(start).Day.ShouldBe(1 + block % 4 * 8);
            HourBlock.StartOf(HourBlock.EndOf(start) - 1).ShouldBe(start);
        }
    }

    /// <summary>All that is stored of readings.</summary>
    internal static string Exactly(IEnumerable<StoredReading?> readings) =>
        string.Join(
            '\n',
            from reading in readings.OfType<StoredReading>()
            from part in reading.Parts
            select $"{reading.Mn} {reading.Kind} {reading.Time} {reading.Revision} {part.Origin} {part.Marks} "
                + $"{Encoding.UTF8.GetString(part.Layout.Text)} {Convert.ToHexString(part.Body.Span)}"
        );

    private static List<StoredReading> Hours(Random random, int count, double wild)
    {
        var (hours, packer) = (new List<StoredReading>(), new PartPacker());
        for (var time = November; hours.Count < count; time += Wild() ? random.Next(1, 9000) : 3600)
            hours.Add(new("A", PeriodKind.Hour, time, Wild() ? random.Next() : 0, Wild() ? [Next(), Next()] : [Next()]));
        return hours;

        bool Wild() => random.NextDouble() < wild;

        long Whole() => Wild() ? random.NextInt64(long.MinValue, long.MaxValue) : random.Next(100_000);

        Part Next()
        {
            packer.Begin();
            for (var factor = Wild() ? random.Next(1, 4) : 2; factor > 0; factor--)
            {
                packer.OpenFactor([(byte)('a' + factor)]);
                for (var field = Wild() ? random.Next(3) : 2; field > 0; field--)
                {
                    var text = Wild() ? Odd[random.Next(Odd.Length)] : (random.Next(-500, 9000) * 0.01m).ToString(CultureInfo.InvariantCulture);
                    packer.AddValue([(byte)('A' + field)], Encoding.UTF8.GetBytes(text));
                }
                packer.Flag(Wild() ? (char)random.Next(256) : 'N');
                packer.AddMark(Wild() ? (FactorMarks)random.Next(16) : FactorMarks.None);
            }
            return packer.End(new(new RawId(Whole()), Whole(), Whole()), Wild());
        }
    }
}
