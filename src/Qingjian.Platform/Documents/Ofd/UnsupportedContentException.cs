namespace Qingjian.Platform.Documents.Ofd;

/// <summary>A page shows something that its OFD would lack. The sentence follows the number of the page.</summary>
internal sealed class UnsupportedContentException(string sentence) : Exception(sentence)
{
    public static UnsupportedContentException InTemplate(string what) =>
        new($"有{what}，不能原样转成 OFD，所以不能加盖电子印章。请法制审核人员在“文书模板”里把它去掉，或者换成 PNG 图片；已经制作的文书请打印后盖章。");

    public static UnsupportedContentException InFont(string what) =>
        new($"有{what}，不能加盖电子印章。请系统管理员在“系统设置”里上传有这个字的普通字体，再试一次；急用的请下载 Word 文档，打印后盖章。");
}
