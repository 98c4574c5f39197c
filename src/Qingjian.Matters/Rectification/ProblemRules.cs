namespace Qingjian.Matters.Rectification;

/// <summary>What a problem has to meet, whether it is typed in, imported or corrected; and the rules that several of its actions share.</summary>
internal sealed class ProblemRules(MattersDb db, IDivisions divisions)
{
    /// <param name="Target">Null for a registered enterprise, whose file gives name and division.</param>
    /// <param name="FoundOn">Null where a table does not say it.</param>
    internal sealed record Entry(string? Target, string Division, string Matter, string? Place, DateOnly? FoundOn)
    {
        public (string? Owner, string? Demand, DateOnly? MendBy) Order { get; init; }
    }

    public static readonly Rule<(DateOnly? FoundOn, DateOnly? MendBy)> DueAfterFinding = new("problem-due", "整改期限不早于发现日期", "", it =>
        it.MendBy < it.FoundOn ? "整改期限早于发现日期，请核对年份和月份。" : null
    )
    {
        Field = "mendBy",
    };

    /// <summary>A county does not decide on what the city handed to it.</summary>
    public static readonly Rule<(Problem Problem, UnitOfWork Work)> ByAssigner = new("problem-above", "由交办的单位决定", "", it =>
        it.Problem.AssignedIn?.StartsWith(it.Work.Caller.Division, StringComparison.Ordinal) == false ? "该问题是上级交办的，由交办的单位决定。" : null
    )
    {
        OfCaller = true,
    };

    public static readonly Rule<(Problem Problem, UnitOfWork Work)>[] EscalationRules =
    [
        new("problem-not-late", "已经超过整改期限", "", it => !(it.Problem.MendBy < it.Work.Today), "尚未超过整改期限。"),
        ByAssigner,
    ];

    public Rule<Entry>[] All =>
        [
            new("field-unfit", "写明问题", "", it => it.Matter.Length == 0, "请填写问题。") { Field = "matter" },
            new("problem-target", "有企业或对象", "", it => it.Target is "", "请选择企业或填写对象。") { Field = "target" },
            new("problem-division", "所在区县在管辖范围内", "", it => it.Target is not null && !IsInCallerArea(it.Division), "请填写管辖范围内的县（市、区）。")
            {
                Field = "division",
            },
            new("problem-found", "发现日期不晚于今天", "", it => it.FoundOn > db.Today, "发现日期不能晚于今天，请改正。") { Field = "foundOn" },
            new(
                "problem-found",
                "发现日期的年份有四位",
                "",
                it => it.FoundOn is { Year: > 1 and < FormFields.FirstYear },
                FormFields.DescribeWrongYear("发现日期")
            )
            {
                Field = "foundOn",
            },
            DueAfterFinding.For<Entry>(it => (it.FoundOn, it.Order.MendBy)),
            FormFields.BuildLengthRule<Problem, Entry>(nameof(Problem.Matter), it => it.Matter),
            FormFields.BuildLengthRule<Problem, Entry>(nameof(Problem.Target), it => it.Target),
            FormFields.BuildLengthRule<Problem, Entry>(nameof(Problem.Place), it => it.Place),
            FormFields.BuildLengthRule<Problem, Entry>(nameof(Problem.Owner), it => it.Order.Owner),
            FormFields.BuildLengthRule<Problem, Entry>(nameof(Problem.Demand), it => it.Order.Demand),
        ];

    public IEnumerable<Rule<Problem>> Stored => All.Select(rule => rule.For<Problem>(ToEntry));

    private static Entry ToEntry(Problem problem) =>
        new(problem.EnterpriseId is null ? problem.Target : null, problem.Division, problem.Matter, problem.Place, problem.FoundOn)
        {
            Order = (problem.Owner, problem.Demand, problem.MendBy),
        };

    private bool IsInCallerArea(string division) => divisions.Find(division) is not null && division.StartsWith(db.Caller.Division, StringComparison.Ordinal);
}
