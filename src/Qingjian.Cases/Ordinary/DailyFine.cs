namespace Qingjian.Cases.Ordinary;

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

/// <summary>What makes a case one of 按日连续处罚: it goes the ordinary way, but facts, basis and amount follow from another case (按日办法 arts 15-19).</summary>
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
    decimal PerDay,
    IReadOnlyList<DailyStretch> Stretches,
    IReadOnlyList<string> Working,
    string Basis,
    DateOnly? StoppedOn
)
{
    // Acts that would set by hand what the first case fixes, or that belong to it.
    private static readonly string[] Fixed =
    [
        "case.record-facts",
        "case.choose-basis",
        "case.assess-fine",
        "case.order-rectification",
        "case.claim-ground",
        "case.add-violation",
    ];

    /// <summary>Number of the violation that goes on, in the case of the first fine.</summary>
    public int Violation { get; init; } = 1;

    public int Days => Stretches.Sum(stretch => stretch.Days);

    /// <summary>Yuan, without the first fine.</summary>
    public decimal Total => PerDay * Days;

    private static Refusal NotByHand =>
        Refusal.Of(
            "daily-fixed",
            "按日连续处罚的事实和数额由原罚款数额和各轮复查确定（按日连续处罚办法第十七条、第十九条）。"
                + "请在原案中责令改正、登记复查，再在本案“重新计罚”；调查已经终结的，先“退回补充调查”。"
        );

    /// <summary>Why an act is not taken on a daily case, or null.</summary>
    public static Refusal? Forbids(Case file, Act act) => file.Daily is not null && Fixed.Contains(act.Kind) ? NotByHand : null;

    /// <summary>Why a daily case cannot go to review, or null.</summary>
    public static Refusal? Unproven(Case file, IReadOnlyList<CaseEvidence> evidence) =>
        file.Daily is not null && evidence.All(one => one.Origin == "paper")
            ? Refusal.Of("daily-unproven", "按日连续处罚须有拒不改正的证据（按日连续处罚办法第十六条），请登记复查笔录、监测报告等证据。")
            : null;

    /// <summary>Why this daily fine cannot be decided at this amount, or null: the first decision must stand as it was counted from.</summary>
    public async Task<Refusal?> Undecidable(CaseWork work, decimal? fine)
    {
        var id = work.Case.OriginalId;
        var original = await work.Db.Set<Case>().AsNoTracking().SingleAsync(one => one.Id == id, work.Stop);
        var first = original.State == CaseState.Revoked ? null : original.Decision;
        if (first?.Number != OriginalNumber || first.Penalty.FineFor(Violation) != PerDay)
            return Refusal.Of(
                "no-original-fine",
                "原罚款决定已被撤销或者变更，按日连续处罚须在其后、按其数额作出（按日连续处罚办法第七条、第十九条）。请退回调查，重新计罚。"
            );
        return fine == Total ? null : NotByHand;
    }

    /// <summary>The table of days below notice and decision.</summary>
    public IReadOnlyList<Block> Annex() =>
        [
            new Paragraph($"附：按日连续处罚计罚明细（每日{PaperWords.Figures(new Money(PerDay))}元）", ParagraphKind.Caption),
            new DataTable(
                [34, 19, 19, 10, 18],
                [
                    ["责令改正决定书", "计罚起日", "计罚止日", "日数", "罚款（元）"],
                    .. Stretches.Select(one => Line(one.Number, Short(one.From), Short(one.To), one.Days)),
                    Line("合计", "", "", Days),
                ],
                3
            ),
        ];

    // Written out, a day breaks in its cell; the text above has it in full.
    private static string Short(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private string[] Line(string order, string from, string to, int days) => [order, from, to, $"{days}", PaperWords.Figures(new Money(PerDay * days))];
}
