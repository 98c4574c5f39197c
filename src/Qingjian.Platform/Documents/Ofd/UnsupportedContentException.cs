namespace Qingjian.Platform.Documents.Ofd;

/// <summary>A page shows something that its OFD would lack. The sentence follows the number of the page.</summary>
internal sealed class UnsupportedContentException(string sentence) : Exception(sentence)
{
    public static UnsupportedContentException InTemplate(string what) =>
        new($"有{what}，不能原样转成 OFD，所以不能加盖电子印章。请法制审核人员在“文书模板”中将其去掉，或换成 PNG 图片；已经制作的文书请打印后盖章。");

    public static UnsupportedContentException InFont(string what) =>
        new($"有{what}，不能加盖电子印章。请系统管理员在“系统设置”中上传有该字的普通字体，再试一次；如急需使用，请下载 Word 文档，打印后盖章。");
}
