using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Forms;

/// <summary>One question of a form.</summary>
/// <param name="Id">Unique in the form.</param>
/// <param name="Group">Section that it stands in.</param>
/// <param name="Question">As asked.</param>
/// <param name="How">Hint: where to look, what to compare.</param>
/// <param name="Evidence">Kinds of evidence that prove the answer.</param>
/// <param name="AnswerType">Kind of its answer.</param>
/// <param name="ViolationCodes">Causes that a finding points to.</param>
/// <param name="EvidenceOnNo">A finding asks for a photo of it.</param>
/// <param name="Key">Must be answered.</param>
public sealed partial record FormQuestion(
    string Id,
    string Group,
    string Question,
    string How,
    IReadOnlyList<string> Evidence,
    AnswerType AnswerType,
    IReadOnlyList<string> ViolationCodes,
    bool EvidenceOnNo,
    bool Key
)
{
    /// <summary>The maximum number of entries of a repeat.</summary>
    public const int MaxEntries = 50;

    // [Required] tells the interface document that a field is always written, even as null.

    /// <summary>Unit of a number. Without a unit and without a range, the answer includes its own unit and may be any text.</summary>
    [Required]
    public string? Unit { get; init; }

    /// <summary>The words of a choice.</summary>
    [Required]
    public IReadOnlyList<string> Choices { get; init; } = [];

    /// <summary>Asked only after certain answers to one question. Other conditions are in <see cref="AskedWhen"/>.</summary>
    [Required]
    public ShownWhen? ShownWhen { get; init; }

    /// <summary>Article that asks for it, e.g. 排污许可管理条例第十七条.</summary>
    [Required]
    public string? Article { get; init; }

    /// <summary>The sentences that its answers write into the record; null if question and answer are recorded verbatim.</summary>
    [Required]
    public FormSentences? Says { get; init; }

    /// <summary>HJ 212 code of the factor whose value the question asks for, e.g. a21002; the answer is compared with that factor's limit.</summary>
    [Required]
    public string? Factor { get; init; }

    /// <summary>The questions of <c>law/enforcement-matters</c> that this question already covers, and which are therefore left out. Null for none.</summary>
    [Required]
    public IReadOnlyList<string>? SameAs { get; init; }

    // The following properties are omitted from the JSON while null, so that forms without them keep their digest.

    /// <summary>The question is asked only when earlier answers meet this condition.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FormCondition? AskedWhen { get; init; }

    /// <summary>The numbers that it takes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FormRange? Range { get; init; }

    /// <summary>A condition that the answer must meet.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FormCondition? Constraint { get; init; }

    /// <summary>The message for an answer outside its range or constraint.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ConstraintMessage { get; init; }

    /// <summary>A suggested answer. It counts only once the officer has accepted it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Default { get; init; }

    /// <summary>Which of its own answers are findings; null for the “no” of a yes-or-no question.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FormCondition? FindingWhen { get; init; }

    /// <summary>The repeat to which the question belongs; it is asked in each entry.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Repeat { get; init; }

    /// <summary>The facts among which the officer chooses after a finding.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<FormFact>? Facts { get; init; }

    /// <summary>The condition for asking the question, in whichever form it is written; null for always.</summary>
    public FormCondition? GetCondition() =>
        ShownWhen is { } when
            ? new([
                .. when.Answers.Select(answer => new[] { new FormTest(when.Item, FormComparison.Equal, answer, Negated: false, Counted: false, Other: null) }),
            ])
            : AskedWhen;

    /// <summary>Whether an answer is a finding, which asks what was seen and points to the causes.</summary>
    public bool IsFinding(string answer) =>
        !string.IsNullOrWhiteSpace(answer) && (FindingWhen?.Holds(_ => (this, answer.Trim())) ?? (AnswerType == AnswerType.YesNoNa && answer.Trim() == "no"));

    /// <summary>The defects that prevent the question from being asked or recorded, by field of the law file, in Chinese.</summary>
    public IEnumerable<(string Field, string Message)> ListFlaws()
    {
        if (AnswerType == AnswerType.Choice && Choices.Count < 2)
            yield return ("choices", "至少要有两个选项");
        if (AnswerType == AnswerType.Several && Choices.Count == 0)
            yield return ("choices", "至少要有一个选项");
        if (Factor is not null && (AnswerType != AnswerType.Number || Unit is null))
            yield return ("factor", "只有带单位的数值题才能对应监测因子");
        foreach (var flaw in Says?.ListFlaws(AnswerType == AnswerType.YesNoNa) ?? [])
            yield return flaw;
        foreach (var flaw in Facts?.SelectMany(fact => fact.ListFlaws()) ?? [])
            yield return ("facts", flaw);
        if (Facts?.DistinctBy(fact => fact.Label).Count() < Facts?.Count)
            yield return ("facts", "各种情况的简称不能重复");
    }

    /// <summary>Why the answer cannot be compared with the limit of its factor, in Chinese; null if it can, or if there is no factor.</summary>
    /// <param name="find">The factor of a code, or null.</param>
    public string? ValidateFactor(Func<string, Factor?> find)
    {
        ArgumentNullException.ThrowIfNull(find);
        if (Factor is null)
            return null;
        if (find(Factor) is not { } factor)
            return $"未找到监测因子“{Factor}”，请填写HJ 212的因子编码，如a21002";
        return Unit is null || factor.Unit.Length == 0 || NormaliseUnit(Unit) == NormaliseUnit(factor.Unit)
            ? null
            : $"{factor.Name}的单位应为{factor.Unit}，否则不能与限值比较";

        static string NormaliseUnit(string unit) => unit.Replace('³', '3').Replace('μ', 'u').Replace("℃", "degC", StringComparison.Ordinal).ToUpperInvariant();
    }

    /// <summary>The answer as the record states it. An answer given for a whole group reads 未发现问题, which claims less than 是.</summary>
    public string DescribeAnswer(FormAnswer given)
    {
        ArgumentNullException.ThrowIfNull(given);
        return given is { Together: true, Answer: "yes" or "no" } && !IsFinding(given.Answer) ? "未发现问题" : FormatAnswer(given.Answer);
    }

    /// <summary>The answer as a paper says it.</summary>
    public string FormatAnswer(string answer) =>
        AnswerType switch
        {
            AnswerType.YesNoNa => answer switch
            {
                "yes" => "是",
                "no" => "否",
                "na" => "不适用",
                _ => answer,
            },
            AnswerType.Number when Unit is not null => ParseUndetected(answer)?.InWords(Unit) ?? $"{answer}{Unit}",
            AnswerType.Day when ParseDay(answer) is { } day => BeijingTime.InChinese(day),
            AnswerType.Several => string.Join('、', SplitChoices(answer)),
            AnswerType.Time when ParseDateTime(answer, "HH:mm") is { } time => $"{time.Hour}时{time.Minute}分",
            AnswerType.Moment when ParseDateTime(answer, "yyyy-MM-dd'T'HH:mm") is { } at => at.ToString("yyyy年M月d日H时m分", CultureInfo.InvariantCulture),
            AnswerType.Position when ParsePosition(answer) is var (east, north) =>
                $"{(east[0] == '-' ? "西经" : "东经")}{east.TrimStart('-')}°、{(north[0] == '-' ? "南纬" : "北纬")}{north.TrimStart('-')}°",
            AnswerType.Repeat => $"共{answer}项",
            _ => answer,
        };

    /// <summary>Why a text is not a valid answer of this kind, in Chinese; null if it is valid.</summary>
    public string? ValidateAnswer(string answer) =>
        AnswerType switch
        {
            AnswerType.YesNoNa when answer is not ("yes" or "no" or "na") => "请答是、否或不适用。",
            AnswerType.Choice when !Choices.Contains(answer) => $"请从{string.Join('、', Choices)}中选择。",
            AnswerType.Several when SplitChoices(answer) is var chosen && chosen.Intersect(Choices).Count() < chosen.Length =>
                $"请从{string.Join('、', Choices)}中选择。",
            AnswerType.Number when (Unit is not null || Range is not null) && ParseUndetected(answer) is null && ParseNumber(answer) is null => Unit is null
                ? "请只填数值。"
                : $"请只填数值，单位为{Unit}。",
            AnswerType.Number when Range is { } range && ParseNumber(answer) is { } number && !range.Accepts(number) => ConstraintMessage
                ?? $"请填写{range.InWords()}。",
            AnswerType.Day when ParseDay(answer) is null => "请填写日期。",
            AnswerType.Time when ParseDateTime(answer, "HH:mm") is null => "请填写时刻。",
            AnswerType.Moment when ParseDateTime(answer, "yyyy-MM-dd'T'HH:mm") is null => "请填写日期和时刻。",
            AnswerType.Position when ParsePosition(answer) is null => "请先写经度，再写纬度，如109.94,33.87。",
            AnswerType.Repeat when answer != "0" && Entries(answer) == 0 => $"请填写0至{MaxEntries}的整数。",
            _ => null,
        };

    /// <summary>Parses a numeric answer; null for any other text.</summary>
    public static decimal? ParseNumber(string answer) =>
        decimal.TryParse(answer, NumberStyles.AllowDecimalPoint | NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : null;

    internal static string[] SplitChoices(string answer) => answer.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    internal static int Entries(string answer) =>
        answer is [not '0', ..] && int.TryParse(answer, NumberStyles.None, CultureInfo.InvariantCulture, out var count) && count <= MaxEntries ? count : 0;

    internal bool IsTime() => AnswerType is AnswerType.Day or AnswerType.Time or AnswerType.Moment;

    internal IEnumerable<string> ListFaults(FormAnswer? given, bool hasPhoto, Func<string, (FormQuestion? Question, string Answer)> findAnswer)
    {
        var answer = given?.Answer.Trim() ?? "";
        if (AnswerType == AnswerType.Photo)
        {
            if (Key && !hasPhoto)
                yield return $"“{Question}”尚无照片，请拍照或录像。";
        }
        else if (answer.Length == 0)
        {
            if (Key)
                yield return $"“{Question}”是必答项，请作答。";
        }
        else if ((ValidateAnswer(answer) ?? (Constraint?.Holds(findAnswer) == false ? ConstraintMessage ?? "答案不符合清单的要求，请核对。" : null)) is { } why)
            yield return $"“{Question}”{why}";
        else if (IsFinding(answer))
        {
            if (string.IsNullOrWhiteSpace(given!.Note))
                yield return $"“{Question}”答为{FormatAnswer(answer)}，请填写所见。";
            if (EvidenceOnNo && !hasPhoto)
                yield return $"“{Question}”答为{FormatAnswer(answer)}，请拍照或录像取证。";
        }
    }

    // The parser accepts 24:00 as the next midnight, but the phone does not, so it is rejected.
    private static DateTime? ParseDateTime(string answer, string format) =>
        DateTime.TryParseExact(answer, format, CultureInfo.InvariantCulture, DateTimeStyles.NoCurrentDateDefault, out var at)
        && at.ToString(format, CultureInfo.InvariantCulture) == answer
            ? at
            : null;

    private static (string East, string North)? ParsePosition(string answer) =>
        PositionPattern().IsMatch(answer)
        && answer.Split(',') is [var east, var north]
        && ParseNumber(east) is >= -180 and <= 180
        && ParseNumber(north) is >= -90 and <= 90
            ? (east, north)
            : null;

    [GeneratedRegex(@"^-?[0-9]+(\.[0-9]+)?,-?[0-9]+(\.[0-9]+)?$")]
    private static partial Regex PositionPattern();

    // Only a concentration has a detection limit: for anything else, 5L means litres.
    internal Undetected? ParseUndetected(string answer) =>
        Factor is not null || Unit?.Contains("g/", StringComparison.Ordinal) == true ? Undetected.Parse(answer) : null;

    private static DateOnly? ParseDay(string answer) =>
        DateOnly.TryParseExact(answer, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? day : null;

    internal static FormQuestion Read(LawNode node)
    {
        var kind = node.OneOf(
            "answer_type",
            ("yes_no_na", AnswerType.YesNoNa),
            ("choice", AnswerType.Choice),
            ("number", AnswerType.Number),
            ("text", AnswerType.Text),
            ("day", AnswerType.Day),
            ("photo", AnswerType.Photo)
        );
        return new(
            node.Text("id"),
            node.TextOr("group") ?? "",
            node.Text("question"),
            node.TextOr("how") ?? "",
            node.Texts("evidence"),
            kind,
            node.Texts("violation_codes"),
            node.Flag("evidence_on_no"),
            node.Flag("key")
        )
        {
            Unit = node.TextOr("unit"),
            Choices = node.Texts("choices"),
            ShownWhen = node.Part("shown_when") is { } when ? new(when.Text("item"), when.Texts("answers")) : null,
            Article = node.TextOr("article"),
            Says = node.Part("says") is { } says ? FormSentences.Read(says) : null,
            Factor = node.TextOr("factor"),
            SameAs = node.Texts("same_as") is { Count: > 0 } same ? same : null,
            Facts = node.Items("facts", required: false).Select(fact => new FormFact(fact.Text("button"), fact.Text("sentence"))).ToList()
                is { Count: > 0 } facts
                ? facts
                : null,
        };
    }
}

/// <summary>Kind of an answer.</summary>
public enum AnswerType
{
    /// <summary>是、否、不适用, as yes, no or na.</summary>
    [JsonStringEnumMemberName("yes_no_na")]
    YesNoNa,

    /// <summary>One of the given words.</summary>
    Choice,

    /// <summary>数值.</summary>
    Number,

    /// <summary>文字.</summary>
    Text,

    /// <summary>A day as yyyy-MM-dd.</summary>
    Day,

    /// <summary>Answered by photos or films alone.</summary>
    Photo,

    /// <summary>Some of the given words, one on each line.</summary>
    Several,

    /// <summary>A time of day as HH:mm.</summary>
    Time,

    /// <summary>Day and time in Beijing as yyyy-MM-ddTHH:mm.</summary>
    Moment,

    /// <summary>Longitude and latitude in degrees, separated by a comma.</summary>
    Position,

    /// <summary>Words to be read; it takes no answer.</summary>
    Note,

    /// <summary>The number of entries, such as outlets, for each of which the questions of this repeat are asked.</summary>
    Repeat,
}

/// <summary>The answer that makes a question be asked.</summary>
/// <param name="Item">An earlier question.</param>
/// <param name="Answers">Any of these.</param>
public sealed record ShownWhen(string Item, IReadOnlyList<string> Answers);
