namespace Qingjian.Insight.Sources;

/// <summary>数据纠错: anybody may dispute a figure anonymously, and look up the answer with the code that they receive.</summary>
internal static class RaiseDoubt
{
    /// <summary>Set by this system: working days for the answer.</summary>
    private const int AnswerWorkingDays = 5;

    /// <summary>Maximum number of open questions on one enterprise; more would only repeat them and overload the staff who answer.</summary>
    private const int MaxOpenDoubts = 20;

    /// <param name="EnterpriseId">Whose figure.</param>
    /// <param name="Figure">Which figure, as the page names it.</param>
    /// <param name="Text">What is wrong with it.</param>
    internal sealed record Request(
        string EnterpriseId,
        [FormField("有误的数据", MaxLength = 100)] string Figure,
        [FormField("错误说明", MaxLength = 500, Hint = "无需填写姓名和电话")] string Text
    );

    /// <param name="Code">The code for looking up the answer later.</param>
    /// <param name="DueAt">When it is due.</param>
    internal sealed record Raised(string Code, DateTimeOffset DueAt);

    /// <param name="Text">The question, shown to whoever knows its code.</param>
    /// <param name="AnsweredBy">Title of the post that answered.</param>
    internal sealed record Seen(
        string EnterpriseName,
        string Figure,
        string Text,
        DateTimeOffset RaisedAt,
        DateTimeOffset DueAt,
        DoubtState State,
        string Answer,
        DateTimeOffset? AnsweredAt,
        string AnsweredBy
    );

    public static void Map(RouteGroupBuilder doubts)
    {
        doubts.MapPost("/", Raise).Open().WithSummary("公众对公开的数据提出质疑");
        doubts.MapGet("/{code}", FindByCode).Open().WithSummary("凭查询码查看质疑的答复");
    }

    public static void SetDue(FigureDoubt doubt, Rulebook book) => doubt.DueAt = book.Calendar.DueAfter(doubt.RaisedAt, AnswerWorkingDays);

    private static async Task<Outcome<Raised>> Raise([Validated] Request request, PublicSources sources, IServiceScopeFactory scopes, CancellationToken ct)
    {
        if (await sources.Find(request.EnterpriseId, ct) is not { } page)
            return Refusal.NotFound;
        await using var scope = scopes.AsSystem();
        var services = scope.ServiceProvider;
        var db = services.GetRequiredService<InsightDb>();
        if (await db.Doubts.CountAsync(d => d.EnterpriseId == page.Id && d.State == DoubtState.Raised, ct) >= MaxOpenDoubts)
            return Refusal.Of("doubt-many", $"对该企业的数据已有{MaxOpenDoubts}条质疑正在处理，请几天后查看答复。");
        var source = (await services.GetRequiredService<ISources>().FindEnterprise(page.Id, ct))!;
        var doubt = new FigureDoubt
        {
            Id = NewId.Make(),
            Code = NewId.Make()[..12].ToUpperInvariant(),
            Division = source.Division,
            EnterpriseId = source.Id,
            EnterpriseName = source.Name,
            Figure = request.Figure.Trim(),
            Shown = DescribeShownValues(page.Figures, request.Figure),
            Text = request.Text.Trim(),
            RaisedAt = db.Now,
        };
        SetDue(doubt, services.GetRequiredService<Rulebook>());
        var workflow = services.GetRequiredService<Workflow<FigureDoubt>>();
        await workflow.Commit(doubt, workflow.BeginCreate(doubt, "raise", $"公众质疑“{doubt.Figure}”", ct));
        return new Raised(doubt.Code, doubt.DueAt);
    }

    // The page names a figure by its outlet, its day or its factor.
    private static string DescribeShownValues(PublicFigures figures, string figureName)
    {
        var outlet = figures.Outlets.FirstOrDefault(one => figureName.StartsWith(one.Name, StringComparison.Ordinal));
        var day = figures.Days.FirstOrDefault(one => figureName.StartsWith($"{one.Day:yyyy-MM-dd}", StringComparison.Ordinal));
        var values = outlet?.Values.Select(each =>
            each.Value is { } value
                ? $"{each.Name} {value:0.####}{each.Unit.Replace("m3", "m³", StringComparison.Ordinal)}{FormatLimit(each)}"
                : $"{each.Name} {each.Word}"
        );
        return values is not null ? string.Join('；', values) : day?.Say ?? "";

        static string FormatLimit(PublicValue value) => value.Limit is { } limit ? $"（限值 {limit:0.####}）" : "";
    }

    private static async Task<Outcome<Seen>> FindByCode(string code, IServiceScopeFactory scopes, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var typed = CodeText.Normalise(code, out _);
        return await scope.ServiceProvider.GetRequiredService<InsightDb>().Doubts.AsNoTracking().SingleOrDefaultAsync(d => d.Code == typed, ct) is { } d
            ? new Seen(d.EnterpriseName, d.Figure, d.Text, d.RaisedAt, d.DueAt, d.State, d.Answer, d.AnsweredAt, d.AnsweredBy)
            : Refusal.NotFound;
    }
}
