namespace Qingjian.Matters.Complaints;

/// <summary>What a complaint has to meet, whether it is typed in, sent on the public site, imported or corrected.</summary>
internal sealed class ComplaintRules(MattersDb db, IDivisions divisions)
{
    /// <param name="ReceivedAt">Null where a table does not say it.</param>
    /// <param name="Latest">Now, or when it was accepted or answered.</param>
    internal sealed record Entry(string Division, DateTimeOffset? ReceivedAt, DateTimeOffset? OuterDueAt, DateTimeOffset Latest);

    /// <summary>The clock of an office computer may be ahead. An order may be overdue when it comes, but not by half a year.</summary>
    public static readonly Rule<Entry>[] DateRules =
    [
        new("complaint-received", "收到时间不晚于当前时间和受理时间", "", it =>
            it.ReceivedAt > it.Latest.AddMinutes(10) || it.ReceivedAt?.Year < 1979 ? "收到时间不能晚于当前时间和受理时间，请核对年份和日期。" : null
        )
        {
            Field = "receivedAt",
        },
        new("complaint-outer-due", "来源平台的期限不比收到时间早半年以上", "", it =>
            it.ReceivedAt is { Year: >= 1979 } at && it.OuterDueAt < at.AddMonths(-6) ? "来源平台的期限比收到时间早半年以上，请核对年份。" : null
        )
        {
            Field = "outerDueAt",
        },
    ];

    public Rule<Entry>[] All =>
        [
            new("complaint-elsewhere", "所在区县在管辖范围内", "", it =>
                divisions.Find(it.Division) is null || !it.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal)
                    ? "请填写管辖范围内的县（市、区）。"
                    : null
            )
            {
                Field = "division",
            },
            .. DateRules,
        ];

    /// <summary>Refuses a hotline order that is already registered. An import instead looks all its numbers up at once and skips known rows.</summary>
    public Rule<(Channel Channel, string? Number, string? Id)> Once =>
        new("complaint-known", "同一个工单只登记一次", "", async it =>
            it.Number is not null && await FindDuplicateNumber(it.Channel, it.Number, it.Id) is { } known ? $"该工单已经登记为{known}。" : null
        )
        {
            Field = "outerNumber",
        };

    public IEnumerable<Rule<Complaint>> Stored =>
        [
            .. All.Select(rule =>
                rule.For<Complaint>(one => new Entry(one.Division, one.ReceivedAt, one.OuterDueAt, one.AcceptedAt ?? one.RepliedAt ?? db.Now))
            ),
            Once.For<Complaint>(one => (one.Channel, one.OuterNumber, one.Id)) with
            {
                Advice = "如属重复登记，请撤回其中一件。",
            },
        ];

    private Task<string?> FindDuplicateNumber(Channel channel, string number, string? id) =>
        db.Set<Complaint>()
            .Where(each => each.OuterNumber == number && each.Channel == channel && each.Id != id)
            .Select(each => each.Number)
            .FirstOrDefaultAsync();
}
