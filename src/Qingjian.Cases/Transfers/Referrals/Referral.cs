using Qingjian.Cases.Ordinary.Approving;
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
}

/// <summary>移送其他机关 (办法30 arts 16, 17): the case, or a part of it, belongs to another bureau or another authority.</summary>
internal sealed class Referral : Transfer, IStateful<ReferralState>
{
    public const string Type = "referral";

    private static readonly string[] Governments = ["政府", "政府办公室", "政府办公厅", "管委会", "管理委员会", "行政公署"];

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

    /// <summary>Whether a name is that of a people's government, or of the committee that stands for one in a development zone.</summary>
    public static bool IsGovernment(string name) => Governments.Any(word => name.EndsWith(word, StringComparison.Ordinal));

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
        State is Proposed or Approved or Delivered ? $"办完向{Recipient}的移送（现为“{State.InChinese()}”）" : null;

    private IEnumerable<InboxEntry> InboxEntries() =>
        State switch
        {
            Proposed => [EntryForOthers(Permission.DecideCases, "批准移送")],
            Approved => [EntryForOfficers("制作移送函")],
            Delivered => [EntryForOfficers("登记回执")],
            Refused => [NoticeForOfficers("负责人不批准移送", InboxBox.Returned)],
            Returned => [NoticeForOfficers("对方未接收，本案继续办理", InboxBox.Returned)],
            _ => [],
        };
}
