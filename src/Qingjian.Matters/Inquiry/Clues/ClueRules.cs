namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>The rules that a clue must meet, whether it is typed in, found on a patrol or corrected, and the rule that most of its actions share.</summary>
internal sealed class ClueRules(MattersDb db, InquiryLaw law, IDivisions divisions)
{
    public const string Incomplete = "clue-incomplete";

    public static readonly Rule<Clue> NotInCase = new("already-filed", "还没有提请立案", "", it =>
        it.CaseId is null ? null : "该条线索已经提请立案，请在案件中办理。"
    );

    /// <summary>Builds the rules for the content of a clue, whether it is typed in or corrected.</summary>
    /// <param name="registeredAt">When the clue is or was entered.</param>
    public Rule<NewClue>[] BuildRules(DateTimeOffset registeredAt) =>
        [
            CreateRule(
                "sourceCode",
                "来源在线索来源表中",
                it => !law.Sources(db.Today).HasSource(it.SourceCode, it.SourceSubcode),
                "来源不在线索来源表中，请重新选择。"
            ),
            CreateRule("sourceCode", "网格员上报本人巡查发现或群众反映的问题", IsOfAnotherPost, "该来源的线索由执法人员登记。请选择日常检查或群众举报。"),
            CreateRule("element", "有环境要素", it => law.Sources(db.Today).Elements.All(each => each.Code != it.Element), "请选择环境要素。"),
            CreateRule("foundAt", "发现时间不晚于登记时间", it => it.FoundAt > registeredAt, "发现时间不能晚于登记时间。"),
            CreateRule("foundAt", "发现时间的年份有四位", it => it.FoundAt.Year is > 1 and < FormFields.FirstYear, FormFields.DescribeWrongYear("发现时间")),
            CreateRule("content", "写明反映的事项", it => it.Content.Length == 0, "请填写反映的事项：时间、地点和具体情况。"),
            CreateRule("target", "写明被反映方", it => it.Target.Length == 0, "请填写被反映的单位、个人或地点。"),
            CreateRule("place", "没有选企业的写明地点", it => it.EnterpriseId is null && it.Place.Length == 0, "请填写地点。"),
            CreateRule("place", "经度和纬度一起填写", HasHalfPosition, "经度和纬度须同时填写，请核对。"),
            CreateRule("division", "有所在区县", it => it.EnterpriseId is null && divisions.Find(it.Division) is null, "请选择所在区县。"),
            CreateRule("division", "所在区县在管辖范围内", IsOutsideArea, "所选区县不在您的管辖范围内，请转给有管辖权的单位登记。"),
            FormFields.BuildLengthRule<Clue, NewClue>(nameof(Clue.Content), it => it.Content),
            FormFields.BuildLengthRule<Clue, NewClue>(nameof(Clue.Target), it => it.Target),
            FormFields.BuildLengthRule<Clue, NewClue>(nameof(Clue.Place), it => it.Place),
        ];

    public IEnumerable<Rule<Clue>> BuildStoredRules(Clue stored) => BuildRules(stored.RegisteredAt).Select(rule => rule.For<Clue>(ToNewClue));

    // Leaves out the subcode, because a correction of the source removes it.
    public static NewClue ToNewClue(Clue clue) =>
        new()
        {
            SourceCode = clue.SourceCode,
            FoundAt = clue.FoundAt,
            EnterpriseId = clue.EnterpriseId,
            Target = clue.Target,
            Division = clue.Division,
            Place = clue.Place,
            Element = clue.Element,
            Content = clue.Content,
        };

    private static bool HasHalfPosition(NewClue it) => (it.Longitude, it.Latitude) is not ((null, null) or (>= -180 and <= 180, >= -90 and <= 90));

    private bool IsOfAnotherPost(NewClue it) =>
        law.Sources(db.Today) is var all
        && all.HasSource(it.SourceCode, it.SourceSubcode)
        && !all.FilterForCaller(db.Caller).HasSource(it.SourceCode, it.SourceSubcode);

    private bool IsOutsideArea(NewClue it) => it.EnterpriseId is null && !it.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal);

    private static Rule<NewClue> CreateRule(string field, string condition, Func<NewClue, bool> isBroken, string message) =>
        new(Incomplete, condition, "", isBroken, message) { Field = field };
}
