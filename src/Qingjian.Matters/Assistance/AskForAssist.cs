namespace Qingjian.Matters.Assistance;

/// <summary>请求协查 for a clue or the case that came of it: issues the letter (DOC11) and starts the other bureau's deadline.</summary>
[Issues(PaperCode.AssistanceRequest)]
internal static class AskForAssist
{
    internal sealed record Request(
        string ClueId,
        [FormField("协助单位", Picker = Picker.Unit, MaxLength = 60, Hint = "本局的分局会直接收到待办")] string Helper,
        [FormField<AssistRequest>(Hint = "填写调查事项和所需证据，请勿填写举报人的情况")] string Matter,
        [FormField<AssistRequest>(Code = "assist-due")] DateOnly DueOn,
        [FormField<AssistRequest>] string Contact
    );

    internal sealed record Sent(string Id, string Number);

    public static void Map(RouteGroupBuilder requests) => requests.MapPost("/", Handle).Requires(Permission.HandleTasks).WithSummary("请求协助调查");

    private static async Task<Outcome<Sent>> Handle(
        [Validated] Request request,
        MattersDb db,
        IOfficers officers,
        Workflow<AssistRequest> workflow,
        CancellationToken ct
    )
    {
        if (await db.Clues.AsNoTracking().SingleOrDefaultAsync(each => each.Id == request.ClueId, ct) is not { } clue)
            return Refusal.NotFound;
        var today = db.Today;
        var (agencies, name) = (await officers.ListAgencies(ct), UserInput.NameKey(request.Helper));
        var helper = agencies.FirstOrDefault(each => UserInput.NameKey(each.Name) == name || UserInput.NameKey(each.ShortName) == name);
        if (helper?.Division == db.Caller.DivisionCode)
            return Refusal.OfField("assist-self", "helper", "所填单位为本单位，请直接调查，或填写其他单位。");
        // A partial name would be taken for an external bureau, and nobody would be notified of the request.
        if (
            helper is null
            && agencies.FirstOrDefault(each =>
                UserInput.NameKey(each.Name).Contains(name.Replace("县", "", StringComparison.Ordinal), StringComparison.Ordinal)
            )
                is { } partialMatch
        )
            return Refusal.OfField("assist-unclear", "helper", $"如指“{partialMatch.ShortName}”，请填写该名称；如为其他单位，请填写全称。");

        var ownAgency = agencies.FirstOrDefault(each => each.Division == db.Caller.DivisionCode);
        var assist = new AssistRequest
        {
            Id = NewId.Make(),
            Number = await db.NextWrittenNumber<AssistRequest>(
                $"{ownAgency?.DocumentPrefix ?? db.Caller.DivisionCode}协查",
                "assist",
                db.Caller.DivisionCode,
                today.Year,
                ct
            ),
            Division = db.Caller.DivisionCode,
            Asker = ownAgency?.Name ?? db.Caller.PostTitle,
            AskedById = db.Caller.PersonId,
            AskedAt = db.Now,
            Helper = helper?.Name ?? request.Helper.Trim(),
            HelperDivision = helper?.Division,
            Guests = NameList.Of(helper is null ? [] : [helper.Division]),
            ClueId = clue.Id,
            Target = clue.Target,
            Matter = request.Matter.Trim(),
            Contact = request.Contact.Trim(),
            DueOn = request.DueOn,
        };
        var work = workflow.BeginCreate(assist, "ask", $"请{assist.Helper}协助调查", ct);
        if (
            await work.Issue(
                PaperCode.AssistanceRequest,
                [
                    new("协助机关", assist.Helper),
                    new("请求机关", assist.Asker),
                    new("调查对象", assist.Target),
                    new("协助事项", assist.Matter),
                    new("期限", PaperWords.Of(assist.DueOn)),
                    new("联系人", assist.Contact),
                ],
                assist.Number
            ) is
            { } why
        )
            return why;
        db.Note(new AuditRecord("clue.assist", "clue", clue.Id, $"请{assist.Helper}协助调查：{assist.Number}"), path: $"/assist-requests/{assist.Id}");
        await workflow.Commit(assist, work);
        return new Sent(assist.Id, assist.Number);
    }
}
