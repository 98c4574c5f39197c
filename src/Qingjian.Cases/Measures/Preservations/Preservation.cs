using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;

namespace Qingjian.Cases.Measures.Preservations;

internal enum PreservationState
{
    [Label("待审批", Tone.Near)]
    Proposed,

    [Label("已批准", Tone.Accent)]
    Approved,

    /// <summary>Carried out in an emergency; the head has not approved on paper yet.</summary>
    [Label("待补办审批", Tone.Near)]
    Unapproved,

    [Label("保存中", Tone.Accent)]
    Kept,

    [Label("已处理", Tone.Good)]
    Disposed,

    [Label("自动解除", Tone.Paused)]
    Lapsed,

    [Label("未实施", Tone.Paused)]
    Dropped,
}

/// <summary>What becomes of registered evidence (办法30 art 33).</summary>
internal enum PreservationDisposal
{
    [Label("记录、复制、拍照、录像保全")]
    Secured,

    [Label("送交鉴定")]
    Appraised,

    [Label("查封、扣押")]
    Seized,

    [Label("解除")]
    Released,
}

/// <summary>先行登记保存 (处罚法 art 56, 办法30 arts 32, 33): evidence that may be lost is listed and must stay where it is for some days.</summary>
internal sealed class Preservation : Measure, IStateful<PreservationState>, IHoldsFiles
{
    /// <summary>Keys of its clocks.</summary>
    public const string Term = "provisional_registration",
        Backfill = "provisional_registration_backfill";

    /// <summary>The states in which the evidence is kept or may still be registered.</summary>
    public static readonly PreservationState[] OpenStates =
    [
        PreservationState.Proposed,
        PreservationState.Approved,
        PreservationState.Unapproved,
        PreservationState.Kept,
    ];

    public PreservationState State { get; set; }

    /// <summary>Why the evidence may be lost or hard to get later.</summary>
    [FormField("理由", MaxLength = 2000)]
    public required string Reason { get; init; }
    public required List<HeldThing> Things { get; init; }
    public DateTimeOffset? ApprovedAt { get; set; }
    public PreservationDisposal? Disposal { get; set; }
    public ReleaseCall? ReleaseCall { get; set; }

    /// <summary>Stored files of an approval that was signed on paper.</summary>
    public List<string> FileIds { get; set; } = [];

    public IEnumerable<string> Files() => FileIds;

    public override IEnumerable<ItemMaterial> Shows(FileMaterial material) =>
        material switch
        {
            FileMaterial.Proposal => ItemMaterial.FromTexts(("理由", Reason)),
            FileMaterial.Things => Things.Select(thing => thing.ToItemMaterial()),
            FileMaterial.Course => ItemMaterial.FromTexts(DescribeExecution()),
            _ => [],
        };

    public override InboxSummary DescribeForInbox() =>
        BuildInboxSummary("preservation", "先行登记保存", State.InChinese(), $"/preservations/{Id}", InboxEntries());

    public override string? DescribeClosingBlocker() =>
        State is not (PreservationState.Disposed or PreservationState.Lapsed or PreservationState.Dropped)
            ? "处理先行登记保存的证据（生态环境行政处罚办法第三十三条）"
        : Unserved > 0 ? "送达先行登记保存的文书"
        : null;

    /// <summary>Refuses once the preservation's term is over, even before the system has recorded that.</summary>
    public async Task<Refusal?> CheckNotLapsed(CaseWork work) =>
        await work.Clocks.FindRunning(Id, Term, work.Cancellation) is { } clock && clock.DueOn < work.Today ? LapsedRefusal : null;

    public static Refusal LapsedRefusal =>
        Refusal.Of(
            "preservation-lapsed",
            "超过期限未作出处理决定，先行登记保存措施已自动解除（生态环境行政处罚办法第三十三条），不能再办理。如仍需取证，请另行提请。"
        );

    // The notice and its list are handed over when the things are counted on site. It is the only paper until the preservation ends.
    protected override DateTimeOffset? FindServiceDue() =>
        State is PreservationState.Kept or PreservationState.Unapproved && InEffectAt is { } at ? BeijingTime.EndOf(BeijingTime.DayOf(at)) : null;

    private IEnumerable<InboxEntry> InboxEntries() =>
        State switch
        {
            PreservationState.Unapproved when ReleaseCall is not null => [EntryForOthers(Permission.DecideCases, "不予批准并立即解除")],
            PreservationState.Kept when ReleaseCall is not null => [EntryForOfficers("立即解除") with { Due = ActedAt }],
            PreservationState.Proposed => [EntryForOthers(Permission.DecideCases, "审批先行登记保存")],
            PreservationState.Unapproved => [EntryForOthers(Permission.DecideCases, "补办审批")],
            PreservationState.Approved => [EntryForOfficers("实施登记保存")],
            PreservationState.Kept => [EntryForOfficers("作出处理")],
            PreservationState.Dropped => [NoticeForOfficers(ReleaseCall is null ? "负责人不予批准" : "案件已结束，不再实施", InboxBox.Returned)],
            _ => [],
        };
}
