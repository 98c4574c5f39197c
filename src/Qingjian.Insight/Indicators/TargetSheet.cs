using System.Text.Json.Nodes;
using Qingjian.Platform.Core.Law;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Insight.Indicators;

/// <summary>规划指标 as a sheet: one row for each target of the bureau's plan.</summary>
internal sealed class TargetSheet(IndicatorLaw law) : IRuleSheet
{
    private const string LastYear = "规划期末年份",
        Name = "指标名称",
        Target = "目标值",
        Unit = "单位",
        Binding = "属性",
        Counted = "统计口径",
        Reached = "基期值",
        Uncounted = "不由本系统统计";

    private static readonly (string Word, bool Value)[] Bindings = [("约束性", true), ("预期性", false)];

    public RuleSheetKind Kind { get; } = new("plan-targets", "规划指标", "plan-indicators", "规划名称");

    public IReadOnlyList<TemplateColumn> Columns =>
        [
            new(LastYear, "在第一行填写。累计的指标从施行日期所在的那一年算起。", Required: true, Example: "2030", Width: 14),
            new(Name, "照原文填写。", Required: true, Example: "执法人员持证上岗率", Width: 34) { Also = ["指标"] },
            new(Target, "至少要达到的数值。", Required: true, Example: "100", Width: 10) { Also = ["目标"] },
            new(Unit, "由本系统统计的指标可以不填。", Example: "%", Width: 8),
            new(Binding, "约束性或者预期性。", Required: true, Choices: Cells.Words(Bindings), Width: 10) { Also = ["指标属性", "指标性质"] },
            new(Counted, "完成值按哪一项统计；与指标名称相同的可以不填。", Choices: [.. law.Countable.Select(each => each.Name), Uncounted], Width: 40),
            new(Reached, "规划期开始时的水平，照原文填写，可以带年份和单位。", Width: 16) { Also = ["现状值", "基准值"] },
        ];

    public IRuleRows Begin(string id, DateOnly from, Cells first)
    {
        var last = first.Whole(LastYear);
        if (!(last >= from.Year && last < from.Year + 30))
            first.Fault(LastYear, $"请填写规划的最后一年，如{from.Year + 4}。");
        return new Rows(law.Countable, from.Year, (last ?? from.Year) - from.Year + 1);
    }

    private sealed class Rows(IReadOnlyList<Indicator> countable, int firstYear, int years) : IRuleRows
    {
        private readonly List<Indicator> indicators = [];

        public JsonObject Body() => JsonSerializer.SerializeToNode(new IndicatorPlan(firstYear, years, indicators), OwnLaw.Json)!.AsObject();

        public void Add(Cells cells, ImportRow row)
        {
            var name = cells.RequireLine(Name, 60);
            if (name.Length > 0 && indicators.Exists(each => each.Name == name))
                cells.Fault(Name, "上面已经有这项指标。");
            if (cells.Text(Binding).Length == 0)
                cells.Fault(Binding, "请填写约束性或者预期性。");
            var how = HowCounted(cells, name);
            var (target, unit) = TargetOf(cells, how);
            indicators.Add(
                (how ?? new("", "", 0, "", false, Uncounted: "本系统没有这项指标的数据")) with
                {
                    Code = $"own_{indicators.Count + 1}",
                    Name = name,
                    CountedAs = how?.Name,
                    Target = target,
                    Unit = unit,
                    Binding = cells.Choice(Binding, Bindings, false),
                    Reached = cells.ReadLine(Reached, 40) is { Length: > 0 } reached ? reached : null,
                }
            );
        }

        private Indicator? HowCounted(Cells cells, string name)
        {
            if (cells.Optional(Counted) is not null)
                return cells.Choice<Indicator?>(Counted, [.. countable.Select(each => (each.Name, (Indicator?)each)), (Uncounted, null)], null);
            var same = countable.FirstOrDefault(each => UserInput.NameKey(each.Name) == UserInput.NameKey(name));
            if (same is null)
                cells.Note(Counted, "没有选统计口径：只列出目标，不统计完成值。");
            return same;
        }

        private static (decimal Target, string Unit) TargetOf(Cells cells, Indicator? how)
        {
            if (cells.Text(Target).Length == 0)
                cells.Fault(Target, "请填写目标值。");
            if (cells.Bounds(Target) is not { } bounds)
                return default;
            var typed = UserInput.Narrow(cells.Text(Target));
            var target = bounds.Lower ?? bounds.Upper ?? 0;
            var unit = UserInput.Narrow(cells.Optional(Unit) ?? (typed.EndsWith('%') ? "%" : bounds.Unit));
            if (
                bounds is { Lower: not null, Upper: not null }
                || typed[0] is '≤' or '<' or '≦'
                || typed.StartsWith('不') && bounds.Lower is null
                || target <= 0
            )
                cells.Fault(Target, "目标值应当是一个大于0、至少要达到的数；上限和范围不能作为目标。");
            else if (how is not null && unit.Length > 0 && unit != how.Unit)
                cells.Fault(Unit, $"这一项按“{how.Unit}”统计，请把目标值换算成这个单位。");
            else if (bounds.Unit.Length > 0 && UserInput.Narrow(bounds.Unit) != unit)
                cells.Fault(Unit, $"单位是{unit}，目标值后面却写着{bounds.Unit}，请核对。");
            else if (how?.Unit == "%" && (target > 100 || (target <= 1 && !typed.EndsWith('%'))))
                cells.Fault(Target, "请填写百分数，如95；表格软件可能去掉了百分号。");
            else if (how is null && unit.Length == 0)
                cells.Fault(Unit, "请填写单位。");
            return (target, how?.Unit ?? FormFields.ReadText(new(Unit) { MaxLength = 20, Optional = true }, Unit, unit, cells.Faults));
        }
    }
}
