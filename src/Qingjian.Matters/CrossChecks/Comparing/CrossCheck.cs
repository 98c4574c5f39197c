namespace Qingjian.Matters.CrossChecks.Comparing;

internal enum CrossShape
{
    [Label("另一张表中没有")]
    Missing,

    [Label("合计不一致")]
    Sums,

    [Label("前后两条记录相冲突")]
    Places,

    [Label("同一个值重复出现")]
    Repeats,

    [Label("日期或数值不符")]
    Period,

    [Label("与同类相差很大")]
    Peers,

    [Label("在某个地点附近")]
    Near,
}

/// <summary>One check, as a file of <c>law/cross-checks</c> gives it. docs/rules/matters/cross-checks.md explains its steps and formulas.</summary>
/// <param name="Tables">The required tables: at least one from each list.</param>
internal sealed record CrossCheck(
    string Id,
    string Title,
    string Element,
    IReadOnlyList<IReadOnlyList<string>> Tables,
    IReadOnlyList<CrossStep> Steps,
    IReadOnlyList<CrossFinding> Findings
)
{
    /// <summary>What is a hit, in words, with the names of tolerances in braces.</summary>
    public string Rule { get; init; } = "";
    public IReadOnlyList<CrossTolerance> Tolerances { get; init; } = [];

    /// <summary>The step that holds all rows that are examined, if one does. Each of them is then a hit, cannot be judged, or is clean.</summary>
    public string? Whole { get; init; }

    /// <summary>Why a bureau's own check cannot run, as when a column of its table has gone.</summary>
    public string? Fault { get; init; }

    /// <summary>年度 or 月份 if a party gets one hit per year or month; null if it gets a single hit.</summary>
    public string? Per { get; init; }

    /// <summary>Each row is a breach by itself, so a later one lists a settled hit again.</summary>
    public bool Reopens { get; init; }

    /// <summary>Each of its rows belongs to a report that may be a false certificate.</summary>
    public bool CountsReports { get; init; }

    /// <summary>Codes of the catalogue, with an item behind a slash.</summary>
    public IReadOnlyList<string> Causes { get; init; } = [];
    public IReadOnlyList<string> Explanations { get; init; } = [];
    public string NextStep { get; init; } = "";
    public IReadOnlyList<CrossExample> Examples { get; init; } = [];

    /// <summary>The names of all tables and steps that it reads.</summary>
    public IEnumerable<string> ListTableNames() =>
        Steps.SelectMany(step => step.From.Concat(step.With ?? [])).Select(source => source.Table).Concat(Tables.SelectMany(some => some));
}

internal sealed record CrossTolerance(string Name, decimal Value, string Unit);

/// <summary>Rows of a table, or of an earlier step.</summary>
internal sealed record CrossSource(string Table)
{
    /// <summary>The second party of each row is taken as its party.</summary>
    public bool ByOther { get; init; }

    /// <summary>Further fields, by their formulas.</summary>
    public IReadOnlyDictionary<string, string>? Set { get; init; }
    public string? Where { get; init; }

    /// <summary>A row for which this does not hold cannot be judged, and is counted.</summary>
    public string? Needs { get; init; }

    /// <summary>Why such a row cannot be judged. Without it the reason is worked out from the formula.</summary>
    public string? Reason { get; init; }
}

/// <summary>One step of a check, which applies one shape to rows. The rows stay individual, so that a hit can show them.</summary>
internal sealed record CrossStep(string Name, IReadOnlyList<CrossSource> From)
{
    /// <summary>Null for a step that only filters rows.</summary>
    public CrossShape? Shape { get; init; }

    /// <summary>The rows to compare with.</summary>
    public IReadOnlyList<CrossSource>? With { get; init; }

    /// <summary>Fields in which two rows, or the rows of a group, agree.</summary>
    public IReadOnlyList<string> By { get; init; } = [];
    public string? On { get; init; }

    /// <summary>Keeps a row once if it has any counterpart, instead of once per counterpart.</summary>
    public bool Any { get; init; }

    /// <summary>The aggregates of a group, such as 合计(移出量).</summary>
    public IReadOnlyDictionary<string, string>? Figures { get; init; }

    /// <summary>For a median or a commonest value: rows that agree in this field and in the value count once.</summary>
    public string? Each { get; init; }

    /// <summary>The time by which rows are ordered; Depth is the number of earlier rows that each is compared with.</summary>
    public string? Order { get; init; }
    public int Depth { get; init; } = 1;

    /// <summary>Distance in metres; Outside selects the rows that have no counterpart, or none that near.</summary>
    public string? Within { get; init; }
    public bool Outside { get; init; }
    public IReadOnlyDictionary<string, string>? Set { get; init; }
    public string? Keep { get; init; }

    /// <summary>Its rows are counted among those that cannot be judged.</summary>
    public bool Unjudged { get; init; }

    /// <summary>Why they cannot be judged, where the step's name does not say it.</summary>
    public string? Reason { get; init; }

    /// <summary>Of the rows that agree in these fields only one is kept.</summary>
    public IReadOnlyList<string> Once { get; init; } = [];

    /// <summary>The step is refused if it would compare more pairs of rows than this.</summary>
    public int? MostPairs { get; init; }

    /// <summary>All formulas and keys of the step as one text, used to find the fields that it needs.</summary>
    public string AllFormulas() =>
        string.Join(
            ' ',
            From.Concat(With ?? [])
                .SelectMany(source => new[] { source.Where, source.Needs }.Concat(source.Set?.Values ?? []))
                .Concat([On, Each, Order, Within, Keep, Within is null ? null : "经度 纬度", .. By, .. Once, .. Figures?.Values ?? [], .. Set?.Values ?? []])
        );
}

/// <summary>What the rows of a step say about their party.</summary>
/// <param name="Sentence">With figures in braces: {行数}, {起}, {止}, {合计 移出量}, or the name of a tolerance.</param>
/// <param name="Figure">The same in a few words, for the list.</param>
internal sealed record CrossFinding(string From, string Sentence, string Figure)
{
    /// <summary>The tolerance that says how many rows make a hit.</summary>
    public string? Least { get; init; }

    /// <summary>Fields whose sums are drawn by month; without any, the rows are counted.</summary>
    public IReadOnlyList<string> Chart { get; init; } = [];

    /// <summary>Figures in braces that a trial lists for each hit.</summary>
    public IReadOnlyList<string> Cells { get; init; } = [];

    /// <summary>Steps whose counterparts are shown with the hit of the same party and period, and are not counted among its rows.</summary>
    public IReadOnlyList<string> Beside { get; init; } = [];
}

/// <param name="Tables">Lines of csv by the name of the table.</param>
/// <param name="Hits">For each party that is hit, words of its sentence. All other parties are innocent.</param>
internal sealed record CrossExample(IReadOnlyDictionary<string, IReadOnlyList<string>> Tables, IReadOnlyDictionary<string, string> Hits)
{
    /// <summary>The part of the rule that it shows.</summary>
    public string Clause { get; init; } = "";

    /// <summary>Tolerances that differ from the file's, so that a few rows suffice.</summary>
    public IReadOnlyDictionary<string, decimal>? Tolerances { get; init; }

    /// <summary>How many rows cannot be judged; null where the example does not say.</summary>
    public int? Unjudged { get; init; }
}
