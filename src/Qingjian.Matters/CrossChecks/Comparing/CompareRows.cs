using Qingjian.Matters.CrossChecks.Tables;
using Fields = System.Collections.Generic.Dictionary<string, Qingjian.Matters.CrossChecks.Comparing.Term>;

namespace Qingjian.Matters.CrossChecks.Comparing;

/// <summary>Takes the steps of one check in the database. Each leaves a temporary table with the fields that later ones use.</summary>
internal sealed partial class CompareRows(CrossCheck check, CrossStore store, Coverage coverage)
{
    /// <summary>The fields of every row: its key, the key of the row it was last compared with, its name, its party and its days.</summary>
    public static readonly string[] StandardFields = ["本行", "对照行", "写法", "单位", "区划", "日期", "止日", "月份", "年度"];

    private const string PartnerPrefix = "对方.";
    private readonly Dictionary<string, Relation> stepResults = [];
    private readonly Dictionary<string, string> columns = [];
    private string neededFieldsText = "";

    /// <param name="Sql">A table or a subquery.</param>
    internal sealed record Relation(string Sql, Dictionary<string, CrossKind> Kinds);

    /// <summary>The temporary tables with the rows that could not be judged.</summary>
    public List<(string Reason, string Table)> SetAside { get; } = [];

    public static string ColumnOf(CrossField field) => $"{(field.Kind == CrossKind.Text ? 't' : 'n')}{field.Slot}";

    /// <summary>All that formulas can name in the rows of a table. 应持证 is 2 where the whole industry needs a permit, and 1 where it depends.</summary>
    public static Fields FieldsOf(CrossTable table)
    {
        var fields = new Fields
        {
            ["本行"] = new("r.row_key", CrossKind.Key),
            ["对照行"] = Term.Null(CrossKind.Key),
            ["写法"] = new("p.id", CrossKind.Key),
            ["单位"] = new("p.party", CrossKind.Key),
            ["近名"] = new("p.loose_name", CrossKind.Key),
            ["区划"] = new("p.division", CrossKind.Text),
            ["日期"] = new("r.first_day", CrossKind.Day),
            ["止日"] = new("r.last_day", CrossKind.Day),
            ["月份"] = new("r.in_month", CrossKind.Number),
            ["年度"] = new("r.in_year", CrossKind.Number),
            ["天数"] = new("(r.last_day - r.first_day + 1)", CrossKind.Number),
            ["行业"] = new("p.industry", CrossKind.Text),
            ["应持证"] = new("p.needs_permit", CrossKind.Number),
            ["已登记"] = new("p.registered", CrossKind.Number),
            ["已关闭"] = new("p.closed", CrossKind.Number),
            ["经度"] = new("p.longitude", CrossKind.Number),
            ["纬度"] = new("p.latitude", CrossKind.Number),
        };
        if (HasOtherParty(table))
            (fields["往来单位"], fields["往来近名"], fields["往来经度"], fields["往来纬度"]) = (
                new("q.party", CrossKind.Key),
                new("q.loose_name", CrossKind.Key),
                new("q.longitude", CrossKind.Number),
                new("q.latitude", CrossKind.Number)
            );
        foreach (var field in table.Fields)
            fields[field.Name] = new($"r.{ColumnOf(field)}", field.Kind);
        return fields;
    }

    public async Task Run()
    {
        foreach (var (at, step) in check.Steps.Index())
        {
            var later = string.Join(' ', check.Steps.Skip(at + 1).Select(each => each.AllFormulas()).Concat(check.Findings.Select(HitWords.FieldsOf)));
            neededFieldsText = $"{step.AllFormulas()} {later}";
            var (from, where, fields) = await ApplyShape(step, await Union(step.From));
            AddComputedFields(fields, step.Set);
            neededFieldsText = $"{later} {string.Join(' ', step.Once)}";
            var kept = Select(fields, from, [.. where, ToCondition(step.Keep, fields)]);
            stepResults[step.Name] = kept with { Sql = await store.CreateTempTable(step.Once.Count == 0 ? kept.Sql : KeepOnce(kept, step.Once)) };
            if (step.Unjudged)
                SetAside.Add((step.Reason ?? step.Name, stepResults[step.Name].Sql));
        }
    }

    public Relation ResultOf(string step) => stepResults[step];

    public string Column(string name) => columns.TryGetValue(name, out var known) ? known : columns[name] = $"f{columns.Count}";

    private static bool HasOtherParty(CrossTable table) => table.OtherParty.Length > 0;

    private string KeepOnce(Relation rows, IReadOnlyList<string> by)
    {
        var (all, keys) = (string.Join(", ", rows.Kinds.Keys.Select(Column)), string.Join(", ", by.Select(Column)));
        return $"SELECT {all} FROM (SELECT x.*, row_number() OVER (PARTITION BY {keys} ORDER BY {all}) AS n FROM ({rows.Sql}) x) y WHERE n = 1";
    }

    // Counts the pairs from the sizes of the groups, without forming them.
    private async Task RefuseManyPairs(CrossStep step, Relation left, string right)
    {
        var keys = step.By.Select(Column).ToList();
        var (listed, grouped) = (string.Concat(keys.Select(key => $"{key}, ")), keys.Count == 0 ? "" : $" GROUP BY {string.Join(", ", keys)}");
        var sizes = await store.CreateTempTable($"SELECT {listed}count(*) AS n FROM {right}{grouped}", keys);
        var same = string.Concat(keys.Select(key => $" AND l.{key} = o.{key}"));
        var pairs = (await store.Read($"SELECT CAST(sum(o.n) AS DOUBLE PRECISION) FROM ({left.Sql}) l CROSS JOIN {sizes} o WHERE TRUE{same}"))[0][0];
        if (pairs as double? > step.MostPairs)
            throw new FormatException($"两张表需要逐一比较的行超过{step.MostPairs / 10_000}万对。请增加对应的列（如单位、编号），或先筛选以缩小范围。");
    }

    // CROSS JOIN tells SQLite to go through the left side once, and to look the right side up.
    private async Task<(string From, List<string> Where, Fields Fields)> ApplyShape(CrossStep step, Relation left)
    {
        var fields = FieldsWithAlias(left, "l");
        if (step.Shape is CrossShape.Sums or CrossShape.Repeats or CrossShape.Peers)
            return await JoinGroupFigures(step, left, fields);
        if (step.Shape == CrossShape.Places)
            return (await PairWithEarlier(step, left, fields), [], fields);
        if (step.With is null)
            return ($"({left.Sql}) l", [], fields);

        var right = await Union(step.With);
        var table = await store.CreateTempTable(right.Sql, [.. step.By.Where(right.Kinds.ContainsKey).Select(Column)]);
        var joinedFields = new Fields(fields.Concat(FieldsWithAlias(right, "o").Select(each => KeyValuePair.Create(PartnerPrefix + each.Key, each.Value))));
        List<string> conditions = [.. step.By.Select(name => ToCondition($"{name} = {PartnerPrefix}{name}", joinedFields)), ToCondition(step.On, joinedFields)];
        if (step.Shape == CrossShape.Near)
            conditions.Add(ToCondition($"距离(经度, 纬度, 对方.经度, 对方.纬度) * 1000 <= {step.Within}", joinedFields));
        var absent = step.Shape == CrossShape.Missing || step.Outside;
        if (step.MostPairs is not null)
            await RefuseManyPairs(step, left, table);
        if (absent || step.Any)
            return ($"({left.Sql}) l", [$"{(absent ? "NOT " : "")}EXISTS (SELECT 1 FROM {table} o WHERE {string.Join(" AND ", conditions)})"], fields);
        joinedFields["对照行"] = joinedFields[$"{PartnerPrefix}本行"];
        return ($"({left.Sql}) l CROSS JOIN {table} o", conditions, joinedFields);
    }

    // Pairs each row with an earlier row that has the same key. The first row has none, and its fields of the other row are empty.
    private async Task<string> PairWithEarlier(CrossStep step, Relation left, Fields fields)
    {
        var time = Formula.Sql(CompileFormula(step.Order ?? "日期", fields), CrossKind.Number);
        var keys = step.By.Select(name => CompileFormula(name, fields).Sql).ToList();
        var earlier = left.Kinds.Where(each => each.Key == "本行" || step.AllFormulas().Contains(PartnerPrefix + each.Key, StringComparison.Ordinal)).ToList();
        foreach (var (name, kind) in earlier)
            fields[PartnerPrefix + name] = new($"l.{Column(PartnerPrefix + name)}", kind);
        fields["对照行"] = fields[$"{PartnerPrefix}本行"];
        var known = string.Join(" AND ", keys.Append(time).Select(key => $"{key} IS NOT NULL"));
        var sorted = await store.CreateNumberedTable(
            $"{string.Concat(keys.Select((key, at) => $"{key} AS k{at}, "))}l.*",
            $"({left.Sql}) l WHERE {known}",
            string.Join(", ", [.. keys, time, fields["本行"].Sql])
        );
        var (same, partnerColumns) = (
            string.Concat(keys.Select((_, at) => $" AND o.k{at} = l.k{at}")),
            string.Join(", ", earlier.Select(each => $"o.{Column(each.Key)} AS {Column(PartnerPrefix + each.Key)}"))
        );
        var back = Enumerable
            .Range(1, step.Depth)
            .Select(depth => $"SELECT l.*, {partnerColumns} FROM {sorted} l LEFT JOIN {sorted} o ON o.rowid = l.rowid - {depth}{same}");
        return $"({string.Join(" UNION ALL ", back)}) l";
    }

    // Each row with the figures of its group.
    private async Task<(string, List<string>, Fields)> JoinGroupFigures(CrossStep step, Relation left, Fields fields)
    {
        var figures = (step.Figures ?? new Dictionary<string, string>())
            .Select(each => (Name: each.Key, Said: FigurePattern().Match(each.Value).Groups))
            .Select(each => (each.Name, How: each.Said["how"].Value, Of: CompileFormula(each.Said["of"].Value, fields)))
            .ToList();
        var (ranked, plain) = (figures.FindAll(each => each.How is "中位数" or "众数"), figures.FindAll(each => each.How is not ("中位数" or "众数")));
        var rows = ranked.Count > 0 ? await store.CreateTempTable(left.Sql) : $"({left.Sql})";
        List<string> keys = step.By.Count == 0 ? ["0"] : [.. step.By.Select(name => CompileFormula(name, fields).Sql)];
        var names = keys.Select((_, at) => $"k{at}").ToList();
        var (keyColumns, keyNames) = (string.Join(", ", keys.Zip(names, (key, name) => $"{key} AS {name}")), string.Join(", ", names));
        var sums = plain.Select(each => $"CAST({Aggregate(each.How, each.Of)} AS DOUBLE PRECISION) AS {Column(each.Name)}");
        var groups = await store.CreateTempTable(
            $"SELECT {string.Join(", ", sums.Prepend(keyColumns))} FROM {rows} l GROUP BY {string.Join(", ", keys.Select((_, at) => at + 1))}",
            names
        );
        var (from, where) = ($"{rows} l CROSS JOIN {groups} g", keys.Zip(names, (key, name) => $"g.{name} = {key}").ToList());
        var peer = CompileFormula(step.Each ?? "本行", fields).Sql;
        foreach (var (name, how, of) in plain)
            fields[name] = new($"g.{Column(name)}", how is "最小" or "最大" ? of.Kind : CrossKind.Number);
        foreach (var (name, how, of) in ranked)
        {
            var values = $"(SELECT DISTINCT {keyColumns}, {peer} AS peer, {Formula.Sql(of, CrossKind.Number)} AS v FROM {rows} l WHERE {of.Sql} IS NOT NULL) d";
            var table = await store.CreateTempTable(
                how == "中位数"
                    ? $"SELECT {keyNames}, avg(v) AS v FROM (SELECT d.*, row_number() OVER (PARTITION BY {keyNames} ORDER BY v) AS n, count(*) OVER (PARTITION BY {keyNames}) AS c FROM {values}) x WHERE 2 * n BETWEEN c AND c + 2 GROUP BY {keyNames}"
                    : $"SELECT {keyNames}, v FROM (SELECT {keyNames}, v, row_number() OVER (PARTITION BY {keyNames} ORDER BY count(*) DESC, v) AS n FROM {values} GROUP BY {keyNames}, v) x WHERE n = 1",
                names
            );
            from += $" LEFT JOIN {table} ON {string.Join(" AND ", names.Select(key => $"{table}.{key} = g.{key}"))}";
            fields[name] = new($"{table}.v", of.Kind);
        }
        return (from, where, fields);

        static string Aggregate(string how, Term of) =>
            how switch
            {
                "个数" => $"count(DISTINCT {of.Sql})",
                "合计" => $"sum({Formula.Sql(of, CrossKind.Number)})",
                "平均" => $"avg({Formula.Sql(of, CrossKind.Number)})",
                _ => $"{(how == "最小" ? "min" : "max")}({Formula.Sql(of, CrossKind.Number)})",
            };
    }

    // Concatenates the rows of several sources. A field that a source lacks is empty in its rows.
    private async Task<Relation> Union(IReadOnlyList<CrossSource> sources)
    {
        var parts = new List<(string From, List<string> Where, Fields Fields)>();
        foreach (var source in sources)
        foreach (var (from, where, fields) in RowsOf(source))
        {
            AddComputedFields(fields, source.Set);
            where.Add(ToCondition(source.Where, fields));
            foreach (
                var need in source.Needs is null ? []
                : source.Reason is null ? Formula.SplitAtAnd(source.Needs)
                : [source.Needs]
            )
            {
                var unfit = $"{from} WHERE {string.Join(" AND ", where)} AND NOT COALESCE({ToCondition(need, fields)}, FALSE)";
                var keys = $"{fields["本行"].Sql} AS {Column("本行")}, {fields["写法"].Sql} AS {Column("写法")}";
                SetAside.Add((source.Reason ?? UnjudgedRows.DescribeNeed(need), await store.CreateTempTable($"SELECT {keys} FROM {unfit}")));
            }
            parts.Add((from, [.. where, ToCondition(source.Needs, fields)], fields));
        }
        var all = parts.SelectMany(part => part.Fields).DistinctBy(each => each.Key).ToList();
        var selects = parts.ConvertAll(part =>
            Select(all.ToDictionary(each => each.Key, each => FieldOrNull(part.Fields, each.Key, each.Value.Kind)), part.From, part.Where)
        );
        return selects[0] with { Sql = string.Join(" UNION ALL ", selects.Select(each => each.Sql)) };

        static Term FieldOrNull(Fields fields, string name, CrossKind kind) => fields.TryGetValue(name, out var own) && own.Fits(kind) ? own : Term.Null(kind);
    }

    private IEnumerable<(string From, List<string> Where, Fields Fields)> RowsOf(CrossSource source)
    {
        if (stepResults.TryGetValue(source.Table, out var step))
        {
            yield return ($"{step.Sql} s", ["TRUE"], FieldsWithAlias(step, "s"));
            yield break;
        }
        var table = coverage.Tables.FindByName(source.Table) ?? throw new FormatException($"没有“{source.Table}”表。");
        var (own, other) = source.ByOther ? ("other", "named") : ("named", "other");
        var parties = HasOtherParty(table) ? "CROSS JOIN cross_party p CROSS JOIN cross_party q" : "CROSS JOIN cross_party p";
        var conditions = $"r.table_key = '{table.Key}' AND p.id = r.{own}{(HasOtherParty(table) ? $" AND q.id = r.{other}" : "")}";
        if (table != CrossTables.Sources)
            yield return ($"matters_cross_row r {parties}", [conditions, "NOT r.outdated"], FieldsOf(table));
        if (table.InRegister)
            yield return ($"cross_entry r {parties}", [conditions], FieldsOf(table));
    }

    private Relation Select(Fields fields, string from, IEnumerable<string> where)
    {
        var kept = fields
            .Where(each =>
                StandardFields.Contains(each.Key)
                || (!each.Key.StartsWith(PartnerPrefix, StringComparison.Ordinal) && neededFieldsText.Contains(each.Key, StringComparison.Ordinal))
            )
            .ToList();
        return new(
            $"SELECT {string.Join(", ", kept.Select(each => $"{each.Value.Sql} AS {Column(each.Key)}"))} FROM {from} WHERE {string.Join(" AND ", where)}",
            kept.ToDictionary(each => each.Key, each => each.Value.Kind)
        );
    }

    private Fields FieldsWithAlias(Relation rows, string alias) =>
        rows.Kinds.ToDictionary(each => each.Key, each => new Term($"{alias}.{Column(each.Key)}", each.Value));

    private void AddComputedFields(Fields fields, IReadOnlyDictionary<string, string>? formulas)
    {
        foreach (var (name, formula) in formulas ?? new Dictionary<string, string>())
            fields[name] = CompileFormula(formula, fields);
    }

    private string ToCondition(string? formula, Fields fields) => formula is null ? "TRUE" : Formula.Sql(CompileFormula(formula, fields), CrossKind.Truth);

    private Term CompileFormula(string formula, Fields fields) =>
        Formula.Read(
            formula,
            name =>
                fields.TryGetValue(name, out var field) ? field
                : name == "今天" ? Term.Of(coverage.Today.DayNumber, CrossKind.Day)
                : check.Tolerances.FirstOrDefault(each => each.Name == name) is { } tolerance ? Term.Of((double)tolerance.Value)
                : null,
            coverage
        );

    [GeneratedRegex(@"^(?<how>合计|个数|平均|最小|最大|中位数|众数)\((?<of>.+)\)$")]
    private static partial Regex FigurePattern();
}
