using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.Approving;

/// <summary>Holds the ticks of an act against the law, keeps them, and prints them.</summary>
internal sealed class Approvals(MattersDb db, ApprovalLaw law)
{
    /// <summary>Most characters of a note.</summary>
    public const int MostWords = 200;

    /// <summary>Adds the ticks to the commit of the act that is being done, or says which item stands in the way.</summary>
    public async Task<Outcome<Approval>> Tick(ITicked ask, string caseId, string division, Work work)
    {
        var step = law.Of(work.Act.Kind, work.Today);
        var approves = step.Acts.Contains(work.Act.Kind) && !ask.Refuses();
        if (!Held(step, ask.Items ?? [], approves, ask.Lenient() && !work.Strict).Try(out var items, out var why))
            return why;
        var approval = new Approval
        {
            CaseId = caseId,
            OwnerId = work.Act.ObjectId,
            Division = division,
            Ordinal = await db.Set<Approval>().CountAsync(each => each.CaseId == caseId, work.Stop) + 1,
            Act = work.Act.Kind,
            Word = work.Act.Title,
            Items = items,
            ByName = work.Caller.Name,
            At = work.Now,
        };
        db.Add(approval);
        return approval;
    }

    /// <summary>What a paper of the thing that is acted on prints below its own words: the last ticks of each step whose form it is.</summary>
    public async Task<IReadOnlyList<Block>> Printed(string code, string caseId, Work work)
    {
        var steps = law.On(work.Today).Where(step => step.Paper == code).ToList();
        if (steps.Count == 0)
            return [];
        await db.Set<Approval>().Where(each => each.CaseId == caseId).LoadAsync(work.Stop);
        var own = db.Set<Approval>().Local.Where(each => each.OwnerId == work.Act.ObjectId).OrderBy(each => each.Ordinal).ToList();
        return [.. steps.Select(step => own.FindLast(each => step.Has(each.Act))).OfType<Approval>().Where(each => each.Items.Count > 0).SelectMany(Table)];
    }

    private static Outcome<List<TickedItem>> Held(ApprovalStep step, IReadOnlyList<ReviewItem?> given, bool approves, bool lenient)
    {
        if (!lenient && step.Items.Count(item => given.Any(each => each?.Name == item.Name)) < given.Count)
            return Refusal.OfField("review-unknown", "items", "所填的审核事项与现行的不符，或者有重复。请重新打开表单，逐项核对。");
        var ticks = given.OfType<ReviewItem>().ToList();
        var ticked = new List<TickedItem>();
        foreach (var item in step.Items.UnionBy(ticks.Select(own => new ApprovalItem(own.Name, "", "", [])), item => item.Name))
        {
            var (tick, article) = (ticks.Where(each => each.Name == item.Name).MinBy(each => each.Passed), CaseText.Article(item.Article));
            var (named, under, note) = ($"“{item.Name}”一项", article.Length > 0 ? $"（{article}）" : "", tick?.Note.Trim() ?? "");
            if (approves && tick is null)
                return Refusal.OfField("review-item", "items", $"{named}还没有核对{under}。请对照材料逐项勾选。");
            if (approves && tick is { Passed: false })
                return Refusal.OfField("review-failed", "items", $"{named}不符合要求{under}，不能同意。{step.Otherwise}。");
            if (tick is { Passed: false } && note.Length == 0)
                return Refusal.OfField("review-note", "items", $"{named}不符合要求{under}，请写明哪里不符合。");
            if (!lenient && note.Length > MostWords)
                return Refusal.OfField("review-note", "items", $"{named}的说明不超过{MostWords}个字，请写得简短些。");
            if (tick is not null)
                ticked.Add(new(item.Name, item.Text, article, tick.Passed, note));
        }
        return ticked;
    }

    private static IEnumerable<Block> Table(Approval approval) =>
        [
            new Paragraph($"{ITicked.Label}（{approval.Word}：{approval.ByName}，{PaperWords.Of(BeijingTime.DayOf(approval.At))}）", ParagraphKind.Caption),
            new DataTable(
                [16, 33, 31, 20],
                [
                    ["事项", "内容", "依据", "结论"],
                    .. approval.Items.Select(IReadOnlyList<string> (item) => [item.Name, item.Text, item.Article, item.Finding()]),
                ],
                4
            ),
        ];
}
