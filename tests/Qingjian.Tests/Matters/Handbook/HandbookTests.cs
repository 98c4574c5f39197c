using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Limits;
using Qingjian.Matters.Handbook;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Judgement;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Handbook;

[Trait("run", "full")]
public sealed class HandbookTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task Each_everyday_question_cites_articles_in_force_and_the_desk_finds_them_too()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var statutes = host.Services.GetRequiredService<Statutes>();
        foreach (var question in EverydayQuestion.All)
        foreach (var place in Citation.Parse(question.Articles).ShouldNotBeNull(question.Articles))
            (statutes.FindVersion(place.Law, new(2027, 1, 1))?.FindArticle(place.Article)).ShouldNotBeNull(question.Articles);

        (await officer.Read("/api/statutes/search?q=对方不签字怎么办")).GetProperty("hits")[0].ToString().ShouldContain("拒绝签字或者盖章的");
        (await officer.GetStringAsync("/api/handbook")).ShouldContain("非法排放、倾倒、处置危险废物3吨以上");
    }

    [Fact]
    public void The_table_of_an_amendment_is_headed_with_its_own_day_and_a_policy_is_marked()
    {
        var (book, day) = (host.Services.GetRequiredService<Qingjian.Judgement.Rulebook>(), new DateOnly(2027, 1, 1));
        var standards = book.StandardsOn(day).Select(standard => Statute.FromStandard(standard, book, day)).ToList();
        var headings = standards.SelectMany(each => each.Articles).DistinctBy(table => table.Label).ToDictionary(table => table.Label, table => table.Heading);
        headings["砖瓦-人工干燥及焙烧"].ShouldBe("现有企业自2016年7月1日起执行");
        headings["砖瓦-人工干燥及焙烧(2020年修改单)"].ShouldBe("修改单自2021年1月8日起执行");
        headings["水泥-烘干设备(独立热源，2025年修改单)"].ShouldBe("修改单自2026年4月1日起执行");
        headings["烧结机/球团竖炉(2020年修改单)"].ShouldBe("修改单于2020年12月8日批准发布，发布一个月后实施");
        headings["电镀(现有)"].ShouldBeEmpty();
        headings.Where(each => each.Key.Contains("修改单")).ShouldAllBe(each => each.Value.StartsWith("修改单"));
        standards.Where(each => each.IsPolicy).SelectMany(each => each.Articles).Select(table => table.Label).ShouldContain("水泥窑及窑尾(超低排放)");
        standards.Single(each => each.Id == "GB 4915-2013").IsPolicy.ShouldBeFalse();
    }

    [Fact]
    public async Task A_phone_gets_the_handbook_again_only_when_it_has_changed()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var first = await officer.GetFromJsonAsync<JsonElement>("/api/handbook?have=old");
        var content = first.GetProperty("content");
        var sewage = content.GetProperty("standards").EnumerateArray().Single(each => Text(each, "id") == "GB 18918-2002");
        sewage
            .GetProperty("articles")
            .EnumerateArray()
            .SelectMany(table => table.GetProperty("paragraphs").EnumerateArray())
            .ShouldContain(line => line.GetString()!.StartsWith("氨氮 5 mg/L（日均值；", StringComparison.Ordinal) && line.GetString()!.Contains("：8"));
        (content.GetProperty("multiple").GetProperty("decimals").GetInt32(), content.GetProperty("oxygen").GetProperty("air").GetDecimal()).ShouldBe((3, 21m));

        var again = await officer.GetFromJsonAsync<JsonElement>($"/api/handbook?have={Text(first, "digest")}");
        again.GetProperty("content").ValueKind.ShouldBe(JsonValueKind.Null);
    }

    [Fact]
    public async Task The_handbook_has_the_limits_of_small_firms_in_readable_units_and_says_which_noise_standard_has_ended()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var content = (await officer.GetFromJsonAsync<JsonElement>("/api/handbook")).GetProperty("content");
        var standards = content.GetProperty("standards").EnumerateArray().ToDictionary(each => Text(each, "id")!);
        ListLines("GB 8978-1996").ShouldContain("总镍 1.0 mg/L（日均值；在车间或车间处理设施排放口采样；表1）");
        ListLines("GB 8978-1996").ShouldContain("色度 50 倍（日均值；表4）");
        ListLines("GB 18596-2001").ShouldContain("粪大肠菌群 1000 个/100mL（日均值；表5）");
        ListLines("GB 12348-2008").ShouldContain("2类：噪声昼间 60 分贝，夜间 50 分贝");
        standards["GB 18483-2001"].GetProperty("names").EnumerateArray().Select(word => word.GetString()).ShouldContain("饭店");
        Text(standards["GB 12523-2011"], "inForceUntil").ShouldBe("2025-12-31");
        standards["GB 12523-2011"].GetProperty("articles")[0].GetProperty("heading").GetString()!.ShouldContain("GB 12523-2025");

        IEnumerable<string?> ListLines(string id) =>
            from table in standards[id].GetProperty("articles").EnumerateArray()
            from line in table.GetProperty("paragraphs").EnumerateArray()
            select line.GetString();
    }

    [Fact]
    public async Task The_handbook_has_the_articles_of_each_of_its_causes()
    {
        host.Clock.SetBeijing(2026, 12, 1);
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var content = (await officer.GetFromJsonAsync<JsonElement>("/api/handbook")).GetProperty("content");
        var articles = (
            from law in content.GetProperty("laws").EnumerateArray()
            where Text(law, "inForceUntil") is null
            from article in law.GetProperty("articles").EnumerateArray()
            select (Text(law, "id"), article.GetProperty("number").GetInt32())
        ).ToHashSet();
        var cited = (
            from cause in content.GetProperty("violations").EnumerateArray()
            from citation in new[] { Text(cause, "article"), Text(cause, "duty") }
            from place in Citation.Parse(citation ?? "") ?? []
            select place
        ).ToList();
        cited.ShouldContain(place => place.Law == "生态环境法典" && place.Article == 1185);
        cited.Where(place => !articles.Contains((place.Law, place.Article))).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("/api/handbook", 600_000)]
    [InlineData("/api/field/order-wording", 150_000)]
    public async Task What_a_phone_stores_comes_compressed(string path, int mostBytes)
    {
        host.Clock.SetBeijing(2026, 12, 1);
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var plain = await officer.GetByteArrayAsync(path);
        officer.DefaultRequestHeaders.AcceptEncoding.Add(new("gzip"));
        var packed = await officer.GetByteArrayAsync(path);
        using var unpacked = new MemoryStream();
        await using (var gzip = new GZipStream(new MemoryStream(packed), CompressionMode.Decompress))
            await gzip.CopyToAsync(unpacked);
        unpacked.ToArray().AsSpan().SequenceEqual(plain).ShouldBeTrue();
        packed.Length.ShouldBeLessThan(mostBytes, $"of {plain.Length} bytes");
    }

    [Fact]
    public void The_server_reckons_as_the_examples_of_the_phone_say()
    {
        using var shared = JsonDocument.Parse(File.ReadAllBytes(Path.Combine(HostFixture.Repository, "web/src/field/law/reckon.examples.json")));
        foreach (var example in shared.RootElement.GetProperty("conversions").EnumerateArray())
            Conversion
                .Round(Conversion.ToReferenceOxygen(Number(example, "measured"), Number(example, "oxygen"), Number(example, "reference")), 4)
                .ShouldBe(Number(example, "converted"));
        foreach (var example in shared.RootElement.GetProperty("workdays").EnumerateArray())
            Law.Book.Calendar.WorkdaysAfter(Day(example, "from"), example.GetProperty("count").GetInt32()).Day.ShouldBe(Day(example, "day"));

        var day = new DateOnly(2026, 7, 1);
        Law.Book.RulesOn(new LimitRequest(Medium.Air, [new("GB 18485-2014", "生活垃圾焚烧")]), day).Try(out var rules, out _).ShouldBeTrue();
        foreach (var example in shared.RootElement.GetProperty("multiples").EnumerateArray())
        {
            var limit = rules.Limits.Limits.First(each => each.Period == LimitPeriod.Hour && each.Text == Text(example, "limit"));
            var hour = new HourValue(limit.Pollutant, day.ToDateTime(TimeOnly.MinValue))
            {
                Avg = Number(example, "value"),
                Oxygen = limit.ReferenceOxygen,
                Unit = limit.Unit,
                ValidMinutes = 60,
            };
            Judge.Hour("o", hour, rules).Multiple.ShouldBe(Text(example, "multiple") is null ? null : Number(example, "multiple"));
        }
    }

    private static string? Text(JsonElement of, string name) => of.GetProperty(name).GetString();

    private static decimal Number(JsonElement of, string name) => decimal.Parse(Text(of, name)!, CultureInfo.InvariantCulture);

    private static DateOnly Day(JsonElement of, string name) => DateOnly.Parse(Text(of, name)!, CultureInfo.InvariantCulture);
}
