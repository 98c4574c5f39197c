using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.Approving;

/// <summary>Checks the ticks of an action against the law, stores them, and prints them.</summary>
internal sealed class Approvals(MattersDb db, ApprovalLaw law)
{
    /// <summary>Most characters of a note.</summary>
    public const int MaxNoteLength = 200;

    public static readonly Rule<Ticking>[] Rules =
    [
        new(
            "review-unknown",
            "审核事项是现行的，没有重复",
            "",
            it => it.Step.Items.Count(item => it.Given.Any(each => each?.Name == item.Name)) < it.Given.Count,
            "所填的审核事项与现行的不符，或者有重复。请重新打开表单，逐项核对。"
        )
        {
            Field = "items",
        },
        new("review-item", "同意的，每个审核事项都已核对", "", it =>
            it.Approves && it.Lines.FirstOrDefault(each => each.Tick is null) is { } line ? $"{line.Named}还没有核对{line.Under}。请对照材料逐项勾选。" : null
        )
        {
            Field = "items",
        },
        new("review-failed", "同意的，每个审核事项都符合要求", "", it =>
            it.Approves && it.Lines.FirstOrDefault(each => each.Tick is { Passed: false }) is { } line
                ? $"{line.Named}不符合要求{line.Under}，不能同意。{it.Step.Otherwise}。"
                : null
        )
        {
            Field = "items",
        },
        new("review-note", "不符合要求的事项写明了原因", "", it =>
            it.Lines.FirstOrDefault(each => each is { Tick.Passed: false, Note: "" }) is { } line
                ? $"{line.Named}不符合要求{line.Under}，请填写不符合的具体情况。"
                : null
        )
        {
            Field = "items",
        },
        new("review-note-long", $"每项说明不超过{MaxNoteLength}个字", "", it =>
            it.Lines.FirstOrDefault(each => each.Note.Length > MaxNoteLength) is { } line
                ? $"{line.Named}的说明不超过{MaxNoteLength}个字，请写得简短些。"
                : null
        )
        {
            Field = "items",
        },
    ];

    /// <summary>Adds the ticks to the commit of the current action, or says which item prevents that.</summary>
    public async Task<Outcome<Approval>> RecordTicks(IHasApprovalItems request, string caseId, string division, UnitOfWork work)
    {
        var step = law.FindStep(work.Audit.Kind, work.Today);
        var approves = step.Acts.Contains(work.Audit.Kind) && !request.Refuses();
        var ticking = new Ticking(step, request.Items ?? [], approves);
        if (Rules.FindFirstRefusal(ticking) is { } why)
            return why;
        var approval = new Approval
        {
            CaseId = caseId,
            OwnerId = work.Audit.ObjectId,
            Division = division,
            Ordinal = await db.Set<Approval>().CountAsync(each => each.CaseId == caseId, work.Cancellation) + 1,
            Act = work.Audit.Kind,
            Word = work.Audit.Title,
            Items =
            [
                .. from each in ticking.Lines
                where each.Tick is not null
                select new TickedItem(each.Item.Name, each.Item.Text, each.Article, each.Tick!.Passed, each.Note),
            ],
            ByName = work.Caller.Name,
            At = work.Now,
        };
        db.Add(approval);
        return approval;
    }

    /// <summary>Builds the tables printed below the text of a paper of the action's entity: the latest ticks of each approval step that uses this paper as its
    /// form.</summary>
    public async Task<IReadOnlyList<Block>> BuildTickTables(string code, string caseId, UnitOfWork work)
    {
        var steps = law.On(work.Today).Where(step => step.Paper == code).ToList();
        if (steps.Count == 0)
            return [];
        await db.Set<Approval>().Where(each => each.CaseId == caseId).LoadAsync(work.Cancellation);
        var ownApprovals = db.Set<Approval>().Local.Where(each => each.OwnerId == work.Audit.ObjectId).OrderBy(each => each.Ordinal).ToList();
        return
        [
            .. steps
                .Select(step => ownApprovals.FindLast(each => step.HasAction(each.Act)))
                .OfType<Approval>()
                .Where(each => each.Items.Count > 0)
                .SelectMany(Table),
        ];
    }

    /// <summary>The ticks of one request, matched with the items that the law lists.</summary>
    internal sealed record Ticking(ApprovalStep Step, IReadOnlyList<ReviewItem?> Given, bool Approves)
    {
        public IEnumerable<Line> Lines =>
            from item in Step.Items.UnionBy(Given.OfType<ReviewItem>().Select(own => new ApprovalItem(own.Name, "", "", [])), item => item.Name)
            select new Line(item, Given.Where(each => each?.Name == item.Name).MinBy(each => each!.Passed));
    }

    internal sealed record Line(ApprovalItem Item, ReviewItem? Tick)
    {
        public string Article => CaseText.FormatArticle(Item.Article);
        public string Named => $"“{Item.Name}”一项";
        public string Under => Article.Length > 0 ? $"（{Article}）" : "";
        public string Note => Tick?.Note.Trim() ?? "";
    }

    private static IEnumerable<Block> Table(Approval approval) =>
        [
            new Paragraph(
                $"{IHasApprovalItems.Label}（{approval.Word}：{approval.ByName}，{PaperWords.Of(BeijingTime.DayOf(approval.At))}）",
                ParagraphKind.Caption
            ),
            new DataTable(
                [16, 33, 31, 20],
                [
                    ["事项", "内容", "依据", "结论"],
                    .. approval.Items.Select(IReadOnlyList<string> (item) => [item.Name, item.Text, item.Article, item.FormatFinding()]),
                ],
                4
            ),
        ];
}
