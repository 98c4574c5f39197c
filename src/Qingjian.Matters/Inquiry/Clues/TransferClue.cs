namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>移送: the clue belongs to another authority.</summary>
[Issues("CLUEMOVE")]
internal sealed class TransferClue(ClueRegister register, InquiryLaw law, IOfficers officers, IUnits units, EnterClue entry) : ActOn<Clue, TransferClue.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="To">The authority that receives it.</param>
    /// <param name="Reason">Why.</param>
    /// <param name="Reply">What the giver was told; may follow later.</param>
    internal sealed record Request(
        long Version,
        [Asks("接收单位", Code = "receiver-missing", Picks = Picker.Unit, Hint = "本局的分局直接收到线索，结果自动反馈")] string To,
        [Asks<Clue>("理由", In = nameof(Clue.Opinion), Example = "例如：不属于生态环境部门职责，违法行为发生地在……")] string Reason,
        [Asks<Clue>(Optional = true, Hint = "可以以后再补。")] string? Reply
    ) : IAsk, IReasoned;

    private static readonly Rule<Clue>[] Rules =
    [
        ClueRules.NotInCase,
        new("transferred-already", "不是其他机关移送来的线索", "", it =>
            it is { SourceCode: "dept_transfer", SourceSubcode: not "third_party" }
                ? "这条线索是其他机关移送来的，不得再自行移送；认为不属于本机关管辖的，请报共同的上一级生态环境主管部门指定管辖。"
                : null
        ),
    ];

    public override Task<Refusal?> Not(Clue thing, Work work) => work.Check(Rules, thing);

    public override async Task<Refusal?> Do(Clue thing, Request ask, Work work)
    {
        if ((await units.Book(work.Cancellation)).Unknown("to", ask.To, thing.Division, work) is { } unknown)
            return unknown;
        thing.Tell(ask.Reply, work);
        await HandOver(thing, ask.To, ask.Reason, work);
        return null;
    }

    /// <summary>Ends the clue here and starts the clocks of whoever gets it.</summary>
    internal async Task HandOver(Clue thing, string to, string reason, Work work)
    {
        thing.Review(reason, work);
        (thing.TransferredTo, thing.FilingDone) = (to.Trim(), work.Today);
        var handling = $"移送{thing.TransferredTo}：{thing.Opinion}";
        work.Say($"线索移送{thing.TransferredTo}").Ends(thing, handling, established: true);
        await register.Make(thing, handling, work);
        await Send(thing, null, work);
    }

    /// <summary>Issues the letter to the unit that the clue names, and starts the clocks for its receipt and its reply.</summary>
    /// <param name="replaces">The letter that went to the wrong unit.</param>
    internal async Task Send(Clue thing, PaperLink? replaces, Work work)
    {
        var limits = law.Steps(work.Today).Body;
        thing.TransferReceiptBy = limits.TransferReceiptDays is { } first ? work.Today.AddDays(first) : null;
        thing.TransferOutcomeBy = limits.TransferOutcomeDays is { } whole ? work.Today.AddDays(whole) : null;
        var unit = (await units.Book(work.Cancellation)).Find(thing.TransferredTo, thing.Division);
        var to = unit?.Name ?? thing.TransferredTo!;
        var letter = await work.Issue("CLUEMOVE", head => ClueLetters.Transfer(thing, to, replaces, work.Caller.Name, head), correctsId: replaces?.Id);
        if ((await officers.Agencies(work.Cancellation)).FirstOrDefault(each => each.Id == unit?.Id) is { } agency && agency.Division != thing.Division)
            await Deliver(thing, agency, letter.Number, work);
    }

    // An agency of the house has it at once, and the filing clock runs on from the finding.
    private async Task Deliver(Clue thing, OrganisationCard agency, string? letter, Work work)
    {
        var sees = thing.Division.StartsWith(DivisionScope.Prefix(agency.Division), StringComparison.Ordinal);
        var theirs = await entry.Make(
            new NewClue
            {
                SourceCode = "dept_transfer",
                FoundAt = thing.FoundAt,
                EnterpriseId = sees ? thing.EnterpriseId : null,
                Target = thing.Target,
                Division = agency.Division,
                Place = thing.Place,
                Longitude = thing.Longitude,
                Latitude = thing.Latitude,
                Element = thing.Element,
                Content = thing.Content,
                FileIds = thing.FileIds,
            },
            work.Cancellation
        );
        (theirs.CameFrom, thing.TransferReceivedOn) = (thing.Id, work.Today);
        (theirs.SentBy, theirs.SentNumber, theirs.SentReceivedOn) = (thing.HandlerName ?? "本局", letter, work.Today);
        work.Begins(theirs, "register", $"收到移送的线索{thing.Number}：{thing.Opinion}");
    }
}
