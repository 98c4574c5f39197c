namespace Qingjian.Matters.Complaints;

/// <summary>The number under which the central inspectorate (中央生态环境保护督察) takes a complaint: D3SX202505280018 is a call (D) or a letter (X),
/// with round, province, day and serial number. Its tables have neither channel nor day.</summary>
internal static partial class InspectorateNumber
{
    public const string FillNote = "未填写，按督察组的受理编号。";

    /// <summary>The day on which the inspectorate received the complaint; null for any other number.</summary>
    public static DateOnly? DayOf(string number) =>
        NumberPattern().Match(UserInput.NameKey(number)) is { Success: true } found
        && DateOnly.TryParseExact(found.Groups["day"].Value, "yyyyMMdd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day
            : null;

    [GeneratedRegex(@"^\*?[DX][0-9]?([A-Z]{2,4}|[0-9]{6})(?<day>20[0-9]{6})[0-9]{3,4}\*?$")]
    private static partial Regex NumberPattern();
}
