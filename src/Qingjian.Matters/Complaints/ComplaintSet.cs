using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Matters.Complaints;

/// <summary>Complaints by the day on which they came. Nothing of who complained is counted.</summary>
internal sealed class ComplaintSet(MattersDb db) : IStoredDataset
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, Channel Channel, Nuisance Kind, ComplaintState State)
        : CountedRow(Title, Path, Division, Day)
    {
        public bool? InTime { get; init; }
        public bool? Content { get; init; }

        /// <summary>Null for an imported one: no table says whether a case followed.</summary>
        public bool? Filed { get; init; }
    }

    private static readonly DatasetModel Definition = new("complaints", "信访举报", "接到日期", Permission.ReadClues)
    {
        OfEnterprises = true,
        Imported = "Complaint",
        Dimensions =
        [
            Dimension.SingleValued<Row>("channel", "渠道", row => Member.OfEnum<Channel>(row.Channel)),
            Dimension.SingleValued<Row>("kind", "反映的问题", row => Member.OfEnum<Nuisance>(row.Kind)),
            Dimension.SingleValued<Row>("state", "状态", row => Member.OfEnum<ComplaintState>(row.State)),
        ],
        Measures =
        [
            Measure.Count<Row>("count", "举报件数", "件", "接到的信访举报", _ => true),
            Measure.Rate<Row>("in-time-rate", "举报按期办结率", "期限内答复的举报 ÷ 已答复或已到期的举报", row => row.InTime),
            Measure.Rate<Row>("satisfaction", "举报满意率", "评价为满意或基本满意的举报 ÷ 举报人作了评价的举报", row => row.Content),
            Measure.Rate<Row>("case-rate", "举报成案率", "其线索已立案或已当场处罚的举报 ÷ 接到的举报（历史导入的不计）", row => row.Filed),
        ],
    };

    public DatasetModel Model => Definition;

    public Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct)
    {
        var now = db.Now;
        return db.Set<Complaint>()
            .AsNoTracking()
            .InDivision(slice.Division)
            .Between(slice, one => one.ReceivedAt)
            .Select(one => new
            {
                one.Id,
                one.Number,
                one.Place,
                one.Division,
                one.EnterpriseId,
                one.ReceivedAt,
                one.Channel,
                one.Kind,
                one.State,
                InTime = one.DueAt != null && (one.RepliedAt != null || one.DueAt < now) ? one.RepliedAt <= one.DueAt : (bool?)null,
                one.Satisfaction,
                Filed = one.ImportedOn != null
                    ? (bool?)null
                    : db.Clues.Any(clue => clue.Id == one.ClueId && (clue.State == ClueState.Filed || clue.State == ClueState.Punished)),
            })
            .ToCounted(
                fields,
                one => new Row(
                    $"{one.Number} {one.Place}",
                    $"/complaints/{one.Id}",
                    one.Division,
                    BeijingTime.DayOf(one.ReceivedAt),
                    one.Channel,
                    one.Kind,
                    one.State
                )
                {
                    EnterpriseId = one.EnterpriseId,
                    InTime = one.InTime,
                    Content = one.Satisfaction != null ? one.Satisfaction != Satisfaction.Discontent : null,
                    Filed = one.Filed,
                },
                ct
            );
    }
}
