using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Exceedance;

/// <summary>What a data flag (数据标记) means.</summary>
/// <param name="Sent">The flag as the logger sent it.</param>
/// <param name="Name">Its Chinese name.</param>
/// <param name="ReadAs">The letter of HJ 212-2017 whose rules of validity apply to the value.</param>
public sealed record FlagMeaning(string Sent, string Name, char ReadAs)
{
    /// <summary>The letters that the rules of validity know.</summary>
    public const string Letters = "NFMSDCTBP";

    /// <summary>Stands for a flag that is none of these letters and must not be taken for one.</summary>
    public const char NoLetter = '?';

    /// <summary>The maximum length of a flag. A longer text is a fault of the logger, not a flag.</summary>
    public const int MaxLength = 20;

    /// <summary>The standard flag that this is, or that an engineer has mapped it to; null while unknown.</summary>
    public string? Standard { get; init; }

    /// <summary>The table that has that flag.</summary>
    public RuleCitation? Source { get; init; }

    /// <summary>For an operating state, the kinds of marks that it stands for in the various industries; null for any other flag.</summary>
    public IReadOnlyList<string>? StateMarks { get; init; }

    /// <summary>Name and flag, such as 启动（St）.</summary>
    public string Word => $"{Name}（{Sent}）";

    /// <summary>A flag that neither the standard nor an engineer has explained.</summary>
    public static FlagMeaning Unknown(string sent) =>
        new(Sanitise(sent), "未知标记", sent is [var letter] && !Letters.Contains(letter, StringComparison.Ordinal) ? letter : NoLetter);

    /// <summary>A flag of which an earlier version stored only the first letter.</summary>
    public static FlagMeaning Truncated(char first) => new($"{first}…", "只存有首字母的标记", NoLetter);

    // The flag appears in stored sentences, and PostgreSQL cannot store U+0000.
    private static string Sanitise(string sent)
    {
        var length = sent.Take(MaxLength).TakeWhile(character => !char.IsControl(character) && !char.IsSurrogate(character)).Count();
        return length == sent.Length ? sent : $"{sent[..length]}…";
    }
}

/// <summary>The data flags of one edition of HJ 212.</summary>
/// <param name="Rule">Its file, whose id is the year of the edition.</param>
/// <param name="Flags">By their text; small and capital letters differ.</param>
/// <param name="StateMinutes">The longest time for which one report of an operating state stays valid if no other follows.</param>
public sealed record FlagTable(Rule Rule, IReadOnlyDictionary<string, FlagMeaning> Flags, int StateMinutes)
{
    /// <summary>Ids of the tables. Packets of 2005 are read by that of 2017.</summary>
    public const string Edition2017 = "2017",
        Edition2025 = "2025";

    internal static FlagTable Read(LawNode node, Rule rule)
    {
        var flags = new Dictionary<string, FlagMeaning>(StringComparer.Ordinal);
        foreach (var row in node.Items("flags"))
        {
            var flag = row.Text("flag");
            var meaning = new FlagMeaning(flag, row.Text("name"), row.OneOf("read_as", [.. FlagMeaning.Letters.Select(letter => (letter.ToString(), letter))]))
            {
                Standard = flag,
                Source = RuleCitation.Of(rule),
                StateMarks = row.Has("state_marks") ? row.Texts("state_marks") : null,
            };
            if (!flags.TryAdd(flag, meaning))
                row.AddFault("flag", "同一标记写了两次");
        }
        return new(rule, flags, node.IntegerOr("state_minutes") ?? 0);
    }
}
