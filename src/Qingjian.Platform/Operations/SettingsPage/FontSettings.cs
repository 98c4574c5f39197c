using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Writing;
using Qingjian.Platform.Files;

namespace Qingjian.Platform.Operations.SettingsPage;

/// <summary>文书字体: fonts that the bureau uploads, and which font is printed for each face of the papers.</summary>
internal static class FontSettings
{
    private const long LargestFont = 60L << 20;
    private const int MaxFiles = 20;
    public static readonly SettingGroup Group = new("fonts", "文书字体", "Fonts");

    /// <param name="Fault">Why no PDF can be made at all; null where one can.</param>
    /// <param name="Families">The Chinese fonts to choose from.</param>
    internal sealed record View(SettingState State, string? Fault, IReadOnlyList<FaceRow> Faces, IReadOnlyList<FileRow> Files, IReadOnlyList<string> Families)
    {
        /// <summary>The LibreOffice that makes the PDFs, with its version; null without one.</summary>
        public string? Converter { get; init; }
    }

    /// <param name="Name">The face that papers ask for.</param>
    /// <param name="Chosen">Null where the nearest font is taken.</param>
    /// <param name="Printed">Null without any Chinese font.</param>
    /// <param name="Alike">Whether the printed font is of the same kind as the face.</param>
    internal sealed record FaceRow(string Name, string Use, string? Chosen, string? Printed, bool Alike);

    internal sealed record FileRow(string Id, string Name, string Family);

    /// <param name="Faces">The family for each face by its name; one that is left out takes the nearest font.</param>
    /// <param name="Remove">Ids of uploaded fonts that are no longer to be used.</param>
    internal sealed record Choices(long Version, Dictionary<string, string> Faces, List<string>? Remove = null);

    public static void Map(RouteGroupBuilder settings)
    {
        settings.MapGet("/fonts", Show).Requires(Permission.ManageSettings).WithSummary("查看文书字体");
        settings.MapPut("/fonts", Choose).Requires(Permission.ManageSettings).WithSummary("选择文书字体，移除上传的字体");
        settings
            .MapPost("/fonts/files", Upload)
            .Requires(Permission.ManageSettings)
            .DisableAntiforgery()
            .WithMetadata(new FileSizeLimit(LargestFont, Margin: FileKinds.MaxBytes - LargestFont))
            .WithSummary("上传字体文件");
        settings
            .MapGet("/fonts/sample", Sample)
            .Requires(Permission.ManageSettings)
            .Produces(StatusCodes.Status200OK, contentType: "application/pdf")
            .WithSummary("下载字体样张");
    }

    public static async Task<View> BuildView(SettingsStore settingsStore, PaperFaces faces, IOptions<FontOptions> options, CancellationToken ct)
    {
        var state = await settingsStore.LoadState(Group, ct);
        var (table, current) = (await faces.Refresh(ct), options.Value);
        var files = current.Files.ConvertAll(file => new FileRow(file.Id, file.Name, file.GetDisplayName()));
        var office = LibreOffice.Find();
        return new(
            state,
            office is null ? $"服务器没有安装 LibreOffice，文书只能下载 Word 文件或者用浏览器打印，不能生成 PDF。请{LibreOffice.AdviseInstallation()}。"
                : faces.NoneInstalled ? "服务器上没有中文字体，不能生成 PDF。请上传字体文件。"
                : null,
            [.. table.Select(each => new FaceRow(each.Face.Name, each.Face.Use, current.Faces.GetValueOrDefault(each.Face.Name), each.By, each.Alike))],
            files,
            [.. files.Select(file => file.Family).Union((await FontFiles.ListChinese(ct)).Order(StringComparer.Ordinal))]
        )
        {
            Converter = office?.Describe(),
        };
    }

    private static async Task<Ok<View>> Show(SettingsStore settingsStore, PaperFaces faces, IOptions<FontOptions> options, CancellationToken ct) =>
        TypedResults.Ok(await BuildView(settingsStore, faces, options, ct));

    private static async Task<Refusal?> Choose(
        Choices request,
        SettingsStore settingsStore,
        PaperFaces faces,
        IOptions<FontOptions> options,
        CancellationToken ct
    )
    {
        var view = await BuildView(settingsStore, faces, options, ct);
        if (request.Faces.Any(pair => view.Faces.All(face => face.Name != pair.Key) || !view.Families.Contains(pair.Value)))
            return Refusal.OfField("font-unknown", "faces", "所选的字体已不在服务器上，请刷新后重新选择。");
        var removed = options.Value.Files.FindAll(file => request.Remove?.Contains(file.Id) == true);
        var remainingFiles = options.Value.Files.Except(removed).ToList();
        var removedFamilies = removed.Select(file => file.GetDisplayName()).Except(remainingFiles.Select(file => file.GetDisplayName())).ToList();
        var chosen = request.Faces.Where(pair => !removedFamilies.Contains(pair.Value)).ToDictionary();
        string[] summary = [.. chosen.Select(pair => $"{pair.Key}用{pair.Value}"), .. removed.Select(file => $"移除{file.Name}")];
        var saved = await settingsStore.Save(
            Group,
            BuildChange(request.Version, summary.Length > 0 ? string.Join("，", summary) : "自动选用", chosen, remainingFiles),
            ct
        );
        await faces.Refresh(ct);
        return saved;
    }

    private static async Task<Refusal?> Upload(
        IFormFile file,
        SettingsStore settingsStore,
        FileStore store,
        PaperFaces faces,
        CallerContext caller,
        IOptions<FontOptions> options,
        CancellationToken ct
    )
    {
        var version = (await settingsStore.LoadState(Group, ct)).Version;
        if (await settingsStore.CheckChangeable(Group, version, ct) is { } refusal)
            return refusal;
        var current = options.Value;
        if (file.Length > LargestFont)
            return Refusal.OfField("font-too-large", "file", $"字体文件不能超过 {LargestFont >> 20} MB。请上传只含一种字体的文件。");
        if (current.Files.Count >= MaxFiles)
            return Refusal.OfField("font-too-many", "file", $"最多保存 {MaxFiles} 个字体文件。请先移除不再使用的字体。");
        await using var content = file.OpenReadStream();
        if (!(await FontFiles.Examine(content, ct)).Try(out var font, out var why))
            return why;
        if (current.Files.Exists(each => each.Sha256 == font.Sha256))
            return Refusal.OfField("font-twice", "file", $"该字体文件（{font.GetDisplayName()}）已经上传。");
        content.Position = 0;
        if (!(await store.SaveEvidence(content, file.FileName, caller.Current.DivisionCode, font.Sha256, ct)).Try(out var storedFile, out why))
            return why;
        (font.Id, font.Name) = (storedFile.Id, storedFile.Name);
        var saved = await settingsStore.Save(Group, BuildChange(version, $"上传{font.Name}", current.Faces, [.. current.Files, font]), ct);
        await faces.Refresh(ct);
        return saved;
    }

    private static async Task<Outcome<FileContentHttpResult>> Sample(
        SettingsStore settingsStore,
        PaperFaces faces,
        PdfConverter converter,
        CancellationToken ct
    )
    {
        var version = (await settingsStore.LoadState(Group, ct)).Version;
        var lines = (await faces.Refresh(ct)).Select(each => new Paragraph($"{each.Face.Use}应为{each.Face.Name}，现用{each.By}。"));
        var paper = new PaperContent(
            "SAMPLE",
            "生态环境局",
            "文书字体样张",
            Number: null,
            [new Paragraph("一、字体对照", ParagraphKind.Heading), .. lines, new Paragraph($"本样张按第{version}次保存的设置生成，不是执法文书。")]
        );
        return (await converter.ConvertGenerated(PaperWriter.Write(paper, PaperLook.Official, DateTimeOffset.UnixEpoch), ct)).Try(out var pdf, out var why)
            ? TypedResults.File(pdf, "application/pdf", "文书字体样张.pdf")
            : why;
    }

    private static SettingChange BuildChange(long version, string summary, Dictionary<string, string> faces, List<UploadedFont> files)
    {
        var change = new SettingChange(version, summary);
        foreach (var (face, family) in faces)
            change.Values[$"Fonts:Faces:{face}"] = family;
        foreach (var (at, file) in files.Index())
        foreach (var (key, value) in new[] { ("Id", file.Id), ("Sha256", file.Sha256), ("Name", file.Name), ("Families", file.Families) })
            change.Values[$"Fonts:Files:{at}:{key}"] = value;
        return change;
    }
}
