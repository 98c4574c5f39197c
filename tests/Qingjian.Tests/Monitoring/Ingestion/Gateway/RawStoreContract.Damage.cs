using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Storage;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

// A damaged chunk costs its own packets and nothing else.
public abstract partial class RawStoreContract
{
    /// <summary>Changes the row of the second commit.</summary>
    private protected abstract void ChangeSecond(string assignment);

    /// <summary>Breaks the pages that hold the one long frame, a row of the letter Z, so that the engine itself refuses to read it.</summary>
    private protected abstract void BreakPages();

    [Theory]
    [InlineData("bytes = substr(bytes, 2)", true)]
    [InlineData("plain_length = 2000000000", true)]
    [InlineData("bytes = substr(bytes, 2), plain_length = plain_length - 1", false)]
    [InlineData(null, false)]
    public void A_damaged_chunk_is_passed_over_and_is_neither_packed_nor_dropped(string? change, bool packed)
    {
        var ids = new List<RawId>();
        foreach (var frame in (string[])["one", new('Z', 40_000), "three", "four"])
        {
            var batch = BatchOf(new RawEntryText(frame, Nov22 + ids.Count));
            Store.Commit(batch);
            ids.Add(batch.Entries[0].Id);
            if (packed)
                Store.Repack(Nov22 + 1, default);
        }
        if (change is null)
            BreakPages();
        else
            ChangeSecond(change);
        Restart();

        Store.Repack(Nov22 + 1, default).ShouldBe(packed ? 0 : 3);
        Store.Find(ids).Select(packet => packet.Id).ShouldBe([ids[0], ids[2], ids[3]]);
        ids.Where(Store.Blocks.IsDamaged).ShouldBe([ids[1]]);
        var damaged = Store.Next(1).ShouldNotBeNull();
        (damaged.IsDamaged, damaged.Last, Store.Next(2)!.IsDamaged).ShouldBe((true, 2, false));
        Store.Blocks.IdsIn([damaged], default).ShouldBe([ids[1]]);
        Store.Blocks.PlaceOf(damaged).ShouldBe((new Month(2026, 11), Nov22));

        const long later = Nov22 + 200 * 86_400_000L;
        Store.Commit(BatchOf(new RawEntryText("later", later, ReceivedAt: later)));
        Store.Drop(later, later, new HashSet<Month> { new(2026, 11) });
        Store.Next(1)!.IsDamaged.ShouldBeTrue();
    }

    [Fact]
    public void No_changed_bit_of_a_block_gives_other_packets_and_blocks_without_a_check_sum_still_open()
    {
        Store.Commit(BatchOf(new RawEntryText("QN=20261122;a34013-Avg=91.5", 1), new RawEntryText("QN=20261122;a21026-Avg=17.25", 2)));
        var plain = Store.Next(0)!.Bytes.ToArray();
        var (row, block) = (new RawRow(1, 1, Nov22, plain.Length, true), RawChunk.Compress(plain));
        RawChunk.Of(row, block[..^4], [Mn]).Bytes.ToArray().ShouldBe(plain);
        for (var bit = 0; bit < block.Length * 8; bit++)
        {
            var changed = block.ToArray();
            changed[bit / 8] ^= (byte)(1 << bit % 8);
            var read = RawChunk.Of(row, changed, [Mn]);
            (read.IsDamaged || read.Bytes.Span.SequenceEqual(plain)).ShouldBeTrue($"bit {bit}");
        }
    }
}
