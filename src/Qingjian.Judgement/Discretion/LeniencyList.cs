using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Discretion;

/// <summary>What follows where the conditions of an item are met.</summary>
public enum LeniencyKind
{
    /// <summary>No penalty may be given.</summary>
    [Label("不予处罚")]
    Shall,

    /// <summary>The agency may give none, e.g. 首违不罚.</summary>
    [Label("可以不予处罚")]
    May,

    /// <summary>Lower within the statutory range.</summary>
    [Label("从轻处罚")]
    Lighter,

    /// <summary>Below the statutory minimum.</summary>
    [Label("减轻处罚")]
    Mitigated,

    /// <summary>No seizure or other coercive measure.</summary>
    [Label("不予行政强制")]
    NoCoercion,
}

/// <summary>One condition of an item.</summary>
/// <param name="Id">Within its item.</param>
/// <param name="Text">Chinese.</param>
/// <param name="Proof">What usually proves it, Chinese.</param>
/// <param name="Fact">The fact of the case file that decides the condition; null if only a person can decide it.</param>
/// <param name="AtMost">The condition holds while the fact is not greater.</param>
public sealed record LeniencyCondition(string Id, string Text, string Proof, KnownFact? Fact, decimal AtMost);

/// <summary>One item of a list (清单事项); all its conditions must be met.</summary>
/// <param name="Id">The same in every version; decisions are counted by it.</param>
/// <param name="Name">Chinese.</param>
/// <param name="Kinds">What may follow; a person chooses among several.</param>
/// <param name="Article">The article that contains the item.</param>
/// <param name="Causes">V-codes it is for; empty for all.</param>
/// <param name="Conditions">At least one.</param>
public sealed record LeniencyItem(
    string Id,
    string Name,
    IReadOnlyList<LeniencyKind> Kinds,
    string Article,
    IReadOnlyList<string> Causes,
    IReadOnlyList<LeniencyCondition> Conditions
)
{
    /// <summary>By how much its 从轻 lowers the computed fine; null if the table's bound applies.</summary>
    public FineCut? Cut { get; init; }

    /// <summary>True when it is for this V-code.</summary>
    public bool AppliesTo(string cause) => Causes.Count == 0 || Causes.Contains(cause);
}

/// <summary>A list of cases of no, lighter or mitigated penalty, or of no coercion.</summary>
/// <param name="Rule">The law file.</param>
/// <param name="Province">The prefix of the division codes where the list applies, e.g. 61; empty for the whole country.</param>
/// <param name="Items">Its items.</param>
public sealed record LeniencyList(Rule Rule, string Province, IReadOnlyList<LeniencyItem> Items)
{
    private static readonly Dictionary<string, LeniencyKind> KindsByWord = new()
    {
        ["shall"] = LeniencyKind.Shall,
        ["may"] = LeniencyKind.May,
        ["lighter"] = LeniencyKind.Lighter,
        ["mitigated"] = LeniencyKind.Mitigated,
        ["no_coercion"] = LeniencyKind.NoCoercion,
    };

    /// <summary>A list from the bytes of a law file of the kind <c>leniency</c>; refused with the first fault.</summary>
    public static Outcome<LeniencyList> Read(LawFile file)
    {
        var (book, faults) = Rulebook.Load([file]);
        return faults.Count > 0 ? faults[0]
            : book.LeniencyOn("", book.Rules[0].InForceFrom) is [var list] ? list
            : Refusal.Of("law-file", $"规则文件 {file.Path} 不是事项清单");
    }

    internal static LeniencyList Read(LawNode node, Rule rule) => new(rule, node.TextOr("province") ?? "", [.. node.Items("items").Select(ReadItem)]);

    private static LeniencyItem ReadItem(LawNode item)
    {
        var kinds = item.Texts("effects");
        if (kinds.Count == 0 || !kinds.All(KindsByWord.ContainsKey))
            item.AddFault("effects", $"应为{string.Join("、", KindsByWord.Keys)}中的一项或几项");
        if (item.Items("conditions", required: false).Count == 0)
            item.AddFault("conditions", "至少须有一项条件");
        return new(
            item.Text("id"),
            item.Text("name_zh"),
            [.. kinds.Where(KindsByWord.ContainsKey).Select(word => KindsByWord[word])],
            item.Text("article"),
            item.Texts("violation_codes"),
            [.. item.Items("conditions", required: false).Select(ReadCondition)]
        )
        {
            Cut = ReadCut(item, kinds),
        };
    }

    private static FineCut? ReadCut(LawNode item, IReadOnlyList<string> kinds)
    {
        if (item.Part("lowers_percent") is not { } part)
            return null;
        var cut = new FineCut(part.Number("least"), part.Number("most"));
        if (cut.Least <= 0 || cut.Most < cut.Least || cut.Most > 100 || !kinds.Contains("lighter"))
            item.AddFault("lowers_percent", "只用于从轻（lighter）的事项，并且应为 0 < least ≤ most ≤ 100");
        return cut;
    }

    private static LeniencyCondition ReadCondition(LawNode node) =>
        node.TextOr("known_fact") is { } fact
            ? new(node.Text("id"), node.Text("text_zh"), node.Text("proof_zh"), KnownFacts.Read(node, "known_fact", fact), node.Number("holds_up_to"))
            : new(node.Text("id"), node.Text("text_zh"), node.Text("proof_zh"), Fact: null, 0);
}
