namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>改送: the clue went to the wrong unit. A new letter replaces the first, which stays as it was issued.</summary>
[Issues("CLUEMOVE")]
internal sealed class RedirectClue(MattersDb db, IUnits units, TransferClue transfer) : EntityAction<Clue, RedirectClue.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("改送给", MaxLength = 60, Picker = Picker.Unit)] string To,
        [FormField("更正的理由", MaxLength = 500)] string Reason
    ) : IRequest, IHasReason;

    public override Task<bool> IsOffered(Clue entity, UnitOfWork work) => Task.FromResult(entity.TransferOutcome is null);

    private Rule<(Clue Clue, UnitOfWork Work)>[] Rules =>
        [
            new("transfer-ended", "对方还没有反馈办理结果", "", it => it.Clue.TransferOutcome is not null, "对方已经反馈办理结果，不能再改送。"),
            new("transfer-begun", "对方还没有开始办理", "", async it =>
                await QueryCopies(it.Clue).AnyAsync(each => each.State != ClueState.Registered && each.State != ClueState.Dismissed, it.Work.Cancellation)
                    ? $"{it.Clue.TransferredTo}已经开始办理，不能改送；如对管辖有争议，请报请指定管辖。"
                    : null
            ),
        ];

    public override Task<Refusal?> Guard(Clue entity, UnitOfWork work) => Rules.Check((entity, work));

    public override async Task<Refusal?> Execute(Clue entity, Request request, UnitOfWork work)
    {
        var (book, to) = (await units.LoadBook(work.Cancellation), UserInput.Line(request.To));
        if (book.CheckKnown("to", to, entity.Division, work) is { } unknown)
            return unknown;
        if ((book.Find(to, entity.Division)?.Name ?? to) == (book.Find(entity.TransferredTo, entity.Division)?.Name ?? entity.TransferredTo))
            return Refusal.OfField("transfer-same", "to", "当前受移送单位即为该单位，请选择其他单位。");
        foreach (var copy in await QueryCopies(entity).Where(each => each.State == ClueState.Registered).ToListAsync(work.Cancellation))
            if (await work.RunAction<Clue, RecallClue, RecallClue.Recall>(copy, new(request.Reason)) is { } refused)
                return refused;
        work.AddHistory($"更正接收单位：由{entity.TransferredTo}改为{to}");
        (entity.TransferredTo, entity.TransferReceivedOn) = (to, null);
        await transfer.SendLetter(entity, (await db.Papers(entity.Id, work.Cancellation)).LastOrDefault(paper => paper.Code == "CLUEMOVE"), work);
        return null;
    }

    // The copy of the clue is stored in the area of the receiving agency.
    private IQueryable<Clue> QueryCopies(Clue entity) => db.Clues.IgnoreQueryFilters().Where(each => each.CameFrom == entity.Id);
}

/// <summary>The agency that transferred the clue has redirected it before anybody in the receiving agency reviewed it.</summary>
internal sealed class RecallClue : EntityAction<Clue, RecallClue.Recall>
{
    internal sealed record Recall(string Reason) : IHasReason;

    public override Task<Refusal?> Execute(Clue entity, Recall request, UnitOfWork work)
    {
        entity.RecordReview($"移送单位收回：{request.Reason}", work);
        entity.FilingDone = work.Today;
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>更正签收和结果: corrects the recorded receipt and reply of the other department.</summary>
internal sealed class AmendTransfer : EntityAction<Clue, AmendTransfer.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("更正的理由", MaxLength = 500)] string Reason,
        [FormField("签收日期", Optional = true, NotFuture = true, Code = "transfer-day", Hint = "如对方实际尚未签收，请清空")] DateOnly? ReceivedOn = null,
        [FormField<Clue>("办理结果", Property = nameof(Clue.TransferOutcome), Optional = true, Hint = "如对方实际尚未反馈，请清空")] string? Outcome = null
    ) : IRequest, IHasReason;

    public override Task<bool> IsOffered(Clue entity, UnitOfWork work) => Task.FromResult(entity.TransferReceivedOn is not null);

    private static readonly Rule<(Clue Clue, DateOnly? On, string? Outcome)>[] Rules =
    [
        ReceiptOfClue.AfterTransfer.For<(Clue Clue, DateOnly? On, string? Outcome)>(it => (it.Clue, it.On)) with
        {
            Field = "receivedOn",
        },
        new("transfer-day", "有办理结果的有签收日期", "", it => it is (_, null, not null), "有办理结果的必须填写签收日期。") { Field = "receivedOn" },
    ];

    public override Task<Refusal?> Execute(Clue entity, Request request, UnitOfWork work)
    {
        var outcome = UserInput.Text(request.Outcome) is { Length: > 0 } text ? text : null;
        if (Rules.FindFirstRefusal((entity, request.ReceivedOn, outcome)) is { } why)
            return Task.FromResult<Refusal?>(why);
        var changes = LetterChanges.Describe(("签收日期", entity.TransferReceivedOn, request.ReceivedOn), ("办理结果", entity.TransferOutcome, outcome));
        (entity.TransferReceivedOn, entity.TransferOutcome) = (request.ReceivedOn, outcome);
        work.WithReason($"{changes}。{request.Reason.Trim()}");
        return Task.FromResult(changes.Length == 0 ? LetterChanges.NothingChanged : null);
    }
}

/// <summary>登记来函: records the letter of the department that sent the clue. Entering it again corrects the earlier entry.</summary>
internal sealed class LogLetter(InquiryLaw law, IUnits units) : EntityAction<Clue, LogLetter.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("移送单位", MaxLength = 60, Picker = Picker.Unit)] string From,
        [FormField("签收日期", NotFuture = true, Code = "transfer-day")] DateOnly ReceivedOn,
        [FormField("来函文号", MaxLength = 60, Optional = true)] string? Number = null,
        [FormField("答复期限", Optional = true, Hint = "来函未注明时无需填写，按本单位的反馈期限计算")] DateOnly? AnswerBy = null,
        [FormField("更正的理由", MaxLength = 500, Optional = true, Hint = "改动已经登记的来函时填写")] string? Reason = null
    ) : IRequest;

    public override Task<bool> IsOffered(Clue entity, UnitOfWork work) => Task.FromResult(IsFromOutside(entity));

    private static readonly Rule<Clue>[] Rules =
    [
        new("transfer-no-letter", "是外部门移送来的线索", "", it => !IsFromOutside(it), "只有外部门移送和上级交办的线索需要登记来函。"),
    ];

    private static readonly Rule<Request>[] RequestRules =
    [
        new("transfer-day", "答复期限不早于签收", "", it => it.AnswerBy < it.ReceivedOn, "答复期限不能早于签收日期。") { Field = "answerBy" },
    ];

    public override Task<Refusal?> Guard(Clue entity, UnitOfWork work) => Rules.Check(entity);

    public override async Task<Refusal?> Execute(Clue entity, Request request, UnitOfWork work)
    {
        var book = await units.LoadBook(work.Cancellation);
        if ((book.CheckKnown("from", request.From, entity.Division, work) ?? RequestRules.FindFirstRefusal(request)) is { } why)
            return why;
        var from = book.Find(request.From, entity.Division)?.Name ?? UserInput.Line(request.From);
        var number = UserInput.Line(request.Number) is { Length: > 0 } text ? text : null;
        var due = request.AnswerBy ?? (law.Steps(work.Today).Body.TransferOutcomeDays is { } days ? request.ReceivedOn.AddDays(days) : null);
        if (entity.SentBy is null)
            work.AddHistory($"签收{from}来函{number}");
        else
        {
            var changes = LetterChanges.Describe(
                ("移送单位", entity.SentBy, from),
                ("来函文号", entity.SentNumber, number),
                ("签收日期", entity.SentReceivedOn, request.ReceivedOn),
                ("答复期限", entity.AnswerBy, due)
            );
            if (changes.Length == 0)
                return LetterChanges.NothingChanged;
            if (UserInput.Text(request.Reason).Length == 0)
                return Refusal.OfField("reason-missing", "reason", "请填写更正的理由。");
            work.AddHistory("更正来函").WithReason($"{changes}。{UserInput.Text(request.Reason)}");
        }
        (entity.SentBy, entity.SentNumber, entity.SentReceivedOn, entity.AnswerBy) = (from, number, request.ReceivedOn, due);
        return null;
    }

    private static bool IsFromOutside(Clue entity) => entity is { SourceCode: "dept_transfer" or Clue.FromAbove, CameFrom: null };
}

/// <summary>函复 to the department that sent the clue. A further letter may follow, or correct the first.</summary>
[Issues("CLUEREPLY")]
internal sealed class AnswerLetter : EntityAction<Clue, AnswerLetter.Request>
{
    internal sealed record Request(long Version, [FormField("办理情况", MaxLength = 2000)] string Outcome) : IRequest;

    public override Task<bool> IsOffered(Clue entity, UnitOfWork work) => Task.FromResult(entity is { SentBy: not null, CameFrom: null });

    private static readonly Rule<Clue>[] Rules = [new("transfer-no-letter", "已经登记来函", "", it => it.SentBy is null, "请先登记来函。")];

    public override Task<Refusal?> Guard(Clue entity, UnitOfWork work) => Rules.Check(entity);

    public override async Task<Refusal?> Execute(Clue entity, Request request, UnitOfWork work)
    {
        entity.AnsweredOn ??= work.Today;
        if (entity is { SourceCode: Clue.FromAbove } or { ParcelKey: not null })
            entity.RecordReply(request.Outcome, work);
        await work.AddHistory($"函复{entity.SentBy}")
            .Issue("CLUEREPLY", head => ClueLetters.BuildAnswerLetter(entity, request.Outcome, work.Caller.Name, head));
        return null;
    }
}

/// <summary>Old and new values side by side, for the history.</summary>
internal static class LetterChanges
{
    public static readonly Refusal NothingChanged = Refusal.Of("transfer-same", "未修改任何内容。");

    public static string Describe(params (string Label, object? Was, object? Now)[] fields) =>
        string.Join(
            "；",
            fields.Where(field => !Equals(field.Was, field.Now)).Select(field => $"{field.Label}由“{FormatValue(field.Was)}”改为“{FormatValue(field.Now)}”")
        );

    private static string FormatValue(object? value) => value is DateOnly day ? PaperWords.Of(day) : value as string ?? "空";
}
