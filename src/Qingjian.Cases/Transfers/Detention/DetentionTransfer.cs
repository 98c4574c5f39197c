using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.SubProcedures;
using static Qingjian.Cases.Transfers.Detention.DetentionState;

namespace Qingjian.Cases.Transfers.Detention;

internal enum DetentionState
{
    [Label("待法制审核", Tone.Near)]
    Proposed,

    [Label("待批准", Tone.Near)]
    Checked,

    [Label("不批准移送", Tone.Paused)]
    Refused,

    [Label("待移送", Tone.Near)]
    Approved,

    [Label("待公安受理", Tone.Blue)]
    Delivered,

    [Label("公安审查", Tone.Blue)]
    Received,

    [Label("待补证", Tone.Near)]
    Supplementing,

    [Label("已决定拘留", Tone.Good)]
    Detained,

    [Label("已退回", Tone.Paused)]
    Returned,

    [Label("退回补正", Tone.Near)]
    SentBack,

    /// <summary>Its penalty fell before it was delivered.</summary>
    [Label("已失效", Tone.Paused)]
    Lapsed,
}

internal enum DetentionFinding
{
    [Label("同意移送")]
    Agreed,

    [Label("不同意移送")]
    Opposed,

    [Label("退回补正")]
    SentBack,
}

/// <param name="By">Name of the reviewer.</param>
/// <param name="On">Beijing day.</param>
internal sealed record DetentionOpinion(string Text, string By, DateOnly On)
{
    /// <summary>Null if only the text states the result.</summary>
    public DetentionFinding? Result { get; init; }

    public string Describe() => Result is { } result ? $"{result.InChinese()}。{Text}" : Text;
}

/// <summary>移送行政拘留: the police detain those responsible for an act that is no crime.</summary>
internal sealed class DetentionTransfer : Transfer, IStateful<DetentionState>, IRestsOnPenalty
{
    public const string Type = "detention-transfer";

    public DetentionState State { get; set; }

    /// <summary>The ground in words.</summary>
    public required string Ground { get; init; }

    /// <summary>Its article, as papers write it.</summary>
    public required string Basis { get; init; }

    /// <summary>Days of detention by that article, in words; null where the law file does not give them.</summary>
    public string? Term { get; init; }

    /// <summary>直接负责的主管人员和其他直接责任人员.</summary>
    [FormField("直接负责的主管人员和其他直接责任人员", MaxLength = 1000)]
    public required string Persons { get; set; }

    public DetentionOpinion? LegalOpinion { get; set; }

    /// <summary>Whom the police detain; null until they have said so.</summary>
    public string? Detainees { get; set; }

    /// <summary>Days of detention; the longest where they differ.</summary>
    [FormField("拘留日数")]
    public int? Days { get; set; }

    public Fall? Fall { get; set; }

    public bool IsStanding() => State is not (Refused or Returned or Lapsed);

    public string GetStateName() => $"{State}";

    public bool CanFall() => IsStanding();

    public bool Lapse(Case caseFile)
    {
        State = DeliveredAt is null ? Lapsed : State;
        return State == Lapsed;
    }

    public void Revive(Case caseFile) => State = State == Lapsed ? Enum.Parse<DetentionState>(Fall!.StateBefore) : State;

    public AskedAuthority? FindAskedAuthority() => DeliveredAt is not null && IsStanding() ? new(Recipient, $"移送行政拘留（{Number}）") : null;

    public override IEnumerable<ItemMaterial> Shows(FileMaterial material) =>
        material switch
        {
            FileMaterial.Proposal => ItemMaterial.FromTexts(("情形", Ground), ("依据", Basis), ("案情", Facts)),
            FileMaterial.Persons => ItemMaterial.FromTexts(("责任人员", Persons)),
            FileMaterial.Course => ItemMaterial.FromTexts(("法制机构意见", LegalOpinion?.Describe())),
            FileMaterial.Decision => Enclosures
                .Where(each => each is { Material: TransferMaterial.Decision, Kind: EnclosureKind.Excuse })
                .Select(each => new ItemMaterial("说明", Text: each.Name)),
            _ => base.Shows(material),
        };

    public override InboxSummary DescribeForInbox() =>
        DescribeForInbox(
            Type,
            "移送行政拘留",
            State.InChinese(),
            this.FindUntold() is null ? InboxEntries() : InboxEntries().Prepend(EntryForOfficers(Falls.TellStep))
        );

    public override string? DescribeClosingBlocker() =>
        this.DescribeDueLetter() ?? (State is Refused or Detained or Returned or Lapsed ? null : $"办结行政拘留移送（现为“{State.InChinese()}”）");

    private IEnumerable<InboxEntry> InboxEntries() =>
        State switch
        {
            Proposed => [EntryForOthers(Permission.LegalReview, "法制审核")],
            SentBack => [EntryForOfficers("补正后再次提请")],
            Checked => [EntryForOthers(Permission.DecideCases, "批准移送")],
            Approved => [EntryForOfficers("移送公安机关")],
            Delivered => EntriesForOutside(Role.Police, "受理"),
            Received => EntriesForOutside(Role.Police, "决定是否拘留"),
            Supplementing => [EntryForOfficers("补充证据")],
            Refused => [NoticeForOfficers("负责人不批准移送", InboxBox.Returned)],
            Returned => [NoticeForOfficers("公安机关退回，查看理由", InboxBox.Returned)],
            Detained => [NoticeForOfficers("公安机关已决定拘留", InboxBox.Copied)],
            _ => [],
        };
}
