namespace Qingjian.Registry.Sources.Checks;

/// <summary>What a source has to meet, whether it is typed in, imported, supplied or changed. <see cref="EnterpriseCheck"/> reads its codes.</summary>
internal static class EnterpriseRules
{
    /// <param name="Industry">Name and level of its class in GB/T 4754-2017; null where it has none.</param>
    /// <param name="CodeMayWait">The credit code may be missing, because the source came from an imported list.</param>
    /// <param name="ClassWillDo">A broad class of industry is accepted, because the source came from an imported list.</param>
    internal sealed record Entry(StableSourceRequest Form, (string Name, string Level)? Industry, bool CodeMayWait, bool ClassWillDo);

    public static readonly Rule<Entry>[] All =
    [
        new(Refusals.Unfit, "名称是全称", "", it => it.Form.Name.Length == 1, "请填写企业全称。") { Field = "name" },
        new(Refusals.Unfit, "有信用代码，或注明没有", "", it =>
            string.IsNullOrWhiteSpace(it.Form.CreditCode) && !it.Form.NoCreditCode && !it.CodeMayWait
                ? "请填写统一社会信用代码；确无代码的单位请注明“无代码”。"
                : null
        )
        {
            Field = "creditCode",
        },
        new(Refusals.Unfit, "行业填写到小类", "", it =>
            it is { ClassWillDo: false, Industry: (var name, not "小类" and var level) } ? $"“{name}”是{level}，请填写到4位小类。" : null
        )
        {
            Field = "industry",
        },
    ];
}
