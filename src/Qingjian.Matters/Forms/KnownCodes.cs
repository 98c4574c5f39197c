using Qingjian.Judgement.Forms;
using Qingjian.Judgement.Limits;

namespace Qingjian.Matters.Forms;

/// <summary>The causes, factors and industries that a checklist may name on a day.</summary>
internal sealed class KnownCodes(Rulebook book, IDivisions divisions, DateOnly day)
{
    /// <summary>The name of a cause, in the wording currently in force if there is one; null for an unknown code.</summary>
    public string? FindCauseName(string code) =>
        book.Causes(day).All.Where(cause => cause.Code == code).OrderBy(cause => cause.HoldsOn(day)).LastOrDefault()?.Name;

    public Factor? FindFactor(string code) => book.FactorOn(code, day);

    /// <summary>Name of a class of GB/T 4754 of two to four digits; null for an unknown code.</summary>
    public string? FindIndustryName(string code) => code.All(char.IsAsciiDigit) && divisions.IndustryName(code) is var name && name != code ? name : null;

    /// <summary>E.g. 3011 水泥制造、3012 石灰和石膏制造.</summary>
    public string DescribeIndustries(FormDefinition form) => string.Join('、', form.Industries.Select(code => $"{code} {FindIndustryName(code)}".TrimEnd()));
}
