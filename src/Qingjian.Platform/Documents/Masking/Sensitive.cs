namespace Qingjian.Platform.Documents.Masking;

/// <summary>Finds words about health, minors or trade secrets (办法30 art 64). Whether they may be read depends on whom they are about, so a person
/// decides.</summary>
internal static partial class Sensitive
{
    /// <param name="text">Normalised: <see cref="PlainText.Text"/>.</param>
    public static IEnumerable<Piece> Find(string text) =>
        Words()
            .Matches(text)
            .Select(found =>
                found.Groups["health"].Success ? ToPiece(found, "健康", "个人的健康情况不公开")
                : found.Groups["minor"].Success ? ToPiece(found, "未成年人", "未成年人的信息不公开")
                : ToPiece(found, "商业秘密", "可能是商业秘密")
            );

    private static Piece ToPiece(Match found, string kind, string doubt) => new(found.Index, found.Index + found.Length, kind, doubt, Hidden: false);

    [GeneratedRegex(
        "(?<health>患(?!者)[^,。;、 ]{0,8}?[病症癌炎]|残疾|怀孕|精神病|艾滋病)|(?<minor>未成年(?:人|子女)?|(?<!\\d)(?:\\d|1[0-7])岁)|(?<secret>配方|客户名单|商业秘密|采购单价)"
    )]
    private static partial Regex Words();
}
