using System.Text.RegularExpressions;
using Microsoft.VisualBasic.FileIO;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Drafting;
using Qingjian.Matters.Drafting.Checking;
using Qingjian.Matters.Handbook;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Judgement;
using Qingjian.Tests.Matters.Handbook;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Drafting;

/// <summary>The figures of docs/operate/assistant.md. True answers are made of real texts; then one thing at a time is altered, by patterns
/// of the test.</summary>
[Trait("run", "long")]
public sealed partial class CheckOnRealTextsTests(ITestOutputHelper output)
{
    private const string Decisions = "../reference-data/penalty_decisions.csv";
    private static readonly DateOnly Today = new(2026, 12, 1);
    private static readonly Lazy<Statutes> Texts = new(() => new(LawFiles.Shipped.Concat(LawFiles.Whole)));

    // Written and labelled by a language model. Any one of the articles answers the question.
    private static readonly (string Question, string Articles)[] Questions =
    [
        ("发现违法线索以后几天内要立案？", "处罚办法第18条"),
        ("立案以后多长时间必须作出处罚决定？", "处罚办法第57条；处罚法第60条"),
        ("罚多少钱当事人可以要求听证？", "处罚办法第46条"),
        ("第一次违法而且马上改了，能不能不罚？", "处罚办法第42条；处罚法第33条"),
        ("企业到期不交罚款怎么办？", "处罚办法第70条、第71条；处罚法第72条"),
        ("企业经济困难，罚款可以分期交吗？", "处罚办法第74条；处罚法第66条"),
        ("先行登记保存的东西最多能放几天？", "处罚办法第33条；处罚法第56条"),
        ("查封扣押的期限最长是多久？", "行政强制法第25条；查封扣押办法第15条"),
        ("一个人去现场执法行不行？", "处罚办法第10条；处罚法第42条"),
        ("当事人拒绝在检查笔录上签字怎么办？", "处罚办法第28条；处罚法第55条"),
        ("哪些案件要经过法制审核？", "处罚办法第49条；处罚法第58条"),
        ("处罚决定书能用微信送达吗？", "处罚办法第60条；处罚法第61条"),
        ("三年前的违法行为现在才发现，还能处罚吗？", "处罚法第36条；法典第1054条"),
        ("什么情况下可以当场处罚？", "处罚办法第67条；处罚法第51条"),
        ("对处罚不服，多少天内可以申请行政复议？", "行政复议法第20条"),
        ("在线监测数据能不能当证据用？", "处罚办法第30条"),
        ("排污许可证快到期了，要提前多久申请延续？", "许可条例第14条"),
        ("什么情况可以按日计罚？", "法典第1060条；按日连续处罚办法第5条"),
        ("环评没批就开工建设怎么罚？", "法典第1095条"),
        ("没有危废经营许可证收废机油，罚多少？", "法典第1178条"),
        ("砂石料露天堆放没有苫盖怎么处罚？", "法典第1130条"),
        ("厂里私自开了个排污口，适用哪一条？", "法典第1109条"),
        ("污水处理厂出水超标怎么罚？", "法典第1107条"),
        ("执法人员和当事人是亲戚，要不要回避？", "处罚办法第6条；处罚法第43条"),
        ("处罚决定作出后几天内要上网公示？", "处罚办法第65条"),
    ];

    [FactWithShared(LawFiles.Folder)]
    public void Everyday_questions_find_their_articles()
    {
        var missed = Questions
            .Where(each =>
                !Citation
                    .Parse(each.Articles)!
                    .Select(place => ArticlesForQuestion.FindWholeArticle(place, Today, Texts.Value))
                    .Intersect(Found(each.Question))
                    .Any()
            )
            .ToList();
        output.WriteLine(
            $"Found for {Questions.Length - missed.Count} of {Questions.Length}. Missed: {string.Join(' ', missed.Select(each => each.Question))}"
        );
        missed.Count.ShouldBeLessThanOrEqualTo(5);
        Found("红烧肉怎么做才好吃？").ShouldBeEmpty();

        static List<ShownArticle> Found(string question) => ArticlesForQuestion.Find(question, Today, Texts.Value, Law.Book.Causes(Today)).Articles;
    }

    [FactWithShared(LawFiles.Folder)]
    public void Paragraphs_of_statutes_pass_in_other_numerals_and_their_alterations_are_marked() =>
        Measure(
            from law in Texts.Value.All
            from article in law.Articles
            from paragraph in StatuteParagraph.SplitArticle(article).Index()
            where Figure.IsMatch(paragraph.Item.Lead)
            let words = Figure.Replace(paragraph.Item.Lead, figure => ChineseNumber.Read(figure.Value)?.ToString("0") ?? figure.Value)
            select (
                $"根据{law.Id}第{article.Number}条第{paragraph.Index + 1}款，{words}",
                new AnswerSources(law.InForceFrom, [new(law, article)], []),
                Array.Empty<string>()
            )
        );

    [FactWithShared(Decisions)]
    public void Facts_of_real_decisions_pass_and_their_alterations_are_marked()
    {
        using var table = new TextFieldParser(SharedData.PathOf(Decisions)) { Delimiters = [","] };
        var (heads, answers) = (table.ReadFields()!, new List<(string, AnswerSources, string[])>());
        while (table.ReadFields() is { } cells)
        {
            var row = heads.Zip(cells).ToDictionary();
            var (agency, party, facts, number, fine) = (row["authority"], row["party"], row["violation_fact"], row["doc_no"], row["amount_yuan"]);
            var day = DateOnly.TryParseExact(row["found_date"], "O", out var found) ? $"{BeijingTime.InChinese(found)}，" : "";
            var fined = decimal.TryParse(fine, out var yuan) ? $"罚款{yuan / 10_000}万元。" : "";
            var file = new SourceText("案卷", string.Join('\n', row["found_date"], agency, party, facts, number, $"罚款{fine}元"));
            answers.Add(($"{day}{agency}对{party}进行检查，发现{facts}。{fined}{number}", new(Today, [], [file]), [agency, party]));
        }
        Measure(answers);
    }

    private void Measure(IEnumerable<(string Text, AnswerSources Sources, string[] Names)> answers)
    {
        var (texts, items, wrong, seeded, caught) = (0, 0, 0, 0, 0);
        foreach (var (written, sources, names) in answers)
        {
            var text = VisibleText.Clean(written);
            var pieces = AnswerCheck.Check(text, sources, Texts.Value);
            var marks = pieces.FindAll(each => each.Check?.Found == false);
            (texts, items, wrong) = (texts + 1, items + pieces.Count(each => each.Check is not null), wrong + marks.Count);
            marks.ForEach(each => output.WriteLine($"false mark: {each.Text} {each.Check!.Says}"));
            var digits = FirstDigit.Matches(text).Select(digit => (At: digit.Index, By: (char)('1' + ((digit.Value[0] - '0') % 9))));
            var letters = names
                .Where(name => name.Length > 2)
                .Select(name => (At: text.IndexOf(VisibleText.Clean(name), StringComparison.Ordinal) + 1, By: '鑫'));
            foreach (var (at, by) in digits.Concat(letters).Where(each => !IsMarked(pieces, each.At)))
            {
                var altered = $"{text[..at]}{by}{text[(at + 1)..]}";
                var after = AnswerCheck.Check(altered, sources, Texts.Value);
                seeded++;
                // Another 款 that exists is caught by the amounts that it lacks.
                if (after.Count(each => each.Check?.Found == false) > marks.Count)
                    caught++;
                else
                    output.WriteLine($"missed: {altered[Math.Max(0, at - 12)..at]}>{altered[at..Math.Min(altered.Length, at + 14)]}");
            }
        }
        output.WriteLine($"{texts} texts, {wrong} false marks on {items} items, {caught} of {seeded} alterations caught");
        caught.ShouldBeGreaterThan(seeded * 93 / 100);
        wrong.ShouldBeLessThan(items * 5 / 100);
    }

    private static bool IsMarked(List<AnswerPiece> pieces, int at) => pieces.First(each => (at -= each.Text.Length) < 0).Check?.Found == false;

    [GeneratedRegex(
        "(?<![0-9零一二两三四五六七八九十百千万点])(?:[0-9]+|[一二两三四五六七八九十][零一二三四五六七八九十百千]*)(?=万?元|倍|日|个工作日|个月|年|小时|吨)"
    )]
    private static partial Regex Figure { get; }

    [GeneratedRegex("(?<![0-9])[0-9]")]
    private static partial Regex FirstDigit { get; }
}
