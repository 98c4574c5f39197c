namespace Qingjian.Cases.Ordinary.Law;

/// <summary>The days that one order to rectify brings into a daily fine.</summary>
/// <param name="PaperId">The order.</param>
/// <param name="Number">Its number.</param>
/// <param name="ServedOn">Beijing day of its receipt, itself not fined.</param>
/// <param name="FoundOn">Day of the re-inspection.</param>
/// <param name="Days">Days fined, at least one.</param>
internal sealed record DailyStretch(string PaperId, string Number, DateOnly ServedOn, DateOnly FoundOn, int Days)
{
    public DateOnly From => ServedOn.AddDays(1);
    public DateOnly To => ServedOn.AddDays(Days);
}

/// <param name="Sentence">What happened to the first decision.</param>
/// <param name="PerDay">What is left of its fine, yuan; zero after a revocation.</param>
internal sealed record FirstFineChange(string Sentence, Money PerDay);

/// <summary>The data of a 按日连续处罚 case. It follows the ordinary procedure, but its facts, basis and amount derive from another case (按日办法 arts 15-19).</summary>
/// <param name="OriginalNumber">Number of the first decision.</param>
/// <param name="OriginalOn">Its Beijing day.</param>
/// <param name="PerDay">Its fine, yuan.</param>
/// <param name="Stretches">The days fined, in their order; at least one.</param>
/// <param name="Working">The amount line by line.</param>
/// <param name="Basis">Articles that allow it.</param>
/// <param name="StoppedOn">Day from which the discharge was proven in this case to have ended.</param>
internal sealed record DailyFine(
    string OriginalNumber,
    DateOnly OriginalOn,
    Money PerDay,
    IReadOnlyList<DailyStretch> Stretches,
    IReadOnlyList<string> Working,
    string Basis,
    DateOnly? StoppedOn
)
{
    /// <summary>Number of the continuing violation in the case of the first fine.</summary>
    public int Violation { get; init; } = 1;

    /// <summary>The local regulation that allows a daily fine for an act that is no discharge (法典 art 1060); null for a discharge.</summary>
    public string? LocalArticle { get; init; }

    /// <summary>How the first fine was revoked or lowered after this fine was calculated; null while it stands.</summary>
    public FirstFineChange? FirstFine { get; init; }

    /// <summary>The same fine, resting on a local regulation too if one is given.</summary>
    public DailyFine UnderLocalArticle(string? article) => article is null ? this : this with { Basis = $"{article}；{Basis}", LocalArticle = article };

    public int Days => Stretches.Sum(stretch => stretch.Days);

    /// <summary>Yuan, without the first fine.</summary>
    public Money Total => PerDay * Days;

    public const string NotByHand =
        "按日连续处罚的事实和数额由原罚款数额和各轮复查确定。" + "请在原案中责令改正、登记复查，再在本案“重新计罚”；如调查已经终结，请先“退回补充调查”。";

    /// <summary>Whether the first decision is still in force with the fine from which this daily fine was calculated.</summary>
    public async Task<bool> IsFounded(CaseWork work)
    {
        var id = work.Case.OriginalId;
        var original = await work.Db.Set<Case>().AsNoTracking().SingleAsync(one => one.Id == id, work.Cancellation);
        var first = original.State == CaseState.Revoked ? null : original.Decision;
        return first?.Number == OriginalNumber && first.Penalty.FineFor(Violation) == PerDay;
    }

    /// <summary>The table of days below notice and decision.</summary>
    public IReadOnlyList<Block> BuildAnnex() =>
        [
            new Paragraph($"附：按日连续处罚计罚明细（每日{PaperWords.FormatFigures(PerDay)}元）", ParagraphKind.Caption),
            new DataTable(
                [34, 19, 19, 10, 18],
                [
                    ["责令改正决定书", "计罚起日", "计罚止日", "日数", "罚款（元）"],
                    .. Stretches.Select(one => BuildRow(one.Number, FormatShortDate(one.From), FormatShortDate(one.To), one.Days)),
                    BuildRow("合计", "", "", Days),
                ],
                3
            ),
        ];

    // A date written in full would wrap in its cell; the text above the table has the full form.
    private static string FormatShortDate(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private string[] BuildRow(string order, string from, string to, int days) => [order, from, to, $"{days}", PaperWords.FormatFigures(PerDay * days)];
}
