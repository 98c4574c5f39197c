using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Qingjian.Evidence.Bundles;
using Qingjian.Evidence.Entries;
using Qingjian.Evidence.Log;
using Qingjian.Evidence.Notes;
using Qingjian.Evidence.Tree;
using Qingjian.Evidence.Verification;

namespace Qingjian.Bench;

/// <summary>Appending to the evidence log and verifying it; verifying a bundle of many photos and one of a film, beside hashing the same bytes.</summary>
internal static class EvidenceBench
{
    private const string Origin = "bench.example/evidence";
    private const int Photo = 500_000;
    private const int Film = 500_000_000;

    public static int Run(string[] args)
    {
        var entries = args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 1_000_000;
        var files = args.Length > 2 ? int.Parse(args[2], CultureInfo.InvariantCulture) : 1_000;
        var work = Directory.CreateTempSubdirectory("qingjian-bench-");
        var kept = Directory.CreateDirectory(args.Length > 3 ? args[3] : Path.Combine(work.FullName, "bundles")).FullName;
        File.WriteAllText(Path.Combine(kept, VerificationPage.FileName), VerificationPage.Html);
        using var signer = EcdsaP256Signer.Create(Origin);
        var settings = new EvidenceLogSettings
        {
            Folder = Path.Combine(work.FullName, "log"),
            SecondPlace = Path.Combine(work.FullName, "second"),
            Trees = [new LogTree(Sha256TreeHash.Instance, Origin, [signer], [EcdsaP256Verifier.For(signer.Key)!])],
        };
        using (var log = TransparencyLog.Open(settings))
        {
            Append(log, 1, 2_000);
            Append(log, 1_000, entries - 2_000);
            Verified($"log of {log.Size} entries (goal 60 s)", report => LogVerification.Run(settings.Folder, [], null, "", [], report));
            foreach (var (name, count, size) in new[] { ("files", files, Photo), ("film", 1, Film) })
            {
                var path = Path.Combine(kept, $"{name}.zip");
                Bundle(log, $"{signer.Key}\n", Directory.CreateDirectory(Path.Combine(work.FullName, name)).FullName, count, size, path);
                using var zip = File.OpenRead(path);
                Verified($"bundle of {count} files of {size / 1000} kB (goal 10 s)", report => BundleVerification.Run(zip, [], report));
                zip.Position = 0;
                var watch = Stopwatch.StartNew();
                SHA256.HashData(zip);
                Say($"  its bytes hashed alone in {watch.Elapsed.TotalSeconds:0.0} s");
            }
        }
        work.Delete(recursive: true);
        return 0;
    }

    private static void Append(TransparencyLog log, int atOnce, int entries)
    {
        var watch = Stopwatch.StartNew();
        for (var left = entries; left > 0; left -= atOnce)
            log.Append([
                .. Enumerable.Range(0, Math.Min(left, atOnce)).Select(_ => Entry(SaltedDigest.Of(Guid.NewGuid().ToByteArray()), SaltedDigest.NewSalt())),
            ]);
        log.Sign();
        Say($"append, {atOnce} to a sync: {entries / watch.Elapsed.TotalSeconds:0} entries/s (goal 5000 in batches)");
    }

    private static void Verified(string what, Action<VerificationReport> verify)
    {
        var (report, before, watch) = (new VerificationReport(), GC.GetTotalAllocatedBytes(), Stopwatch.StartNew());
        verify(report);
        Say($"{what}: {report.Verdict} in {watch.Elapsed.TotalSeconds:0.0} s, {(GC.GetTotalAllocatedBytes() - before) / 1e6:0} MB allocated");
    }

    // A bundle as the program makes it: two entries for each file, a description, an index and the record of the handing-out.
    private static void Bundle(TransparencyLog log, string keys, string folder, int count, int size, string path)
    {
        var (contents, items, custody) = (new List<(long Index, BundleFile File)>(), new List<DescribedItem>(), new List<CustodyStep>());
        for (var i = 0; i < count; i++)
        {
            var stored = Path.Combine(folder, $"{i}.jpg");
            using (var written = File.Create(stored))
                for (var at = 0; at < size; at += Photo)
                    written.Write(RandomNumberGenerator.GetBytes(Photo));
            var file = new BundleFile(Path.GetFileName(stored), () => File.OpenRead(stored));
            using var read = file.Open();
            var digest = SaltedDigest.Of(read, null);
            var index = log.Append([Entry(digest), Entry(digest)]);
            contents.AddRange([(index, file), (index + 1, file)]);
            items.Add(new($"照片 {i}", "现场照片", BundleWriter.PathOf(index, file), digest.ToHex(), size, [new("证明内容", "排放口正在排水")]));
            custody.AddRange(
                new[] { index, index + 1 }.Select(each => new CustodyStep(each, DateTimeOffset.UnixEpoch, "执法人员", "存入系统", items[^1].File, false))
            );
        }
        var description = new BundleDescription("测量", "执法人员", DateTimeOffset.UnixEpoch, items, custody, []);
        var (said, page) = (description.ToBytes(), BundleIndex.Of(description));
        var handout = Encoding.UTF8.GetBytes(JsonSerializer.Serialize(Handout.Of("执法人员", said, page, keys), JsonSerializerOptions.Web));
        foreach (
            var (name, bytes, salt) in new[]
            {
                ("handout.json", handout, SaltedDigest.NewSalt()),
                (BundleDescription.FileName, said, null),
                (BundleIndex.FileName, page, null),
            }
        )
            contents.Add(
                (log.Append([Entry(SaltedDigest.Of(bytes, salt), salt)]), new BundleFile(name, () => new MemoryStream(bytes)) { AtTop = salt is null })
            );
        var content = new BundleContent
        {
            Subject = "case/1",
            Checkpoint = log.Sign().Note,
            Keys = keys,
            Entries = contents.ConvertAll(each => new BundleEntry(each.Index, log.Entry(each.Index), log.Inclusion(each.Index, log.Size), each.File)),
        };
        using var zip = File.Create(path);
        BundleWriter.Write(content, zip, CancellationToken.None).GetAwaiter().GetResult();
    }

    private static EvidenceEntry Entry(TreeDigest digest, string? salt = null) =>
        new()
        {
            Type = EntryTypes.EvidenceAdded,
            Id = Guid.NewGuid().ToString("N"),
            At = DateTimeOffset.UnixEpoch,
            Actor = "u:0123456789abcdef0123456789abcdef",
            Subject = "case/1",
            Sha256 = digest,
            Size = 1000,
            Salt = salt,
        };

    private static void Say(FormattableString line) => Console.WriteLine(FormattableString.Invariant(line));
}
