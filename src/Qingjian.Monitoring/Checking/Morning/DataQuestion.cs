namespace Qingjian.Monitoring.Checking.Morning;

internal enum DataQuestionState
{
    [Label("等答复", Tone.Near)]
    Asked,

    [Label("已答复", Tone.Blue)]
    Answered,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

/// <summary>What an enterprise gives as the cause. The first three have to be marked in its data too.</summary>
internal enum StatedCause
{
    [Label("停产或者减产")]
    Stopped,

    [Label("设备故障")]
    Fault,

    [Label("维护或者校准")]
    Maintenance,

    [Label("工艺或者原料变化")]
    Process,

    [Label("其他")]
    Other,
}

/// <summary>数据问询: the bureau asks an enterprise about odd data of one outlet. The enterprise reads all of it, so it holds no score and no decision.</summary>
internal sealed class DataQuestion : IStateful<DataQuestionState>, IOfEnterprise
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string OutletId { get; init; }
    public required string OutletName { get; init; }

    /// <summary>The code of the cause of the question's matter.</summary>
    public required string Code { get; init; }
    public required string Subject { get; init; }
    public required string Text { get; init; }
    public required string AskedBy { get; init; }
    public DateTimeOffset AskedAt { get; init; }
    public DateTimeOffset DueAt { get; init; }
    public StatedCause? Cause { get; set; }
    public string? Answer { get; set; }
    public IReadOnlyList<string> FileIds { get; set; } = [];
    public string? AnsweredBy { get; set; }
    public DateTimeOffset? AnsweredAt { get; set; }
    public DataQuestionState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "data-question",
            "数据核实",
            $"{EnterpriseName} {OutletName}",
            AskedBy,
            State.InChinese(),
            $"/data-questions/{Id}",
            State == DataQuestionState.Asked
                ?
                [
                    new InboxEntry("答复核实事项", AskedAt)
                    {
                        Permission = Permission.AnswerOrders,
                        Due = DueAt,
                        EscalatesWhenDue = true,
                    },
                ]
                : []
        )
        {
            Group = WorkGroup.Monitoring,
            Matter = Subject,
        };
}

internal static class DataQuestionStateMachine
{
    public static readonly StateMachine<DataQuestion, DataQuestionState> Table = new StateMachine<DataQuestion, DataQuestionState>("data-question", "数据核实")
        .UserAction<AnswerQuestion, AnswerQuestion.Request>(
            "answer",
            "答复",
            Permission.AnswerOrders,
            Transition.From(DataQuestionState.Asked).To(DataQuestionState.Answered)
        )
        .UserAction<ReasonRequest>("withdraw", "撤回", Permission.ReviewData, Transition.From(DataQuestionState.Asked).To(DataQuestionState.Withdrawn));
}

internal sealed class AnswerQuestion(FileStore files) : EntityAction<DataQuestion, AnswerQuestion.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("原因")] StatedCause Cause,
        [FormField("情况说明", MaxLength = 1000)] string Answer,
        [FormField("证明材料", Optional = true)] IReadOnlyList<string>? FileIds
    ) : IRequest;

    public override async Task<Refusal?> Execute(DataQuestion entity, Request request, UnitOfWork work)
    {
        if (await files.CheckFileIds(request.FileIds, work.Cancellation) is { } lacking)
            return lacking;
        (entity.Cause, entity.Answer, entity.FileIds) = (request.Cause, request.Answer.Trim(), request.FileIds ?? []);
        (entity.AnsweredBy, entity.AnsweredAt) = (work.Caller.Name, work.Now);
        work.WithReason(entity.Answer).AddHistory($"答复：{request.Cause.InChinese()}");
        return null;
    }
}

internal static class ListDataQuestions
{
    internal sealed record Row(
        string Id,
        string Division,
        string Subject,
        string EnterpriseName,
        string OutletName,
        DataQuestionState State,
        DateTimeOffset DueAt,
        string Text,
        string AskedBy,
        DateTimeOffset AskedAt,
        string? Answer
    );

    public static readonly ListDefinition<DataQuestion, Row> Definition = new("数据核实", Permission.ReadOrders, question => question.AskedAt)
    {
        ["subject"] = new("核实事项", 24),
        ["enterpriseName"] = new("企业", 27),
        ["outletName"] = new("排放口", 20),
        ["state"] = new("状态"),
        ["dueAt"] = new("答复期限") { IsRunning = row => row.State == DataQuestionState.Asked },
        ["text"] = new("问题", 40) { Paragraph = true },
        ["askedBy"] = new("发起人", 10),
        ["askedAt"] = new("发起时间"),
        ["answer"] = new("企业答复", 40) { EmptyText = "尚未答复", Paragraph = true },
    };
}
