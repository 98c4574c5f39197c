using System.Text.Json.Nodes;
using Qingjian.Platform.Core.Law;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Insight.Indicators;

/// <summary>规划指标 as a sheet: one row for each target of the bureau's plan.</summary>
internal sealed class TargetSheet(IndicatorLaw law) : IRuleSheet
{
    private const string LastYearColumn = "规划期末年份",
        NameColumn = "指标名称",
        Target = "目标值",
        UnitColumn = "单位",
        BindingColumn = "属性",
        MethodColumn = "统计口径",
        BaselineColumn = "基期值",
        UncountedChoice = "不由本系统统计";

    private static readonly (string Word, bool Value)[] Bindings = [("约束性", true), ("预期性", false)];

    public RuleSheetKind Kind { get; } = new("plan-targets", "规划指标", "plan-indicators", "规划名称");

    public IReadOnlyList<TemplateColumn> Columns =>
        [
            new(LastYearColumn, "在第一行填写。累计的指标从施行日期所在的那一年算起。", Required: true, Example: "2030", Width: 14),
            new(NameColumn, "照原文填写。", Required: true, Example: "执法人员持证上岗率", Width: 34) { Also = ["指标"] },
            new(Target, "至少要达到的数值。", Required: true, Example: "100", Width: 10) { Also = ["目标"] },
            new(UnitColumn, "由本系统统计的指标可以不填。", Example: "%", Width: 8),
            new(BindingColumn, "约束性或者预期性。", Required: true, Choices: Cells.Words(Bindings), Width: 10) { Also = ["指标属性", "指标性质"] },
            new(
                MethodColumn,
                "完成值按哪一项统计；与指标名称相同的可以不填。",
                Choices: [.. law.Countable.Select(each => each.Name), UncountedChoice],
                Width: 40
            ),
            new(BaselineColumn, "规划期开始时的水平，照原文填写，可以带年份和单位。", Width: 16) { Also = ["现状值", "基准值"] },
        ];

    public IRuleRows Begin(string id, DateOnly from, Cells first)
    {
        var last = first.ReadInteger(LastYearColumn);
        if (!(last >= from.Year && last < from.Year + 30))
            first.AddFault(LastYearColumn, $"请填写规划的最后一年，如{from.Year + 4}。");
        return new Rows(law.Countable, from.Year, (last ?? from.Year) - from.Year + 1);
    }

    private sealed class Rows(IReadOnlyList<Indicator> countable, int firstYear, int years) : IRuleRows
    {
        private readonly List<Indicator> indicators = [];

        public JsonObject Body() => JsonSerializer.SerializeToNode(new IndicatorPlan(firstYear, years, indicators), OwnLaw.Json)!.AsObject();

        public void Add(Cells cells, ImportRow row)
        {
            var name = cells.RequireLine(NameColumn, 60);
            if (name.Length > 0 && indicators.Exists(each => each.Name == name))
                cells.AddFault(NameColumn, "该项指标与上方重复。");
            if (cells.Text(BindingColumn).Length == 0)
                cells.AddFault(BindingColumn, "请填写约束性或预期性。");
            var countedAs = FindCountingMethod(cells, name);
            var (target, unit) = ParseTarget(cells, countedAs);
            indicators.Add(
                (countedAs ?? new("", "", 0, "", Binding: false, Uncounted: "本系统没有这项指标的数据")) with
                {
                    Code = $"own_{indicators.Count + 1}",
                    Name = name,
                    CountedAs = countedAs?.Name,
                    Target = target,
                    Unit = unit,
                    Binding = cells.Choice(BindingColumn, Bindings, false),
                    Reached = cells.ReadLine(BaselineColumn, 40) is { Length: > 0 } reached ? reached : null,
                }
            );
        }

        private Indicator? FindCountingMethod(Cells cells, string name)
        {
            if (cells.Optional(MethodColumn) is not null)
                return cells.Choice<Indicator?>(MethodColumn, [.. countable.Select(each => (each.Name, (Indicator?)each)), (UncountedChoice, null)], null);
            var sameName = countable.FirstOrDefault(each => UserInput.NameKey(each.Name) == UserInput.NameKey(name));
            if (sameName is null)
                cells.Note(MethodColumn, "没有选统计口径：只列出目标，不统计完成值。");
            return sameName;
        }

        private static (decimal Target, string Unit) ParseTarget(Cells cells, Indicator? countedAs)
        {
            if (cells.Text(Target).Length == 0)
                cells.AddFault(Target, "请填写目标值。");
            if (cells.Bounds(Target) is not { } bounds)
                return default;
            var typed = UserInput.ToHalfWidth(cells.Text(Target));
            var target = bounds.Lower ?? bounds.Upper ?? 0;
            var unit = UserInput.ToHalfWidth(cells.Optional(UnitColumn) ?? (typed.EndsWith('%') ? "%" : bounds.Unit));
            if (
                bounds is { Lower: not null, Upper: not null }
                || typed[0] is '≤' or '<' or '≦'
                || typed.StartsWith('不') && bounds.Lower is null
                || target <= 0
            )
                cells.AddFault(Target, "目标值应当是大于0的最低目标值；上限和范围不能作为目标。");
            else if (countedAs is not null && unit.Length > 0 && unit != countedAs.Unit)
                cells.AddFault(UnitColumn, $"该项按“{countedAs.Unit}”统计，请将目标值换算成该单位。");
            else if (bounds.Unit.Length > 0 && UserInput.ToHalfWidth(bounds.Unit) != unit)
                cells.AddFault(UnitColumn, $"单位是{unit}，但目标值后注明的是{bounds.Unit}，请核对。");
            else if (countedAs?.Unit == "%" && (target > 100 || (target <= 1 && !typed.EndsWith('%'))))
                cells.AddFault(Target, "请填写百分数，如95；表格软件可能去掉了百分号。");
            else if (countedAs is null && unit.Length == 0)
                cells.AddFault(UnitColumn, "请填写单位。");
            return (target, countedAs?.Unit ?? FormFields.ReadText(new(UnitColumn) { MaxLength = 20, Optional = true }, UnitColumn, unit, cells.Faults));
        }
    }
}
