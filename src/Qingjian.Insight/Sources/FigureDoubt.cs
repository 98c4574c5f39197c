namespace Qingjian.Insight.Sources;

internal enum DoubtState
{
    [Label("待答复", Tone.Near)]
    Raised,

    [Label("已答复", Tone.Good)]
    Answered,

    [Label("不予答复", Tone.Paused)]
    Dismissed,
}

/// <summary>公众质疑: somebody says that a public figure is wrong. They look up the answer with a code that only they know.</summary>
internal sealed class FigureDoubt : IStateful<DoubtState>
{
    public required string Id { get; init; }

    /// <summary>The code with which the asker looks up the state of the question.</summary>
    public required string Code { get; init; }
    public required string Division { get; init; }
    public required string EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }

    /// <summary>Which figure, as the page names it.</summary>
    public required string Figure { get; init; }

    /// <summary>What the page showed for the figure: values with their limits. Empty if it showed none.</summary>
    public string Shown { get; init; } = "";

    /// <summary>What is wrong with it, in the words of whoever asks. Never public.</summary>
    public required string Text { get; init; }
    public DateTimeOffset RaisedAt { get; init; }

    /// <summary>Last moment for the answer.</summary>
    public DateTimeOffset DueAt { get; set; }

    /// <summary>Public once it is given.</summary>
    [FormField("答复", MaxLength = 2000)]
    public string Answer { get; set; } = "";
    public DateTimeOffset? AnsweredAt { get; set; }

    /// <summary>Title of the post that answered, never the person's name.</summary>
    public string AnsweredBy { get; set; } = "";
    public DoubtState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "doubt",
            "公众质疑",
            $"{EnterpriseName}：{Figure}",
            "公众",
            State.InChinese(),
            $"/doubts/{Id}",
            State == DoubtState.Raised
                ?
                [
                    new InboxEntry("答复", RaisedAt)
                    {
                        Permission = Permission.ReviewData,
                        Due = DueAt,
                        EscalatesWhenDue = true,
                    },
                ]
                : []
        );
}

/// <summary>From the question to the answer.</summary>
internal static class DoubtStateMachine
{
    public static readonly StateMachine<FigureDoubt, DoubtState> Table = new StateMachine<FigureDoubt, DoubtState>("doubt", "公众质疑")
        .UserAction<AnswerDoubt, AnswerDoubt.Request>("answer", "答复", Permission.ReviewData, Transition.From(DoubtState.Raised).To(DoubtState.Answered))
        .UserAction<ReasonRequest>("dismiss", "不予答复", Permission.ReviewData, Transition.From(DoubtState.Raised).To(DoubtState.Dismissed));
}
