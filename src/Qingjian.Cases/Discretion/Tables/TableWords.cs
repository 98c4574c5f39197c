using System.Text.Json.Nodes;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion.Tables;

/// <summary>The headings and terms of a discretion table's workbook, shared by its writer and its reader.</summary>
internal static class TableWords
{
    public const string Title = "名称",
        Issuer = "发布机关",
        Document = "文号",
        Clause = "条款",
        FirstDay = "施行日期",
        Causes = "适用案由",
        Model = "模型",
        Start = "裁量起点（%）",
        Cap = "封顶（%）",
        Formula = "公式",
        Rounding = "取整",
        HeavierMost = "从重上限（%）",
        LighterMost = "从轻上限（%）",
        MitigatedMost = "减轻上限（%）",
        LookBack = "回溯起算日",
        AllCauses = "全部";

    public const string FactorId = "因素编号",
        FactorName = "因素",
        Circumstance = "法定情节",
        Several = "多项时",
        Grade = "档次",
        Weight = "百分值或等级",
        Fact = "自动取值",
        From = "起点",
        MayNotApply = "可以不涉及";

    /// <summary>What a test vector says in place of a grade.</summary>
    public const string NotApplicable = "不涉及";

    public const string Least = "法定最低额（元）",
        Most = "法定最高额（元）",
        Chosen = "各因素的档次",
        Adjusted = "调整",
        Percent = "调整幅度（%）",
        Expected = "应得罚款（元）";

    public static readonly string[] Heads =
        [Title, Issuer, Document, Clause, FirstDay, Causes, Model, Start, Cap, Formula, Rounding, HeavierMost, LighterMost, MitigatedMost, LookBack],
        FactorColumns = [FactorId, FactorName, Circumstance, Several, Grade, Weight, Fact, From, MayNotApply],
        VectorColumns = [Least, Most, Chosen, Adjusted, Percent, Expected];

    public static readonly (string Word, string Value)[] Models =
        [("多因素百分比", "percent_sum"), ("权重累加", "weight_sum"), ("幅度", "interval"), ("公式", "expression")],
        CombineModes = [("取最高", "max"), ("累加", "sum")],
        Adjustments = [("从重", "heavier"), ("从轻", "lighter"), ("减轻", "mitigated")];

    /// <summary>The model that only a province's own sheets have.</summary>
    public const string Bands = "分档幅度";

    public static readonly (string Word, bool Value)[] LookBacks = [("发现之日", false), ("违法行为之日", true)];

    public static readonly (string Word, KnownFact Value)[] Facts = [.. Enum.GetValues<KnownFact>().Select(fact => (fact.InChinese(), fact))];

    public static readonly (string Word, bool Value)[] Answers = [("是", true), ("否", false)];

    public static readonly (string Word, FineRounding Value)[] Roundings = [.. FineRounding.All.Select(rule => (rule.InWords(), rule))];

    /// <summary>Converts a rounding rule to the JSON of a law file.</summary>
    public static JsonObject ToRoundingJson(FineRounding rule) => new() { ["way"] = rule.Way.ToString().ToLowerInvariant(), ["unit"] = rule.Unit };

    /// <summary>Replaces the operator signs of a formula with those that the parser accepts.</summary>
    public static string NormaliseOperators(string formula) =>
        UserInput.ToHalfWidth(formula.Replace("²", "^2", StringComparison.Ordinal)).Replace('×', '*').Replace('÷', '/').Replace('−', '-');

    public static string WordOf<T>(IEnumerable<(string Word, T Value)> words, T value) => words.First(each => Equals(each.Value, value)).Word;
}
