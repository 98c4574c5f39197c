namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>移送: the clue belongs to another authority.</summary>
[Issues("CLUEMOVE")]
internal sealed class TransferClue(ClueRegister register, InquiryLaw law, IOfficers officers, IUnits units, EnterClue entry)
    : EntityAction<Clue, TransferClue.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="To">The authority that receives it.</param>
    /// <param name="Reason">Why.</param>
    /// <param name="Reply">The reply to whoever gave the clue; it may be added later.</param>
    internal sealed record Request(
        long Version,
        [FormField("接收单位", Code = "receiver-missing", Picker = Picker.Unit, Hint = "本局的分局直接收到线索，结果自动反馈")] string To,
        [FormField<Clue>("理由", Property = nameof(Clue.Opinion), Example = "例如：不属于生态环境部门职责，违法行为发生地在……")] string Reason,
        [FormField<Clue>(Optional = true, Hint = "可稍后补充。")] string? Reply
    ) : IRequest, IHasReason;

    private static readonly Rule<Clue>[] Rules =
    [
        ClueRules.NotInCase,
        new("transferred-already", "不是其他机关移送来的线索", "", it =>
            it is { SourceCode: "dept_transfer", SourceSubcode: not "third_party" }
                ? "该条线索是其他机关移送来的，不得再自行移送；如认为不属于本机关管辖，请报共同的上一级生态环境主管部门指定管辖。"
                : null
        ),
    ];

    public override Task<Refusal?> Guard(Clue entity, UnitOfWork work) => Rules.Check(entity);

    public override async Task<Refusal?> Execute(Clue entity, Request request, UnitOfWork work)
    {
        if ((await units.LoadBook(work.Cancellation)).CheckKnown("to", request.To, entity.Division, work) is { } unknown)
            return unknown;
        entity.RecordReply(request.Reply, work);
        await HandOver(entity, request.To, request.Reason, work);
        return null;
    }

    /// <summary>Ends the clue in this bureau and starts the receiving unit's deadlines.</summary>
    internal async Task HandOver(Clue entity, string to, string reason, UnitOfWork work)
    {
        entity.RecordReview(reason, work);
        (entity.TransferredTo, entity.FilingDone) = (to.Trim(), work.Today);
        var handling = $"移送{entity.TransferredTo}：{entity.Opinion}";
        work.AddHistory($"线索移送{entity.TransferredTo}").PublishClueEnded(entity, handling, established: true);
        await register.IssueForm(entity, handling, work);
        await SendLetter(entity, replaces: null, work);
    }

    /// <summary>Issues the letter to the unit that the clue names, and starts the clocks for its receipt and its reply.</summary>
    /// <param name="replaces">The letter that went to the wrong unit.</param>
    internal async Task SendLetter(Clue entity, PaperLink? replaces, UnitOfWork work)
    {
        var limits = law.Steps(work.Today).Body;
        entity.TransferReceiptBy = limits.TransferReceiptDays is { } receiptDays ? work.Today.AddDays(receiptDays) : null;
        entity.TransferOutcomeBy = limits.TransferOutcomeDays is { } outcomeDays ? work.Today.AddDays(outcomeDays) : null;
        var unit = (await units.LoadBook(work.Cancellation)).Find(entity.TransferredTo, entity.Division);
        var to = unit?.Name ?? entity.TransferredTo!;
        var letter = await work.Issue(
            "CLUEMOVE",
            head => ClueLetters.BuildTransferLetter(entity, to, replaces, work.Caller.Name, head),
            correctsId: replaces?.Id
        );
        if ((await officers.ListAgencies(work.Cancellation)).FirstOrDefault(each => each.Id == unit?.Id) is { } agency && agency.Division != entity.Division)
            await Deliver(entity, agency, letter.Number, work);
    }

    // An agency of this installation gets the clue at once, and the filing deadline still counts from the finding.
    private async Task Deliver(Clue entity, OrganisationCard agency, string? letter, UnitOfWork work)
    {
        var coversDivision = entity.Division.StartsWith(DivisionScope.Prefix(agency.Division), StringComparison.Ordinal);
        var receivedClue = await entry.Make(
            new NewClue
            {
                SourceCode = "dept_transfer",
                FoundAt = entity.FoundAt,
                EnterpriseId = coversDivision ? entity.EnterpriseId : null,
                Target = entity.Target,
                Division = agency.Division,
                Place = entity.Place,
                Longitude = entity.Longitude,
                Latitude = entity.Latitude,
                Element = entity.Element,
                Content = entity.Content,
                FileIds = entity.FileIds,
            },
            work.Cancellation
        );
        (receivedClue.CameFrom, entity.TransferReceivedOn) = (entity.Id, work.Today);
        (receivedClue.SentBy, receivedClue.SentNumber, receivedClue.SentReceivedOn) = (entity.HandlerName ?? "本局", letter, work.Today);
        work.Create(receivedClue, "register", $"收到移送的线索{entity.Number}：{entity.Opinion}");
    }
}
