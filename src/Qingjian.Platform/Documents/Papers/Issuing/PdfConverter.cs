using System.Diagnostics;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Converts DOCX to PDF with LibreOffice, run headless as a separate process with a time limit. Results are cached by digest, so each paper is
/// converted once. The cache is encrypted, as the papers are, and keeps a PDF for half a year.</summary>
public sealed class PdfConverter : IDisposable
{
    // PDF/A-2b, the form for archives, takes no longer than a plain PDF. LibreOffice reads this option from 7.4 on.
    private const string ExportFormat = """pdf:writer_pdf_Export:{"SelectPdfVersion":{"type":"long","value":"2"}}""";
    private const string FontConfigFile = "fonts.conf";
    private static readonly TimeSpan BaseTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan TimeoutPerPaper = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan KeptFor = TimeSpan.FromDays(183);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    private readonly MainDatabase database;
    private readonly PaperFaces faces;
    private readonly FontFiles fonts;
    private readonly DataKeys keys;
    private readonly TimeProvider clock;
    private DateOnly lastCleared;

    // One conversion at a time: LibreOffice locks its profile and takes a whole core.
    private readonly SemaphoreSlim mutex = new(1);

    internal PdfConverter(MainDatabase database, PaperFaces faces, FontFiles fonts, DataKeys keys, TimeProvider clock) =>
        (this.database, this.faces, this.fonts, this.keys, this.clock) = (database, faces, fonts, keys, clock);

    /// <summary>The folder of LibreOffice's profile. Setting one up takes a third of a conversion, so it is kept for the life of the program.</summary>
    internal string Profile { get; } = Path.Combine(Path.GetTempPath(), $"qj-office-{NewId.Make()}");

    /// <summary>The PDF bytes, or why there are none: LibreOffice or a Chinese font is missing, or the conversion took longer than 60 s.</summary>
    public async Task<Outcome<byte[]>> Convert(byte[] docx, string sha256, CancellationToken ct) =>
        (await ConvertCached([(docx, sha256)], _ => Task.CompletedTask, ct)).Try(out var made, out var why) ? made[0] : why;

    /// <summary>Converts several papers in one run of LibreOffice, and returns the PDFs in their order.</summary>
    public Task<Outcome<IReadOnlyList<byte[]>>> Convert(IReadOnlyList<byte[]> papers, CancellationToken ct) => Convert(papers, _ => Task.CompletedTask, ct);

    /// <summary>Converts several papers, repeatedly reporting how many are ready.</summary>
    public Task<Outcome<IReadOnlyList<byte[]>>> Convert(IReadOnlyList<byte[]> papers, Func<int, Task> onProgress, CancellationToken ct) =>
        ConvertCached([.. papers.Select(docx => (docx, Digest(docx)))], onProgress, ct);

    /// <summary>Converts a DOCX that is written anew for each request. Its PDF is used again while its content and the fonts stay the same.</summary>
    public async Task<Outcome<byte[]>> ConvertGenerated(byte[] docx, CancellationToken ct) =>
        await Convert(docx, ContentDigest.Compute(docx, await DescribeSetup(ct)), ct);

    /// <summary>Converts the DOCX of issued papers and of generated sheets in one run.</summary>
    internal async Task<Outcome<IReadOnlyList<byte[]>>> ConvertSheets(IReadOnlyList<BoundSheet> sheets, Func<int, Task> onProgress, CancellationToken ct)
    {
        var setup = sheets.Any(sheet => sheet.IsGenerated) ? await DescribeSetup(ct) : "";
        var papers = sheets.Select(sheet => (sheet.Docx!, sheet.IsGenerated ? ContentDigest.Compute(sheet.Docx!, setup) : Digest(sheet.Docx!)));
        return await ConvertCached([.. papers], onProgress, ct);
    }

    private async Task<string> DescribeSetup(CancellationToken ct) => $"{LibreOffice.Find()?.Version}\n{await faces.DescribeFonts(ct)}";

    private static string Digest(byte[] docx) => System.Convert.ToHexStringLower(SHA256.HashData(docx));

    private async Task<Outcome<IReadOnlyList<byte[]>>> ConvertCached(
        IReadOnlyList<(byte[] Docx, string Sha256)> papers,
        Func<int, Task> onProgress,
        CancellationToken ct
    )
    {
        // What is there is read at once, because an old PDF may be deleted while the others are made.
        var made = papers.Select(paper => IsCached(paper.Sha256) ? ReadCached(paper.Sha256) : null).ToList();
        var missing = papers.Where((_, at) => made[at] is null).DistinctBy(paper => paper.Sha256).ToList();
        if (missing.Count > 0 && await Print(missing, printed => onProgress(papers.Count - missing.Count + printed), ct) is { } why)
            return why;
        return papers.Select((paper, at) => made[at] ?? ReadCached(paper.Sha256)).ToList();
    }

    private byte[] ReadCached(string sha256) => ColumnCipher.Decrypt(File.ReadAllBytes(CachePath(sha256)));

    // Each program has its own folder, and looks through it at the first conversion of a day.
    private void DeleteOld(DirectoryInfo cache)
    {
        var now = clock.GetUtcNow();
        if (lastCleared == BeijingTime.DayOf(now))
            return;
        lastCleared = BeijingTime.DayOf(now);
        foreach (var file in cache.EnumerateFiles().Where(file => now - file.LastWriteTimeUtc > KeptFor))
            file.Delete();
    }

    /// <summary>Deletes the cached PDF of a paper that could not be sealed, so that it is made again once the missing font is there.</summary>
    public void Forget(byte[] docx) => File.Delete(CachePath(Digest(docx)));

    /// <summary>Whether the PDF of the DOCX with this digest is there already.</summary>
    internal bool IsCached(string sha256) => File.Exists(CachePath(sha256));

    private string CachePath(string sha256) => Path.Combine(database.Folder, "pdf", $"{sha256}.pdf");

    private async Task<Refusal?> Print(IReadOnlyList<(byte[] Docx, string Sha256)> papers, Func<int, Task> onProgress, CancellationToken ct)
    {
        if (LibreOffice.Find()?.Program is not { } soffice)
            return Refusal.Of(
                "no-libreoffice",
                $"本机未安装 LibreOffice，不能生成 PDF。请管理员{LibreOffice.AdviseInstallation()}；也可以下载 Word 文档或使用浏览器打印。"
            );
        var table = await faces.Refresh(ct);
        if (faces.NoneInstalled)
            return Refusal.Of("no-chinese-font", $"{PaperFaces.NoFont}；也可以下载 Word 文档。");

        await mutex.WaitAsync(ct);
        var work = Directory.CreateTempSubdirectory("qj-pdf-");
        try
        {
            // The conversion that ran meanwhile may have made the same papers.
            if (papers.All(paper => File.Exists(CachePath(paper.Sha256))))
                return null;
            var sources = papers.Select(paper => Path.Combine(work.FullName, $"{paper.Sha256}.docx")).ToList();
            foreach (var (source, paper) in sources.Zip(papers))
                await File.WriteAllBytesAsync(source, PrintCopy.Of(paper.Docx), ct);
            if (table.Count > 0)
                await File.WriteAllTextAsync(
                    Path.Combine(work.FullName, FontConfigFile),
                    PaperFaces.BuildFontConfig(table, await fonts.PrepareFolders(ct)),
                    ct
                );
            if (!await Run(soffice, work.FullName, sources, onProgress, ct))
                return Refusal.Of("pdf-failed", "生成 PDF 超时或失败，请稍后再试；也可以下载 Word 文档。");
            DeleteOld(Directory.CreateDirectory(Path.Combine(database.Folder, "pdf")));
            foreach (var source in sources)
            {
                var pdfPath = Path.ChangeExtension(source, ".pdf");
                if (!File.Exists(pdfPath))
                    return Refusal.Of("pdf-failed", "生成 PDF 失败，请下载 Word 文档，并告知系统管理员检查 LibreOffice。");
                // The file is written and then renamed, because nobody may read a partial copy.
                var cachePath = CachePath(Path.GetFileNameWithoutExtension(source));
                var part = $"{cachePath}.{NewId.Make()}.part";
                await File.WriteAllBytesAsync(part, keys.Newest!.Encrypt(await File.ReadAllBytesAsync(pdfPath, ct)), ct);
                File.SetLastWriteTimeUtc(part, clock.GetUtcNow().UtcDateTime);
                File.Move(part, cachePath, overwrite: true);
            }
            return null;
        }
        finally
        {
            mutex.Release();
            work.Delete(recursive: true);
        }
    }

    private async Task<bool> Run(string soffice, string folder, List<string> sources, Func<int, Task> onProgress, CancellationToken ct)
    {
        string[] arguments =
        [
            $"-env:UserInstallation=file://{Profile}",
            "--headless",
            "--norestore",
            "--convert-to",
            ExportFormat,
            "--outdir",
            folder,
            .. sources,
        ];
        LibreOffice.PrepareProfile(Profile);
        using var discarded = File.OpenNullHandle();
        var start = new ProcessStartInfo(soffice, arguments) { StandardOutputHandle = discarded, StandardErrorHandle = discarded };
        // LibreOffice works on copies of the papers, which it leaves behind when it is killed.
        start.Environment["TMPDIR"] = folder;
        if (Path.Combine(folder, FontConfigFile) is var table && File.Exists(table))
            start.Environment["FONTCONFIG_FILE"] = table;
        using var process = Process.Start(start)!;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(BaseTimeout + TimeoutPerPaper * (sources.Count - 1));
        try
        {
            var ended = process.WaitForExitAsync(limit.Token);
            while (await Task.WhenAny(ended, Task.Delay(PollInterval, CancellationToken.None)) != ended)
                await onProgress(Directory.GetFiles(folder, "*.pdf").Length);
            await ended;
            return process.ExitCode == 0;
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return false;
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
                await process.WaitForExitAsync(CancellationToken.None);
                DeleteProfile();
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        mutex.Dispose();
        DeleteProfile();
    }

    private void DeleteProfile()
    {
        if (Directory.Exists(Profile))
            Directory.Delete(Profile, recursive: true);
    }
}
