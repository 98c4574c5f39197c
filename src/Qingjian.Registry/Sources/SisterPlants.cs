using Qingjian.Registry.Contract;
using Qingjian.Registry.Sources.Checks;

namespace Qingjian.Registry.Sources;

/// <summary>Compares a source with the others that have its credit code, in all areas. Messages never name a source that the caller may not see.</summary>
internal static class SisterPlants
{
    /// <summary>Tells the user how to declare that the source is another plant.</summary>
    public const string IfAnother = "如果是同一单位的另一个厂区，请填写它自己的排污许可证编号，或者写明不同的名称和地址。";

    /// <summary>The sources of a credit code in all areas.</summary>
    public static async Task<List<Enterprise>> Of(string? code, RegistryDb db, CancellationToken ct) =>
        code is null ? [] : await db.Enterprises.IgnoreQueryFilters().AsNoTracking().Where(e => e.CreditCode == code).OrderBy(e => e.Id).ToListAsync(ct);

    /// <summary>Refuses a duplicate. A further plant is accepted with a note, and takes the name of the company from its sister plants.</summary>
    /// <param name="form">Checked form.</param>
    /// <param name="others">The other sources of its code.</param>
    /// <param name="scope">Leading digits of the caller's area.</param>
    /// <param name="joins">Whether the source is new, or did not have this code before.</param>
    /// <param name="faults">Takes the faults.</param>
    /// <param name="notes">Takes the remarks on what is accepted.</param>
    public static EnterpriseForm Check(
        EnterpriseForm form,
        IReadOnlyList<Enterprise> others,
        string scope,
        bool joins,
        List<Refusal> faults,
        List<FormNote> notes
    )
    {
        var seen = others.Where(e => e.Division.StartsWith(scope, StringComparison.Ordinal)).ToList();
        if (others.FirstOrDefault(e => Plants.AreOne(e, form)) is { } same)
        {
            faults.Add(
                "creditCode",
                seen.Contains(same)
                    ? $"信用代码{form.CreditCode}已登记为“{same.Name}”，请勿重复登记。{IfAnother}"
                    : $"信用代码{form.CreditCode}已由其他地区登记，请联系上级核对。{IfAnother}"
            );
            return form;
        }
        if (joins && others.Count > 0)
            notes.Add(new("creditCode", $"作为同一单位的又一个厂区登记；{(seen.Count > 0 ? $"已有{Plants.Named(seen)}" : "其他厂区在别的地区")}。"));
        if (seen.Find(e => e.LegalName.Length > 0)?.LegalName is not { } company)
            return form;
        if (joins && string.IsNullOrEmpty(form.LegalName))
        {
            notes.Add(new("legalName", $"营业执照名称按其他厂区填为“{company}”。"));
            return form with { LegalName = company };
        }
        if (form.LegalName is { Length: > 0 } own && UserInput.NameKey(own) != UserInput.NameKey(company))
            notes.Add(new("legalName", $"同一信用代码的其他厂区登记的营业执照名称是“{company}”，请核对。"));
        return form;
    }
}
