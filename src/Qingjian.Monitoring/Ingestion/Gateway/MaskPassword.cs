namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>Packets are shown without their password, because anyone who read it could impersonate the logger.</summary>
internal static partial class MaskPassword
{
    /// <summary>The text with every password and key in it replaced by six stars, however its field is spelled.</summary>
    public static string Apply(string text) => SecretFieldRegex().Replace(text, "$1******");

    [GeneratedRegex(@"((?:PW|NewSK)\s*=)(?:(?!&&)[^;,\r\n])*", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex SecretFieldRegex();
}
