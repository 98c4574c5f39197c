namespace Qingjian.Registry.People.SignIn.Policy;

/// <summary>Finds what a guesser tries first. A common word, a run of keys, a repeat or a date counts as one character, however long it is; a password is
/// weak when fewer than eight are left.</summary>
internal static partial class WeakPasswords
{
    private const int MinScore = 8,
        MinRunLength = 3;

    // The words that staff of an environment bureau think of first, in English and pinyin.
    private static readonly string[] CommonWords = (
        "password passwd pass administrator admin root system manager login welcome hello test guest user default secret master iloveyou love china "
        + "mima guanliyuan xitong anquan shenji denglu yonghu ceshi nihao woaini zhongguo beijing shanghai 5201314 1314 520 "
        + "huanbaoju huanbao shengtai huanjing sthjj sthj hbj zhifa jiance jiankong jianguan zhidui dadui juzhang paiwu qiye lvshui qingshan 12369 "
        + "密码 口令 管理员 环保 生态环境 执法 监测 绿水青山 金山银山"
    ).Split(' ');

    private static readonly string[] KeySequences =
    [
        .. from run in (string[])
            [
                "abcdefghijklmnopqrstuvwxyz",
                "01234567890-=",
                "~!@#$%^&*()_+",
                "qwertyuiop[]",
                "asdfghjkl;'",
                "zxcvbnm,./",
                "1qaz2wsx3edc4rfv5tgb6yhn7ujm8ik,9ol.0p;/",
                "!qaz@wsx#edc$rfv%tgb^yhn&ujm",
                "qazwsxedcrfvtgbyhnujm",
                "1q2w3e4r5t6y7u8i9o0p",
                "a1b2c3d4e5f6g7h8",
                "147258369",
            ]
        from way in (string[])[run, string.Concat(run.Reverse())]
        select way,
    ];

    /// <summary>What a weak password is made of, in words; null for one that is not weak.</summary>
    public static string? DescribeWeakParts(string password)
    {
        var (text, score, weakKinds) = (password.ToLowerInvariant(), 0, new List<string>());
        var plain = string.Concat(text.Select(UndoSubstitution));
        for (var at = 0; at < text.Length; )
        {
            (int Length, string Kind)[] stretches =
            [
                (CommonWords.Max(word => HasWordAt(text, at, word) || HasWordAt(plain, at, word) ? word.Length : 0), "常见的词"),
                (IgnoreShortRun(KeySequences.Max(run => MeasureMatch(text, at, run, run.Length))), "键盘上或顺序上相连的字符"),
                (IgnoreShortRun(MeasureMatch(text, at, text, at)), "重复的字符"),
                (DateOrPhone().Match(text, at).Length, "年份、日期或手机号"),
            ];
            var (length, kind) = stretches.MaxBy(stretch => stretch.Length);
            if (length > 0)
                weakKinds.Add(kind);
            // A Chinese character counts double, because there are thousands to choose from.
            score += length == 0 && text[at] > '\u2e7f' ? 2 : 1;
            at += Math.Max(length, 1);
        }
        return score < MinScore ? string.Join('、', weakKinds.Distinct()) : null;
    }

    private static int IgnoreShortRun(int length) => length < MinRunLength ? 0 : length;

    private static bool HasWordAt(string text, int at, string word) => text.AsSpan(at).StartsWith(word, StringComparison.Ordinal);

    // The length of the longest match between the text from this position and the other string, starting at any of that string's first positions.
    private static int MeasureMatch(string text, int at, string other, int startCount) =>
        Enumerable.Range(0, startCount).Select(from => text.AsSpan(at).CommonPrefixLength(other.AsSpan(from))).DefaultIfEmpty().Max();

    private static char UndoSubstitution(char sign) =>
        sign switch
        {
            '@' or '4' => 'a',
            '3' => 'e',
            '1' or '!' => 'i',
            '0' => 'o',
            '$' or '5' => 's',
            _ => sign,
        };

    [GeneratedRegex(
        @"\G(1[3-9][0-9]{9}|(19|20)[0-9]{2}([-./]?(1[0-2]|0?[1-9])([-./]?([12][0-9]|3[01]|0?[1-9]))?)?|[0-9]{2}(0[1-9]|1[0-2])(0[1-9]|[12][0-9]|3[01]))"
    )]
    private static partial Regex DateOrPhone();
}
