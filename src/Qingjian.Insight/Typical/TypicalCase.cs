using Qingjian.Insight.Disclosure;
using Qingjian.Matters.Contract;
using Qingjian.Platform.Documents.Masking;
using static Qingjian.Insight.Typical.TypicalCaseState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Insight.Typical;

internal enum TypicalCaseState
{
    [Label("编写中", Tone.Near)]
    Drafted,

    [Label("待审定", Tone.Near)]
    Submitted,

    [Label("已发布", Tone.Good)]
    Published,

    [Label("已撤下", Tone.Paused)]
    Withdrawn,
}

/// <summary>典型案例: a decided case retold for others to learn from. It names neither the party nor anybody else.</summary>
internal sealed class TypicalCase : IStateful<TypicalCaseState>
{
    public required string Id { get; init; }
    public required string PublicationId { get; init; }
    public required string CaseId { get; init; }
    public required string Division { get; init; }

    /// <summary>Number of the decision; never public.</summary>
    public required string Number { get; init; }

    /// <summary>The masked title, for lists.</summary>
    public required string Title { get; set; }

    /// <summary>Title, facts, handling and lesson: as written, and masked.</summary>
    public required List<PublicField> Fields { get; set; }
    public List<Decided> Decided { get; set; } = [];

    /// <summary>Ids of everybody who worked on the text; none of them approves it.</summary>
    public List<string> Editors { get; set; } = [];
    public DateTimeOffset BegunAt { get; init; }
    public DateTimeOffset? PublishedAt { get; set; }
    public TypicalCaseState State { get; set; }
    public long Version { get; set; }

    /// <summary>Sets the text, masks it using the current case data and masking choices, and records the editor.</summary>
    public void SetMaskedText(IEnumerable<PublicField> fields, DecisionText decision, string editor)
    {
        string?[] persons = [.. decision.OtherPersons, decision.IsOrganisation ? decision.LegalRepresentative : decision.PartyName];
        string?[] unnamed = [decision.IsOrganisation ? decision.PartyName : null, decision.CreditCode, decision.Number, .. decision.OtherOrganisations];
        var rules = new MaskRules([decision.Agency], [.. persons.OfType<string>()]) { Decided = Decided, Unnamed = [.. unnamed.OfType<string>()] };
        Fields = [.. from field in fields let masked = Mask.MaskText(field.Before, rules) select field with { After = masked.After, Hits = masked.Hits }];
        (Title, Editors) = (Fields.GetPublicText("title"), [.. Editors.Union([editor])]);
    }

    public InboxSummary DescribeForInbox() => new("typical-case", "典型案例", Title, Number, State.InChinese(), $"/typical-cases/{Id}", [.. InboxEntries()]);

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (State == Drafted)
            yield return new InboxEntry("提交审定", BegunAt) { Permission = Permission.Publish, People = Editors };
        if (State == Submitted)
            yield return new InboxEntry("审定发布", BegunAt) { Permission = Permission.ApproveReports, Except = Editors };
    }
}

/// <summary>What the public site reads of a typical case: the masked text alone. Has no area, so that everybody may read it.</summary>
internal sealed class PublicTypicalCase
{
    public required string Id { get; init; }
    public required string Title { get; init; }
    public required string Cause { get; init; }
    public required string Facts { get; init; }
    public required string Handling { get; init; }
    public required string Lesson { get; init; }
    public required string Agency { get; init; }
    public required string AreaCode { get; init; }
    public DateTimeOffset PublishedAt { get; init; }
    public required string Sha256 { get; init; }

    /// <summary>Set when taken down; nothing else is shown then.</summary>
    public string? WithdrawnReason { get; set; }
}

/// <summary>From the first draft to the public site, and off it.</summary>
internal static class TypicalStateMachine
{
    public static readonly StateMachine<TypicalCase, TypicalCaseState> Table = new StateMachine<TypicalCase, TypicalCaseState>("typical-case", "典型案例")
        .UserAction<EditTypical, EditTypical.Request>("edit", "编写", Permission.Publish, From(Drafted, Withdrawn).To(Drafted))
        .UserAction<DecideTypicalDoubt, DecideDoubt.Request>("decide", "决定存疑处", Permission.Publish, From(Drafted))
        .UserAction<SubmitTypical, SubmitTypical.Request>("submit", "提交审定", Permission.Publish, From(Drafted).To(Submitted))
        .UserAction<ApproveTypical, EmptyRequest>("approve", "审定发布", Permission.ApproveReports, From(Submitted).To(Published))
        .UserAction<ReasonRequest>("send-back", "退回修改", Permission.ApproveReports, From(Submitted).To(Drafted))
        .UserAction<WithdrawTypical, ReasonRequest>("withdraw", "撤下", Permission.Publish, From(Drafted, Submitted, Published).To(Withdrawn));
}
