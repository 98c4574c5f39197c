using System.Text.RegularExpressions;

namespace Qingjian.Hj212.Tests.SecondOpinion;

/// <summary>The written list: where the product and the second reader differ, and why the product is to stay as it is.</summary>
internal static class KnownDifferences
{
    /// <param name="Theirs">What the second reader says.</param>
    /// <param name="Ours">Why the product refuses, or what it notices while it takes the packet; none for anything.</param>
    /// <param name="Shows">What the bytes must show besides.</param>
    private sealed record Known(string Theirs, Finding Ours, string Why, string Shows = "");

    private const string NeedsAllowance = "recognised, and answered only where an engineer has allowed it";
    private const string InsideOfPart = "a part may be cut at its ends; a fault further in is damage";
    private const string Unclosed = "a text that is not closed runs to the end";
    private const string AfterEnd = "what stands behind the closing && is passed over";
    private const string Years = "years run from 1900 to 2999";
    private const string NoPair = "a name is not empty, and an item with a second = has lost a separator";

    private static readonly Known[] All =
    [
        // The product takes more, and notes it.
        new("no frame", Finding.LengthWrong, NeedsAllowance),
        new("no frame", Finding.CrcModbusHighFirst, NeedsAllowance),
        new("no frame", Finding.CrcModbusLowFirst, NeedsAllowance),
        new("no data area", Finding.KeySpelling, "CP may be written in small letters", "(cp|cP|Cp)=&&"),
        new("no data area", Finding.TextAfterEnd, AfterEnd),
        new("no pair", Finding.TextAfterEnd, AfterEnd, "&&&$"),
        new("no calendar time", Finding.TextAfterEnd, AfterEnd, "&&&$"),
        new("other numbers", Finding.TextAfterEnd, AfterEnd, @"\d&&&+$"),
        new("control character", Finding.None, "a text between // may stand under any name", @"(?i)(?<!-Info)=//[^/]*[\x00-\x1f\x7f][^/]*//"),
        new("control character", Finding.TextUnclosed, Unclosed),
        new("no pair", Finding.TextUnclosed, Unclosed),
        new("unknown suffix", Finding.TextUnclosed, Unclosed),
        new("other numbers", Finding.TextUnclosed, Unclosed),
        new("other numbers", Finding.None, "what is too large for a decimal stays text", @"-\w+=-?[1-9]\d{28}"),
        new("unknown suffix", Finding.None, "the edition of 2005 has suffixes for alarms", "(?i)-(LowValue|UpValue|Ala) *="),
        new("unknown header field", Finding.HeaderFieldUnknown, "a maker's own field in the header is passed over"),
        new("header field twice", Finding.FieldOrder, "a header field may come twice with the same value"),
        new("no pw", Finding.PwEmpty, "a missing password is an empty one; admission compares it"),
        new("form of pw", Finding.None, "a password may hold a blank; admission compares it", "(?i)PW *=[^;,]* "),
        new("form of mn", Finding.None, "an MN may hold a blank; admission looks it up", "(?i)MN *=[^;,]* "),
        new("form of st", Finding.SystemUnknown, "a system type in small letters is an unknown one"),
        new("form of qn", Finding.QnShort, "a QN may lack its milliseconds"),
        new("form of qn", Finding.None, "an empty QN is a missing one", "(?i)QN *= *([;,]|CP=)"),
        new("form of qn", Finding.HourTwentyFour, "hour 24 is midnight"),
        new("form of rf", Finding.RfNotOne, "any RF but 1 means no back-fill"),
        new("no calendar time", Finding.HourTwentyFour, "hour 24 is midnight"),
        new("no calendar time", Finding.TimeUnreadable, "only an unreadable DataTime costs the data"),
        new("no calendar time", Finding.ValueMissing, "only an unreadable DataTime costs the data", "(?i)(?<!Data)Time *= *(-*|NaN|NULL) *[;,&]"),
        new("control character", Finding.SplitInsideItem, "a part that does not stand alone may begin inside a text"),
        new("other numbers", Finding.None, "numbers such as .5, 5. and 1E3 are read", @"= *[+-]?(\.\d+|\d+\.|[\d.]+[eE][+-]?\d+) *[;,&]"),
        // The product refuses more: the check sum lets one damaged packet in 256 through.
        new("takes", Finding.DataTimeMissing, "values without a DataTime belong to no time"),
        new("takes", Finding.PairUnreadable, NoPair),
        new("takes", Finding.SeparatorMissing, NoPair),
        new("takes", Finding.PwBad, "a password has at most 64 characters"),
        new("takes", Finding.QnBad, Years, @"(?i)QN *= *(?!19|2)\d{17}"),
        new("takes", Finding.TimeBad, Years, @"(?i)DataTime *= *(?!19|2)\d{14}"),
        new("takes", Finding.TimeBad, "CstartTime is a time of day", "(?i)CstartTime"),
        new("takes", Finding.SplitNumbersMissing, "the split bit needs PNUM and PNO"),
        new("takes", Finding.VersionUnknown, "only three editions exist"),
        new("takes", Finding.EncryptedNoKey, "in the edition of 2025, bytes that are no text count as encrypted"),
        new("a part", Finding.QnBad, Years, @"(?i)QN *= *(?!19|2)\d{17}"),
        new("a part", Finding.PairUnreadable, InsideOfPart),
        new("a part", Finding.SeparatorMissing, InsideOfPart),
        new("a part", Finding.SuffixUnknown, InsideOfPart),
        new("a part", Finding.TimeBad, InsideOfPart),
    ];

    /// <summary>Why a difference is known; null for one that is not on the list.</summary>
    public static string? Find(string theirs, Finding refused, FindingSet noticed, string text) =>
        Array.Find(All, known => known.Theirs == theirs && (known.Ours == refused || noticed.Has(known.Ours)) && Regex.IsMatch(text, known.Shows))?.Why;
}
