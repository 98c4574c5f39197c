using System.IO.Compression;
using System.Text;
using Qingjian.Matters.Handbook;
using Qingjian.Matters.Handbook.Loading;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Handbook;

public sealed class StatuteReadingTests
{
    [TheoryWithShared(LawFiles.Folder)]
    [InlineData("docx")]
    [InlineData("docx numbered by Word")]
    [InlineData("text")]
    [InlineData("page")]
    public void Every_whole_statute_comes_back_article_for_article(string form) => LawFiles.Whole.SelectMany(law => Differences(law, form)).ShouldBeEmpty();

    [Theory]
    [InlineData("docx")]
    [InlineData("docx numbered by Word")]
    [InlineData("text")]
    [InlineData("page")]
    public void So_do_the_whole_texts_that_are_shipped(string form) =>
        LawFiles.Shipped.Where(law => law.Whole).SelectMany(law => Differences(law, form)).ShouldBeEmpty();

    [FactWithShared(LawFiles.Folder)]
    public void Each_title_gives_the_name_of_the_catalogue_and_no_first_day_is_guessed_wrongly()
    {
        var wrong = new List<string>();
        foreach (var law in LawFiles.Whole.Where(each => each.Id != "广东省裁量权规定"))
        {
            var head = StatuteHead.Of(ArticleSplitter.Split(LawFiles.Lines(law)), "下载.docx");
            if (
                StatuteNames.ToShortName(head.Title) != law.Id
                || StatuteNames.TitleOf(law.Id) != law.Title
                || (head.InferFirstDay([]).Day ?? law.InForceFrom) != law.InForceFrom
            )
                wrong.Add($"{law.Id}: {head}");
        }
        wrong.ShouldBeEmpty();
    }

    [Fact]
    public void An_amended_law_does_not_get_the_day_of_its_last_article()
    {
        var read = Split(
            "中华人民共和国某某防治法",
            "（2008年2月28日第十届全国人民代表大会常务委员会第三十二次会议修订　根据2017年6月27日《关于修改〈某某防治法〉的决定》",
            "第二次修正）",
            "第一条　本法自2008年6月1日起施行。"
        );
        var head = StatuteHead.Of(read, "a.txt");
        (head.Title, head.Issuer).ShouldBe(("中华人民共和国某某防治法", "全国人民代表大会常务委员会"));
        head.InferFirstDay([]).Day.ShouldBeNull();
        head.InferFirstDay([new(2008, 6, 1), new(2018, 1, 1)]).Day.ShouldBe(new DateOnly(2018, 1, 1));
    }

    [Fact]
    public void A_line_that_is_broken_within_the_number_of_an_inserted_article_is_joined() =>
        Split("第一条 甲。", "第一条", "之一 乙。", "第二条 丙。").Articles.Select(each => each.Label).ShouldBe(["第一条", "第一条之一", "第二条"]);

    [Fact]
    public void Broken_lines_mentions_and_inserted_articles_are_told_apart()
    {
        var read = Split(
            "第２０条 违反本条例",
            "第二十一条规定的，依照第",
            "（二）项处理：",
            "(一)倾倒的；",
            "－ 3 －",
            "(二)堆放的。",
            "第二十条之一排污者应当记录。",
            "第二十条规定的记录，保存三年。",
            "附件：名录",
            "一、甲类。"
        );
        read.Articles.Select(each => $"{each.Label} {string.Join('|', each.Paragraphs)}")
            .ShouldBe([
                "第二十条 违反本条例第二十一条规定的，依照第（二）项处理：|（一）倾倒的；|（二）堆放的。",
                "第二十条之一 排污者应当记录。|第二十条规定的记录，保存三年。",
            ]);
        read.Remarks.ShouldContain(remark => remark.Contains("附件：名录", StringComparison.Ordinal));
    }

    [Fact]
    public void Of_a_decision_with_the_law_behind_it_the_law_is_taken()
    {
        var read = Split("第一条 删去。", "第二条 修改。", "第一条 为了防治污染，制定本条例。", "第二条 本条例自公布之日起施行。");
        read.Articles.Select(each => each.Paragraphs[0]).ShouldBe(["为了防治污染，制定本条例。", "本条例自公布之日起施行。"]);
        read.Remarks.ShouldHaveSingleItem().ShouldContain("2段");
    }

    [Theory]
    [InlineData("%PDF-1.7", "PDF")]
    [InlineData("PK不是文档", "损坏")]
    [InlineData("{\\rtf1 ", "另存为")]
    [InlineData("关于加强管理的通知\n一、总体要求。", "未找到")]
    [InlineData("第一条 乱\uFFFD码。", "第一条中有乱码")]
    public void What_is_no_law_is_refused_with_its_cause(string content, string cause)
    {
        StatuteFile.Read(Encoding.UTF8.GetBytes(content)).Try(out _, out var why).ShouldBeFalse();
        why.Message.ShouldContain(cause);
    }

    [Fact]
    public void Text_comes_in_any_usual_encoding_and_up_to_the_stated_length()
    {
        StatuteFile.Read([.. Encoding.Unicode.GetPreamble(), .. Encoding.Unicode.GetBytes("第一条　禁止倾倒。")]).Try(out var read, out _).ShouldBeTrue();
        read.Articles.ShouldHaveSingleItem().Paragraphs.ShouldBe(["禁止倾倒。"]);
        StatuteFile.Read(LawFiles.Docx(Enumerable.Repeat(new string('长', 1000), 1001))).Try(out _, out var why).ShouldBeFalse();
        why.Code.ShouldBe("statute-too-large");
    }

    [Theory]
    [InlineData("page.html", "utf-8", "")]
    [InlineData("afchunk.mht", "utf-8", "quoted-printable")]
    [InlineData("afchunk.mht", "gb18030", "base64")]
    public void A_page_that_a_Word_file_wraps_is_read_in_its_place(string part, string charset, string transfer)
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        var page = Encoding.GetEncoding(charset).GetBytes("<html><body><p>第二条　禁止倾倒。</p><p>第三条　违者罚款。</p></body></html>");
        var coded = transfer == "base64" ? Convert.ToBase64String(page) : string.Join("=\r\n", page.Select(each => $"={each:X2}"));
        var mail =
            "MIME-Version: 1.0\r\nContent-Type: multipart/related; boundary=b\r\n\r\n--b\r\n"
            + $"Content-Type: text/html; charset={charset}\r\nContent-Transfer-Encoding: {transfer}\r\n\r\n{coded}\r\n--b--\r\n";
        using var file = new MemoryStream();
        using (var package = new ZipArchive(file, ZipArchiveMode.Create))
        {
            Add("document.xml", "<body><p><t>第一条 制定本条例。</t></p><altChunk id='a'/><p><t>第四条 本条例自公布之日起施行。</t></p></body>"u8);
            Add("_rels/document.xml.rels", Encoding.UTF8.GetBytes($"<Relationships><Relationship Id='a' Target='{part}'/></Relationships>"));
            Add(part, transfer.Length == 0 ? page : Encoding.ASCII.GetBytes(mail));

            void Add(string name, ReadOnlySpan<byte> content)
            {
                using var entry = package.CreateEntry($"word/{name}").Open();
                entry.Write(content);
            }
        }
        StatuteFile.Read(file.ToArray()).Try(out var read, out var why).ShouldBeTrue(why?.Message);
        read.Articles.Select(each => each.Paragraphs.Single()).ShouldBe(["制定本条例。", "禁止倾倒。", "违者罚款。", "本条例自公布之日起施行。"]);
    }

    [FactWithShared("reported-faults-3")]
    public void The_reported_Word_file_has_three_articles()
    {
        StatuteFile.Read(File.ReadAllBytes(SharedData.PathOf("reported-faults-3/statute-page-inside-word.docx"))).Try(out var read, out _).ShouldBeTrue();
        (read.Articles.Count, StatuteHead.Of(read, "下载").Title).ShouldBe((3, "演示市河道保护条例"));
    }

    [Fact]
    public void The_next_article_begins_behind_a_bracket_and_one_that_is_only_mentioned_does_not()
    {
        Split("第一条制定本条例。（2020年修改）", "第二条（删去）", "第三条", "违者罚款。【罚则】", "第四条本条例自公布之日起施行。")
            .Articles.Count.ShouldBe(4);
        Split("第一条 依照管理办法（试行）", "第二条的规定办理。").Articles.Count.ShouldBe(1);
    }

    private static SplitText Split(params string[] lines) => ArticleSplitter.Split(lines);

    private static IEnumerable<string> Differences(Statute law, string form)
    {
        var file = form switch
        {
            "text" => LawFiles.Text(law),
            "page" => LawFiles.Page(law),
            _ => LawFiles.Docx(LawFiles.Lines(law), counted: form != "docx"),
        };
        if (!StatuteFile.Read(file).Try(out var read, out var why))
            return [$"{law.Id}: {why.Message}"];
        var title = StatuteHead.Of(read, "下载").Title;
        var (written, got) = (law.Articles.Select(Whole).Prepend(law.Title).ToList(), read.Articles.Select(Whole).Prepend(title).ToList());
        return written.SequenceEqual(got) ? [] : [$"{law.Id}: {written.Except(got).FirstOrDefault()} came back as {got.Except(written).FirstOrDefault()}"];

        // One copy has a paragraph that ends in a comma, which is rightly joined to the next.
        static string Whole(StatuteArticle article) =>
            StatuteNames
                .ToHalfWidth($"{article.Heading}/{article.Number}/{article.Label}/{string.Join('|', article.Paragraphs)}")
                .Replace(" ", "", StringComparison.Ordinal)
                .Replace(",|", ",", StringComparison.Ordinal);
    }
}
