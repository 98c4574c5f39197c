using System.Collections.Frozen;

namespace Qingjian.Registry.Places;

/// <summary>One row of GB/T 4754-2017: section letter, or two to four digits.</summary>
internal sealed record Industry(string Code, string Name, string? Parent, string Level, string Section);

/// <summary>The shipped table of industries.</summary>
internal sealed class Industries
{
    private static readonly string[] GenericWords = ["制造", "加工", "生产", "制品", "其他", "服务", "行业", "企业", "造业"];

    // Everyday words used in offices that do not appear in the names of their classes. They only produce suggestions.
    private static readonly (string Words, string Codes)[] EverydayWords =
    [
        ("汽修 修车 4s店 4S店", "8111"),
        ("砖厂 砖瓦 页岩砖", "3031"),
        ("商砼 商混 混凝土 搅拌站", "3021"),
        ("沥青", "3099"),
        ("石材", "3032"),
        ("采石 砂石 碎石", "1012 1019 3039"),
        ("加油站", "5265"),
        ("养猪 生猪 猪场", "0313"),
        ("养鸡 蛋鸡 肉鸡", "0321"),
        ("养殖 畜禽", "03 0313 0321 0311"),
        ("米厂 大米", "1311"),
        ("电镀 喷涂", "3360"),
        ("注塑", "2929"),
        ("板材 木业", "2021 2011"),
        ("竹木 木材", "20 2011 2041"),
        ("竹业 竹制品 竹加工", "2041"),
        ("家具 家私", "21 2110"),
        ("化工", "26"),
        ("塑料", "29 2929"),
        ("食品", "14 13"),
        ("制药 药厂", "27"),
        ("建材", "30"),
        ("五金", "33"),
        ("机械 机加工", "34 35 3484"),
        ("纸箱", "2231"),
        ("烟花", "2672"),
        ("废品 废旧", "4210 4220"),
        ("饭店 餐馆", "6210"),
        ("洗涤", "8030"),
    ];

    private readonly FrozenDictionary<string, Industry> byCode;
    private readonly ILookup<string, Industry> byName;

    public Industries()
    {
        All = [.. ShippedTable.Rows("industries.csv").Select(r => new Industry(r[0], r[1], r[2].Length == 0 ? null : r[2], r[3], r[4]))];
        byCode = All.ToFrozenDictionary(i => i.Code);
        byName = All.Where(i => i.Level != "门类").OrderByDescending(i => i.Code.Length).ToLookup(i => ToNameKey(i.Name));
    }

    public IReadOnlyList<Industry> All { get; }

    public Industry? Find(string code) => byCode.GetValueOrDefault(code);

    /// <summary>The two-digit groups of a section letter.</summary>
    public string[] GroupsOf(string letter) =>
        [.. All.Where(i => i.Level == "大类" && string.Equals(i.Section, letter, StringComparison.OrdinalIgnoreCase)).Select(i => i.Code)];

    /// <summary>The classes with a name, lowest level first; a class and its only subclass may share a name.</summary>
    public IReadOnlyList<Industry> FindByName(string typed) => [.. byName[ToNameKey(typed)]];

    /// <summary>The classes that an everyday word may mean: first those listed for the word, then those whose names overlap it most.</summary>
    public IReadOnlyList<Industry> SuggestIndustries(string typed, int max)
    {
        var word = ToNameKey(typed);
        var pairs = Enumerable.Range(0, Math.Max(0, word.Length - 1)).Select(at => word.Substring(at, 2)).Except(GenericWords).ToList();
        var everydayMatches = EverydayWords
            .Where(each => each.Words.Split(' ').Any(word.Contains))
            .SelectMany(each => each.Codes.Split(' '))
            .Select(code => byCode[code]);
        var similarNames =
            from industry in All
            where industry.Level is "小类" or "大类"
            let name = ToNameKey(industry.Name)
            let sharedPairs = pairs.Count(name.Contains)
            where sharedPairs > 0
            orderby sharedPairs descending, name.StartsWith(word, StringComparison.Ordinal) descending, name.Length, industry.Code
            select industry;
        return [.. everydayMatches.Concat(similarNames).Distinct().Take(max)];
    }

    // Editions and lists differ in their word for “and”.
    private static string ToNameKey(string name) => UserInput.NameKey(name).Replace('及', '和').Replace('与', '和');

    public string NameOf(string code) => Find(code)?.Name ?? code;
}
