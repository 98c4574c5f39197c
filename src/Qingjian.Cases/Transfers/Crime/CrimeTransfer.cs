using System.Text.Json.Serialization;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Transfers.Hints;
using Qingjian.Matters.Deadlines;
using static Qingjian.Cases.Transfers.Crime.CrimeState;

namespace Qingjian.Cases.Transfers.Crime;

internal enum CrimeState
{
    [Label("待批准", Tone.Near)]
    Proposed,

    [Label("不批准移送", Tone.Paused)]
    Refused,

    [Label("待移送", Tone.Near)]
    Approved,

    [Label("待公安签收", Tone.Blue)]
    Delivered,

    [Label("公安审查", Tone.Blue)]
    Received,

    [Label("待补正", Tone.Near)]
    Supplementing,

    [Label("不予立案", Tone.Near)]
    Declined,

    [Label("复议中", Tone.Blue)]
    Reconsidering,

    [Label("复议维持", Tone.Near)]
    Upheld,

    [Label("立案监督", Tone.Blue)]
    Supervised,

    [Label("通知立案", Tone.Blue)]
    Ordered,

    [Label("已立案，待移交", Tone.Near)]
    Filed,

    [Label("刑事办理", Tone.Blue)]
    Prosecuting,

    [Label("撤销案件", Tone.Near)]
    Dropped,

    [Label("已退回", Tone.Paused)]
    Returned,

    [Label("已判决", Tone.Good)]
    Convicted,
}

internal enum CriminalResult
{
    [Label("有罪，判处罚金")]
    Fined,

    [Label("有罪，未判处罚金")]
    Guilty,

    [Label("不起诉")]
    NotProsecuted,

    [Label("无罪")]
    Acquitted,

    [Label("免予刑事处罚")]
    Exempted,
}

/// <summary>移送涉嫌犯罪 (行刑衔接): from the report of the task group to the criminal result, which may come after the case was closed.</summary>
internal sealed class CrimeTransfer : Transfer, IStateful<CrimeState>
{
    public const string Type = "crime-transfer";

    public CrimeState State { get; set; }

    /// <summary>涉嫌罪名.</summary>
    [FormField("涉嫌罪名", MaxLength = 60)]
    public required string Charge { get; init; }

    [FormField("依据")]
    public required string Basis { get; init; }

    [FormField("犯罪嫌疑人基本情况", MaxLength = 1000)]
    public required string Suspects { get; init; }

    /// <summary>专案组, by name.</summary>
    public required string Team { get; init; }

    /// <summary>Who got the copy of the letter; empty until then.</summary>
    public string Procuratorate { get; set; } = "";

    /// <summary>A decision of the agency has still to be entered on the shared platform (衔接办法 art 34).</summary>
    public bool ToEnter { get; set; }

    /// <summary>The last instant for the platform entry. It is stored separately, because the next step may be the police's, with a deadline of its
    /// own.</summary>
    public DateTimeOffset? EnterBy { get; private set; }

    /// <summary>The head's reason for deciding before the criminal result (ruling U9); null while he gave none.</summary>
    public string? FineAllowed { get; set; }

    public CriminalResult? Result { get; set; }

    /// <summary>Codes of the triggers that were reached when it was proposed; null where that was not recorded.</summary>
    [JsonIgnore]
    public IReadOnlyList<string>? ReachedHints { get; init; }

    /// <summary>Whether the police have a hint before them, or had it before they gave the case back.</summary>
    public bool Answers(CrimeHint hint) => IsStanding() || (State == Returned && (!hint.Reached || ReachedHints?.Contains(hint.Code) == true));

    /// <summary>Whether a crime is still in question, or was found.</summary>
    public bool IsStanding() => State is not (Refused or Returned);

    /// <summary>Whether the agency waits for police, prosecutor or court before it decides.</summary>
    public bool IsPending() => State is not (Refused or Declined or Upheld or Dropped or Returned or Convicted);

    public override void RecordActivity(DateTimeOffset at, IEnumerable<DeadlineInstance> running)
    {
        var byIsPlatformClock = running.ToLookup(clock => clock.Key == "crime_platform");
        EnterBy = byIsPlatformClock[true].Min(clock => clock.EndsAt);
        base.RecordActivity(at, byIsPlatformClock[false]);
    }

    public override bool IsTakenOver() => State is Filed or Prosecuting or Convicted;

    public override IEnumerable<ItemMaterial> Shows(FileMaterial material) =>
        material switch
        {
            FileMaterial.Proposal => ItemMaterial.FromTexts(("涉嫌罪名", Charge), ("依据", Basis), ("核实情况", Facts)),
            FileMaterial.Persons => ItemMaterial.FromTexts(("犯罪嫌疑人", Suspects)),
            FileMaterial.Officers => ItemMaterial.FromTexts(("专案组", Team)),
            FileMaterial.Course => ItemMaterial.FromTexts([
                ("移送进展", State.InChinese()),
                .. Replies.Select(reply => (reply.Word, $"{BeijingTime.InChinese(reply.On)} {reply.Text}")),
            ]),
            _ => base.Shows(material),
        };

    public override InboxSummary DescribeForInbox() => DescribeForInbox(Type, "移送涉嫌犯罪", State.InChinese(), InboxEntries());

    public override string? DescribeClosingBlocker() =>
        State is not (Refused or Prosecuting or Returned or Convicted) ? $"办结涉嫌犯罪移送（现为“{State.InChinese()}”）"
        : ToEnter ? "将涉嫌犯罪移送录入衔接平台"
        : null;

    public override Refusal? CheckFineAllowed() =>
        Result == CriminalResult.Fined ? Refusal.Of("fined-by-court", "人民法院已判处罚金，不再给予罚款（《行政处罚法》第三十五条）。") : null;

    // A warning, a stop of production or the loss of a permit need not wait (衔接办法 art 16).
    public override Refusal? CheckCanDecide(Penalty? penalty) =>
        penalty?.Fine is not null && CheckFineAllowed() is { } fined ? fined
        : IsPending() && FineAllowed is null && penalty is not { Fine: null }
            ? Refusal.Of(
                "crime-pending",
                $"本案正在移送涉嫌犯罪，原则上应在刑事结果作出后再决定是否处罚，不得以罚代刑（{TransferLaw.LinkageMeasures}第十六条）。如确需先行决定，请负责人在该移送中填写理由并批准（处理规则U9）。"
            )
        : null;

    private IEnumerable<InboxEntry> InboxEntries() =>
        [
            .. State switch
            {
                Proposed => [EntryForOthers(Permission.DecideCases, "批准移送")],
                Approved => [EntryForOfficers("移送公安机关")],
                Delivered => EntriesForOutside(Role.Police, "签收"),
                Received or CrimeState.Ordered => EntriesForOutside(Role.Police, "决定是否立案"),
                Reconsidering => EntriesForOutside(Role.Police, "作出复议决定"),
                Supplementing => [EntryForOfficers("补正材料")],
                Declined => [EntryForOfficers("申请复议，或接收退回")],
                Upheld or Dropped => [EntryForOfficers("建议立案监督，或接收退回")],
                Supervised => EntriesForOutside(Role.Prosecutor, "立案监督"),
                Filed => [EntryForOfficers("移交涉案物品")],
                Prosecuting => EntriesForOutside(Role.Prosecutor, "告知刑事处理结果"),
                Refused => [NoticeForOfficers("负责人不批准移送", InboxBox.Returned)],
                Convicted => ToOfficersAndHeads(NoticeForOfficers("刑事处理结果已告知", InboxBox.Copied)),
                _ => Enumerable.Empty<InboxEntry>(),
            },
            .. ToEnter ? [EntryForOfficers("录入衔接平台") with { Due = EnterBy }] : Array.Empty<InboxEntry>(),
            .. CopyToProsecutor(),
        ];

    // Heads are also informed, because a head ends the case after a conviction.
    private static InboxEntry[] ToOfficersAndHeads(InboxEntry news) =>
        [news, news with { Permission = Permission.DecideCases, People = [], Except = news.People }];

    // The prosecutor supervises the filing (衔接办法 arts 6, 15), so a copy stays in his inbox until the next step is his own.
    private IEnumerable<InboxEntry> CopyToProsecutor() =>
        State is Delivered or Received or Supplementing or Declined or Reconsidering or Upheld or CrimeState.Ordered or Filed or Dropped
            ?
            [
                new($"抄送：{State.InChinese()}", ActedAt)
                {
                    Box = InboxBox.Copied,
                    Permission = Permission.ReadTransfers,
                    Roles = [Role.Prosecutor],
                    Division = AddressedTo,
                },
            ]
            : [];
}
