using Qingjian.Hj212;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Importing;

/// <summary>数据标记 as exports write them: a letter, a word, or both.</summary>
internal static partial class ImportFlags
{
    private const string Letters = "NFMSDCTB";

    /// <summary>The names of the flags of HJ 212-2017.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. Letters.Select(letter => DataFlags.NameOf(letter)!)];

    // Maps words to flags. An empty flag means that the cell gives no flag. Some platforms write 一 for a dash.
    private static readonly Dictionary<string, string> FlagByWord = new[]
    {
        ("", "缺数 缺测 缺失 无数据 无标记 一"),
        ("N", "有效 运行 正常运行"),
        ("F", "停产 停排 停运中"),
        ("M", "维修 日常维护 设备维护"),
        ("D", "设备故障 仪器故障"),
        ("C", "校验 标定 校准校验"),
        ("T", "超量程 超上限"),
        ("B", "通讯中断 通信异常"),
        ("Td", "Td 关键工况参数故障"),
        ("St", "St 启动 启炉"),
        ("Stc", "Stc 冷启动"),
        ("Sth", "Sth 热启动"),
        ("Sd", "Sd 停炉 停机 停炉(机)"),
        ("Sr", "Sr 故障/事故 事故"),
    }
        .Concat(Letters.Select(letter => (letter.ToString(), $"{letter} {char.ToLowerInvariant(letter)} {DataFlags.NameOf(letter)}")))
        .SelectMany(each => each.Item2.Split(' '), (each, word) => (word, each.Item1))
        .ToDictionary();

    /// <summary>The flag that a word stands for. The user is asked once about an unknown word, whichever column it is in, and the row waits for the
    /// answer.</summary>
    /// <param name="unknownWord">The unknown word, until the user has said what it means.</param>
    /// <returns>Null where no flag is given.</returns>
    public static string? ParseFlag(Cells cells, string typed, out string? unknownWord)
    {
        unknownWord = null;
        var word = UserInput.ToHalfWidth(typed);
        if (FindKnownFlag(word) is { } flag)
            return flag.Length > 0 ? flag : null;
        if (
            cells.AskMeaning(
                SeriesColumns.Flag,
                string.Concat(typed.EnumerateRunes().Take(30)),
                Names,
                "无法识别该数据标记。正常和超测量上限的数据参与判定，其余不参与。"
            ) is
            { } chosen
        )
            return FlagByWord[chosen];
        unknownWord = typed;
        return null;
    }

    public static string NameOf(string flag) =>
        DataFlags.NameOf(Encoding.ASCII.GetBytes(flag), flag.Length > 1 ? ProtocolVersion.V2025 : ProtocolVersion.V2017) ?? flag;

    /// <summary>Takes a cell of a value apart: 21.3(N) has its flag behind it, and 停运 stands in place of the value.</summary>
    public static (string Value, string Flag) Split(string cell)
    {
        var text = UserInput.ToHalfWidth(cell);
        if (text.Length == 0 || char.IsAsciiDigit(text[^1]) && !text.Contains(' ', StringComparison.Ordinal) || UserInput.TextOrEmpty(cell).Length == 0)
            return (cell, "");
        if (TrailingFlagRegex().Match(text) is { Success: true } behind && behind.Groups["flag"].Value is not ("L" or "ND" or "未检出"))
            return (behind.Groups["value"].Value + behind.Groups["unit"].Value, behind.Groups["flag"].Value);
        return text.Length <= 8 && text.All(char.IsLetter) && !UserInput.ReadMeasuredValue(text).Try(out _, out _) ? ("", cell) : (cell, "");
    }

    // A cell such as 校准(C) gives both a word and a letter, which must agree.
    private static string? FindKnownFlag(string word) =>
        word.Length == 0 ? ""
        : FlagByWord.TryGetValue(word, out var flag) ? flag
        : WordAndLetterRegex().Match(word) is { Success: true } both
        && FlagByWord.GetValueOrDefault(both.Groups["one"].Value) is { } one
        && one == FlagByWord.GetValueOrDefault(both.Groups["other"].Value)
            ? one
        : null;

    [GeneratedRegex(@"^(?<value>.*?[0-9])\s?([(\[](?<flag>\p{L}{1,6})[)\]]|(?<flag>[NFMSDCTB]))(?<unit> \S+)?$")]
    private static partial Regex TrailingFlagRegex();

    [GeneratedRegex(@"^(?<one>.+?)\s*(\((?<other>[^()]+)\)|[-:\s](?<other>\S+))$")]
    private static partial Regex WordAndLetterRegex();
}
