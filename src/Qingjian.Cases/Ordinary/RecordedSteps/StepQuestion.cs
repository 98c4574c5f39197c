namespace Qingjian.Cases.Ordinary.RecordedSteps;

internal enum StepQuestionType
{
    Text,
    Paragraphs,
    Day,
    Moment,
    Money,
    Choice,
    Tick,

    /// <summary>The names of at least two people.</summary>
    Names,

    /// <summary>An article of a law of the National People's Congress, and not of a regulation or notice.</summary>
    Law,
}

/// <summary>An answer as it was sent, and in the words of a paper.</summary>
internal sealed record StepAnswer(string Label, string Value, string Words)
{
    public DateTimeOffset ReadInstant() => DateTimeOffset.Parse(Value, CultureInfo.InvariantCulture);

    /// <summary>The Beijing day of an answer that is a day or a moment.</summary>
    public DateOnly ReadDay() => StepQuestion.ParseDay(Value) ?? BeijingTime.DayOf(ReadInstant());

    public Money ReadAmount() => new(decimal.Parse(Value, CultureInfo.InvariantCulture));
}

/// <summary>One question of a kind of step. Its label also names its answer, in the request and in the paper.</summary>
internal sealed partial record StepQuestion(string Label, StepQuestionType Type)
{
    private const int MaxTextLength = 200,
        MaxParagraphsLength = 2000,
        MaxYearsAhead = 10;
    private const decimal MaxYuan = 10_000_000_000;

    public bool Optional { get; init; }
    public string Hint { get; init; } = "";

    /// <summary>The value with which the field starts.</summary>
    public string? Usual { get; init; }

    /// <summary>A day or moment lies ahead. Otherwise it must not be in the future.</summary>
    public bool Future { get; init; }
    public IReadOnlyList<string> Choices { get; init; } = [];

    /// <summary>What the file must show for a choice to be true, by choice.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<StepNeed>> ChoiceNeeds { get; init; } = new Dictionary<string, IReadOnlyList<StepNeed>>();

    public int MaxLength => Type == StepQuestionType.Paragraphs ? MaxParagraphsLength : MaxTextLength;

    [GeneratedRegex("^《[^《》]+(?<![办做方])法典?》第.+条")]
    private static partial Regex ArticleOfLaw { get; }

    public static DateOnly? ParseDay(string text) =>
        DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? day : null;

    /// <summary>Reads what was typed. An empty answer gives null, and what does not fit is added to the faults.</summary>
    public StepAnswer? ReadAnswer(string? typed, DateTimeOffset now, List<Refusal> faults)
    {
        var field = new FormFieldAttribute(Label) { Optional = true, MaxLength = MaxLength };
        var text = FormFields.ReadText(field, Label, typed, faults);
        var isEmpty = text.Length == 0 || (Type == StepQuestionType.Tick && text == "false");
        var words = isEmpty ? null : PutIntoWords(text, now);
        if (words is null && !(isEmpty && Optional))
            faults.Add(Refusal.OfField("step-answer", Label, DescribeWanted()));
        return words is null ? null : new(Label, text, words);
    }

    // Null for a text that is no answer to this question.
    private string? PutIntoWords(string text, DateTimeOffset now) =>
        Type switch
        {
            StepQuestionType.Day => ParseDay(text) is { } day && IsInRange(day, now) ? PaperWords.Of(day) : null,
            StepQuestionType.Moment => ParseMoment(text) is { } at && IsInRange(BeijingTime.DayOf(at), now) && (Future || at <= now) ? PaperWords.Of(at) : null,
            StepQuestionType.Money => ParseAmount(text) is { } amount ? PaperWords.Of(amount) : null,
            StepQuestionType.Choice => Choices.Contains(text) ? text : null,
            StepQuestionType.Tick => text == "true" ? "是" : null,
            StepQuestionType.Names => SplitNames(text) is [_, _, ..] names ? string.Join('、', names) : null,
            StepQuestionType.Law => ArticleOfLaw.IsMatch(text) ? text : null,
            _ => text,
        };

    private string DescribeWanted() =>
        Type switch
        {
            StepQuestionType.Day or StepQuestionType.Moment => $"请选择{Label}，{(Future ? "不得早于今天" : "不得晚于当前时间")}。",
            StepQuestionType.Money => $"请填写{Label}，以元为单位，最多两位小数。",
            StepQuestionType.Choice => $"请从列表中选择{Label}。",
            StepQuestionType.Tick => $"请核实后勾选“{Label}”；如不符合，则不能办理本事项。",
            StepQuestionType.Names => $"请填写{Label}，至少两人，用顿号分隔。",
            StepQuestionType.Law => $"请填写{Label}，格式为“《……法》第……条”。条例、办法和通知不能作为依据。",
            _ => $"请填写{Label}。",
        };

    private bool IsInRange(DateOnly day, DateTimeOffset now)
    {
        var today = BeijingTime.DayOf(now);
        return Future ? day >= today && day <= today.AddYears(MaxYearsAhead) : day <= today && day.Year >= FormFields.FirstYear;
    }

    // A moment must state its offset, so that it does not depend on the time zone of the server.
    private static DateTimeOffset? ParseMoment(string text) =>
        DateTime.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AdjustToUniversal, out var at)
        && at.Kind == DateTimeKind.Utc
        && at.Year < DateTime.MaxValue.Year
            ? new DateTimeOffset(at)
            : null;

    private static Money? ParseAmount(string text) =>
        decimal.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var yuan) && yuan <= MaxYuan && new Money(yuan).IsWholeFen
            ? new Money(yuan)
            : null;

    private static List<string> SplitNames(string text) => [.. text.Split(['、', '，', ',', '；', ' '], StringSplitOptions.RemoveEmptyEntries).Distinct()];
}
