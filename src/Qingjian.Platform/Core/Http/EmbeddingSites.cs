using Microsoft.Extensions.Configuration;

namespace Qingjian.Platform.Core.Http;

/// <summary>The sites that may show the public displays within their own pages.</summary>
internal static partial class EmbeddingSites
{
    public const string Setting = "Site:EmbeddedBy";

    /// <summary>The sites of the setting, a list or one text with commas, as <c>frame-ancestors</c> takes them; every site where none is named.</summary>
    /// <exception cref="OptionsValidationException">An entry is not a valid site.</exception>
    public static string Read(IConfigurationSection setting)
    {
        var sites = setting
            .GetChildren()
            .Select(each => each.Value)
            .Append(setting.Value)
            .SelectMany(text => (text ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
            .Select(site => site.TrimEnd('/'))
            .ToList();
        if (sites is [] or ["*"])
            return "*";
        if (sites is ["none"])
            return "'none'";
        var invalidSites = sites.FindAll(site => !SitePattern().IsMatch(site));
        return invalidSites.Count == 0
            ? string.Join(' ', sites)
            : throw new OptionsValidationException(
                Setting,
                typeof(string),
                invalidSites.Select(site =>
                    $"{Setting} 中的“{site}”无效。请填写网站的地址，不带路径，例如 https://www.example.gov.cn；如禁止任何网站嵌入，请填写 none"
                )
            );
    }

    [GeneratedRegex(@"^https?://(\*\.)?[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)*(:[0-9]{1,5})?\z")]
    private static partial Regex SitePattern();
}
