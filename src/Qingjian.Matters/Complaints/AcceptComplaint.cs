using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Complaints;

/// <summary>受理: the complaint becomes a clue, or joins an existing clue about the same matter.</summary>
internal sealed class AcceptComplaint(MattersDb db, ISources sources, ReceiveComplaint receive, EnterClue entry, SealInformant seal)
    : EntityAction<Complaint, AcceptComplaint.Request>
{
    /// <param name="Matter">Goes into clue, task and papers, which must not lead to the informant.</param>
    /// <param name="JoinNumber">Number of a complaint about the same matter, whose clue this complaint joins.</param>
    internal sealed record Request(
        long Version,
        [FormField<Clue>(Property = nameof(Clue.Content), Hint = "该内容将写入线索和检查材料。请删除可识别举报人身份的信息：姓名、电话、住处、单位")]
            string Matter,
        [FormField<Complaint>("被反映的企业", Optional = true, Hint = "能确定企业时填写")] string? EnterpriseId = null,
        [FormField<Clue>("检查地点", Optional = true, Hint = "该地址将写入笔录，企业可见，请勿填写举报人的住处；已选企业时无需填写，默认为企业地址")]
            string? Place = null,
        [FormField("并入的举报件", Optional = true, Hint = "如已有同一事项的举报，填写其编号后合并办理")] string? JoinNumber = null
    ) : IRequest;

    private static readonly Rule<(Complaint Other, Clue Clue, DateTimeOffset Received)>[] JoinRules =
    [
        new("complaint-join-ended", "并入的线索没有在收到举报之前结束", "", it =>
            HasEndedBefore(it.Clue, it.Received)
                ? $"{it.Other.Number}的线索在收到该举报之前就已结束（{it.Clue.State.InChinese()}），并入后将无人核查。请清空该项，另行登记线索。"
                : null
        )
        {
            Field = "joinNumber",
        },
    ];

    public override async Task<Refusal?> Execute(Complaint entity, Request request, UnitOfWork work)
    {
        var firm = string.IsNullOrEmpty(request.EnterpriseId) ? null : await sources.FindEnterprise(request.EnterpriseId, work.Cancellation);
        if (!string.IsNullOrEmpty(request.EnterpriseId) && firm is null)
            return Refusal.OfField("complaint-firm", "enterpriseId", "未找到该企业，或不在您的管辖范围内。");
        var (mask, _) = await seal.LoadMask(entity, firm?.Id, work.Cancellation);
        request = request with { Matter = db.Seal(entity.Id, "受理时写的事项", request.Matter, mask) };
        var place = db.Seal(entity.Id, "受理时写的地点", UserInput.Text(request.Place), mask);
        if (DocumentNumber.Read(request.JoinNumber) is { Length: > 0 } number)
        {
            var other = await db.Set<Complaint>().AsNoTracking().FirstOrDefaultAsync(each => each.Number == number && each.Id != entity.Id, work.Cancellation);
            if (other?.ClueId is not { } sharedClueId)
                return Refusal.OfField("complaint-join", "joinNumber", "未找到该编号的举报件，或它尚未受理。");
            var joinedClue = await db.Clues.IgnoreQueryFilters().SingleAsync(clue => clue.Id == sharedClueId, work.Cancellation);
            if (JoinRules.FindFirstRefusal((other, joinedClue, entity.ReceivedAt)) is { } ended)
                return ended;
            if (
                ClueStateMachine.Open.Contains(joinedClue.State)
                && await work.RunAction<Clue, AddToClue, AddToClue.FurtherComplaint>(joinedClue, new(entity.Number, request.Matter.Trim())) is { } why
            )
                return why;
            (entity.ClueId, entity.EnterpriseId, entity.EnterpriseName) = (sharedClueId, other.EnterpriseId, other.EnterpriseName);
            work.WithReason(request.Matter).AddHistory($"受理，与{other.Number}一并办理");
        }
        else if (firm is null && place.Length == 0)
            return Refusal.OfField("complaint-site", "place", "未选择企业时，请填写检查地点。");
        else
        {
            var clue = await entry.Make(
                new NewClue
                {
                    SourceCode = "public_complaint",
                    SourceSubcode = entity.Channel == Channel.Media ? "media" : null,
                    FoundAt = entity.ReceivedAt,
                    EnterpriseId = firm?.Id,
                    Target = firm?.Name ?? place,
                    Division = firm?.Division ?? entity.Division,
                    // The place as the informant wrote it may reveal who he is.
                    Place = place.Length > 0 ? place : RaisedClues.DescribePlace(firm, outlet: null),
                    Element = entity.Kind.Element(),
                    Content = request.Matter.Trim(),
                },
                work.Cancellation
            );
            clue.AssignBy = receive.DeadlineEnd("complaint_assign", work.Today);
            work.Create(clue, "register", $"登记线索，来自群众举报{entity.Number}");
            (entity.ClueId, entity.EnterpriseId, entity.EnterpriseName) = (clue.Id, firm?.Id, firm?.Name);
            work.AddHistory($"受理，登记线索{clue.Number}").LinkTo($"/clues/{clue.Id}");
        }
        entity.AcceptedAt = work.Now;
        entity.CloseBy = receive.DeadlineEnd("complaint_close", work.Today);
        entity.DueAt = ReceiveComplaint.EarlierOf(entity.CloseBy, entity.OuterDueAt);
        return null;
    }

    // An earlier conclusion says nothing about what was observed since. A clue with a running case, or with another authority, does not count as ended.
    private static bool HasEndedBefore(Clue clue, DateTimeOffset received) =>
        clue.State is ClueState.Unfounded or ClueState.Dismissed or ClueState.NotFiled or ClueState.Punished && (clue.FindingsAt ?? clue.ReviewedAt) < received;
}
