namespace Qingjian.Platform.Documents.Masking;

/// <summary>Finds home addresses, which are never published, and places below the township: places of violations and firms are published only down to township
/// and plant (ruling U14).</summary>
internal static partial class Addresses
{
    /// <summary>Homes first; some may overlap.</summary>
    /// <param name="text">Normalised: <see cref="PlainText.Text"/>.</param>
    public static IEnumerable<Piece> Find(string text)
    {
        foreach (Match found in Home().Matches(text).Concat(LivesAt().Matches(text)))
            yield return new(found.Index, found.Index + found.Length, "住址");
        foreach (Match found in BelowTownship().Matches(text).Concat(Street().Matches(text)))
            yield return new(found.Index, found.Index + found.Length, "详细地址", MayStay: true);
    }

    private const string House = @"(?:院|楼)?(?:\d+(?:号楼|[号栋幢座楼]))*(?:\d+单元)?(?:\d+[室户号])?";

    // 1号锅炉 is a device, not a house number.
    private const string NoDevice = "(?! ?(?:锅炉|[炉窑线机泵池罐塔井仓库坑渠桥]|排[气放口]|车间|厂房|煤|矿|取样|点位|监测|风|堆|公告|文|令|决定|通知))";

    [GeneratedRegex(
        "(?<=(?:家庭住址|家庭地址|住址|户籍所在地|户籍地址|户籍地|户籍|现居住地|居住地址|居住地|居住|现居|家住|现住|暂住|租住|寄往|寄至|联系地址|通讯地址|邮寄地址|收件地址|(?:^|[,;(、 ]|人|某)住)(?:为|是|在|于)?[: ]{0,2})"
            + "(?![为是在于: 院宿户建房宅址地]|所在|附近|周边|厂区)(?=[^,。;、)的]*(?:[省市县区镇乡村组路街巷弄楼栋室号屯队]))[^,。;、)的 ]{2,60}"
    )]
    private static partial Regex Home();

    // Matches where anybody is said to live, as in 李小明住该村三组12号. Phrases that only look similar, such as 挡住3号排气筒, are not homes.
    [GeneratedRegex(
        "(?<=[\u4e00-\u9fa5](?<![记抓挡盖堵制关停封稳护遮围拦扣按压卡罩捂截锁粘包绑接顶撑])住(?:在|于)?)(?![宅院宿户建房址地所])"
            + @"[^,。;、)的 ]{0,30}?(?:[一二三四五六七八九十\d]+[组栋幢室户楼单]|\d+号"
            + NoDevice
            + ")[^,。;、)的 ]{0,20}"
    )]
    private static partial Regex LivesAt();

    [GeneratedRegex(
        @"(?<=[镇乡]|街道(?:办事处)?)(?:"
            + @"[\u4e00-\u9fa5]{1,6}?(?:社区(?!居民|卫生|矫正)|(?<![农全本该各中政然])村(?![镇乡委民办级容])|屯)(?:[一二三四五六七八九十\d]+[组队])?(?:\d+号)?"
            + @"|[\u4e00-\u9fa5]{1,6}?(?:(?<![道公铁线马电管网一思出])路|街(?!道)|巷|弄|胡同|大道)(?:[东西南北中]段)?(?:\d+(?:-\d+)?号"
            + NoDevice
            + House
            + @")?|[\u4e00-\u9fa5]{1,10}?园区?\d+号|[\u4e00-\u9fa5]{0,10}?\d+号"
            + NoDevice
            + House
            + ")"
    )]
    private static partial Regex BelowTownship();

    [GeneratedRegex(
        @"[\u4e00-\u9fa5-[省市县区镇乡道即在于是到至从沿经往去的和与由将把向位]]{2,8}(?:(?:路|街|巷|弄|胡同|大道)(?:[东西南北中]段)?\d+(?:-\d+)?号"
            + NoDevice
            + @"|(?:小区|花园|家园|公寓|嘉苑)\d+(?:号楼|[号栋幢座]))"
            + House
    )]
    private static partial Regex Street();
}
