namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>An installed LibreOffice.</summary>
/// <param name="Program">Path of the command.</param>
/// <param name="Version">Null if the installation does not say.</param>
internal sealed record LibreOffice(string Program, Version? Version)
{
    private const string SystemFile = "/etc/os-release";
    private const string ProductKey = "ProductKey=";
    private static readonly Version FirstWithPdfA = new(7, 4);

    // Until its profile names a version at least as new as its own, LibreOffice tests its graphics at each start, which takes two thirds of a conversion.
    // It records the version only when it shows a window.
    private const string ProfileSettings = """
        <oor:items xmlns:oor="http://openoffice.org/2001/registry">
        <item oor:path="/org.openoffice.Setup/Product"><prop oor:name="ooSetupLastVersion"><value>999.0</value></prop></item>
        </oor:items>
        """;

    /// <summary>The newest one on this machine; null if there is none.</summary>
    public static LibreOffice? Find() => Find(Environment.GetEnvironmentVariable("PATH") ?? "", "/opt");

    /// <summary>The newest one on a search path or below a folder. The makers' packages install in /opt, and add no command without a version.</summary>
    public static LibreOffice? Find(string searchPath, string optionalFolder)
    {
        var onPath = searchPath
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .SelectMany(folder => new[] { Path.Combine(folder, "soffice"), Path.Combine(folder, "libreoffice") });
        var fromMakers = Directory.Exists(optionalFolder) ? Directory.GetDirectories(optionalFolder, "libreoffice*", new EnumerationOptions()) : [];
        return onPath
            .Concat(fromMakers.Select(folder => Path.Combine(folder, "program", "soffice")))
            .Select(Examine)
            .OfType<LibreOffice>()
            .MaxBy(each => each.Version ?? new Version());
    }

    /// <summary>Gives a new profile the settings for a quick start. LibreOffice adds the rest.</summary>
    public static void PrepareProfile(string folder)
    {
        var settings = Path.Combine(Directory.CreateDirectory(Path.Combine(folder, "user")).FullName, "registrymodifications.xcu");
        if (!File.Exists(settings))
            File.WriteAllText(settings, ProfileSettings);
    }

    /// <summary>How to install it on this machine, as the end of a sentence.</summary>
    public static string AdviseInstallation() => AdviseInstallation(File.Exists(SystemFile) ? File.ReadAllLines(SystemFile) : []);

    /// <summary>How to install it on the system that the lines of an os-release file describe.</summary>
    public static string AdviseInstallation(IReadOnlyList<string> system)
    {
        var names = system
            .Where(line => line.StartsWith("ID=", StringComparison.Ordinal) || line.StartsWith("ID_LIKE=", StringComparison.Ordinal))
            .SelectMany(line => line.ToLowerInvariant().Split('=', '"', ' '))
            .ToHashSet();
        // The desktop editions of Kylin and UOS name Debian, and their server editions use rpm.
        var command =
            names.Contains("debian") || names.Contains("ubuntu") ? "apt-get install --no-install-recommends libreoffice-writer fonts-noto-cjk fonts-arphic-ukai"
            : names.Overlaps(["rhel", "fedora", "centos", "openeuler", "kylin", "anolis", "uos"]) ? "yum install libreoffice-writer"
            : null;
        const string fromMakers = "从 LibreOffice 官方网站下载安装包安装";
        return command is null ? fromMakers : $"执行 {command}，或{fromMakers}";
    }

    /// <summary>What the administrator reads about it.</summary>
    public string Describe() =>
        Version is null ? $"LibreOffice（{Program}），版本未知"
        : Version < FirstWithPdfA ? $"LibreOffice {Version}（{Program}）。该版本不能生成归档用的 PDF/A，请从官方网站下载安装 {FirstWithPdfA} 或更高版本"
        : $"LibreOffice {Version}（{Program}）";

    // The version stands in a file beside the program, which spares starting it.
    private static LibreOffice? Examine(string command)
    {
        try
        {
            var program = File.Exists(command) ? File.ResolveLinkTarget(command, returnFinalTarget: true)?.FullName ?? command : null;
            if (!File.Exists(program))
                return null;
            var settings = Path.Combine(Path.GetDirectoryName(program)!, "bootstraprc");
            var product = File.Exists(settings) ? File.ReadLines(settings).FirstOrDefault(line => line.StartsWith(ProductKey, StringComparison.Ordinal)) : null;
            return new(command, Version.TryParse(product?.Trim().Split(' ')[^1], out var version) ? version : null);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return new(command, Version: null);
        }
    }
}
