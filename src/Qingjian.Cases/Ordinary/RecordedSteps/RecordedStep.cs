using Qingjian.Cases.Ordinary.SubProcedures;
using static Qingjian.Cases.Ordinary.RecordedSteps.StepState;

namespace Qingjian.Cases.Ordinary.RecordedSteps;

internal enum StepState
{
    [Label("待批准", Tone.Near)]
    Proposed,

    [Label("不予批准", Tone.Paused)]
    Refused,

    [Label("待送达", Tone.Near)]
    Unserved,

    /// <summary>The step has taken effect and waits for the step that ends it.</summary>
    [Label("已生效", Tone.Accent)]
    Open,

    [Label("已办结", Tone.Good)]
    Done,

    [Label("已撤销", Tone.Paused)]
    Withdrawn,
}

/// <summary>其他法定事项: one use of a power that a bureau needs rarely. Its kind says what is asked, approved, printed and changed.</summary>
internal sealed class RecordedStep : SubProcedure, IStateful<StepState>
{
    public const string Type = "recorded-step",
        Word = "其他法定事项";

    public StepState State { get; set; }

    /// <summary>The name of the kind, for lists.</summary>
    public string Name { get; init; } = "";

    /// <summary>The kind as the law defined it when the step was proposed.</summary>
    public StepKind Kind { get; init; } = new();
    public List<StepAnswer> Answers { get; init; } = [];
    public List<string> FileIds { get; init; } = [];

    /// <summary>The step belongs to a penalty on the spot.</summary>
    public bool OnTheSpot { get; init; }
    public string ProposedBy { get; init; } = "";

    /// <summary>The paper of the decision that the step carries out; null for a step that rests on no decision.</summary>
    public string? DecisionId { get; init; }

    /// <summary>Ids of the steps that this step follows or ends.</summary>
    public List<string> EarlierIds { get; set; } = [];

    /// <summary>Id of the step that ended this step.</summary>
    public string? EndedBy { get; set; }

    /// <summary>Beijing day of the act; null until the step takes effect.</summary>
    public DateOnly? ActOn { get; set; }
    public string? PaperId { get; set; }

    public bool HasTakenEffect() => State is Unserved or Open or Done;

    /// <summary>Whether the step still counts. A step that carried out a decision falls with that decision.</summary>
    public bool Stands(Case caseFile) => DecisionId is null || DecisionId == caseFile.Decision?.PaperId;

    public StepAnswer? FindAnswer(string? label) => Answers.Find(answer => answer.Label == label);

    /// <summary>The state of the step once it has taken effect and its paper needs no more service.</summary>
    public StepState ChooseStateInEffect() => Kind.StaysOpen && EndedBy is null ? Open : Done;

    public override InboxSummary DescribeForInbox() =>
        new(Type, Name.Length > 0 ? Name : Word, $"{CaseNumber} {PartyName}".Trim(), Name, State.InChinese(), $"/recorded-steps/{Id}", [.. ListInboxEntries()])
        {
            Group = WorkGroup.Cases,
        };

    public override string? DescribeClosingBlocker() =>
        State is Proposed or Unserved || (State == Open && Kind.BlocksClosing) ? $"办结“{Name}”（现为“{State.InChinese()}”）" : null;

    private IEnumerable<InboxEntry> ListInboxEntries() =>
        State switch
        {
            Proposed => [EntryForOthers(Permission.DecideCases, $"审批{Name}")],
            Unserved => [EntryForOfficers("送达文书")],
            Open when Kind.Next is null => [],
            Open when Kind.NextAfterClock => [EntryForOfficers(Kind.Next) with { ShowsFrom = DueAt, Due = null }],
            Open when Kind.Clock?.From != StepClockStart.Closing || DueAt is not null => [EntryForOfficers(Kind.Next)],
            Refused => [NoticeForOfficers($"负责人不批准{Name}", InboxBox.Returned)],
            _ => [],
        };
}
