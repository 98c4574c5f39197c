namespace Qingjian.Staff.Equipment;

/// <summary>The number of a device is searched for in the free text of records, so it must not look like a year, a value or the number of a standard.</summary>
internal static class DeviceNumber
{
    public const int MaxLength = 30;

    /// <summary>Converts a number to its stored form: half width, in capitals, with one kind of hyphen.</summary>
    public static string Normalise(string? typed) =>
        string.Concat(UserInput.ToHalfWidth(typed ?? "").Select(sign => sign is >= '\u2010' and <= '\u2015' ? '-' : char.ToUpperInvariant(sign)));

    public static Refusal? Validate(string number) =>
        number.Length < (number.Any(char.IsLetter) ? 4 : 6)
        || number.Length > MaxLength
        || !number.All(sign => char.IsLetterOrDigit(sign) || sign is '-' or '.' or '_')
            ? Refusal.OfField(
                "equipment-number",
                "number",
                $"装备编号由4到{MaxLength}个文字、字母、数字或连字符组成；全是数字的至少6位，不足6位时请加上单位简称。"
            )
            : null;
}
