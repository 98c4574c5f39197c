using Qingjian.Judgement.Causes;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Cases.Catalogue;

/// <summary>Where a version of a cause stands.</summary>
internal enum CauseDraftState
{
    [Label("起草中", Tone.Near)]
    Drafting,

    [Label("待确认", Tone.Blue)]
    Waiting,

    [Label("已启用", Tone.Good)]
    Confirmed,

    [Label("已放弃", Tone.Paused)]
    Withdrawn,
}

/// <summary>One version of a cause as the legal desk writes it. Once it is confirmed it never changes, and a law file is made of it.</summary>
internal sealed class CauseDraft : IStateful<CauseDraftState>, IInstallationWide
{
    public required string Id { get; init; }
    public required string Code { get; init; }

    /// <summary>The draft's position among the bureau's versions of the cause, starting at 1.</summary>
    public int Number { get; init; }
    public required string Name { get; set; }

    /// <summary>The whole cause, as a law file writes it.</summary>
    public required string Text { get; set; }

    /// <summary>The cause that was in force when the draft began; null for a new one.</summary>
    public string? BeforeText { get; init; }

    /// <summary>The shipped cause of that time; null for one of the bureau's own.</summary>
    public string? ShippedText { get; init; }

    /// <summary>The text that the second person saw when last sending the draft back.</summary>
    public string? ReturnedText { get; set; }

    /// <summary>Whether a release has corrected the shipped cause, in which case the draft may confirm the bureau's version unchanged.</summary>
    public bool FollowsRelease { get; init; }

    /// <summary>The installation's division, in whose inbox the draft appears.</summary>
    public string? Area { get; init; }

    /// <summary>The ids of everyone who edited or submitted the draft. None of them may confirm it.</summary>
    public string Writers { get; set; } = "";
    public string Reason { get; set; } = "";
    public CauseDraftState State { get; set; }
    public required string DraftedBy { get; set; }
    public required string DraftedByName { get; set; }
    public DateTimeOffset DraftedAt { get; init; }
    public DateTimeOffset SavedAt { get; set; }

    /// <summary>When the draft entered its current state.</summary>
    public DateTimeOffset MovedAt { get; set; }
    public string? ConfirmedByName { get; set; }
    public long Version { get; set; }

    /// <summary>The path of a version's law file.</summary>
    public static string PathOf(string code, int number) => $"{OwnLaw.Folder}causes/{code}/{number:0000}.json";

    public CauseEntry ReadEntry() => CauseVersions.Read(Text)!;

    public bool IsOpen() => State is CauseDraftState.Drafting or CauseDraftState.Waiting;

    public bool IsWrittenBy(Caller caller) => caller.IsAmong(NameList.Split(Writers));

    public void AddWriter(Caller caller) => Writers = NameList.Of(NameList.Split(Writers).Union([caller.PersonId]));

    InboxSummary IStateful.DescribeForInbox() =>
        new(
            "cause-draft",
            "案由草案",
            $"{Code} {(Name.Length > 0 ? Name : "新案由")}",
            DraftedByName,
            State.InChinese(),
            $"/causes/{Code}",
            [.. InboxEntries()]
        );

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (State == CauseDraftState.Drafting)
            yield return new InboxEntry(ReturnedText is null ? "写完后送确认" : "按退回意见修改", MovedAt)
            {
                Permission = Permission.ConfirmRules,
                Division = Area,
                People = [DraftedBy],
            };
        else if (State == CauseDraftState.Waiting)
            foreach (var permission in new[] { Permission.ConfirmRules, Permission.DecideCases })
                yield return new InboxEntry("核对原文并确认", MovedAt)
                {
                    Permission = permission,
                    Division = Area,
                    Except = [.. NameList.Split(Writers)],
                };
    }
}
