using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Sources;

/// <summary>Compares a source with the others that have its credit code, in all areas. Messages never name a source that the caller may not see.</summary>
internal static class SisterPlants
{
    /// <summary>Tells the user how to declare that the source is another plant.</summary>
    public const string AnotherPlantHint = "如果是同一单位的另一个厂区，请填写该厂区的排污许可证编号，或填写不同的名称和地址。";

    /// <summary>The sources of a credit code in all areas.</summary>
    public static async Task<List<Enterprise>> LoadByCreditCode(string? code, RegistryDb db, CancellationToken ct) =>
        code is null ? [] : await db.Enterprises.IgnoreQueryFilters().AsNoTracking().Where(e => e.CreditCode == code).OrderBy(e => e.Id).ToListAsync(ct);

    /// <summary>Refuses a duplicate. A further plant is accepted with a note, and takes the name of the company from its sister plants.</summary>
    /// <param name="form">Checked form.</param>
    /// <param name="others">The other sources of its code.</param>
    /// <param name="scope">Leading digits of the caller's area.</param>
    /// <param name="isNewToCode">Whether the source is new, or did not have this code before.</param>
    /// <param name="faults">Takes the faults.</param>
    /// <param name="notes">Takes the remarks on what is accepted.</param>
    public static StableSourceRequest Check(
        StableSourceRequest form,
        IReadOnlyList<Enterprise> others,
        string scope,
        bool isNewToCode,
        List<Refusal> faults,
        List<FormNote> notes
    )
    {
        var visible = others.Where(e => e.Division.StartsWith(scope, StringComparison.Ordinal)).ToList();
        if (others.FirstOrDefault(e => Plants.AreSamePlant(e, form)) is { } duplicate)
        {
            faults.Add(
                "creditCode",
                visible.Contains(duplicate)
                    ? $"信用代码{form.CreditCode}已登记为“{duplicate.Name}”，请勿重复登记。{AnotherPlantHint}"
                    : $"信用代码{form.CreditCode}已由其他地区登记，请联系上级核对。{AnotherPlantHint}"
            );
            return form;
        }
        if (isNewToCode && others.Count > 0)
            notes.Add(
                new("creditCode", $"作为同一单位的另一厂区登记；{(visible.Count > 0 ? $"已有{Plants.DescribePlants(visible)}" : "其他厂区在其他地区")}。")
            );
        if (visible.Find(e => e.LegalName.Length > 0)?.LegalName is not { } company)
            return form;
        if (isNewToCode && string.IsNullOrEmpty(form.LegalName))
        {
            notes.Add(new("legalName", $"营业执照名称按其他厂区填为“{company}”。"));
            return form with { LegalName = company };
        }
        if (form.LegalName is { Length: > 0 } typedName && UserInput.NameKey(typedName) != UserInput.NameKey(company))
            notes.Add(new("legalName", $"同一信用代码的其他厂区登记的营业执照名称是“{company}”，请核对。"));
        return form;
    }
}
