using Qingjian.Judgement.Discretion;
using static Qingjian.Cases.Discretion.Tables.TableWords;

namespace Qingjian.Cases.Discretion.Tables;

/// <summary>Writes a discretion table as the workbook that <see cref="TableReader"/> reads, so that every table is a template.</summary>
internal static class TableWriter
{
    private const string Functions = "min、max、mean（平均值）、floor（向下取整）、ceil（向上取整）、round（四舍五入）。前面不加等号。";

    public static byte[] Write(DiscretionTable table)
    {
        using var target = new MemoryStream();
        using (var book = new XlsxBook(target))
        {
            book.Add(new SheetPlan("裁量表", [18, 56, 90]) { FrozenRows = 1 }, BuildSheet(["项目", "内容", "说明"], BuildHeadRows(table)));
            CellRule[] factorRules =
            [
                new(0, 2, Choices: null, "一个字母加数字，如F1。同一因素的各档次各占一行，由轻到重。"),
                new(3, 2, Choices: null, "取最高，或累加。"),
                new(5, 2, Choices: null, "百分值写12，不写0.12；公式模型写等级。"),
                new(6, 2, Choices: null, $"可以不填。{string.Join('、', Facts.Select(each => each.Word))}。"),
                new(7, 2, Choices: null, "自动取值达到此数（含）即属本档。改正情况：0当场改正，1责令后改正，2没有改正；管理类别：1登记，2简化，3重点。"),
                new(8, 2, Choices: null, "如填“是”，办案时可选择“不涉及”：不计入合计和平均值，在公式的其他位置按0计。不填即不可以。"),
            ];
            book.Add(
                new SheetPlan("因素", [10, 30, 36, 10, 50, 14, 22, 12, 14]) { FrozenRows = 1, Rules = factorRules },
                BuildSheet(FactorColumns, BuildFactorRows(table))
            );
            CellRule[] vectorRules =
            [
                new(2, 2, Choices: null, "如F1=2；F2=1：F1取第2档，F2取第1档。不涉及的写F3=不涉及。"),
                new(3, 2, Choices: null, "从重、从轻、减轻，或不填。"),
                new(5, 2, Choices: null, "按原文手算或取自官方算例；至少两行，全部验算通过方可导入。"),
            ];
            book.Add(
                new SheetPlan("测试向量", [18, 18, 56, 10, 16, 18]) { FrozenRows = 1, Rules = vectorRules },
                BuildSheet(VectorColumns, BuildVectorRows(table))
            );
        }
        return target.ToArray();
    }

    private static IEnumerable<IReadOnlyList<SheetCell>> BuildSheet(string[] titles, IEnumerable<object?[]> rows) =>
        rows.Select(IReadOnlyList<SheetCell> (row) => [.. row.Select(value => new SheetCell(value))])
            .Prepend([.. titles.Select(title => new SheetCell(title, CellLook.Head))]);

    private static object?[][] BuildHeadRows(DiscretionTable table) =>
        [
            [Title, table.Rule.Title, "文书引用该名称。名称、发布机关或文号中有“示例”的只作参考，文书不引用。"],
            [Issuer, table.Rule.Issuer, "制定裁量基准的机关。"],
            [Document, table.Rule.Document, "发布文件的文号。"],
            [Clause, table.Rule.Clause, "条款或附表的编号。"],
            [FirstDay, table.Rule.InForceFrom, "文件规定的施行日期。修订后另导入一份，填新的日期。"],
            [Causes, table.AllCauses ? AllCauses : string.Join('、', table.Causes), $"案由编号，如V003、V004；通用的表填“{AllCauses}”。"],
            [Model, WordOf(Models, table.Model), "多因素百分比、权重累加：（起点＋各因素）×法定最高额；幅度：一般情形取平均值；公式：如二维叠加函数。"],
            [Start, table.StartPercent, "不填时，多因素百分比按法定最低额÷最高额，权重累加按0。"],
            [Cap, table.CapPercent, "起点和各因素之和的上限。"],
            [Formula, table.Formula, "算出罚款（元）。可用数字、因素编号、LOW（法定最低额）、HIGH（法定最高额）、加减乘除、乘方（^）、括号、" + Functions],
            [
                Rounding,
                table.Rounding?.InWords(),
                "如“向下取整到百元”“四舍五入到千元”“向上取整到万元”，可到元、十元、百元、千元、万元。在从重、从轻之后取整，不超出法定幅度。不填时精确到元。",
            ],
            [HeavierMost, table.HeavierMost, "占法定最高额；超过的须集体讨论。"],
            [LighterMost, table.LighterMost, "按法定最高罚款额的比例填写；从轻后的罚款不得低于法定最低额。"],
            [MitigatedMost, table.MitigatedMost, "占法定最低额。"],
            [LookBack, WordOf(LookBacks, table.LooksBackFromAct), "违法次数和投诉向前追溯的起点：发现之日，或违法行为之日。"],
        ];

    private static IEnumerable<object?[]> BuildFactorRows(DiscretionTable table) =>
        from factor in table.Factors
        from option in factor.Options
        select new object?[]
        {
            factor.Id,
            factor.Name,
            factor.Circumstance,
            WordOf(CombineModes, factor.Sums ? "sum" : "max"),
            option.Text,
            option.Grade ?? option.Percent,
            string.Join('、', factor.Facts.Select(fact => fact.InChinese())),
            option.From is [var one] ? one : string.Join('、', option.From.Select(each => each.ToString(CultureInfo.InvariantCulture))),
            factor.MayNotApply ? WordOf(Answers, true) : null,
        };

    private static IEnumerable<object?[]> BuildVectorRows(DiscretionTable table) =>
        from vector in table.Vectors
        let grades = from factor in table.Factors
        where vector.Choices.ContainsKey(factor.Id)
        let place = factor.Options.Select(option => option.Id).ToList().IndexOf(vector.Choices[factor.Id]) + 1
        select vector.Choices[factor.Id] == DiscretionFactor.NotApplicable ? $"{factor.Id}={NotApplicable}" : $"{factor.Id}={place}"
        let adjusted = vector.Adjustment != AdjustmentKind.None
        select new object?[]
        {
            (vector.Range?.Min ?? table.Min).Yuan,
            (vector.Range?.Max ?? table.Max).Yuan,
            string.Join('；', grades),
            adjusted ? WordOf(Adjustments, vector.Adjustment.ToString().ToLowerInvariant()) : null,
            adjusted ? vector.Percent : null,
            vector.Expected.Yuan,
        };
}
