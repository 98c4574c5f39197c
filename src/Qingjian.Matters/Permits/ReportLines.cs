namespace Qingjian.Matters.Permits;

/// <summary>Reads a line of a report, the same way for the form and the import.</summary>
internal sealed partial class ReportLines(MattersDb db, FactorWords words, ISourceRules rules)
{
    private const int LongestName = 60;
    private const decimal MaxTonnes = 1_000_000_000;

    /// <summary>Outlets and pollutants that are not on file are kept too: a report names many that have no logger.</summary>
    public Outcome<ReportedAmount> Read(
        SourceEnterprise firm,
        IEnumerable<SourceOutlet> outlets,
        PermitPeriod period,
        string place,
        string pollutant,
        decimal? tonnes,
        DateOnly? submittedOn
    )
    {
        if (FindPlace(UserInput.NameKey(place), outlets) is not { Length: <= LongestName } placeCode)
            return Refusal.OfField("permit-place", "place", "请填写一个排放口的编号（如DA001），或“全厂合计”“其他合计”。");
        var name = UserInput.Line(UserInput.TextOrEmpty(pollutant));
        if (name.Length is 0 or > LongestName)
            return Refusal.OfField("permit-pollutant", "pollutant", $"请填写污染物，不超过{LongestName}个字。");
        if (tonnes is < 0 or > MaxTonnes)
            return Refusal.OfField("permit-amount", "amount", "排放量是负数或过大，请核对数值和单位。");
        var factor = FindFactorCode(name, placeCode);
        return new ReportedAmount
        {
            Id = PermitKey.Of(firm.Id, period.Name, placeCode, factor),
            EnterpriseId = firm.Id,
            Division = firm.Division,
            Period = period.Name,
            Year = period.First.Year,
            Place = placeCode,
            Factor = factor,
            FactorName = name == factor ? FindFactorName(factor) : name,
            Tonnes = tonnes,
            SubmittedOn = submittedOn,
            EnteredBy = db.Caller.Name,
            EnteredAt = db.Now,
        };
    }

    public string FindFactorCode(string pollutant, string place) =>
        words
            .Code(
                pollutant,
                place switch
                {
                    ['D', 'W', ..] => Medium.Water,
                    ['D', 'A', ..] => Medium.Air,
                    _ => default,
                }
            )
            .Try(out var code, out _)
            ? code
            : pollutant;

    public string FindFactorName(string factor) => rules.FindFactor(factor)?.Name ?? factor;

    private static string? FindPlace(string text, IEnumerable<SourceOutlet> outlets) =>
        OutletCode().Matches(text) is { Count: > 0 } codes ? (codes.Count == 1 ? codes[0].Value : null)
        : text is "全厂" or "全厂总计" ? ReportedAmount.Plant
        : outlets.Where(outlet => outlet.Code == text || UserInput.NameKey(outlet.Name) == text).ToList() is [var named] ? named.Code
        : TotalPattern().IsMatch(text) ? text.Replace("(", "", StringComparison.Ordinal).Replace(")", "", StringComparison.Ordinal)
        : null;

    [GeneratedRegex("D[AW][0-9]{3,}")]
    private static partial Regex OutletCode();

    [GeneratedRegex("合计|总计|无组织|^全厂|^其他")]
    private static partial Regex TotalPattern();
}
