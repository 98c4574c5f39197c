using Qingjian.Exchange.Returns;
using Qingjian.Platform.Messaging.Upward;
using Qingjian.Platform.Operations.Secrets;
using static Qingjian.Exchange.OutsideEntries.OutsideEntryState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Exchange.OutsideEntries;

internal enum OutsideEntryState
{
    [Label("待录入", Tone.Near)]
    Waiting,

    /// <summary>The matter now differs from what was entered.</summary>
    [Label("待更正", Tone.Orange)]
    Changed,

    [Label("已录入", Tone.Good)]
    Entered,

    [Label("不录入", Tone.Paused)]
    Waived,

    /// <summary>The matter was withdrawn or sealed, or the system is no longer used.</summary>
    [Label("不再需要", Tone.Paused)]
    Lapsed,
}

/// <summary>外部系统录入: one matter that has to be entered into one system from above.</summary>
internal sealed class OutsideEntry : IStateful<OutsideEntryState>
{
    public const string Type = "outside-entry";

    public static readonly StateMachine<OutsideEntry, OutsideEntryState> StateMachine = new StateMachine<OutsideEntry, OutsideEntryState>(
        Type,
        "录入事项",
        topic: "outside-entries"
    )
        .UserAction<EnterOutside, EnterOutside.Request>("enter", "登记已录入", Permission.MendReturns, From(Waiting, Changed).To(Entered))
        .UserAction<RenumberOutside, RenumberOutside.Request>("renumber", "更正对方编号", Permission.MendReturns, From(Entered, Changed))
        .OneAtATime("各事项的编号不同，请逐个更正。")
        .UserAction<ReasonRequest>("waive", "不录入", Permission.ReportUpward, From(Waiting).To(Waived))
        .UserAction<ReopenOutside, ReasonRequest>("reopen", "重新列入待录", Permission.MendReturns, From(Entered, Changed, Waived).To(Waiting))
        .SystemAction<EnterByBatch, EnterByBatch.Sent>("upload", "随表格上传", From(Waiting, Changed).To(Entered))
        .SystemAction<FollowMatter, FollowMatter.TargetState>(
            "follow",
            "随事项变动",
            From(Waiting, Changed, Entered, Lapsed).OrTo(Waiting, Changed, Entered, Lapsed)
        );

    public required string Id { get; init; }
    public required string Division { get; set; }
    public required string FormName { get; init; }

    [UnderSeal]
    public required string MatterId { get; init; }
    public required ReportedMatter Matter { get; set; }
    public required string Title { get; set; }

    [Encrypted("向上级平台上报的内容")]
    public required string Party { get; set; }

    /// <summary>Names of those who are to enter the matter; empty if that falls to the reporting staff.</summary>
    public required string Persons { get; set; }

    /// <summary>The ids of those people, in the format of <see cref="NameList"/>.</summary>
    public required string People { get; set; }

    /// <summary>Beijing day from which its time runs: that of the matter, or the one on which a change was found.</summary>
    public DateOnly RunsFrom { get; set; }
    public DateTimeOffset DueAt { get; set; }

    [FormField("对方系统生成的编号", MaxLength = 100, Optional = true)]
    public string? OutsideNumber { get; set; }

    /// <summary>What the other system was given, by heading; null until then.</summary>
    [Encrypted("向上级平台上报的内容", InLists = "{}")]
    public Dictionary<string, string>? Cells { get; set; }

    /// <summary>Pictures of what the other system answered.</summary>
    public IReadOnlyList<string> FileIds { get; set; } = [];

    /// <summary>The other system received the cells as a file, which has no personal fields.</summary>
    public bool ByFile { get; set; }

    /// <summary>The headings that differ now, with 、 between them.</summary>
    public string Changes { get; set; } = "";
    public string? EnteredBy { get; set; }
    public DateTimeOffset? EnteredAt { get; set; }
    public DateTimeOffset ListedAt { get; init; }
    public OutsideEntryState State { get; set; }
    public long Version { get; set; }

    /// <summary>Why this caller may not enter it; null when he may.</summary>
    public Refusal? CheckMayEnter(Caller caller) =>
        caller.IsAmong(NameList.Split(People)) || Matter.CheckMayCorrect(caller) is null
            ? null
            : Refusal.OfCaller("not-mender", "该记录由其承办人员、指定的录入人员或负责上报的人员录入。");

    /// <summary>The headings whose cells differ from what the other system has. A column that the form has gained since is no change.</summary>
    public List<string> ListChangedHeadings(Dictionary<string, string> currentCells) =>
        [.. currentCells.Where(cell => Cells?.GetValueOrDefault(cell.Key) is { } was && was != cell.Value).Select(cell => cell.Key)];

    public InboxSummary DescribeForInbox() =>
        new(Type, "外部系统录入", Title, FormName, State.InChinese(), $"/outside-entries/{Id}", [.. InboxEntries()])
        {
            Matter = State == Changed ? $"{FormName}中需修改：{Changes}" : $"录入{FormName}",
            Alike = FormName,
        };

    // The reporting staff are also notified of entries that others leave overdue.
    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (State is not (Waiting or Changed))
            yield break;
        var entry = new InboxEntry("登记已录入", BeijingTime.StartOf(RunsFrom))
        {
            Permission = Permission.ReportUpward,
            Due = DueAt,
            EscalatesWhenDue = true,
        };
        if (People.Length > 0)
            yield return entry with
            {
                Permission = Permission.MendReturns,
                People = [.. NameList.Split(People)],
            };
        yield return People.Length == 0
            ? entry
            : entry with
            {
                Box = InboxBox.Urged,
                ShowsFrom = DueAt,
                EscalatesWhenDue = false,
                Except = [.. NameList.Split(People)],
            };
    }
}
