using System.Text.Json.Serialization;
using Qingjian.Cases.Ordinary.Parties;

namespace Qingjian.Cases.Ordinary;

/// <summary>One piece of evidence on the case (办法30 art 26: eight kinds), pointing at where it already lies.</summary>
[TamperEvident("case", nameof(CaseId))]
internal sealed class CaseEvidence : IDivisionScoped, IHoldsFiles
{
    /// <summary>What the name of an attachment of the clue begins with.</summary>
    public const string OfClue = "线索材料";

    /// <summary>The rows of other systems' tables that gave a suspicion. Only their originals prove an element.</summary>
    public const string ComparedSheet = $"{OfClue}（比对表）";

    public required string Id { get; init; }
    public required string CaseId { get; init; }
    public required string Division { get; init; }
    public int Ordinal { get; init; }
    public EvidenceKind Kind { get; init; }
    public required string Name { get; init; }

    /// <summary>inspection, interview, photo, verdict, order, file or paper.</summary>
    public required string Origin { get; init; }

    /// <summary>Id of the record, verdict or file it points at; of an interview, that of its record and its number there.</summary>
    public required string OriginId { get; init; }
    public string? FileId { get; init; }

    /// <summary>Digest of the original as the evidence log holds it; null for a verdict, which carries its own.</summary>
    public string? Sha256 { get; init; }
    public DateOnly TakenOn { get; init; }
    public required string Provider { get; init; }
    public required string Proves { get; init; }

    /// <summary>What of the case it proves, as the officer said; null where the kind of the piece tells.</summary>
    [JsonIgnore]
    public ProofPoint? Point { get; init; }

    /// <summary>A monitoring report: the party must be told its result (办法30 art 29; a missing notice is a fatal defect).</summary>
    public bool MonitoringReport { get; init; }
    public DateOnly? ResultToldOn { get; set; }

    /// <summary>The notice (DOC08) of its result.</summary>
    public string? NoticePaperId { get; set; }

    /// <summary>Why nothing may rest on it; null while it counts.</summary>
    [JsonIgnore]
    public string? Excluded { get; set; }

    public DateTimeOffset AddedAt { get; init; }
    public required string AddedByName { get; init; }

    /// <summary>An attachment of the clue. It bears the clue's words, which may be an informant's, so no paper prints what it proves.</summary>
    public bool CameWithClue() => this is { Origin: "file", Sha256: null } && Name.StartsWith(OfClue, StringComparison.Ordinal);

    /// <summary>The same piece in the file of another case.</summary>
    public CaseEvidence CopyFor(string caseId, int ordinal, DateTimeOffset at, string byName) => Copy(caseId, ordinal, at, byName, Proves, sameParty: true);

    /// <summary>The same for another party, who has not been told its result, and of whom it does not prove who he is. Where it says 当事人, the
    /// copy names the party that it comes from; what was seen or measured on site is about the firm.</summary>
    public CaseEvidence SharedWith(Party giver, string caseId, int ordinal, DateTimeOffset at, string byName)
    {
        var name = Origin is "inspection" or "interview" or "photo" or "verdict" ? giver.Post?.Firm ?? giver.Name : giver.Name;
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
            ResultToldOn = sameParty ? ResultToldOn : null,
            AddedAt = at,
            AddedByName = byName,
        };

    // What came with the clue or the record is theirs too.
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
    [Label("当事人是谁")]
    Party,

    [Label("违法行为")]
    Violation,

    /// <summary>The monitoring data count: checks and calibrations of the instrument.</summary>
    [Label("数据有效")]
    Data,

    [Label("现场情况")]
    Site,

    [Label("申辩是否成立")]
    Defence,

    [Label("是否改正")]
    Correction,
}
