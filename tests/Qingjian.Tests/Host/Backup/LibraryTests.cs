using System.Text;
using Qingjian.Host.Backup;
using Qingjian.Host.Backup.Library;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Tests.Evidence;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Backup;

/// <summary>A library of backups, without an installation.</summary>
public sealed class LibraryTests : IDisposable
{
    private static readonly DateTimeOffset Noon = new(2026, 11, 18, 12, 0, 0, TimeSpan.FromHours(8));
    private readonly TemporaryFolder folder = new();

    private string Library => Path.Combine(folder, "library");

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_flipped_byte_a_cut_and_a_loss_are_said_for_every_file(bool encrypted)
    {
        var (key, content) = (encrypted ? Key("key") : null, Bytes(1, 600_000));
        Add(key, Noon, content);
        Restore(key).ShouldBe(content);
        var random = new Random(2);
        var files = Directory.GetFiles(Library, "*", SearchOption.AllDirectories).Where(file => new FileInfo(file).Length > 0).ToList();
        files.Count.ShouldBeGreaterThan(4);
        foreach (var file in files)
        {
            var whole = File.ReadAllBytes(file);
            foreach (var place in new[] { 0, random.Next(whole.Length), whole.Length - 1 })
            {
                byte[] flipped = [.. whole];
                flipped[place] ^= 1;
                Refused(() => File.WriteAllBytes(file, flipped));
                Refused(() => File.WriteAllBytes(file, whole[..place]));
            }
            Refused(() => File.Delete(file));
            File.WriteAllBytes(file, whole);
        }
        Restore(key).ShouldBe(content);

        void Refused(Action harm)
        {
            harm();
            var fault = Should.Throw<IOException>(() => Restore(key));
            (fault is DataFolderException or DamagedBackupException).ShouldBeTrue(fault.ToString());
            fault.Message.ShouldEndWith("。");
        }
    }

    [Fact]
    public void It_opens_with_its_key_alone_and_shows_neither_names_nor_contents()
    {
        var (key, other, secret) = (Key("key"), Key("other"), Bytes(1, 2000));
        var point = Add(key, Noon, secret);
        foreach (var file in Directory.GetFiles(Library, "*", SearchOption.AllDirectories).Select(File.ReadAllBytes))
            new[] { secret[100..116], Encoding.ASCII.GetBytes("house.db") }.ShouldAllBe(known => !Holds(file, known));
        Should.Throw<DataFolderException>(() => Restore(null)).Message.ShouldContain("是加密的");
        Should.Throw<DataFolderException>(() => Restore(other)).Message.ShouldContain("不是这份备份的密钥");
        Should.Throw<DataFolderException>(() => Restore(key + ".lost")).Message.ShouldContain("没有找到备份密钥文件");
        Should.Throw<DataFolderException>(() => Add(other, Noon, secret)).Message.ShouldContain("与现在的密钥不符");
        Should.Throw<DataFolderException>(() => Add(null, Noon, secret)).Message.ShouldContain("与现在的密钥不符");
        File.WriteAllText(other, "口令");
        Should.Throw<DataFolderException>(() => Restore(other)).Message.ShouldContain("不是备份密钥文件");

        // An old point cannot pose as the newest.
        File.Copy(point, Path.Combine(Library, "points", "0000002-2026-11-19-120000"));
        Should.Throw<DamagedBackupException>(() => Restore(key));
    }

    [Fact]
    public void An_insertion_costs_the_pieces_around_it()
    {
        var content = Bytes(1, 8_000_000);
        Add(null, Noon, content);
        var before = Disk.SizeOf(Library);
        byte[] longer = [.. content[..3_000_000], .. Bytes(2, 777), .. content[3_000_000..]];
        Add(null, Noon.AddMinutes(10), longer);
        (Disk.SizeOf(Library) - before).ShouldBeLessThan(1_100_000);
        Restore(null).AsSpan().SequenceEqual(longer).ShouldBeTrue();
    }

    [Fact]
    public void It_has_one_writer_and_one_house()
    {
        Add(null, Noon, [1]);
        using var library = BackupLibrary.OpenForWriting(Library, null);
        Should.Throw<DataFolderException>(() => BackupLibrary.OpenForWriting(Library, null)).Message.ShouldContain("另一个程序");
        library.FindLastPoint("ours").ShouldNotBeNull();
        Should.Throw<DataFolderException>(() => library.FindLastPoint("theirs")).Message.ShouldContain("另一个系统");
        Should.Throw<DataFolderException>(() => library.FindLastPoint(null));
    }

    [Fact]
    public void Thinning_out_frees_what_only_dropped_points_needed()
    {
        var points = Enumerable.Range(0, 10).Select(day => Add(null, Noon.AddDays(day), [.. Bytes(99, 600_000), .. Bytes(day, 1000)])).ToList();
        var before = Disk.SizeOf(Library);
        using var library = BackupLibrary.OpenForWriting(Library, null);
        library.ThinOut(default);
        points.Where(File.Exists).ShouldBe(points[3..]);
        Disk.SizeOf(Library).ShouldBeLessThan(before - 3000);
        library.Check(library.Points, setAsideDamaged: false, default).Faults.ShouldBeEmpty();
    }

    [Fact]
    public void A_deleted_point_frees_its_room_and_nothing_goes_while_one_cannot_be_read()
    {
        var points = Enumerable.Range(0, 3).Select(day => Add(null, Noon.AddDays(day), Bytes(day, 100_000))).ToList();
        var second = File.ReadAllBytes(points[1]);
        File.Delete(points[0]);
        File.WriteAllBytes(points[1], new byte[second.Length]);
        var before = Disk.SizeOf(Library);
        using var library = BackupLibrary.OpenForWriting(Library, null);
        Should.Throw<DamagedBackupException>(() => library.Sweep(default)).Message.ShouldContain(Path.GetFileName(points[1]));
        Disk.SizeOf(Library).ShouldBe(before);
        File.WriteAllBytes(points[1], second);
        library.Sweep(default);
        Disk.SizeOf(Library).ShouldBeLessThan(before - 90_000);
        library.Check(library.Points, setAsideDamaged: false, default).Faults.ShouldBeEmpty();
    }

    [Fact]
    public void Two_whole_days_7_days_4_weeks_and_12_months_are_kept()
    {
        var kept = new List<DateTime>();
        for (var at = new DateTime(2025, 1, 1, 6, 0, 0); at < new DateTime(2026, 11, 19); at = at.AddHours(12))
            kept = [.. PointRetention.SelectRetained(kept.Append(at), DateOnly.FromDateTime).Order()];
        string.Join(' ', kept.Select(at => FormattableString.Invariant($"{at:MMdd}{(at.Hour == 6 ? "a" : "")}")))
            .ShouldBe("1231 0131 0228 0331 0430 0531 0630 0731 0831 0930 1031 1101 1108 1112 1113 1114 1115 1116 1117a 1117 1118a 1118");
        // A clock that jumps by years costs what one more day does.
        PointRetention.SelectRetained(kept.Append(new DateTime(2036, 1, 1)), DateOnly.FromDateTime).Count.ShouldBe(kept.Count + 1 - 4);
    }

    [Fact]
    public void Short_of_room_it_gives_up_every_second_point_and_never_the_newest()
    {
        for (var day = 1; day <= 7; day++)
            Add(null, Noon.AddDays(day), Bytes(day, 200_000));
        var before = Disk.SizeOf(Library);
        using (var library = BackupLibrary.OpenForWriting(Library, null))
        {
            library.MakeRoom(() => false, default);
            library.Points.Count.ShouldBe(7);
            library.MakeRoom(() => Disk.SizeOf(Library) > before * 3 / 4, default);
            library.Points.Select(name => name[6]).ShouldBe("1357");
            library.MakeRoom(() => true, default);
            library.Points.Select(name => name[6]).ShouldBe("7");
        }
        Disk.SizeOf(Library).ShouldBeLessThan(before / 6);
        Restore(null).ShouldBe(Bytes(7, 200_000));
    }

    private static bool Holds(byte[] file, byte[] known) => file.AsSpan().IndexOf(known) >= 0;

    private static byte[] Bytes(int seed, int length)
    {
        var bytes = new byte[length];
        new Random(seed).NextBytes(bytes);
        return bytes;
    }

    private string Key(string name)
    {
        MasterKey.Create(Path.Combine(folder, name));
        return Path.Combine(folder, name);
    }

    private string Add(string? key, DateTimeOffset at, byte[] content)
    {
        using var library = BackupLibrary.OpenForWriting(Library, BackupKey.FromFile(key));
        var (pieces, size) = library.Pieces.Put(new MemoryStream(content), default);
        return library.PathOf(library.Add(new RestorePoint("1", at, StorageKind.Embedded, "ours", [new("house.db", size, null, pieces)]), default));
    }

    private byte[] Restore(string? key)
    {
        using var to = new TemporaryFolder();
        OpenedBackup.Open(Library, BackupKey.FromFile(key)).Unpack(to, default);
        return File.ReadAllBytes(Path.Combine(to, "house.db"));
    }
}
