using static Qingjian.Matters.Inquiry.Clues.ClueState;
using static Qingjian.Platform.Lives.Way;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Where a clue stands.</summary>
internal enum ClueState
{
    /// <summary>Registered, nobody has looked.</summary>
    [Label("待初核", Tone.Near)]
    Registered,

    /// <summary>Worth an inspection or a filing.</summary>
    [Label("已核实", Tone.Accent)]
    Verified,

    /// <summary>A task is out.</summary>
    [Label("检查中", Tone.Blue)]
    Inspecting,

    /// <summary>The inspection found a violation.</summary>
    [Label("查实", Tone.Bad)]
    Confirmed,

    /// <summary>The inspection found none.</summary>
    [Label("查无")]
    Unfounded,

    /// <summary>Dismissed at the initial review.</summary>
    [Label("已排除", Tone.Paused)]
    Dismissed,

    /// <summary>Belongs to another authority.</summary>
    [Label("已移送", Tone.Paused)]
    Transferred,

    [Label("已立案", Tone.Good)]
    Filed,

    [Label("不予立案", Tone.Paused)]
    NotFiled,

    /// <summary>Settled by a penalty on the spot; no case is filed.</summary>
    [Label("已当场处罚", Tone.Good)]
    Punished,
}

/// <summary>The life of a clue.</summary>
internal static class ClueLife
{
    /// <summary>States in which the filing clock runs and further clues on the outlet join the thread.</summary>
    public static readonly ClueState[] Open = [Registered, Verified, Inspecting, Confirmed, Unfounded];

    /// <summary>Whether the time limit for filing is running.</summary>
    public static bool FilingRuns(ClueState state, DateOnly? done) => done is null && Open.Contains(state);

    /// <summary>States in which it can be asked whose it is.</summary>
    public static readonly ClueState[] Disputable = [Registered, Verified, Transferred];

    /// <summary>Its acts. What was obtained before filing may serve as evidence (办法30 art 27), so a verified clue may be filed without a task.</summary>
    public static readonly Life<Clue, ClueState> Table = new Life<Clue, ClueState>("clue", "线索")
        .House<VerifyClue, VerifyClue.Request>("verify", "核实并发起任务", From(Registered, Verified).To(Inspecting), Permission.TriageClues)
        .House<OpenCase, OpenCase.Into>("open-case", "提出立案", From(Verified, Inspecting, Confirmed), Permission.InvestigateCases)
        .Act<DismissClue, DismissClue.Request>("dismiss", "排除", Permission.TriageClues, From(Registered, Verified).To(Dismissed))
        .Act<TransferClue, TransferClue.Request>("transfer", "移送", Permission.TriageClues, From(Registered, Verified, Confirmed).To(Transferred))
        .Act<ReceiptOfClue, ReceiptOfClue.Request>("receipt", "登记签收", Permission.TriageClues, From(Transferred))
        .Act<OutcomeOfClue, OutcomeOfClue.Request>("outcome", "登记办理结果", Permission.TriageClues, From(Transferred))
        .Act<RedirectClue, RedirectClue.Request>("redirect", "更正接收单位", Permission.TriageClues, From(Transferred))
        .Act<AmendTransfer, AmendTransfer.Request>("amend-transfer", "更正签收和结果", Permission.TriageClues, From(Transferred))
        .Singly("每条线索的签收和结果不同，请逐条更正。")
        .Act<LogLetter, LogLetter.Request>("log-letter", "登记来函", Permission.TriageClues, From(Enum.GetValues<ClueState>()))
        .Act<AnswerLetter, AnswerLetter.Request>("answer-letter", "函复移送单位", Permission.TriageClues, From(Enum.GetValues<ClueState>()))
        .House<HearFromPartner, HearFromPartner.Told>("hear", "对方用交换包反馈", From(Transferred))
        .House<RecallClue, RecallClue.For>("recall", "移送单位收回", From(Registered).To(Dismissed))
        .Act<DisputeClue, DisputeClue.Request>("dispute", "报请指定管辖", Permission.TriageClues, From(Disputable))
        .Act<DesignateClue, DesignateClue.Request>("designate", "指定管辖", Permission.TriageClues, From(Disputable).Or(Registered, Transferred))
        .House<JoinClue, JoinClue.Into>("join", "一并核实", From(Registered, Verified).To(Inspecting))
        .House<InspectedAtOnce, InspectedAtOnce.By>("inspected-at-once", "已当场检查", From(Registered).To(Inspecting))
        .House<AddToClue, AddToClue.Further>("add", "并入举报", From(Open))
        .House<NameSource, NameSource.As>("name-source", "建立污染源档案", From(Enum.GetValues<ClueState>()))
        .House<LookAtReporter, ReasonRequest>("reveal", "查看举报人", From(Enum.GetValues<ClueState>()))
        .Act<ReplyToClue, ReplyToClue.Request>("reply", "记录答复", Permission.TriageClues, From(Unfounded, Dismissed, Transferred, Filed, NotFiled, Punished))
        .Act<ExtendFiling, ReasonRequest>("extend-filing", "延长立案期限", Permission.ApproveFiling, From(Open))
        .House<WithdrawClue, EmptyRequest>("withdraw", "终止核查", From(Registered, Verified, Inspecting).To(Dismissed))
        .House<DropTask, DropTask.Dropped>("drop-task", "撤销任务", From(Inspecting).To(Verified))
        .House<ConfirmClue, Findings>("confirm", "查实", From(Inspecting).To(Confirmed))
        .House<ClearClue, Findings>("clear", "查无", From(Inspecting).To(Unfounded))
        .House<ReinspectClue, ReinspectClue.SentBack>("reinspect", "重新检查", From(Confirmed, Unfounded).To(Inspecting))
        .House<EndClue, EndClue.Unfounded>("end", "结束", From(Unfounded))
        .House<FileClue, FilingDecision>("file", "立案", From(Verified, Inspecting, Confirmed).To(Filed))
        .House<PunishOnSpot, PunishOnSpot.Decided>("punish-on-spot", "当场处罚", From(Verified, Inspecting, Confirmed).To(Punished))
        .House<RefuseClue, FilingDecision>("refuse-filing", "不予立案", From(Verified, Inspecting, Confirmed, Unfounded).To(NotFiled));
}
