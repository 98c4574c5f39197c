using System.Diagnostics;
using System.Text;
using ImageMagick;
using Qingjian.Ambient.Surveys;
using Qingjian.Evidence.Entries;
using Qingjian.Evidence.Notes;
using Qingjian.Evidence.Verification;
using Qingjian.Matters.Deadlines.Calendar;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Templates;
using Qingjian.Platform.Files;
using Qingjian.Platform.Files.Containers;
using Qingjian.Platform.Files.EvidenceLog.Suites;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Tests.Evidence;
using Qingjian.Tests.Evidence.Bundles;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Platform.Files;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Abuse;

/// <summary>The readers beside that of HJ 212, with damaged input: none throws, none allocates beyond its bound for an input of some kilobytes, and each
/// both takes and refuses some. The long campaign runs twenty times the rounds.</summary>
[Trait("run", "long")]
public sealed class MutatedInputTests(ITestOutputHelper output)
{
    private readonly Mutations mutations = new(7);

    [Fact]
    public void Tables_as_text() =>
        Run(
            20_000,
            Texts(
                "时间,经度,纬度,\"TVOC(ppb)\",风向\r\n2026-01-31 10:00:05,109.94,33°52′12″,12.5,东北\r\n1769824806,109.95,33.88,<0.1,45\r\n",
                "日期\t类型\t名称\n2027-01-01\t放假\t元旦\n2027/1/4\t上班\t\n",
                """{"days":[{"date":"2027-01-01","isOffDay":true,"name":"元旦"}]}""",
                "<html><table><tr><th colspan=\"2\">时间<th>经度<th>纬度<tr><td rowspan=\"2\">46053.5<td>1<td>109.9<td>33.8<tr><td>&lt;2</table>",
                Packages.XmlBook(
                    "<Worksheet ss:Name=\"表\"><Row ss:Index=\"2\"><Cell ss:Index=\"3\"><Data ss:Type=\"DateTime\">2027-01-01T00:00:00.000</Data></Cell></Row></Worksheet>"
                ),
                """{"features":[{"id":1,"properties":{"名称":"甲"},"geometry":{"type":"Polygon","coordinates":[[[109.9,33.8],[110,33.9],[109.9,33.8]]]}}]}"""
            ),
            ReadTable
        );

    [Fact]
    public void Workbooks()
    {
        var books = Directory
            .GetFiles(Path.Combine(HostFixture.Repository, "tests", "Qingjian.Tests", "Registry", "Imports", "forms"), "*.xlsx")
            .Order(StringComparer.Ordinal)
            .Select(file =>
                Packages
                    .Parts(File.ReadAllBytes(file))
                    .Where(part => part.Key.StartsWith("xl/", StringComparison.Ordinal) && !part.Key.Contains("theme", StringComparison.Ordinal))
                    .ToDictionary()
            )
            .ToList();
        // A value may land in the millionth row, and the library makes every empty one above it: the bound is that of hostile files.
        Run(1000, () => mutations.Within(mutations.OneOf(books)), bytes => SheetReader.ReadAll(new MemoryStream(bytes)).Try(out _, out _), 150 << 20);
    }

    [Fact]
    public void Templates_of_papers()
    {
        var head = new PaperHead(new("", "演示局", "局", "611000", "演环", "环城路1号", "0914-1"), "演环罚〔2026〕1号", new(2026, 10, 23));
        var kind = new TemplateKind("DOC25", "行政处罚决定书", head, new("DOC25", ["一、事实"], ["案由"]));
        var parts = Packages.Parts(kind.BuildDefaultTemplate(DateTimeOffset.UnixEpoch));
        Run(600, () => mutations.Within(parts), bytes => kind.FindFaults(bytes, DateTimeOffset.UnixEpoch).Count == 0);
    }

    [Fact]
    public void Exif_of_photos()
    {
        using var photo = new MagickImage(SomeMedia.Upright(64));
        var block = photo.GetProfile("exif")!.ToByteArray()!;
        Run(30_000, () => mutations.Of(block), bytes => Exif.Read(bytes).DropImplausible().Longitude is not null);
    }

    [Fact]
    public void Films_and_sounds()
    {
        var files =
            "h264.mp4 hevc.mov drone.mov fragments.mp4 h264.avi h264.mkv live.webm camcorder.mts tone.ogg tone.m4a tone.aac tone.mp3 tone.wav silence.amr"
                .Split(' ')
                .Select(name => (Bytes: SomeMedia.Named(name), Type: FileKinds.DetectType(SomeMedia.Named(name), name)!))
                .ToList();
        var file = files[0];
        Run(
            20_000,
            () => mutations.Of((file = mutations.OneOf(files)).Bytes),
            bytes => Examination.Examine(new MemoryStream(bytes), file.Type).Try(out _, out _)
        );
    }

    [Fact]
    public void Coordinates_as_people_write_them() =>
        Run(100_000, Texts("109.94", "109°56′24.5″", "东经109度56分24秒", "E109 56 24", "33:52:12N", "１０９．９４°"), bytes =>
            UserInput.ReadDegrees(Encoding.UTF8.GetString(bytes)).Try(out var degrees, out _) && Holds(double.IsFinite(degrees))
        );

    [Fact]
    public void Numbers_days_and_codes_as_people_write_them()
    {
        (string Good, Func<string, bool> Read)[] readers =
        [
            ("1,234.5", text => UserInput.ReadNumber(text).Try(out _, out _)),
            ("1.2万", text => UserInput.ReadNumber(text).Try(out _, out _)),
            ("6~9", text => UserInput.ReadBounds(text).Try(out _, out _)),
            ("2026年1月31日", text => UserInput.ReadDay(text).Try(out _, out _)),
            ("46053", text => UserInput.ReadDay(text).Try(out _, out _)),
            ("2026-01-31 24:00", text => UserInput.ReadMoment(text).Try(out _, out _)),
            ("2026-01-31T10:00:05+08:00", text => UserInput.ReadMoment(text).Try(out _, out _)),
            ("30 mg/m3", text => UserInput.ReadWithUnit(text).Try(out _, out _)),
            ("0914-2312369", text => UserInput.ReadPhone(text).Try(out _, out _)),
            ("91611002MA0000001X", text => CreditCode.Read(text).Try(out _, out _)),
        ];
        var reader = readers[0];
        Run(180_000, () => mutations.Of(Packages.Utf8((reader = mutations.OneOf(readers)).Good)), bytes => reader.Read(Encoding.UTF8.GetString(bytes)));
    }

    [Fact]
    public void Checkpoints_and_keys()
    {
        var (note, key) = (Vectors.Checkpoint.GetProperty("note").GetString()!, Vectors.Checkpoint.GetProperty("verifier_key").GetString()!);
        Run(100_000, Texts(note[..(note.IndexOf("\n\n", StringComparison.Ordinal) + 1)], key), bytes =>
            Encoding.UTF8.GetString(bytes) is var text && (Checkpoint.TryRead(text, out _) || NoteKey.TryParse(text, out _))
        );
        NoteKey.TryParse(key, out var known).ShouldBeTrue();
        Ed25519Verifier[] verifiers = [Ed25519Verifier.For(known!)!];
        Checkpoint.Open(Packages.Utf8(note), verifiers, out var signed).ShouldBe(NoteRefusal.None);
        Run(5000, Texts(note), bytes =>
            Checkpoint.Open(bytes, verifiers, out var read) == NoteRefusal.None
            && Holds((read!.Origin, read.Size, read.Root) == (signed!.Origin, signed.Size, signed.Root))
        );
    }

    [Fact]
    public void Entries_of_the_log()
    {
        var entry = Some.Entry(1).ToBytes();
        Run(50_000, () => mutations.Of(entry), bytes => EntryReader.TryRead(bytes, out _, out _));
    }

    [Fact]
    public async Task Bundles_with_their_proofs()
    {
        var parts = Packages.Parts(await SomeBundle.Make()).Where(part => part.Key != Qingjian.Evidence.Bundles.VerificationPage.FileName).ToDictionary();
        Run(
            2000,
            () => mutations.Within(parts),
            bytes =>
            {
                var report = new VerificationReport();
                BundleVerification.Run(new MemoryStream(bytes), [], report);
                return report.Verdict == Verdict.Intact;
            }
        );
    }

    private static bool ReadTable(byte[] bytes) => TrackFile.Read(new MemoryStream(bytes)).Try(out _, out _) | CalendarTable.Read(bytes).Try(out _, out _);

    private static bool Holds(bool promise) => promise ? true : throw new InvalidOperationException("It was taken, and should not have been.");

    private Func<byte[]> Texts(params string[] good) => () => mutations.Of(Packages.Utf8(mutations.OneOf(good)));

    private void Run(int rounds, Func<byte[]> next, Func<byte[], bool> takes, long maxBytes = 16 << 20)
    {
        rounds *= Campaign.IsLong ? 20 : 1;
        var (surprises, taken, slowest) = (new Dictionary<string, string>(), 0, Campaign.Timing());
        for (var round = 0; round < rounds; round++)
        {
            var input = next();
            var (before, began) = (GC.GetAllocatedBytesForCurrentThread(), Stopwatch.GetTimestamp());
            var fault = Record.Exception(() => taken += takes(input) ? 1 : 0);
            if (fault is not null)
                surprises.TryAdd($"{fault.GetType()} {fault.StackTrace}", $"round {round}: {new Answer(0, "", fault)}");
            // The first rounds load what the reader needs.
            else if (GC.GetAllocatedBytesForCurrentThread() - before is var bytes && bytes > maxBytes && round > 100)
                surprises.TryAdd("memory", $"round {round}: {bytes >> 20} MB");
            else
                slowest.Note(began, () => takes(input));
        }
        output.WriteLine($"{rounds} inputs, {taken} taken, the slowest in {slowest.Time.TotalMilliseconds:0.0} ms");
        surprises.Values.ShouldBeNone();
        taken.ShouldBeInRange(1, rounds - 1);
    }
}
