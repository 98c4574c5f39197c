using System.Diagnostics;
using System.Globalization;
using ImageMagick;
using Microsoft.Extensions.DependencyInjection;
using PdfSharp.Drawing;
using PdfSharp.Pdf;
using PdfSharp.Pdf.IO;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Writing;
using Qingjian.Platform.Files;

namespace Qingjian.Bench;

/// <summary>A thick case file as one PDF: papers of four pages that were never converted, photos, and scans for the rest. Then the same once more.</summary>
internal static class DossierBench
{
    private const int PagesOfPaper = 4;

    public static int Run(string[] args)
    {
        return Measure(Given(1, 40), Given(2, 40), Given(3, 500)).GetAwaiter().GetResult();

        int Given(int at, int usual) => args.Length > at ? int.Parse(args[at], CultureInfo.InvariantCulture) : usual;
    }

    private static async Task<int> Measure(int papers, int photos, int pages)
    {
        await using var installation = await CrowdInstallation.Open(1, new Dictionary<string, string?> { ["Schedule:Enabled"] = "false" });
        await using var scope = installation.Services.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = Caller.System;
        var files = scope.ServiceProvider.GetRequiredService<FileStore>();
        var photo = await Stored(Picture(3000, 2000), "照片.jpg");
        List<BoundSheet> sheets =
        [
            .. Enumerable.Range(1, papers).Select(n => new BoundSheet($"文书{n}", Paper(n, 20), null)),
            .. Enumerable.Range(1, photos).Select(n => new BoundSheet($"照片{n}", null, photo)),
            new("扫描件", null, await Stored(Scans(Math.Max(1, pages - papers * PagesOfPaper - photos)), "扫描件.pdf")),
        ];
        var binder = scope.ServiceProvider.GetRequiredService<BoundFile>();
        string[] rounds = ["no paper converted yet", "papers converted before"];
        foreach (var (round, what) in rounds.Index())
        {
            var (watch, used) = (Stopwatch.StartNew(), 0.0);
            var made = await binder.Bind(
                sheets,
                _ => Paper(-round, 1),
                done => Task.FromResult(used = done <= papers ? watch.Elapsed.TotalSeconds : used),
                default
            );
            var seconds = watch.Elapsed.TotalSeconds;
            if (!made.Try(out var pdf, out var why))
                throw new InvalidOperationException(why.Message);
            using var read = PdfReader.Open(new MemoryStream(pdf), PdfDocumentOpenMode.Import);
            Console.WriteLine(
                FormattableString.Invariant(
                    $"{read.PageCount} pages, {pdf.Length >> 20} MB, {what}: {seconds:0.0} s (goal 20 s), of it LibreOffice on the papers {used:0.0} s"
                )
            );
        }
        return 0;

        async Task<StoredFile> Stored(byte[] bytes, string name) =>
            (await files.Save(new MemoryStream(bytes), name, "611000", null, FileKinds.MaxBytes, default)).Try(out var stored, out var why)
                ? stored
                : throw new InvalidOperationException(why.Message);
    }

    public static byte[] Paper(int number, int paragraphs) =>
        PaperWriter.Write(
            new(
                "DOC25",
                "演示市生态环境局",
                "行政处罚决定书",
                $"演环罚〔2026〕{number}号",
                [.. Enumerable.Repeat(Passages.Body(string.Concat(Enumerable.Repeat("经查总排口化学需氧量日均值超过排放标准，", 5))), paragraphs - 1)]
            ),
            PaperLook.Official,
            DateTimeOffset.UnixEpoch,
            $"https://example.test/public/paper?n={number}"
        );

    public static byte[] Picture(uint width, uint height)
    {
        using var picture = new MagickImage(MagickColors.Gray, width / 10, height / 10);
        picture.AddNoise(NoiseType.Gaussian);
        picture.Resize(width, height);
        return picture.ToByteArray(MagickFormat.Jpeg);
    }

    // Each page has a picture of its own, as a scanner makes them.
    public static byte[] Scans(int pages)
    {
        var jpeg = Picture(830, 1170);
        using var document = new PdfDocument();
        for (var page = 0; page < pages; page++)
        {
            byte[] own = [.. jpeg, .. BitConverter.GetBytes(page)];
            using var image = XImage.FromStream(new MemoryStream(own, 0, own.Length, writable: false, publiclyVisible: true));
            using var sheet = XGraphics.FromPdfPage(document.AddPage());
            sheet.DrawImage(image, 0, 0, 595, 842);
        }
        using var stream = new MemoryStream();
        document.Save(stream, closeStream: false);
        return stream.ToArray();
    }
}
