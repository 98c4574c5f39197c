namespace Qingjian.Ambient.Appraisal.Rounds;

internal static class ListBlindRounds
{
    /// <param name="Revealed">The true value, null until the round closes. Named differently from the entity's property, so that the list cannot be sorted by
    /// it.</param>
    /// <param name="Spread">The standard deviation. It hints at the true value, so it is hidden and named differently too.</param>
    internal sealed record Row(
        string Id,
        string Title,
        string Item,
        string Unit,
        decimal? Revealed,
        decimal? Tolerance,
        decimal? Spread,
        string Organiser,
        DateTimeOffset SentAt,
        DateTimeOffset DueAt,
        IReadOnlyList<BlindAnswer> Answers,
        BlindRoundState State
    );

    public static readonly ListDefinition<BlindRound, Row> Definition = new("盲样考核", Permission.ReadReports, round => round.SentAt, round => ToRow(round))
    {
        ["title"] = new("名称"),
        ["state"] = new("状态"),
        ["item"] = new("项目"),
        ["answered"] = new("已报送", row => $"{row.Answers.Count(each => each.At is not null)} / {row.Answers.Count}"),
        ["revealed"] = new("标准值") { EmptyText = "未揭晓" },
        ["dueAt"] = new("截止") { IsRunning = row => row.State is BlindRoundState.Open && row.Answers.Any(each => each.At is null) },
        ["organiser"] = new("组织人"),
    };

    private static Row ToRow(BlindRound r)
    {
        var fullRow = new Row(r.Id, r.Title, r.Item, r.Unit, r.TrueValue, r.Tolerance, r.Sigma, r.Organiser, r.SentAt, r.DueAt, r.Answers, r.State);
        return r.Answers.Any(each => each.Verdict is not null)
            ? fullRow
            : fullRow with
            {
                Revealed = null,
                Spread = null,
                Answers = [.. r.Answers.Select(each => each with { Value = null })],
            };
    }
}
