using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.SubProcedures;
using static Qingjian.Cases.Transfers.Referrals.ReferralState;

namespace Qingjian.Cases.Transfers.Referrals;

internal enum ReferralState
{
    [Label("待批准", Tone.Near)]
    Proposed,

    [Label("不批准移送", Tone.Paused)]
    Refused,

    [Label("待移送", Tone.Near)]
    Approved,

    [Label("待回执", Tone.Blue)]
    Delivered,

    [Label("已接收", Tone.Good)]
    Received,

    [Label("未接收", Tone.Paused)]
    Returned,

    /// <summary>Its penalty fell before it was sent.</summary>
    [Label("已失效", Tone.Paused)]
    Lapsed,
}

/// <summary>移送其他机关 (办法30 arts 16, 17): the case, or a part of it, belongs to another bureau or another authority.</summary>
internal sealed class Referral : Transfer, IStateful<ReferralState>, IRestsOnPenalty
{
    public const string Type = "referral";

    public ReferralState State { get; set; }

    /// <summary>Why the other authority has jurisdiction.</summary>
    [FormField("由对方管辖的理由和依据", MaxLength = 2000)]
    public required string Why { get; init; }

    /// <summary>It goes to another bureau of the environment (art 16), not to an authority of another kind (art 17).</summary>
    public bool ToBureau { get; init; }

    /// <summary>Number of the paper by which the common superior named who is competent.</summary>
    [FormField("上级指定管辖的文号", MaxLength = 60, Optional = true)]
    public string? Designation { get; init; }

    /// <summary>The legally ordered step that this referral carries out; null if the case itself is handed over.</summary>
    public string? Step { get; init; }

    public Fall? Fall { get; set; }

    public string GetStateName() => $"{State}";

    // The handover of a whole case does not rest on a penalty.
    public bool CanFall() => Step is not null && State is not (Refused or Returned);

    public bool Lapse(Case caseFile)
    {
        State = State is Proposed or Approved ? Lapsed : State;
        return State == Lapsed;
    }

    public void Revive(Case caseFile) => State = State == Lapsed ? Enum.Parse<ReferralState>(Fall!.StateBefore) : State;

    public AskedAuthority? FindAskedAuthority() => State is Delivered or Received ? new(Recipient, $"报送“{Step}”的事项（{Number}）") : null;

    public override bool IsTakenOver() => State == Received && Step is null;

    public override IEnumerable<ItemMaterial> Shows(FileMaterial material) =>
        material switch
        {
            FileMaterial.Proposal => ItemMaterial.FromTexts(("受移送机关", Recipient), ("事由", Step ?? "由对方管辖"), ("理由", Why)),
            FileMaterial.Course => ItemMaterial.FromTexts(("上级指定管辖", Designation ?? "没有")),
            _ => base.Shows(material),
        };

    public override InboxSummary DescribeForInbox() => DescribeForInbox(Type, "移送其他机关", State.InChinese(), InboxEntries());

    public override string? DescribeClosingBlocker() =>
        this.DescribeDueLetter() ?? (State is Proposed or Approved or Delivered ? $"办结向{Recipient}的移送（现为“{State.InChinese()}”）" : null);

    private IEnumerable<InboxEntry> InboxEntries() =>
        State switch
        {
            _ when this.FindUntold() is not null => [EntryForOfficers(Falls.TellStep)],
            Proposed => [EntryForOthers(Permission.DecideCases, "批准移送")],
            Approved => [EntryForOfficers("制作移送函")],
            Delivered => [EntryForOfficers("登记回执")],
            Refused => [NoticeForOfficers("负责人不批准移送", InboxBox.Returned)],
            Returned => [NoticeForOfficers("对方未接收，本案继续办理", InboxBox.Returned)],
            _ => [],
        };
}
