using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Law;

namespace Qingjian.Cases.Transfers.Demands;

internal enum DemandState
{
    [Label("待移送", Tone.Near)]
    Open,

    [Label("已移送，待回复", Tone.Near)]
    Met,

    [Label("已回复", Tone.Good)]
    Answered,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

/// <summary>建议移送的检察意见 (衔接办法 art 14): the procuratorate considers a case a crime; the agency must transfer it in time and report that it has.</summary>
internal sealed class TransferDemand : Correspondence, IStateful<DemandState>
{
    /// <summary>Key of its clock.</summary>
    public const string ClockKey = "crime_demand";

    public const string Article = $"{TransferLaw.LinkageMeasures}第十四条";

    public DemandState State { get; set; }

    /// <summary>Name of the procuratorate.</summary>
    [FormField("人民检察院", MaxLength = 60, Picker = Picker.Procuratorate)]
    public required string Procuratorate { get; init; }

    /// <summary>Number of its opinion.</summary>
    [FormField("检察意见书文号", MaxLength = 60)]
    public required string Number { get; init; }

    /// <summary>The crime transfer that meets it; null until one is proposed.</summary>
    public string? TransferId { get; set; }

    /// <summary>The demand on a case that still waits for the transfer, or null.</summary>
    public static async Task<TransferDemand?> FindOpen(CaseWork work) =>
        (await work.SubProcedures()).OfType<TransferDemand>().FirstOrDefault(demand => demand.State == DemandState.Open);

    /// <summary>Builds the refusal for a step that would replace the demanded transfer.</summary>
    /// <param name="stepName">The step in words, e.g. 不批准移送.</param>
    public Refusal RefuseStep(string stepName) =>
        Refusal.Of("transfer-demanded", $"{Procuratorate}已提出建议移送的检察意见（{Number}），应当移送公安机关，不能{stepName}（{Article}）。");

    public override InboxSummary DescribeForInbox() =>
        new("transfer-demand", "检察意见", $"{Number} {PartyName}", Procuratorate, State.InChinese(), $"/transfer-demands/{Id}", InboxEntries());

    public override string? DescribeClosingBlocker() =>
        State is DemandState.Open or DemandState.Met ? $"按检察意见移送公安机关，并回复{Procuratorate}（{Article}）" : null;

    // As during a transfer, a penalty without a fine need not wait (art 16).
    public override Refusal? CheckCanDecide(Penalty? penalty) =>
        State == DemandState.Open && penalty is not { Fine: null } ? RefuseStep("先决定罚款或不予处罚") : null;

    private InboxEntry[] InboxEntries() =>
        State switch
        {
            DemandState.Open =>
            [
                EntryForOfficers(TransferId is null ? "提请移送涉嫌犯罪" : "已提请移送，按期报批、送出"),
                EntryForOthers(Permission.DecideCases, "检察院建议移送") with
                {
                    Box = InboxBox.Copied,
                },
            ],
            DemandState.Met => [EntryForOfficers("回复检察院")],
            DemandState.Withdrawn => [NoticeForOfficers("检察院已撤回意见", InboxBox.Copied)],
            _ => [],
        };
}
