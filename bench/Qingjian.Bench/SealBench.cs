using System.Diagnostics;
using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Documents.Ofd;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Writing;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Platform.Documents.Signing.Keys;
using Qingjian.Platform.Documents.Stamping;
using Qingjian.Vocabulary;

namespace Qingjian.Bench;

/// <summary>Seals a decision as PDF and OFD, whole and by phase, beside the time that LibreOffice takes to print the same paper.</summary>
internal static class SealBench
{
    private const string Agency = "演示市生态环境局";

    public static async Task<int> Run(string[] args)
    {
        var length = args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 5;
        await using var installation = await CrowdInstallation.Open(1, new Dictionary<string, string?> { ["Schedule:Enabled"] = "false" });
        var (converter, now, number) = (installation.Services.GetRequiredService<PdfConverter>(), TimeProvider.System.GetUtcNow(), 0);
        var picture = Made(await installation.Services.GetRequiredService<SealDrawing>().Draw(Agency, null, SealPicture.UsualWidth, default));

        var pdf = (await Timed("beforehand: LibreOffice, one paper", 3, () => Print(1)))[0];
        await Timed("beforehand: LibreOffice, ten papers in one start", 1, () => Print(10));
        foreach (var algorithm in new[] { KeyAlgorithm.Sm2, KeyAlgorithm.Rsa })
        {
            var stored = StoredKey.Make(algorithm);
            var key = new VerifiedKey(stored.CreateTrialCertificate(Agency, now), stored.Signer);
            var use = new SealUse(Agency, "1", "公章", "行政处罚决定书", now);
            var files = await Timed($"sealing with {algorithm} (goal 2 s)", 9, () => PaperSealer.Seal(pdf, picture, key, key, use, default));
            var mark = new SealMark("1", "公章", picture.Png, files.Place.Page - 1, files.Place.Left, files.Place.Top, files.Place.Width, files.Place.Height);
            var pages = await Timed("  reading the PDF", 5, () => Task.FromResult(PdfPages.Read(pdf)));
            var about = new OfdWriter.DocumentInfo($"{Guid.NewGuid():N}", use.Title, Agency, BeijingTime.DayOf(now));
            var ofd = await Timed<byte[]>("  writing the OFD", 5, async () => await OfdWriter.Write(pages, about, default));
            await Timed("  signing the PDF", 5, () => PdfSignature.Sign(pdf, key, mark, now, default));
            await Timed("  signing the OFD", 5, () => OfdSignature.Sign(ofd, key, mark, now, default));
            Console.WriteLine($"  {pages.Count} pages: PDF {files.Pdf.Length >> 10} KB, OFD {files.Ofd.Length >> 10} KB");
        }
        return 0;

        Task<Outcome<IReadOnlyList<byte[]>>> Print(int papers) =>
            converter.Convert([.. Enumerable.Range(0, papers).Select(_ => Paper(++number, length))], default);
    }

    // Most of the work is for each different character, so the text has 700 of them.
    private static byte[] Paper(int number, int pages)
    {
        var text = Enumerable.Range(0, pages * 550 - 330).Select(at => (char)('一' + at % 700 * 29));
        Block[] blocks = [.. text.Chunk(110).Select(words => Passages.Body(new string(words))), new SignOff(Agency, new(2026, 10, 9))];
        var paper = new PaperContent("DOC25", Agency, "行政处罚决定书", $"演环罚〔2026〕{number}号", blocks);
        return PaperWriter.Write(paper, PaperLook.Official, DateTimeOffset.UnixEpoch, $"https://example.test/public/paper?n={number}");
    }

    private static async Task<T> Timed<T>(string what, int rounds, Func<Task<Outcome<T>>> work)
    {
        var runs = new List<(T Result, double Seconds)>();
        while (runs.Count < rounds)
        {
            var watch = Stopwatch.StartNew();
            runs.Add((Made(await work()), watch.Elapsed.TotalSeconds));
        }
        var median = runs.Select(run => run.Seconds).Order().ElementAt(rounds / 2);
        Console.WriteLine(FormattableString.Invariant($"{what}: first {runs[0].Seconds:0.00} s, median of {rounds} {median:0.00} s"));
        return runs[0].Result;
    }

    private static T Made<T>(Outcome<T> outcome) => outcome.Try(out var made, out var why) ? made : throw new InvalidOperationException(why.Message);
}
