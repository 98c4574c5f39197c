using System.Text.Json.Serialization;
using Qingjian.Cases.Ordinary.Parties;

namespace Qingjian.Cases.Ordinary;

/// <summary>One piece of evidence in the case (办法30 art 26: eight kinds). It refers to the original where that is already stored.</summary>
[TamperEvident("case", nameof(CaseId))]
internal sealed class CaseEvidence : IDivisionScoped, IHoldsFiles
{
    /// <summary>The prefix of the name of a clue's attachment.</summary>
    public const string CluePrefix = "线索材料";

    /// <summary>The name for the rows of other systems' tables that raised a suspicion. Only their originals prove an element.</summary>
    public const string ComparedSheet = $"{CluePrefix}（比对表）";

    public required string Id { get; init; }
    public required string CaseId { get; init; }
    public required string Division { get; init; }
    public int Ordinal { get; init; }
    public EvidenceKind Kind { get; init; }
    public required string Name { get; init; }

    /// <summary>inspection, interview, photo, reading, sample, report, result-notice, verdict, order, file, complaint, permit, paper (of the case that a
    /// daily fine rests on) or earlier (an earlier order or decision).</summary>
    public required string Origin { get; init; }

    /// <summary>Id of the record, verdict or file referred to; for an interview, the id of its record and its number in that record; for a
    /// report, the id of its first sample and the report's number.</summary>
    public required string OriginId { get; init; }
    public string? FileId { get; init; }

    /// <summary>Digest of the original as the evidence log holds it; null for a verdict, which carries its own.</summary>
    public string? Sha256 { get; init; }
    public DateOnly TakenOn { get; init; }
    public required string Provider { get; init; }
    public required string Proves { get; init; }

    /// <summary>The point of the case that the piece proves, as the officer stated it; null if the kind of the piece implies it.</summary>
    [JsonIgnore]
    public ProofPoint? Point { get; init; }

    /// <summary>A monitoring report: the party must be told its result (办法30 art 29; a missing notice is a fatal defect).</summary>
    public bool MonitoringReport { get; init; }
    public DateOnly? ResultToldOn { get; set; }

    /// <summary>The notice (DOC08) of its result.</summary>
    public string? NoticePaperId { get; set; }

    /// <summary>Why the piece is excluded from the evidence; null while it counts.</summary>
    [JsonIgnore]
    public string? Excluded { get; set; }

    /// <summary>Why the piece holds a trade secret of the party, so that it is bound in the 副卷; null if it holds none.</summary>
    public string? TradeSecret { get; set; }

    public DateTimeOffset AddedAt { get; init; }
    public required string AddedByName { get; init; }

    /// <summary>Whether the piece is an attachment of the clue. It contains the clue's text, which may be an informant's, so no paper prints what it
    /// proves.</summary>
    public bool CameWithClue() => this is { Origin: "file", Sha256: null } && Name.StartsWith(CluePrefix, StringComparison.Ordinal);

    /// <summary>Whether the piece tells of the party's standing or of the source of the case, and so cannot prove the conduct alone.</summary>
    public bool IsBackground() => Origin is "complaint" or "permit" or "earlier";

    /// <summary>Whether the party must be told the result: that of a monitoring report, or of an expert's opinion on the act that it did not hand in
    /// itself.</summary>
    public bool HasResultToTell() =>
        MonitoringReport
        || (
            this is { Origin: "file", Point: not (ProofPoint.Defence or ProofPoint.Party) }
            && (Kind == EvidenceKind.Appraisal || Name.Contains("鉴定", StringComparison.Ordinal) || Name.Contains("鉴别报告", StringComparison.Ordinal))
        );

    /// <summary>Says when and by whom the piece was made or handed in, e.g. 2026年9月9日由某局制作.</summary>
    /// <param name="agency">The name of the case's agency, which makes or collects its own pieces.</param>
    public string DescribeSource(string agency)
    {
        var verb = this switch
        {
            { Origin: "inspection" or "interview" or "reading" or "sample" or "complaint" } => "制作",
            { Origin: "report" } => "出具",
            { Origin: "result-notice" } => "送达",
            { Origin: "photo" } => "拍摄",
            { Origin: "earlier" or "paper" } => "作出",
            _ when Provider != agency => "提供",
            { Kind: EvidenceKind.PartyStatement or EvidenceKind.Testimony or EvidenceKind.SiteRecord } => "制作",
            _ => "收集",
        };
        // The provider of a photographed licence is its holder, but the officers took the photo.
        return PaperWords.Of(TakenOn) + (Origin == "permit" ? "从污染源档案调取" : $"由{(Origin == "photo" ? agency : Provider)}{verb}");
    }

    /// <summary>The same piece in the file of another case.</summary>
    public CaseEvidence CopyFor(string caseId, int ordinal, DateTimeOffset at, string byName) => Copy(caseId, ordinal, at, byName, Proves, sameParty: true);

    /// <summary>Copies the piece for another party, who has not been told its result and whose identity it does not prove. The copy replaces 当事人 with the name
    /// of the original party, or with the firm's name for what was seen or measured on site.</summary>
    public CaseEvidence CopyForOtherParty(Party sourceParty, string caseId, int ordinal, DateTimeOffset at, string byName)
    {
        var name = Origin is "inspection" or "interview" or "photo" or "verdict" ? sourceParty.Post?.Firm ?? sourceParty.Name : sourceParty.Name;
        return Copy(caseId, ordinal, at, byName, Proves.Replace("当事人", name, StringComparison.Ordinal), sameParty: false);
    }

    private CaseEvidence Copy(string caseId, int ordinal, DateTimeOffset at, string byName, string proves, bool sameParty) =>
        new()
        {
            Id = NewId.Make(),
            CaseId = caseId,
            Division = Division,
            Ordinal = ordinal,
            Kind = Kind,
            Name = Name,
            Origin = Origin,
            OriginId = OriginId,
            FileId = FileId,
            Sha256 = Sha256,
            TakenOn = TakenOn,
            Provider = Provider,
            Proves = proves,
            Point = sameParty || Point is not (ProofPoint.Party or ProofPoint.Defence) ? Point : null,
            MonitoringReport = MonitoringReport,
            TradeSecret = TradeSecret,
            ResultToldOn = sameParty ? ResultToldOn : null,
            AddedAt = at,
            AddedByName = byName,
        };

    // Files that came with the clue or the inspection record are not listed, because they also belong to that clue or record.
    IEnumerable<string> IHoldsFiles.Files() => this is { Origin: "file", Sha256: not null, FileId: { } own } ? [own] : [];
}

internal enum EvidenceKind
{
    [Label("书证")]
    Documentary,

    [Label("物证")]
    Physical,

    [Label("视听资料")]
    AudioVisual,

    [Label("电子数据")]
    Electronic,

    [Label("证人证言")]
    Testimony,

    [Label("当事人的陈述")]
    PartyStatement,

    [Label("鉴定意见（监测报告）")]
    Appraisal,

    [Label("勘验笔录、现场笔录")]
    SiteRecord,
}

/// <summary>What the file of a penalty case must prove.</summary>
internal enum ProofPoint
{
    [Label("当事人身份")]
    Party,

    [Label("违法行为")]
    Violation,

    /// <summary>The monitoring data are valid: checks and calibrations of the instrument.</summary>
    [Label("数据有效")]
    Data,

    [Label("现场情况")]
    Site,

    [Label("申辩是否成立")]
    Defence,

    [Label("是否改正")]
    Correction,

    /// <summary>The harm on which a longer limitation rests.</summary>
    [Label("危害后果")]
    Harm,
}
