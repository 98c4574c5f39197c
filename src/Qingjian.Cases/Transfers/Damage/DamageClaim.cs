using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.SubProcedures;
using static Qingjian.Cases.Transfers.Damage.DamageState;

namespace Qingjian.Cases.Transfers.Damage;

internal enum DamageState
{
    [Label("待初步核查", Tone.Near)]
    Raised,

    [Label("待审批", Tone.Near)]
    Screened,

    [Label("不启动", Tone.Paused)]
    NotStarted,

    [Label("鉴定评估", Tone.Accent)]
    Appraising,

    [Label("磋商", Tone.Accent)]
    Negotiating,

    [Label("诉讼", Tone.Blue)]
    Suing,

    [Label("诉请被驳回", Tone.Paused)]
    Lost,

    [Label("履行中", Tone.Accent)]
    Performing,

    [Label("待验收", Tone.Near)]
    Performed,

    [Label("已验收", Tone.Good)]
    Accepted,
}

/// <summary>What an entry of a claim records.</summary>
internal enum DamageStep
{
    [Label("初步核查")]
    Screening,

    [Label("鉴定评估")]
    Appraisal,

    [Label("磋商")]
    Talks,

    [Label("赔偿协议")]
    Agreement,

    [Label("司法确认")]
    Confirmation,

    [Label("起诉")]
    Suit,

    [Label("生效裁判")]
    Judgment,

    [Label("缴纳赔偿金")]
    Payment,

    [Label("履行完毕")]
    Performance,

    [Label("验收")]
    Acceptance,
}

/// <param name="On">Beijing day on which it happened.</param>
internal sealed record DamageEntry(DamageStep Step, DateOnly On, string Text, string ByName, IReadOnlyList<DamageFile> Files);

internal sealed record DamageFile(string Id, string Name, string Sha256);

/// <summary>生态环境损害赔偿 (法典 art 1073), from the clue in a case to the accepted repair. It does not keep the case open.</summary>
internal sealed class DamageClaim : SubProcedure, IStateful<DamageState>, IHoldsFiles
{
    public DamageState State { get; set; }

    /// <summary>损害事实.</summary>
    [FormField("损害事实", MaxLength = 4000)]
    public required string Harm { get; init; }

    /// <summary>赔偿义务人.</summary>
    [FormField("赔偿义务人", Optional = true)]
    public required string Liable { get; init; }

    /// <summary>The body that negotiates for the government; null until the claim is started.</summary>
    public string? Negotiator { get; set; }

    [FormField("鉴定评估的损害金额（元）")]
    public Money? Appraised { get; set; }

    /// <summary>To be paid by agreement or judgment; null before either.</summary>
    public Money? Owed { get; set; }

    public Money Paid { get; set; }

    /// <summary>What is to be repaired; null where only money is owed.</summary>
    [FormField("修复要求", MaxLength = 2000)]
    public string? Repair { get; set; }

    /// <summary>The last Beijing day to perform the agreement or judgment.</summary>
    public DateOnly? PerformBy { get; set; }

    /// <summary>Oldest first.</summary>
    public IReadOnlyList<DamageEntry> Entries { get; set; } = [];

    public bool HasStep(DamageStep step) => Entries.Any(entry => entry.Step == step);

    /// <summary>Whether a court has confirmed or decided what is owed.</summary>
    public bool IsEnforceable() => HasStep(DamageStep.Confirmation) || HasStep(DamageStep.Judgment);

    /// <summary>The amount still owed, in yuan.</summary>
    public Money UnpaidAmount() => (Owed ?? Money.Zero).ExcessOver(Paid);

    public IEnumerable<string> Files() => Entries.SelectMany(entry => entry.Files).Select(file => file.Id);

    public override string TitleOf(string kind) => kind.Replace("线索移送/启动", "启动", StringComparison.Ordinal);

    public override IEnumerable<ItemMaterial> Shows(FileMaterial material) =>
        material switch
        {
            FileMaterial.Proposal => ItemMaterial.FromTexts(("损害事实", Harm)),
            FileMaterial.Persons => ItemMaterial.FromTexts(("赔偿义务人", Liable)),
            FileMaterial.Terms => ItemMaterial.FromTexts(("赔偿金", $"应缴 {Owed ?? new Money(0)} 元，已缴 {Paid} 元")),
            FileMaterial.Course =>
            [
                .. ItemMaterial.FromTexts(("修复内容", Repair)),
                .. Entries.SelectMany(entry =>
                    entry
                        .Files.Select(file => new ItemMaterial(file.Name, FileId: file.Id))
                        .Prepend(new(entry.Step.InChinese(), Text: $"{BeijingTime.InChinese(entry.On)}：{entry.Text}"))
                ),
            ],
            _ => [],
        };

    public override InboxSummary DescribeForInbox() =>
        new("damage-claim", "生态环境损害赔偿", $"{CaseNumber} {Liable}", PartyName, State.InChinese(), $"/damage-claims/{Id}", InboxEntries());

    private InboxEntry[] InboxEntries() =>
        State switch
        {
            Raised => [EntryForOfficers("初步核查")],
            Screened => [EntryForOthers(Permission.DecideCases, "决定是否启动索赔")],
            Appraising => [EntryForOfficers("登记鉴定评估")],
            Negotiating => [EntryForOfficers("磋商")],
            Suing => [EntryForOfficers("登记裁判")],
            Performing => [EntryForOfficers("督促履行") with { Due = PerformBy is { } day ? BeijingTime.EndOf(day) : null }],
            Performed => [EntryForOthers(Permission.DecideCases, "验收")],
            NotStarted => [NoticeForOfficers("负责人决定不启动索赔", InboxBox.Copied)],
            _ => [],
        };
}
