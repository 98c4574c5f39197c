using System.Security;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>The Chinese faces of official papers (GB/T 9704-2012) as this machine can print them. Linux has none of them under the names that office
/// programs on Windows use, and would print all in one face. LibreOffice asks fontconfig, so the table of stand-ins is written for it.</summary>
internal sealed class PaperFaces(IOptions<FontOptions> options, ILogger<PaperFaces> log)
{
    /// <summary>The message when there is no Chinese font at all, with what to do.</summary>
    public const string NoFont =
        "本机没有中文字体，不能生成 PDF。请系统管理员在“系统设置”中上传字体，或在服务器上执行 apt-get install fonts-noto-cjk fonts-arphic-ukai";

    private static readonly string[] Song = ["宋体", "SimSun", "STSong", "Noto Serif CJK SC", "Source Han Serif SC", "FandolSong", "AR PL UMing CN"];
    private static readonly string[] Hei =
    [
        "黑体",
        "SimHei",
        "STHeiti",
        "Noto Sans CJK SC",
        "Source Han Sans SC",
        "FandolHei",
        "WenQuanYi Zen Hei",
        "WenQuanYi Micro Hei",
    ];

    // Each face with its substitutes: families of the same kind, the nearest first, and then families of another kind that are still legible.
    private static readonly Face[] Faces =
    [
        new(
            "仿宋_GB2312",
            "正文",
            ["FangSong_GB2312", "仿宋", "FangSong", "STFangsong", "方正仿宋_GBK", "方正仿宋简体", "FandolFang", "FandolFang R"],
            [.. Song, .. Hei]
        ),
        new(
            "楷体_GB2312",
            "二级标题",
            ["KaiTi_GB2312", "楷体", "KaiTi", "STKaiti", "方正楷体_GBK", "方正楷体简体", "FandolKai", "AR PL UKai CN", "AR PL KaitiM GB", "LXGW WenKai"],
            [.. Song, .. Hei]
        ),
        new("方正小标宋简体", "机关名称和文书标题", ["方正小标宋_GBK", "FZXiaoBiaoSong-B05S", "FZXiaoBiaoSong-B05"], [.. Song, .. Hei]) { Heavier = true },
        new("黑体", "一级标题和表格栏目", Hei, Song),
        new("宋体", "页眉和页码", Song, Hei),
    ];

    private string lastWarning = "";

    /// <param name="Name">Name in the papers.</param>
    /// <param name="Use">What is printed in it, in Chinese.</param>
    /// <param name="Alike">Families of the same kind.</param>
    /// <param name="Legible">Families of another kind.</param>
    internal sealed record Face(string Name, string Use, IReadOnlyList<string> Alike, IReadOnlyList<string> Legible)
    {
        /// <summary>A stand-in of another kind is printed bold.</summary>
        public bool Heavier { get; init; }
    }

    /// <param name="Face">What the papers ask for.</param>
    /// <param name="By">The family that is printed; null when the machine has no Chinese font.</param>
    /// <param name="Alike">Whether it is of the same kind.</param>
    internal sealed record StandIn(Face Face, string? By, bool Alike);

    /// <summary>True when papers would come out as empty boxes, as of the last check.</summary>
    public bool NoneInstalled { get; private set; }

    /// <summary>Checks which fonts are installed, and logs a warning when the result has changed.</summary>
    /// <returns>One stand-in for each face; none where the machine has no fontconfig and prints by other means.</returns>
    public async Task<IReadOnlyList<StandIn>> Refresh(CancellationToken ct)
    {
        if (await FontFiles.ListInstalled(ct) is not { } installed)
            return [];
        var fonts = options.Value;
        var table = ChooseStandIns(installed.Concat(fonts.Files.SelectMany(file => file.Families.Split(','))).ToHashSet(), fonts.Faces);
        NoneInstalled = table.All(each => each.By is null);
        var substitutions = table.Where(each => !each.Alike).Select(each => $"{each.Face.Name}→{each.By}").ToList();
        var warning =
            NoneInstalled ? NoFont
            : substitutions.Count > 0 ? $"PDF 中用其他字体代替：{string.Join("，", substitutions)}。请在“系统设置”中上传单位已获授权的字体文件。"
            : "";
        if (warning != lastWarning && warning.Length > 0)
            log.LogWarning("{Fonts}", warning);
        lastWarning = warning;
        return table;
    }

    /// <summary>A text that changes when a font is installed, uploaded, removed or chosen for a face.</summary>
    public async Task<string> DescribeFonts(CancellationToken ct)
    {
        var (installed, fonts) = (await FontFiles.ListInstalled(ct) ?? [], options.Value);
        string[] facts = [.. installed, .. fonts.Files.Select(file => file.Sha256), .. fonts.Faces.Select(face => $"{face.Key}={face.Value}")];
        return string.Join('\n', facts.Order(StringComparer.Ordinal));
    }

    /// <summary>A pure function that picks a stand-in for each face, given the available families and those that were chosen for faces.</summary>
    public static IReadOnlyList<StandIn> ChooseStandIns(IReadOnlySet<string> families, IReadOnlyDictionary<string, string>? chosen = null) =>
        [
            .. Faces.Select(face =>
                chosen?.GetValueOrDefault(face.Name) is { } chosenFamily && families.Contains(chosenFamily)
                    ? new StandIn(face, chosenFamily, !face.Legible.Contains(chosenFamily))
                : families.Contains(face.Name) ? new StandIn(face, face.Name, Alike: true)
                : face.Alike.FirstOrDefault(families.Contains) is { } alike ? new(face, alike, Alike: true)
                : new(face, face.Legible.FirstOrDefault(families.Contains), Alike: false)
            ),
        ];

    /// <summary>The table as fontconfig reads it, before the settings of the machine.</summary>
    /// <param name="folders">The folders with uploaded fonts.</param>
    public static string BuildFontConfig(IEnumerable<StandIn> table, params IEnumerable<string> folders)
    {
        var rules = table
            .Where(each => each.By is not null && each.By != each.Face.Name)
            .Select(each =>
                $"""
                    <match target="pattern"><test name="family"><string>{SecurityElement.Escape(each.Face.Name)}</string></test>
                    <edit name="family" mode="assign" binding="strong"><string>{SecurityElement.Escape(each.By)}</string></edit>
                    {(each.Face.Heavier && !each.Alike ? """<edit name="weight" mode="assign"><const>bold</const></edit>""" : "")}</match>

                    """
            );
        var systemConfig = Environment.GetEnvironmentVariable("FONTCONFIG_FILE") is { Length: > 0 } customFile ? customFile : "/etc/fonts/fonts.conf";
        return $"""
            <?xml version="1.0"?>
            <!DOCTYPE fontconfig SYSTEM "fonts.dtd">
            <fontconfig>
            {string.Concat(folders.Select(folder => $"<dir>{SecurityElement.Escape(folder)}</dir>"))}
            {string.Concat(rules)}<include>{SecurityElement.Escape(systemConfig)}</include>
            </fontconfig>
            """;
    }
}
