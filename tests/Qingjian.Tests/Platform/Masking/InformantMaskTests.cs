using System.Text;
using System.Text.Json;
using ImageMagick;
using Qingjian.Platform.Documents.Masking;
using Qingjian.Platform.Files;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Masking;

/// <summary>What leads to an informant goes, and what he complains of stays. All people and numbers are invented.</summary>
public sealed class InformantMaskTests
{
    private static readonly string[] Filler =
    [
        "工地夜间施工",
        "烧烤店油烟很大",
        "河水发黑",
        "要求尽快处理",
        "王家沟村口有黑烟",
        "已持续3个月",
        "车牌陕A12B45的罐车倾倒废水",
    ];

    private static string Hide(string text) => InformantMask.Of("", "", text).Hide(text);

    private static string Published(string text) => Mask.MaskText(text, new([], [])).After;

    [Theory]
    [InlineData(
        "来电人甲某（电话13900000001，身份证号611002199001010010）反映工地夜间施工，要求保密",
        "来电人***（电话***，身份证号***）反映工地夜间施工，要求保密"
    )]
    [InlineData("市民李秀兰反映：砖厂冒黑烟。李秀兰希望尽快处理", "市民***反映：砖厂冒黑烟。***希望尽快处理")]
    [InlineData("举报人：欧阳修远，家住幸福小区3栋2单元501室，楼下烧烤店油烟", "举报人：***，家住***，楼下烧烤店油烟")]
    [InlineData("投诉人张三称河水发黑", "投诉人***称河水发黑")]
    [InlineData("王女士来电反映噪声扰民", "***来电反映噪声扰民")]
    [InlineData("我叫赵铁柱，本人住王塬村三组12号，养猪场臭", "我叫***，本人住***，养猪场臭")]
    [InlineData("我是滨河花园6号楼的住户，工地太吵", "我是***的住户，工地太吵")]
    [InlineData("村民刘大伟（１３９ ００００ ０００２）反映有人烧秸秆", "村民***（***）反映有人烧秸秆")]
    [InlineData("加我微信 lvse_2026，邮箱a.b@example.com", "加我微信 ***，邮箱***")]
    [InlineData("请回电0914 231 2345", "请回电***")]
    [InlineData("电话13900000001次日回访", "电话***次日回访")]
    [InlineData("手机一三九零零零零零零零三", "手机***")]
    [InlineData("Tel13900000001", "Tel***")]
    [InlineData("幸福小区3栋502室楼下的饭馆", "幸福小区***楼下的饭馆")]
    [InlineData("来电人张三，电话13900000001，地址：北新街8号2单元，反映噪声", "来电人***，电话***，地址：***，反映噪声")]
    [InlineData("周建军 13900000004 砂场扬尘", "*** *** 砂场扬尘")]
    [InlineData("本人居住在北新街88号，对面工地扬尘", "本人居住在***，对面工地扬尘")]
    [InlineData("【姓名】李秀兰【电话】13900000001【地址】西街小区2-1-301【内容】烧烤油烟", "【姓名】***【电话】***【地址】***【内容】烧烤油烟")]
    [InlineData("化工厂有臭味。\n此致\n裴文强\n2026年12月28日", "化工厂有臭味。\n此致\n***\n2026年12月28日")]
    [InlineData("诉求人：李秀兰，砂场扬尘。李先生要求回复", "诉求人：***，砂场扬尘。***要求回复")]
    [InlineData("写信人祁连海，手机13900000001，称该厂偷排", "写信人***，手机***，称该厂偷排")]
    [InlineData("杏园小区9号楼702室（我家）", "杏园小区***（我家）")]
    [InlineData("我叫李秀兰，住隔壁3栋502。", "我叫***，住隔壁***。")]
    [InlineData("家住水泥厂对面的幸福小区2-1-301，每晚有噪声", "家住水泥厂对面的幸福小区***，每晚有噪声")]
    [InlineData("我住楼上502，饭馆油烟很大", "我住楼上***，饭馆油烟很大")]
    [InlineData("马春花反映工业路搅拌站夜间扬尘严重", "***反映工业路搅拌站夜间扬尘严重")]
    [InlineData("搅拌站扬尘严重，请回复马春花，13811112222", "搅拌站扬尘严重，请回复***，***")]
    [InlineData("金凤小区5号楼1单元302业主马春花来电，楼下饭店油烟直排", "金凤小区***业主***来电，楼下饭店油烟直排")]
    [InlineData("红旗村三组村民马春花反映：村东砖厂冒黑烟", "红旗村***村民***反映：村东砖厂冒黑烟")]
    [InlineData("我叫马春花，是刘湾街道红旗村三组村民，村东砖厂冒黑烟", "我叫***，是***村民，村东砖厂冒黑烟")]
    [InlineData("砖厂冒黑烟，处理结果请告知赵小梅。", "砖厂冒黑烟，处理结果请告知***。")]
    [InlineData("接李桂兰电话，说她家（金凤小区5-1-302）楼下油烟大", "接***电话，说她家（***）楼下油烟大")]
    public void He_is_hidden(string text, string shown)
    {
        Hide(text).ShouldBe(shown);
        Hide(shown).ShouldBe(shown);
    }

    [Theory]
    [InlineData("市民反映北新街12号烧烤店油烟扰民")]
    [InlineData("市民高度关注，环保方面至今没有答复，于是再次来电")]
    [InlineData("市民曾多次反映王家沟砂场扬尘")]
    [InlineData("来电人要求保密，举报人不愿留名，投诉人表示满意")]
    [InlineData("来电人再次反映，来电人于昨日发现，举报人方面没有意见")]
    [InlineData("举报村民张建国私设养猪场，老板李卫东不听劝")]
    [InlineData("被举报人王建军焚烧垃圾")]
    [InlineData("家住水泥厂附近，每晚有噪声")]
    [InlineData("多家住户反映3号楼水泵噪声，住建局未处理")]
    [InlineData("通过微信12369举报过，工单编号DH20261201001")]
    [InlineData("2026-12-01 22:30至02:00施工，噪声78分贝，车牌陕A12B45")]
    [InlineData("演环信访〔2026〕12号 噪声 查看举报人")]
    [InlineData("登记线索，来自群众举报演环信访〔2026〕12号")]
    [InlineData("焚烧垃圾的是：\n王建军")]
    [InlineData("砖厂夜里生产\n高噪音")]
    [InlineData("砖厂冒黑烟，曾多次反映，常有人投诉，李家村反映过")]
    public void What_is_complained_of_stays(string text) => Hide(text).ShouldBe(text);

    [Theory]
    [InlineData("省厅转来群众来信，称该厂偷排", true)]
    [InlineData("该厂员工说厂里夜间偷排，要求为其保密", true)]
    [InlineData("水利局移送：企业联系人王厂长，电话13900000001", false)]
    public void A_clue_of_any_source_may_tell_of_him(string text, bool tells) => InformantMask.IsNeededFor(text).ShouldBe(tells);

    [Fact]
    public void What_he_gave_elsewhere_is_hidden_and_the_estate_stays_as_the_place()
    {
        var mask = InformantMask.Of("高山", "0914-2312345", "家住幸福小区3栋502室");
        mask.Hide("高山说高山村有烟，打231 2345找他").ShouldBe("***说高山村有烟，打***找他");
        mask.Hide("杏园小区9号楼3单元702室（高山家）").ShouldBe("杏园小区***（***家）");
        mask.Hide("幸福小区3栋502外的烧烤店").ShouldBe("幸福小区***外的烧烤店");
        mask.Hide("请拨打城管局0914-2388888，已回电0914-2312345", officePhones: true).ShouldBe("请拨打城管局0914-2388888，已回电***");
    }

    [Theory]
    [InlineData("李秀兰", "", "李秀兰路过时看见，李秀兰河边的地也淹了", "***路过时看见，***河边的地也淹了")]
    [InlineData("张三", "", "张三路过张三沟", "***路过张三沟")]
    [InlineData("李秀兰女士（要求保密）", "", "李秀兰的鱼死了，要求保密", "***的鱼死了，要求保密")]
    [InlineData("张三、李四", "", "李四的井和张三的井都臭了", "***的井和***的井都臭了")]
    [InlineData("", "2312345转8、2398765", "白天找2312345，晚上找239 8765", "白天找***，晚上找***")]
    [InlineData("", "13900000001", "50213900000001", "502***")]
    public void What_he_gave_is_hidden_without_a_word_that_marks_it(string name, string phone, string text, string shown) =>
        InformantMask.Of(name, phone, text).Hide(text).ShouldBe(shown);

    [Theory]
    [InlineData("", "来电人反映砖厂冒烟，电话0914-2388123", true)]
    [InlineData("", "我打过该厂电话2388123", true)]
    [InlineData("", "被举报人电话（0914）2388123", true)]
    [InlineData("", "我在厂里值班，电话0914-2388123", false)]
    [InlineData("", "举报人电话0914-2388123", false)]
    [InlineData("2388123", "该厂电话0914-2388123", false)]
    public void The_telephone_of_the_firm_stays_unless_it_is_his(string phone, string text, bool stays) =>
        InformantMask.SparingFirmPhones(["0914-2388123"], "", phone, text).Hide(text).Contains("2388123", StringComparison.Ordinal).ShouldBe(stays);

    [Fact]
    public void A_copy_of_a_stored_text_is_recognised_when_it_was_cut_quoted_or_put_into_json()
    {
        var mask = InformantMask.Of("邬岚", "");
        StoredQuotes.Add([.. mask.FindQuotes("夜里有烟\n邬岚\u3000说\"很呛\"，电话13900000417。"), .. mask.FindQuotes("邬岚家")]);
        StoredQuotes.Hide("经查：夜里有烟\n邬岚").ShouldBe("经查：夜里有烟\n***");
        StoredQuotes.Hide("\"很呛\"，电话13900000417；已回访").ShouldBe("\"很呛\"，电话***；已回访");
        StoredQuotes.Hide("邬岚家", keepLength: true).ShouldBe("**家");
        StoredQuotes.Hide("当事人邬岚，邬岚家具厂").ShouldBe("当事人邬岚，邬岚家具厂");
        var json = StoredQuotes.HideInJson(JsonSerializer.Serialize(new List<string> { "邬岚\u3000说\"很呛\"", "邬岚" }));
        JsonSerializer.Deserialize<string[]>(json).ShouldBe(["***\u3000说\"很呛\"", "邬岚"]);
    }

    [Fact]
    public void No_telephone_survives_in_any_grouping_or_width()
    {
        var random = new Random(47);
        for (var round = 0; round < 1000; round++)
        {
            var (area, local) = random.Next(3) switch
            {
                0 => ($"1{random.Next(30, 100)}", $"{random.Next(30_000_000, 100_000_000)}"),
                1 => ("0914", $"{random.Next(2_100_000, 9_000_000)}"),
                _ => ("029", $"{random.Next(30_000_000, 90_000_000)}"),
            };
            var (gap, size) = (Pick(random, ["", " ", "-", "　", "  ", "\u2009", "—"]), random.Next(2, 5));
            var number = Pick(random, [area + gap, $"({area})", $"({area}) "]) + string.Join(gap, local.Chunk(size).Select(group => new string(group)));
            if (random.Next(3) == 0)
                number = string.Concat(number.Select(sign => sign is > ' ' and <= '~' ? (char)(sign + 0xFEE0) : sign));
            var (before, after) = (Pick(random, Filler), Pick(random, Filler));
            var text = $"{before}，{Pick(random, ["", "电话", "联系方式：", "请回"])}{number}，{after}";
            Hide(text).ShouldMatch($@"^{before}，\D*\*\*\*，{after}$", text);
            Published(text).ShouldNotContain(number[^4..], customMessage: text);
        }
    }

    [Fact]
    public void No_name_and_no_home_survives_behind_its_label()
    {
        var random = new Random(48);
        for (var round = 0; round < 500; round++)
        {
            var name = Pick(random, ["王", "李", "刘", "赵", "陈", "郭", "欧阳", "何"]) + Pick(random, ["建国", "秀兰", "伟", "晓燕", "志强", "娜", "某某"]);
            var home = Pick(random, ["幸福小区", "北新街", "滨河花园"]) + $"{random.Next(1, 30)}号楼{random.Next(1, 5)}单元{random.Next(101, 999)}室";
            var label = Pick(random, ["来电人", "举报人：", "投诉人", "市民", "信访人 ", "我叫"]);
            var (lives, matter) = (Pick(random, ["家住", "本人住", "住址：", "现住"]), Pick(random, Filler));
            Hide($"{label}{name}，{lives}{home}，反映{matter}。").ShouldBe($"{label}***，{lives}***，反映{matter}。");
        }
    }

    [Fact]
    public void Ordinary_words_that_begin_like_a_surname_are_published()
    {
        string[] offices = ["", "当事人", "该公司负责人", "执法人员", "厂长", "村民", "经查，"];
        string[] goingOn =
        [
            "方面表示愿意整改",
            "高度重视",
            "于是关闭了阀门",
            "在王家沟倾倒废渣",
            "马上停止排放",
            "严重违反规定",
            "陆续到场",
            "曾多次排放",
            "周边居民反映强烈",
            "金属废料露天堆放",
            "任何时候不得排放",
            "白天停产",
            "程度较轻",
            "范围扩大",
            "黄色废水外排",
            "许多设施停用",
        ];
        offices.SelectMany(_ => goingOn, (office, rest) => $"{office}{rest}。").Select(Published).Where(text => text.Contains('某')).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(MagickFormat.Jpeg, "image/jpeg")]
    [InlineData(MagickFormat.WebP, "image/webp")]
    [InlineData(MagickFormat.Png, "image/png")]
    public void A_photo_is_shown_whole_and_without_its_position(MagickFormat format, string type)
    {
        var original = PlacedPhoto.Of(format);
        using var shown = new MemoryStream(Shown(original));
        if (format != MagickFormat.Png)
            Photo.Examine(new MemoryStream(original), type).Latitude.ShouldNotBeNull();
        var facts = Photo.Examine(shown, type);
        (facts.Latitude, facts.Longitude, facts.Width).ShouldBe((null, null, 64));
        Encoding.Latin1.GetString(shown.ToArray()).ShouldNotContain("Owner");
    }

    [Theory]
    [InlineData("\0\0\0\u001e\u00a9xyz\0\u0012\u0015\u00c7+33.8712+109.9401/")]
    [InlineData("<exif:GPSLatitude>33,8712N</exif:GPSLatitude>")]
    [InlineData("exif:GPSLongitude=\"109,8712E\"")]
    public void A_position_in_words_is_blanked_wherever_it_lies(string said)
    {
        foreach (var before in new[] { 0, (1 << 20) - 20, 3_000_000 })
            Encoding.Latin1.GetString(Shown([.. new byte[before], .. Encoding.Latin1.GetBytes(said), .. new byte[50]]))[before..].ShouldNotContain("8712");
    }

    private static byte[] Shown(byte[] original)
    {
        using var shown = new MemoryStream();
        BlankedStream.Wrap(new MemoryStream(original), EmbeddedPosition.Find(new MemoryStream(original))).CopyTo(shown, 4099);
        shown.Length.ShouldBe(original.Length);
        return shown.ToArray();
    }

    private static string Pick(Random random, string[] choices) => choices[random.Next(choices.Length)];
}

/// <summary>A small picture with a position and an owner in its Exif.</summary>
internal static class PlacedPhoto
{
    public static byte[] Of(MagickFormat format = MagickFormat.Jpeg, uint seconds = 7)
    {
        using var picture = new MagickImage(MagickColors.Gray, 64, 48);
        var exif = new ExifProfile();
        exif.SetValue(ExifTag.Artist, "Owner of the telephone");
        exif.SetValue(ExifTag.GPSLatitudeRef, "N");
        exif.SetValue(ExifTag.GPSLatitude, [new Rational(33), new Rational(52), new Rational(seconds)]);
        exif.SetValue(ExifTag.GPSLongitudeRef, "E");
        exif.SetValue(ExifTag.GPSLongitude, [new Rational(109), new Rational(56), new Rational(24)]);
        picture.SetProfile(exif);
        return picture.ToByteArray(format);
    }
}
