using Qingjian.Matters.CrossChecks.Comparing;
using Qingjian.Matters.CrossChecks.Tables;
using Formulas = System.Collections.Generic.Dictionary<string, string>;

namespace Qingjian.Matters.CrossChecks.Settings;

/// <summary>The rows that have passed a step of a plan, or that meet one of its tests.</summary>
/// <param name="Test">The number of the condition within the step's tests; null for the whole step.</param>
/// <param name="Flag">The field of the rows that says whether they meet it.</param>
internal sealed record PlanStage(int Step, int? Test, string Rows, string? Flag);

/// <summary>A check, with what a trial shows of the plan from which it was made.</summary>
internal sealed record CompiledCheck(CrossCheck Check)
{
    public IReadOnlyList<PlanStage> Stages { get; init; } = [];

    /// <summary>The headings of the finding's cells.</summary>
    public IReadOnlyList<string> Headings { get; init; } = [];
    public IReadOnlyList<PlanPiece> Wording { get; init; } = [];
    public IReadOnlyList<string> Notes { get; init; } = [];
}

/// <summary>Writes a plan as the steps that a shipped check has. A row that cannot be judged leaves the chain with its reason.</summary>
internal sealed class CompilePlan
{
    private const int MaxSteps = 8,
        MaxConditions = 40,
        MaxJoins = 6,
        MaxCauses = 5,
        MostPairs = 20_000_000;

    private readonly CheckPlan plan;
    private readonly CrossTables tables;
    private readonly PlanColumns columns = new();
    private readonly PlanFormulas formulas;
    private readonly List<CrossStep> steps = [];
    private readonly List<PlanStage> stages = [];
    private readonly List<CrossTable> usedTables = [];
    private readonly List<(string Rows, List<string> Keys)> summed = [];
    private readonly List<string> ruleWords = [];

    // The step with the rows that have passed so far, and whether it may hold a row once for each of its counterparts.
    private string current = "";
    private bool hasPairs;

    private CompilePlan(CheckPlan plan, CrossTables tables) => (this.plan, this.tables, formulas) = (plan, tables, new(columns.ReadForCondition, plan.Lenient));

    /// <summary>The other table of a step, and the fields in which its rows have to agree with the plan's.</summary>
    /// <param name="LooseKeys">The same with similar names in place of parties; null if no party is among them.</param>
    private sealed record Counterparts(CrossTable Table, string Rows, List<string> Keys, List<string>? LooseKeys);

    /// <exception cref="FormatException">It says in Chinese what is missing or does not fit.</exception>
    public static CompiledCheck Compile(CheckPlan plan, string id, CrossTables tables) => new CompilePlan(plan, tables).Run(id);

    /// <summary>A stored plan whose tables have changed becomes a check that reports its fault, so that it can be opened and mended.</summary>
    public static CrossCheck CompileStored(CheckPlan plan, string id, CrossTables tables)
    {
        try
        {
            return Compile(plan, id, tables).Check;
        }
        catch (FormatException fault)
        {
            return new(id, plan.Title, "other", [], [], []) { Fault = fault.Message };
        }
    }

    private CompiledCheck Run(string id)
    {
        var conditions = plan.Steps.SelectMany(step => step.Where.Concat(step.Tests)).Sum(group => Math.Max(group.Conditions.Count, 1));
        if (plan.Steps.Count > MaxSteps || conditions > MaxConditions || plan.Steps.Any(step => step.Joins.Count > MaxJoins) || plan.Causes.Count > MaxCauses)
            throw new FormatException($"一项比对最多{MaxSteps}步、{MaxConditions}个条件、{MaxCauses}个案由，每步最多对应{MaxJoins}列。");
        if (plan.Steps.Zip(plan.Steps.Select(step => step.Id).Prepend(0)).Any(pair => pair.First.Id <= pair.Second))
            throw new FormatException("步骤的顺序有误，请删除最后添加的步骤后重试。");
        var table = UseTable(plan.Table);
        if (plan.ByOther && table.OtherTitle.Length == 0)
            throw new FormatException($"“{table.Name}”只有一列单位名称。");
        var own = columns.AddSide(0, new(table.Name, PlanField.ListOf(table, plan.ByOther), [], Carried: null));
        var whole = current = Add(new("", [new(table.Name) { ByOther = plan.ByOther, Set = own.Set }]));
        foreach (var (at, step) in plan.Steps.Index())
            try
            {
                AddStep(step, own);
                stages.Add(new(step.Id, Test: null, current, Flag: null));
            }
            catch (FormatException fault)
            {
                throw new FormatException($"第{at + 1}步：{fault.Message}", fault);
            }

        KeepEachRowOnce();
        var per =
            plan.Per == PlanPeriod.None ? null
            : plan.Per == PlanPeriod.Year ? "年度"
            : "月份";
        var wording = new PlanWording(plan, table.Name, columns);
        var result = Add(From(current) with { Set = wording.Set });
        var finding = wording.ToFinding(result) with { Beside = summed.ConvertAll(each => PairWithSummed(each.Rows, each.Keys, per)) };
        IReadOnlyList<string>[] required = [.. usedTables.Distinct().Where(each => each != CrossTables.Sources).Select(each => new[] { each.Name })];
        var check = new CrossCheck(id, UserInput.Line(plan.Title), "other", required, steps, [finding])
        {
            Rule = $"本局自建：在“{table.Name}”中，{string.Join('；', ruleWords)}。",
            Whole = whole,
            Per = per,
            Causes = plan.Causes,
            NextStep = UserInput.Text(plan.NextStep),
            Reopens = true,
        };
        return new(check)
        {
            Stages = stages,
            Headings = wording.Headings,
            Wording = wording.Pieces,
            Notes = [.. formulas.Notes],
        };
    }

    private void AddStep(PlanStep step, PlanColumns.Side own)
    {
        switch (step.Shape)
        {
            case PlanShape.Filter:
                AddTests(step);
                break;
            case PlanShape.Computed:
                AddComputed(step);
                break;
            case PlanShape.Totals:
                AddTotals(step);
                break;
            case PlanShape.Earlier:
                AddEarlier(step, own);
                break;
            default:
                AddMatch(step);
                break;
        }
    }

    private void AddComputed(PlanStep step)
    {
        var (value, name, label) = (formulas.Calculate(step.Value), columns.CreateName(), UserInput.Line(step.Name));
        if (label.Length is 0 or > 20)
            throw new FormatException("请填写新列的名称，不超过20字。");
        current = Add(From(current) with { Set = new Formulas { [name] = value.Formula } });
        columns.AddComputed(step.Id, value with { Formula = name, Label = label });
        ruleWords.Add($"{label}为{value.Label}");
    }

    private void AddMatch(PlanStep step)
    {
        var (byDistance, isAbsent) = (step.Shape is PlanShape.Near or PlanShape.Far, step.Shape is PlanShape.Missing or PlanShape.Far);
        if (byDistance && step.Metres is < 1 or > 50_000)
            throw new FormatException("距离请填写1至50000米。");
        if (byDistance && !plan.Lenient)
            current = Require(current, "非 为空(经度) 且 非 为空(纬度)", "没有坐标");
        var carried = new Formulas();
        var other = ReadCounterparts(step, isAbsent ? null : carried, needsKeys: !byDistance);
        columns.Matching = step.Id;
        var on = JoinGroups(step.Where, anyGroup: false, formulas.Compare);
        columns.Matching = null;
        var place = byDistance ? $"{step.Metres}米内" : "";
        ruleWords.Add($"“{other.Table.Name}”中{place}{(isAbsent ? "没有" : "有")}{DescribeJoins(step)}{(on is null ? "" : $"{on.Label}的")}记录");

        var match = From(current) with
        {
            Shape = byDistance ? CrossShape.Near : CrossShape.Period,
            With = [new(other.Rows)],
            By = other.Keys,
            On = on?.Formula,
            Within = byDistance ? $"{step.Metres}" : null,
            MostPairs = on is null && !byDistance ? null : MostPairs,
        };
        var alone = Add(match with { Outside = true });
        if (isAbsent || !plan.Lenient)
            alone = Require(alone, TestCovered(other.Table, step, "日期"), UnjudgedRows.DescribeUncovered(other.Table.Name));
        if (!plan.Lenient)
        {
            var possible = match with { On = on is null ? null : $"若空({on.Formula}, 1 = 1)" };
            if (on is not null)
                alone = SetAsideMatched(alone, possible, $"本行或“{other.Table.Name}”的对应行缺少条件所需的列（{on.Label}）");
            if (other.LooseKeys is not null)
                alone = SetAsideMatched(alone, possible with { By = other.LooseKeys }, DescribeSimilar(other.Table));
        }
        if (step.Shape == PlanShape.Paired)
            Add(From(alone) with { Unjudged = true, Reason = $"“{other.Table.Name}”中没有可对照的记录" });
        current = isAbsent ? alone : Add(match with { Set = carried, MostPairs = MostPairs });
        hasPairs |= !isAbsent;
        AddTests(step);
    }

    private void AddTotals(PlanStep step)
    {
        KeepEachRowOnce();
        var group = new PlanColumns.Grouping([], [], OwnMark: null, OtherMark: null, Doubts: null, plan.Lenient);
        var sums = new CrossStep("", [])
        {
            Shape = CrossShape.Sums,
            Figures = group.Figures,
            Set = group.Set,
        };
        if (step.With is null)
        {
            var (keys, _) = AddKeys(step, other: null);
            current = Add(sums with { From = [new(current)], By = keys });
            ruleWords.Add(step.Joins.Count == 0 ? "汇总全表" : $"按{string.Join('、', step.Joins.Select(join => columns.Read(join.Own).Label))}汇总");
        }
        else
            group = AddTotalsOfBoth(step, sums, group);
        columns.AddGrouping(step.Id, group);
        AddTests(step);
    }

    // The rows of both tables form the groups together, and then only the plan's own rows go on.
    private PlanColumns.Grouping AddTotalsOfBoth(PlanStep step, CrossStep sums, PlanColumns.Grouping group)
    {
        var other = ReadCounterparts(step, carried: null, needsKeys: true);
        columns.Alone = step.Id;
        var where = JoinGroups(step.Where, anyGroup: false, formulas.Compare);
        columns.Alone = null;
        ruleWords.Add($"与“{other.Table.Name}”中{DescribeJoins(step)}{(where is null ? "" : $"{where.Label}的")}记录分别汇总");
        if (other.LooseKeys is not null && !plan.Lenient)
        {
            var match = From(current) with { Shape = CrossShape.Period, With = [new(other.Rows)], By = other.Keys };
            var similar = Add(match with { From = [new(Add(match with { Outside = true }))], By = other.LooseKeys, Any = true });
            current = SetAsideMatched(current, match with { With = [new(similar)], By = ["本行"] }, DescribeSimilar(other.Table));
        }

        var (ownMark, otherMark, uncovered) = (columns.CreateName(), columns.CreateName(), columns.CreateName());
        var (otherSet, doubts) = (new Formulas { [otherMark] = "1" }, where is null || plan.Lenient ? null : columns.CreateName());
        if (doubts is not null)
        {
            var unknown = columns.CreateName();
            (otherSet[unknown], group.Figures[doubts]) = ($"当(为空({where!.Formula}), 1)", $"合计({unknown})");
        }
        var counted = Add(new("", [new(other.Rows) { Set = otherSet, Where = doubts is null ? where?.Formula : $"若空({where!.Formula}, 1 = 1)" }]));
        var outside = columns.CreateName();
        var ownSet = new Formulas { [ownMark] = "1", [outside] = $"当(非 若空({TestCovered(other.Table, step, "止日")}, 1 = 0), 1)" };
        group.Figures[uncovered] = $"合计({outside})";
        current = Add(sums with { From = [new(current) { Set = ownSet }, new(counted)], By = other.Keys, Keep = $"{ownMark} = 1" });
        current = Require(current, $"为空({uncovered})", UnjudgedRows.DescribeUncovered(other.Table.Name));
        summed.Add((counted, other.Keys));
        return group with { OwnMark = ownMark, OtherMark = otherMark, Doubts = doubts };
    }

    private void AddEarlier(PlanStep step, PlanColumns.Side own)
    {
        KeepEachRowOnce();
        var order = columns.Read(step.Order ?? throw new FormatException("请选择排序所用的时间。"));
        if (order.Kind is not (PlanKind.Day or PlanKind.Number or PlanKind.Month))
            throw new FormatException($"“{order.Label}”是{order.Kind.InChinese()}，不能用来排序。");
        if (step.Joins.Count == 0)
            throw new FormatException("请选择前后两条记录中须相同的列。");
        var (keys, _) = AddKeys(step, other: null);
        current = Require(current, $"非 为空({order.Formula})", $"“{order.Label}”未填写");
        var earlier = columns.AddSide(step.Id, own with { Carried = [], Prefix = "上一条的" });
        var keep = plan.Lenient ? null : "非 为空(对照行)";
        current = Add(From(current) with { Shape = CrossShape.Places, By = keys, Order = order.Formula, Set = earlier.Carried, Keep = keep });
        ruleWords.Add($"按{order.Label}与{DescribeJoins(step)}上一条记录比较");
        AddTests(step);
    }

    // Each condition becomes a field, so that a trial can count the rows that meet it.
    private void AddTests(PlanStep step)
    {
        var flags = new Formulas();
        var passes = JoinGroups(step.Tests, step.AnyGroup, condition =>
        {
            var (test, flag) = (formulas.Compare(condition), columns.CreateName());
            flags[flag] = test.Formula;
            return test with
            {
                Formula = flag,
                Gaps = [.. test.Gaps.Select(gap => gap with { Formula = $"当(非 为空({flag}) 或 非 为空({gap.Formula}), 1)" })],
            };
        });
        if (passes is null)
            return;
        var tested = Add(From(current) with { Set = flags });
        stages.AddRange(flags.Keys.Select((flag, at) => new PlanStage(step.Id, at, tested, flag)));
        var unknown = Add(From(tested) with { Keep = $"为空({passes.Formula})" });
        foreach (var gap in passes.Gaps)
            Add(From(unknown) with { Keep = $"为空({gap.Formula})", Unjudged = true, Reason = gap.Reason });
        Add(From(unknown) with { Unjudged = true, Reason = "除数为0，无法计算" });
        current = Add(From(tested) with { Keep = passes.Formula });
        ruleWords.Add(passes.Label);
    }

    private static PlanValue? JoinGroups(IReadOnlyList<PlanGroup> groups, bool anyGroup, Func<PlanCondition, PlanValue> compare)
    {
        var (outer, inner) = anyGroup ? ("或", "且") : ("且", "或");
        var joined = groups.Where(group => group.Conditions.Count > 0).Select(group => Join([.. group.Conditions.Select(compare)], inner, groups.Count > 1));
        return joined.ToList() is [_, ..] all ? Join(all, outer, inBrackets: false) : null;

        static PlanValue Join(List<PlanValue> parts, string word, bool inBrackets)
        {
            var label = string.Join($"，{word}", parts.Select(part => part.Label));
            return parts[0] with
            {
                Formula = $"({string.Join($" {word} ", parts.Select(part => $"({part.Formula})"))})",
                Label = inBrackets && parts.Count > 1 ? $"（{label}）" : label,
                Gaps = [.. parts.SelectMany(part => part.Gaps)],
            };
        }
    }

    private Counterparts ReadCounterparts(PlanStep step, Formulas? carried, bool needsKeys)
    {
        var table = UseTable(step.With);
        if (needsKeys && step.Joins.Count == 0)
            throw new FormatException($"请选择与“{table.Name}”对应的列。");
        var side = columns.AddSide(step.Id, new(table.Name, PlanField.ListOf(table), [], carried));
        // A name that the plan's own table has too is told apart by its table.
        var taken = PlanField.ListOf(usedTables[0]).Select(field => field.Label).ToHashSet();
        foreach (var (at, field) in side.Fields.Index().Where(each => taken.Contains(each.Item.Label)).ToList())
            side.Fields[at] = field with { Label = $"{(table == usedTables[0] ? "对应行" : table.Name)}的{field.Label}" };
        var rows = Add(new("", [new(table.Name) { Set = side.Set }]));
        var (keys, looseKeys) = AddKeys(step, side);
        return new(table, rows, keys, keys.SequenceEqual(looseKeys) ? null : looseKeys);
    }

    // Gives the columns of each join the same name on both sides.
    private (List<string> Keys, List<string> LooseKeys) AddKeys(PlanStep step, PlanColumns.Side? other)
    {
        var (set, keys, looseKeys) = (new Formulas(), new List<string>(), new List<string>());
        foreach (var join in step.Joins)
        {
            var (own, key) = (columns.Read(join.Own).RequireUnmasked(), columns.CreateName());
            if (own.Kind != PlanKind.Party && (!plan.Lenient || step.Shape != PlanShape.Missing))
                current = Require(current, $"非 为空({own.Formula})", $"“{own.Label}”未填写");
            set[key] = ToKey(own);
            keys.Add(key);
            looseKeys.Add(key);
            if (other is null)
                continue;
            columns.Alone = step.Id;
            var partner = columns.Read(join.Other ?? throw new FormatException($"请选择“{other.Table}”中与“{own.Label}”对应的列。"));
            columns.Alone = null;
            PlanFormulas.RequireSameKind(own, partner);
            other.Set[key] = ToKey(partner.RequireUnmasked());
            if (own.Kind == PlanKind.Party && join.Own.Step == 0)
            {
                var loose = looseKeys[^1] = columns.CreateName();
                (set[loose], other.Set[loose]) = (columns.NameLoosely(join.Own), columns.NameLoosely(join.Other));
            }
        }
        current = Add(From(current) with { Set = set });
        return (keys, looseKeys);

        string ToKey(PlanValue value) => value.Kind == PlanKind.Day && !plan.Lenient ? $"当日({value.Formula})" : value.Formula;
    }

    private string PairWithSummed(string rows, List<string> keys, string? per)
    {
        var groups = Add(From(current) with { Once = [.. keys, "单位", per ?? "单位"] });
        return Add(From(groups) with { Shape = CrossShape.Period, With = [new(rows)], By = keys, MostPairs = MostPairs });
    }

    // Otherwise a row with two counterparts would be summed twice.
    private void KeepEachRowOnce() => (current, hasPairs) = (hasPairs ? Add(From(current) with { Once = ["本行"] }) : current, false);

    /// <returns>The rows that the match does not find a counterpart for.</returns>
    private string SetAsideMatched(string rows, CrossStep match, string reason)
    {
        Add(match with { From = [new(rows)], Any = true, Unjudged = true, Reason = reason });
        return Add(match with { From = [new(rows)], Outside = true, MostPairs = null });
    }

    private string Require(string rows, string formula, string reason) => Add(new("", [new(rows) { Needs = formula, Reason = reason }]));

    private static string TestCovered(CrossTable table, PlanStep step, string until)
    {
        var name = Formula.Quote(table.Name);
        return table == CrossTables.Sources ? "1 = 1"
            : step.Latest ? $"覆盖({name}, 截至({name}), 截至({name}))"
            : $"覆盖({name}, 若空(日期, 截至({name})), 若空({until}, 日期, 截至({name})))";
    }

    private static string DescribeSimilar(CrossTable table) => $"“{table.Name}”中有名称相近的单位，未能确定是否为同一家";

    private string DescribeJoins(PlanStep step) =>
        step.Joins.Count == 0 ? "" : $"{string.Join('、', step.Joins.Select(join => columns.Read(join.Own).Label))}相同{(step.Where.Count == 0 ? "的" : "、")}";

    private CrossTable UseTable(string? name)
    {
        usedTables.Add(PlanColumns.FindTable(name, tables));
        return usedTables[^1];
    }

    private static CrossStep From(string rows) => new("", [new(rows)]);

    // No table has a name that begins with a tab.
    private string Add(CrossStep step)
    {
        steps.Add(step with { Name = $"\t{steps.Count}" });
        return steps[^1].Name;
    }
}
