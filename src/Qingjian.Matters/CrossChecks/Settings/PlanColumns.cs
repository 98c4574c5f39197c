using Qingjian.Matters.CrossChecks.Tables;
using Formulas = System.Collections.Generic.Dictionary<string, string>;

namespace Qingjian.Matters.CrossChecks.Settings;

/// <summary>The columns that the steps of a plan may name. A column gets a name of its own in the engine when it is first used, and is then added to the
/// formulas of the step that supplies it, so that columns of two tables never collide.</summary>
internal sealed class PlanColumns
{
    private readonly Dictionary<int, Side> sides = [];
    private readonly Dictionary<int, PlanValue> computed = [];
    private readonly Dictionary<int, Grouping> groupings = [];
    private readonly Dictionary<PlanColumn, PlanValue> figures = [];
    private int nameCount;

    /// <summary>The rows of the plan's table, or the other rows of a step.</summary>
    /// <param name="Set">The formulas with which the rows are read.</param>
    /// <param name="Carried">The formulas with which a pair takes over the other row's columns; null where later steps cannot use them.</param>
    internal sealed record Side(string Table, List<PlanField> Fields, Formulas Set, Formulas? Carried, string Prefix = "");

    /// <param name="Doubts">The figure that counts the other rows of which it is unknown whether they count.</param>
    internal sealed record Grouping(Formulas Figures, Formulas Set, string? OwnMark, string? OtherMark, string? Doubts, bool Lenient);

    /// <summary>The step whose other row is being matched. Its columns are those of the counterpart.</summary>
    public int? Matching { get; set; }

    /// <summary>The step whose other table is being read by itself. No further column can be named.</summary>
    public int? Alone { get; set; }

    /// <summary>The columns that conditions have used and that a sentence can show, in their order.</summary>
    public List<PlanColumn> Used { get; } = [];

    public static CrossTable FindTable(string? name, CrossTables tables) =>
        tables.FindByName(name ?? "") is { } table && (table.Party.Length > 0 || table == CrossTables.Sources)
            ? table
            : throw new FormatException(string.IsNullOrEmpty(name) ? "请选择表。" : $"本局没有“{name}”表，请先导入该表或改选其他表。");

    // The last letter keeps one name from being the beginning of another.
    public string CreateName() => $"Ω{++nameCount}x";

    public Side AddSide(int step, Side side) => sides[step] = side;

    public void AddComputed(int step, PlanValue value) => computed[step] = value;

    public void AddGrouping(int step, Grouping grouping) => groupings[step] = grouping;

    public PlanValue ReadForCondition(PlanColumn column)
    {
        var value = Read(column);
        if (Alone is null && (column.Step != Matching || sides[column.Step].Carried is not null) && !Used.Contains(column))
            Used.Add(column);
        return value;
    }

    public PlanValue Read(PlanColumn column)
    {
        if (Alone is { } alone && (column.Step != alone || column.Figure is not null))
            throw new FormatException($"此处只能选择“{sides[alone].Table}”的列，不能选择“{column.Field}”。");
        if (column.Figure is { } figure)
            return figures.TryGetValue(column, out var known) ? known : figures[column] = AddFigure(column, figure);
        var value = computed.GetValueOrDefault(column.Step) ?? ReadCell(column);
        if (!column.AsNumber || value.Kind != PlanKind.Text)
            return value;
        var number = $"数值({value.Formula})";
        return value with { Formula = number, Kind = PlanKind.Number, Gaps = [.. value.Gaps, new(number, $"“{value.Label}”不是数字")] };
    }

    /// <summary>The field in which similar names of a party agree.</summary>
    public string NameLoosely(PlanColumn party) => FindOrAdd(sides[party.Step].Set, party.Field == "单位" ? "近名" : "往来近名");

    private string FindOrAdd(Formulas formulas, string formula)
    {
        if (formulas.FirstOrDefault(each => each.Value == formula).Key is not { } name)
            formulas[name = CreateName()] = formula;
        return name;
    }

    private PlanValue ReadCell(PlanColumn column)
    {
        if (column.Field.Length == 0)
            throw new FormatException("请选择列。");
        var side = sides.GetValueOrDefault(column.Step) ?? throw new FormatException($"“{column.Field}”所在的步骤已删除或排在后面，请重新选择。");
        var field = side.Fields.Find(each => each.Name == column.Field) ?? throw new FormatException($"“{side.Table}”中没有“{column.Field}”列，请重新选择。");
        var (name, label) = (FindOrAdd(side.Set, field.Name), side.Prefix + field.Label);
        var formula =
            column.Step == 0 || column.Step == Alone ? name
            : column.Step == Matching ? $"对方.{name}"
            : side.Carried is not null ? FindOrAdd(side.Carried, $"对方.{name}")
            : throw new FormatException($"“{side.Table}”可能有多条对应记录，不能在此处直接使用“{field.Label}”。请改选合计等汇总值，或改用“逐行对照”。");
        return new(formula, field.Kind, label)
        {
            Unit = field.Unit,
            Gaps = [new(formula, $"“{label}”未填写")],
            IsMasked = field.IsMasked,
        };
    }

    private PlanValue AddFigure(PlanColumn column, PlanFigure figure)
    {
        var group = groupings.GetValueOrDefault(column.Group) ?? throw new FormatException($"“{column.Field}”的{figure.InChinese()}需要先有“汇总比较”一步。");
        var (isOther, outer) = (column.Step == column.Group, (Matching, Alone));
        if (column.Step > column.Group)
            throw new FormatException($"“{column.Field}”所在的步骤排在后面，不能汇总。");
        (Matching, Alone) = (null, isOther && sides.ContainsKey(column.Step) ? column.Step : null);
        var of = Read(column with { Figure = null, Group = 0 }).RequireUnmasked();
        (Matching, Alone) = outer;
        if (!Fits(figure, of.Kind))
            throw new FormatException($"“{of.Label}”是{of.Kind.InChinese()}，不能求{figure.InChinese()}。");

        var (label, mark) = (DescribeFigure(of, figure), isOther ? group.OtherMark : group.OwnMark);
        var formula = FindOrAdd(group.Figures, $"{NameFigure(figure)}({of.Formula})");
        var gaps = new List<PlanGap>();
        // The other table has no row for the group: its sum is nought, because the table is complete there.
        if (isOther && figure == PlanFigure.Sum)
            formula = $"若空({formula}, 0)";
        if (!group.Lenient && figure is PlanFigure.Sum or PlanFigure.Mean)
        {
            var unfilled = FindOrAdd(group.Figures, $"合计(当({(mark is null ? "" : $"{mark} = 1 且 ")}为空({of.Formula}), 1))");
            formula = $"当(为空({unfilled}), {formula})";
            gaps.Add(new($"当(为空({unfilled}), 1)", $"同组中有的行“{of.Label}”未填写或不是数字，无法汇总"));
        }
        if (isOther && group.Doubts is { } doubts)
        {
            formula = $"当(为空({doubts}), {formula})";
            gaps.Add(new($"当(为空({doubts}), 1)", $"“{sides[column.Step].Table}”中有的行缺少条件所需的列，无法汇总"));
        }
        var name = FindOrAdd(group.Set, formula);
        return new(name, figure == PlanFigure.Count ? PlanKind.Number : of.Kind, label)
        {
            Unit = figure == PlanFigure.Count ? "" : of.Unit,
            Gaps = [.. gaps, new(name, $"没有可供计算“{label}”的记录")],
        };
    }

    public static bool Fits(PlanFigure figure, PlanKind kind) =>
        figure == PlanFigure.Count || kind == PlanKind.Number || (kind == PlanKind.Day && figure is PlanFigure.Least or PlanFigure.Most);

    public static string DescribeFigure(PlanValue of, PlanFigure figure) =>
        of.Kind == PlanKind.Day && figure != PlanFigure.Count ? $"{(figure == PlanFigure.Least ? "最早" : "最晚")}{of.Label}" : of.Label + figure.InChinese();

    /// <summary>What the engine calls a figure.</summary>
    public static string NameFigure(PlanFigure figure) => figure == PlanFigure.Commonest ? "众数" : figure.InChinese().TrimEnd('值');
}
