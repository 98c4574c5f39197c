using System.ComponentModel;
using System.Diagnostics;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Fonts as fontconfig sees them: those of the machine, and the uploaded ones, which each program copies out of the stored files.</summary>
internal sealed class FontFiles(MainDatabase database, IOptions<FontOptions> options, IServiceScopeFactory scopes)
{
    private static readonly TimeSpan ToolTimeout = TimeSpan.FromSeconds(60);

    /// <summary>Every name of every font of the machine; null where fontconfig is not used.</summary>
    public static async Task<string[]?> ListInstalled(CancellationToken ct) =>
        await RunTool("fc-list", ["--format=%{family}\n"], ct) is { } output ? SplitNames(output) : null;

    /// <summary>One name for each Chinese font of the machine.</summary>
    public static async Task<IEnumerable<string>> ListChinese(CancellationToken ct) =>
        (await RunTool("fc-list", ["--format=%{family}\n", ":lang=zh-cn"], ct) ?? "")
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(names => new UploadedFont { Families = names }.GetDisplayName())
            .Distinct();

    /// <summary>A Chinese font of the machine that has every character of a text: the regular weight of a family if it does, else the nearest.</summary>
    /// <returns>Its file, and its number among the fonts of that file.</returns>
    public static async Task<(string Path, string Index)?> FindCoveringFont(string text, string? family, CancellationToken ct)
    {
        var characters = string.Join(' ', text.EnumerateRunes().Select(rune => $"{rune.Value:x}"));
        var output = await RunTool("fc-list", ["--format=%{file}\t%{index}\t%{family}\t%{style}\n", $":lang=zh-cn:charset={characters}"], ct) ?? "";
        var best = output
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Order(StringComparer.Ordinal)
            .Select(line => line.Split('\t'))
            .MaxBy(font => (SplitNames(font[2]).Contains(family), font[2].Contains("Serif CJK SC"), font[2].Contains(" SC"), font[3] == "Regular"));
        return best is null ? null : (best[0], best[1]);
    }

    /// <summary>Digest and names of a font that can print Chinese.</summary>
    /// <param name="content">A seekable stream.</param>
    public static async Task<Outcome<UploadedFont>> Examine(Stream content, CancellationToken ct)
    {
        var notFont = Refusal.OfField("font-kind", "file", "这不是字体文件，或文件不完整。请上传 .ttf、.ttc 或 .otf 文件；压缩包请先解压。");
        var head = new byte[4];
        await content.ReadAtLeastAsync(head, head.Length, throwOnEndOfStream: false, ct);
        // The signatures of TrueType, Apple's TrueType, OpenType and a font collection.
        if (Convert.ToHexString(head) is not ("00010000" or "74727565" or "4F54544F" or "74746366"))
            return notFont;
        var work = Directory.CreateTempSubdirectory("qj-font-");
        try
        {
            var path = Path.Combine(work.FullName, "font.ttf");
            content.Position = 0;
            await using (var copy = File.Create(path))
                await content.CopyToAsync(copy, ct);
            if (await RunTool("fc-scan", ["--format=%{family}\t%{lang}\n", path], ct) is not { } output)
                return Refusal.Of("font-no-printer", "服务器未安装 LibreOffice，无法使用字体文件。请先按安装手册安装。");
            var fonts = output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split('\t')).ToList();
            if (fonts.Count == 0)
                return notFont;
            var names = fonts.Where(font => font[^1].Split('|').Contains("zh-cn")).SelectMany(font => SplitNames(font[0])).Distinct().ToList();
            if (names.Count == 0)
                return Refusal.OfField("font-not-chinese", "file", "该字体缺少常用的简体汉字，不能用于文书。请更换中文字体。");
            content.Position = 0;
            return new UploadedFont { Sha256 = Convert.ToHexStringLower(await SHA256.HashDataAsync(content, ct)), Families = string.Join(',', names) };
        }
        finally
        {
            work.Delete(recursive: true);
        }
    }

    /// <summary>A folder for each uploaded font, so that one that was removed is not found. Backups leave them out: they have the stored files.</summary>
    public async Task<List<string>> PrepareFolders(CancellationToken ct)
    {
        var folders = new List<string>();
        await using var scope = scopes.AsSystem();
        var store = scope.ServiceProvider.GetRequiredService<FileStore>();
        foreach (var file in await store.FindNamed(options.Value.Files.ConvertAll(font => font.Id), ct))
        {
            folders.Add(Directory.CreateDirectory(Path.Combine(database.Folder, "tmp", "fonts", file.Sha256)).FullName);
            var path = Path.Combine(folders[^1], "font.ttf");
            if (new FileInfo(path) is { Exists: true } existing && existing.Length == file.Size)
                continue;
            await using var content = store.Open(file);
            await using var copy = File.Create(path);
            await content.CopyToAsync(copy, ct);
        }
        return folders;
    }

    private static string[] SplitNames(string output) => output.Split([',', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private static async Task<string?> RunTool(string program, string[] arguments, CancellationToken ct)
    {
        if (!OperatingSystem.IsLinux())
            return null;
        try
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
            limit.CancelAfter(ToolTimeout);
            return (await Process.RunAndCaptureTextAsync(program, arguments, limit.Token)).StandardOutput;
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return null;
        }
        catch (Win32Exception) // not installed
        {
            return null;
        }
    }
}
