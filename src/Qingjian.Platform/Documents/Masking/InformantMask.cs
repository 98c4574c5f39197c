namespace Qingjian.Platform.Documents.Masking;

/// <summary>Hides one informant in any text: his numbers and accounts, his name and his home. What one of his texts gives away is hidden in the others too.
/// Masking twice changes nothing.</summary>
public sealed partial class InformantMask
{
    /// <summary>Stands for what was hidden.</summary>
    public const string Hidden = "***";

    private const int LocalDigits = 7,
        MobileDigits = 11,
        MaxPhoneDigits = 12,
        MinUniqueLength = 5,
        MaxPatterns = 60;

    // Regex patterns for what is known about the informant.
    private readonly HashSet<string> knownPatterns = [];

    // The digits of the telephones of the firm that is complained of.
    private readonly List<string> firmPhoneDigits = [];

    private InformantMask() { }

    /// <summary>For an informant of whom nothing else is known.</summary>
    public static InformantMask Plain { get; } = new();

    /// <summary>Creates a mask from an informant's name, telephone and texts.</summary>
    /// <param name="name">As the informant gave it; may be empty.</param>
    /// <param name="phone">As the informant gave it; may be empty.</param>
    /// <param name="texts">What he wrote or said.</param>
    public static InformantMask Of(string name, string phone, params IEnumerable<string> texts) => SparingFirmPhones([], name, phone, texts);

    /// <summary>Creates a mask that leaves the telephones of the firm that is complained of visible, unless the informant gives one as his own.</summary>
    public static InformantMask SparingFirmPhones(IEnumerable<string> firmPhones, string name, string phone, params IEnumerable<string> texts)
    {
        var mask = new InformantMask();
        mask.firmPhoneDigits.AddRange(firmPhones.SelectMany(SplitValues).Select(DigitsOf).Where(digits => digits.Length >= LocalDigits));
        foreach (var each in SplitValues(Remark().Replace(PlainText.Of(name).Text, ",")))
            mask.LearnName(each);
        foreach (var each in SplitValues(phone))
            mask.LearnPhone(each);
        foreach (var plain in texts.Select(PlainText.Of))
        foreach (var piece in mask.FindTraces(plain).TakeWhile(_ => mask.knownPatterns.Count < MaxPatterns))
            mask.Learn(piece.Kind, plain.Digits[piece.Start..piece.End]);
        return mask;
    }

    /// <summary>Whether a text mentions somebody who complains, so that the numbers in it are that person's.</summary>
    public static bool IsNeededFor(string text) => InformantTraces.MentionsComplainant(text);

    /// <summary>The text with the informant hidden.</summary>
    /// <param name="text">As it was typed.</param>
    /// <param name="officePhones">Landlines other than his own stay: a reply tells him whom to call.</param>
    public string Hide(string text, bool officePhones = false) => ReplaceWithStars(text, Find(text, officePhones, onlyKnown: false), keepLength: false);

    /// <summary>What <see cref="Hide"/> would take out of a text that stays stored as it is.</summary>
    /// <param name="text">As it is stored.</param>
    /// <param name="officePhones">As in <see cref="Hide"/>.</param>
    /// <param name="onlyKnown">Only what was learnt about this informant, not everything that looks like somebody's number or home.</param>
    public List<Quote> FindQuotes(string text, bool officePhones = false, bool onlyKnown = false)
    {
        // A copy may lack the full stop.
        var trimmedText = text.TrimEnd().TrimEnd('。');
        return
        [
            .. from piece in MergeOverlaps(Find(trimmedText, officePhones, onlyKnown))
            let before = trimmedText[Math.Max(0, piece.Start - Quote.Context)..piece.Start]
            let after = trimmedText[piece.End..Math.Min(trimmedText.Length, piece.End + Quote.Context)]
            select new Quote(
                before is [var first, ..] && char.IsLowSurrogate(first) ? before[1..] : before,
                trimmedText[piece.Start..piece.End],
                after is [.., var last] && char.IsHighSurrogate(last) ? after[..^1] : after
            ),
        ];
    }

    /// <summary>A text with stars in the place of some pieces, which may overlap.</summary>
    internal static string ReplaceWithStars(string text, IEnumerable<(int Start, int Length)> pieces, bool keepLength)
    {
        var (shown, copiedUpTo) = (new StringBuilder(), 0);
        foreach (var (start, end) in MergeOverlaps(pieces))
        {
            shown.Append(text, copiedUpTo, start - copiedUpTo).Append(keepLength ? new string('*', end - start) : Hidden);
            copiedUpTo = end;
        }
        return shown.Append(text, copiedUpTo, text.Length - copiedUpTo).ToString();
    }

    private static List<(int Start, int End)> MergeOverlaps(IEnumerable<(int Start, int Length)> pieces)
    {
        List<(int Start, int End)> joined = [];
        foreach (var (start, length) in pieces.Order())
            if (joined is [.., var last] && start <= last.End)
                joined[^1] = (last.Start, Math.Max(last.End, start + length));
            else
                joined.Add((start, start + length));
        return joined;
    }

    private IEnumerable<(int Start, int Length)> Find(string text, bool officePhones, bool onlyKnown)
    {
        var plain = PlainText.Of(text);
        return (onlyKnown ? [] : FindTraces(plain))
            .Where(piece => !officePhones || piece.Kind != InformantTraces.Landline)
            .Select(piece => plain.ToTypedRange(piece.Start, piece.End))
            .Concat(
                knownPatterns
                    .SelectMany(pattern => Regex.Matches(plain.Digits, pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant))
                    .Select(found => plain.ToTypedRange(found.Index, found.Index + found.Length))
            );
    }

    private List<Piece> FindTraces(PlainText plain) => InformantTraces.Find(plain).FindAll(piece => !IsFirmPhone(plain, piece));

    // With or without the codes of country and area.
    private bool IsFirmPhone(PlainText plain, Piece piece) =>
        firmPhoneDigits.Count > 0
        && piece.Kind is InformantTraces.Landline or "手机号"
        && DigitsOf(plain.Digits[piece.Start..piece.End]) is { Length: >= LocalDigits } digits
        && firmPhoneDigits.Exists(firms => firms.EndsWith(digits, StringComparison.Ordinal) || digits.EndsWith(firms, StringComparison.Ordinal))
        && !PhoneOwnerWord().Match(plain.Text[..piece.Start]).Groups["own"].Success;

    private static string DigitsOf(string phone) => string.Concat(phone.Where(char.IsAsciiDigit));

    private static string[] SplitValues(string field) =>
        PlainText.Of(field).Digits.Split([',', ';', '、', '/', '转'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private void Learn(string kind, string words)
    {
        if (kind == InformantTraces.Name)
            LearnName(words);
        else if (kind is InformantTraces.Home or InformantTraces.Door)
            LearnHome(words);
        else if (kind is "手机号" or InformantTraces.Landline)
            LearnPhone(words);
        else if (words.Length >= MinUniqueLength)
            knownPatterns.Add(Regex.Escape(words));
    }

    private void LearnName(string name)
    {
        name = Honorific().Replace(name, "");
        if (name.Length < 2 || AnonymousName().IsMatch(name))
            return;
        var (fullName, surname) = (Regex.Escape(name), Regex.Escape(name[..1]));
        // Also matches his surname with 先生 or 女士, and a flat that is described as his home.
        var flat = @"\d{1,4}(?:号楼|[栋幢]|单元)[\d单元室]{0,10}";
        // The village 高山村 is not the person 高山. A longer name does not begin a place name by chance.
        var noPlace = name.Length == 2 ? "(?![镇乡县沟]|村(?![民里])|路(?![过上边])|街(?![上坊])|河(?![边里水]))" : "";
        knownPatterns.Add($@"(?<![A-Za-z]){fullName}{noPlace}(?![A-Za-z])|{surname}(?:先生|女士)|{flat}(?=\(?{fullName}家)");
    }

    private void LearnPhone(string phone)
    {
        const string gap = "[ ./()、,-]{0,3}";
        var digits = phone.Where(char.IsAsciiDigit).ToList();
        // The whole number, or without the codes of country and area.
        for (var from = Math.Max(0, digits.Count - MaxPhoneDigits); from <= digits.Count - LocalDigits; from++)
        {
            var number = string.Join(gap, digits[from..]);
            // A number of this length is his even where other digits adjoin it.
            knownPatterns.Add(digits.Count - from >= MobileDigits ? number : $@"(?<!\d){number}(?!\d)");
        }
    }

    // In other texts only the door number is hidden, because his estate or village is often the place that he complains of.
    private void LearnHome(string home)
    {
        if (InformantTraces.ExtractDoor(home) is not { Length: > 0 } door)
            return;
        var before = door.Length >= MinUniqueLength ? @"(?<!\d)" : $"(?<={Regex.Escape(home[Math.Max(0, home.Length - door.Length - 3)..^door.Length])})";
        knownPatterns.Add($@"{before}{Regex.Escape(door.TrimEnd('室'))}室?(?!\d)");
    }

    // The last such word before a number in its sentence says whose number it is.
    [GeneratedRegex(
        "(?:(?<own>我|本人|回电|回访|(?<!被)(?:来电|举报|投诉|反映|信访|诉求)人)|(?:举报|投诉|反映)(?!人)|被(?:举报|投诉|反映)人|该[厂公企店单]|厂方|对方|老板|负责人|。|^)",
        RegexOptions.RightToLeft
    )]
    private static partial Regex PhoneOwnerWord();

    [GeneratedRegex(@"\([^()]*\)")]
    private static partial Regex Remark();

    [GeneratedRegex("(?<=..)(?:先生|女士)$")]
    private static partial Regex Honorific();

    [GeneratedRegex("^(?:匿名.*|.*保密|不详|未提供|不愿.*|(?:热心)?(?:市民|群众|居民|村民|网友)|先生|女士|本人|举报人|无名氏?)$")]
    private static partial Regex AnonymousName();
}
