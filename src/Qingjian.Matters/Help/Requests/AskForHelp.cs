namespace Qingjian.Matters.Help.Requests;

/// <summary>提出咨询或者预约帮扶.</summary>
internal static class AskForHelp
{
    // The platform's own service commitment, not a legal deadline.
    private const int AnswerDays = 5;

    /// <param name="EnterpriseId">Needed only if the caller has access to several enterprises.</param>
    internal sealed record Request(
        [FormField("主题", MaxLength = 50, Example = "例如：危废贮存间怎样整改")] string Topic,
        [FormField("咨询内容", MaxLength = 2000)] string Question,
        [FormField("希望上门的日期", Optional = true, Hint = "仅需书面答复时留空", DaysAhead = 365, Code = "help-day")] DateOnly? WantedOn = null,
        string? EnterpriseId = null
    );

    internal sealed record Begun(string Id, DateTimeOffset DueAt);

    public static void Map(RouteGroupBuilder requests) =>
        requests.MapPost("/own", Handle).Requires(Permission.AnswerOrders).WithSummary("企业提出咨询或预约帮扶");

    public static void SetDue(HelpRequest help, Rulebook book) => help.DueAt = book.Calendar.DueAfter(help.AskedAt, AnswerDays);

    private static async Task<Outcome<Begun>> Handle(
        [Validated] Request request,
        MattersDb db,
        Workflow<HelpRequest> workflow,
        ISources sources,
        Rulebook book,
        CancellationToken ct
    )
    {
        if (db.Caller.ResolveEnterprise(request.EnterpriseId) is not { } id || await sources.FindEnterprise(id, ct) is not { } firm)
            return Refusal.OfField("help-enterprise", "enterpriseId", "请先在页面上方选定一家企业，再提出咨询。");
        var help = new HelpRequest
        {
            Id = NewId.Make(),
            Division = firm.Division,
            EnterpriseId = firm.Id,
            EnterpriseName = firm.Name,
            Topic = request.Topic.Trim(),
            Question = request.Question.Trim(),
            WantedOn = request.WantedOn,
            AskedBy = db.Caller.Name,
            AskedAt = db.Now,
        };
        SetDue(help, book);
        await workflow.Commit(help, workflow.BeginCreate(help, "ask", request.WantedOn is null ? "提出咨询" : "预约帮扶", ct));
        return new Begun(help.Id, help.DueAt);
    }
}
