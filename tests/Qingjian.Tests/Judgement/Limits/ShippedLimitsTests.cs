using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Rules;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>The figures of the shipped standards, held against the text layer of the standards. Merged cells come apart in it, so this shows that a figure
/// stands in its table and row, not in which column.</summary>
public class ShippedLimitsTests
{
    private const string Texts = "../reference-data/statutes/tables";

    // These print the pollutants as columns.
    private static readonly string[] Across = ["GB 29620-2013", "GB 39726-2020", "GB 4915-2013"];

    // How the tables print what the catalogue of factors calls otherwise.
    private static readonly Dictionary<string, string> Printed = new()
    {
        ["pH值"] = "pH",
        ["烟尘"] = "颗粒物",
        ["化学需氧量"] = "化学需氧量|CODcr",
        ["五日生化需氧量"] = "生化需氧量|BOD5",
        ["阴离子表面活性剂"] = "阴离子表面|LAS",
        ["氯化物"] = "氯离子",
        ["氟化物"] = "氟化物|氟化氢",
        ["苯并[α]芘"] = "苯并",
        ["非甲烷总烃"] = "非甲烷总烃|NMHC",
        ["二氧化硫"] = "二氧化硫|SO2",
        ["氮氧化物"] = "氮氧化物|NOx",
        ["二噁英类"] = "英类",
    };

    [FactWithShared(Texts)]
    public void Every_figure_stands_in_the_row_and_table_that_it_names()
    {
        var (held, strays) = (0, new List<string>());
        var files = LawFolder.Read(LawFolder.Shipped).Where(file => file.Path.StartsWith("limits/", StringComparison.Ordinal));
        foreach (var file in files.Select(file => JsonNode.Parse(file.Bytes.Span)!))
        {
            var standard = (string)file["document"]!;
            var path = Path.Combine(SharedData.PathOf(Texts), $"{standard.Replace(' ', '-')}.txt");
            if (!File.Exists(path))
                continue;
            var text = File.ReadAllLines(path).Where(line => line.Trim().Length > 0).Select(line => line.Replace('～', '-')).ToList();
            foreach (var line in file["categories"]!.AsArray().SelectMany(each => each!["limits"]!.AsArray().Concat(each["for_reading"]?.AsArray() ?? [])))
            {
                // The texts are those of the first issue, without amendments.
                if (((string?)line!["clause"] ?? "").StartsWith("修改单", StringComparison.Ordinal))
                    continue;
                var name = (string?)line["name"] ?? Law.Book.FactorOn((string)line["pollutant"]!, Law.Day)!.Name;
                foreach (var table in ((string?)line["clause"] ?? "").Replace("表1-3", "表1、表2、表3", StringComparison.Ordinal).Split('、'))
                foreach (var figure in (line["alternatives"]?.AsArray() ?? []).Prepend(line).Select(each => (string)each!["limit"]!))
                {
                    held++;
                    var rows = Across.Contains(standard) ? Table(text, table) : Around(Table(text, table), name);
                    if (!rows.Exists(row => Regex.IsMatch(row, $@"(?<![\d.]){Regex.Escape(figure)}(?![\d.])")))
                        strays.Add($"{standard} {table} {name} {figure}");
                }
            }
        }
        strays.Distinct().ShouldBeEmpty();
        held.ShouldBeGreaterThan(1_000);
    }

    [Fact]
    public void A_category_that_a_further_file_adds_cites_that_file_and_the_others_stay_as_they_were()
    {
        Limit Cod(string category) =>
            Law.Book.LimitsFor(new(Medium.Water, [new("GB 4287-2012", category)]), Law.Day).ListFor("w01018", LimitPeriod.Day).ShouldHaveSingleItem();
        var (direct, indirect) = (Cod("纺织染整(直接排放)"), Cod("纺织染整(间接排放)"));
        (direct.Text, direct.Citation.Path).ShouldBe(("80", "limits/GB-4287-2012/2013-01-01.json"));
        (indirect.Text, indirect.Source, indirect.Citation.Path).ShouldBe(("200", "GB 4287-2012", "limits/GB-4287-2012/2013-01-01.more.json"));
    }

    [Fact]
    public void No_category_gets_two_limits_for_one_value_and_every_factor_has_a_name()
    {
        foreach (var standard in Law.Book.StandardsOn(Law.Day))
        foreach (var category in standard.Categories.Where(each => !each.IsShared))
        {
            var limits = Law.Book.LimitsFor(new(category.Medium, [new(standard.Rule.Id, category.Name)]), Law.Day).Limits;
            limits.Select(limit => (limit.Pollutant, limit.Period)).ShouldBeUnique($"{standard.Rule.Id} {category.Name}");
            limits.ShouldAllBe(limit => Law.Book.FactorOn(limit.Pollutant, Law.Day) != null);
        }
    }

    // From the caption of a table to that of the next; the whole text for a limit that names none.
    private static List<string> Table(List<string> text, string table)
    {
        static string? Caption(string line) =>
            Regex.Match(line, @"^\s*表\s*(A\.\d|\d)\s+(?!的|规定|所列)\S") is { Success: true } found ? $"表{found.Groups[1]}" : null;
        return table.Length == 0 ? text : [.. text.SkipWhile(line => Caption(line) != table).Skip(1).TakeWhile(line => Caption(line) is null)];
    }

    // A cell of several lines is printed above and below its name.
    private static List<string> Around(List<string> table, string name)
    {
        var printed = Printed.GetValueOrDefault(name) ?? Regex.Escape(name.Length > 9 ? name[..9] : name);
        return [.. table.Where((_, at) => table.Skip(Math.Max(0, at - 2)).Take(5).Any(line => Regex.IsMatch(line.Replace(" ", ""), printed)))];
    }
}
