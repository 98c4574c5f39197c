namespace Qingjian.Vocabulary;

/// <summary>Whole numbers in Chinese words, as laws and papers write them.</summary>
public static class ChineseNumber
{
    /// <summary>For example 五, 十五, 三十, 一百零五.</summary>
    /// <param name="number">From 0 to 9999.</param>
    /// <exception cref="ArgumentOutOfRangeException">Any other number.</exception>
    public static string Of(int number)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(number);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(number, 9999);
        const string digits = "零一二三四五六七八九";
        if (number == 0)
            return "零";
        var text = "";
        var pendingZero = false;
        foreach (var (place, word) in new[] { (1000, "千"), (100, "百"), (10, "十"), (1, "") })
        {
            var digit = number / place % 10;
            if (digit == 0)
            {
                pendingZero = text.Length > 0;
                continue;
            }
            // 十五, not 一十五.
            text += $"{(pendingZero ? "零" : "")}{(text.Length == 0 && digit == 1 && place == 10 ? "" : digits[digit])}{word}";
            pendingZero = false;
        }
        return text;
    }

    /// <summary>The whole number of 一百零五, 伍万贰仟 or 二〇二六. Null for anything else, and for 一万五, which may be 15,000 or 10,005.</summary>
    public static decimal? Read(string words)
    {
        ArgumentNullException.ThrowIfNull(words);
        const string digits = "零一二三四五六七八九",
            variantSigns = "〇○两壹贰叁肆伍陆柒捌玖拾佰仟貳參陸萬億",
            plainSigns = "零零二一二三四五六七八九十百千二三六万亿";
        var text = string.Concat(words.Select(sign => variantSigns.IndexOf(sign, StringComparison.Ordinal) is >= 0 and var at ? plainSigns[at] : sign));
        if (text.Length is 0 or > 24)
            return null;
        if (text.All(digits.Contains))
            return text.Aggregate(0m, (sum, sign) => sum * 10 + digits.IndexOf(sign, StringComparison.Ordinal));
        return ReadFromPlace(text, 0, first: true);

        // Reads a number that is written with the given place and smaller ones.
        static decimal? ReadFromPlace(string text, int place, bool first)
        {
            (char Sign, decimal Size)[] places = [('亿', 100_000_000), ('万', 10_000), ('千', 1_000), ('百', 100), ('十', 10)];
            if (place == places.Length)
                return text is [var sign] && digits.IndexOf(sign, StringComparison.Ordinal) is > 0 and var digit ? digit : null;
            var parts = text.Split(places[place].Sign);
            if (parts is not [var high, var low])
                return parts.Length == 1 ? ReadFromPlace(text, place + 1, first) : null;
            var multiplier = place == 4 && high.Length == 0 && first ? 1 : ReadFromPlace(high, place < 2 ? place + 1 : places.Length, first);
            if (low.Length == 1 && place < 4)
                return null;
            return multiplier * places[place].Size + (low.Length == 0 ? 0 : ReadFromPlace(low[0] == '零' ? low[1..] : low, place + 1, first: low[0] == '零'));
        }
    }
}
