namespace Qingjian.Judgement.Rules;

/// <summary>The header of one law file: its issuer, its source, when it is in force and how far it is trusted.</summary>
/// <param name="Kind">limits, validity, deadlines, calendar, …</param>
/// <param name="Id">What the versions of one rule have in common, e.g. <c>GB 18918-2002</c>.</param>
/// <param name="Title">Chinese title.</param>
/// <param name="Issuer">Issuing body, Chinese.</param>
/// <param name="Document">Document or standard number.</param>
/// <param name="Clause">Article, table or section.</param>
/// <param name="InForceFrom">First day on which it holds.</param>
/// <param name="InForceUntil">Last day on which it holds; null while open.</param>
/// <param name="Trust">Trust in the wording, as last checked. A setting counts as <c>memory</c>, the word that sealed verdicts hold for it.</param>
/// <param name="Origin">Where the content was taken from.</param>
/// <param name="Note">Remark of the converter.</param>
/// <param name="Path">Path below the law folder, with forward slashes.</param>
/// <param name="Digest">SHA-256 of the file's bytes, 64 lower-case hex digits.</param>
public sealed record Rule(
    string Kind,
    string Id,
    string Title,
    string Issuer,
    string Document,
    string Clause,
    DateOnly InForceFrom,
    DateOnly? InForceUntil,
    Trust Trust,
    string Origin,
    string? Note,
    string Path,
    string Digest
)
{
    /// <summary>Path of a file that was copied wrongly and whose place this one takes for every day; null for most. Not for a change of law.</summary>
    public string? Corrects { get; init; }

    /// <summary>The trust that the file itself states. Verdicts keep this, so that a later check changes no digest.</summary>
    public Trust Written { get; init; } = Trust;

    /// <summary>Whether the rule is a setting or an example, which has no legal text.</summary>
    public bool Setting { get; init; }

    /// <summary>What a later check found, with its day, in Chinese; null where there was none.</summary>
    public string? Checked { get; init; }

    /// <summary>The provenance shown to users.</summary>
    public Provenance Provenance =>
        !Setting ? Trust.AsProvenance()
        : Checked is null && Path.StartsWith("uploaded/", StringComparison.Ordinal) ? Provenance.OwnSetting
        : Provenance.Setting;

    /// <summary>Whether the legal desk must confirm the rule before a paper may rest on it. This applies to rules written from memory, to settings that decide
    /// whether something is a violation, which the bureau has to adopt, and to the shipped standards.</summary>
    public bool NeedsConfirming => IsShippedStandard || (Trust == Trust.Memory && (!Setting || (Kind is "rulings" or "persistence" && Supplements is null)));

    /// <summary>An emission standard that did not come through the bureau's pages. However well it was copied, it may lack its amendments.</summary>
    public bool IsShippedStandard => Kind == "limits" && Path.StartsWith("limits/", StringComparison.Ordinal);

    /// <summary>For a file of rulings: the path of the file whose answers it words more fully.</summary>
    public string? Supplements { get; init; }

    /// <summary>Its trust in Chinese.</summary>
    public string TrustInChinese() => Setting ? Provenance.InChinese() : Trust.InChinese();

    /// <summary>True when the rule holds on <paramref name="day"/>.</summary>
    public bool HoldsOn(DateOnly day) => day >= InForceFrom && (InForceUntil is not { } until || day <= until);
}

/// <summary>What a verdict keeps of a rule it rests on, so that it can be argued about years later.</summary>
public sealed record RuleCitation(string Path, string Digest, string Document, string Clause, Trust Trust)
{
    /// <summary>Cites a law file.</summary>
    public static RuleCitation Of(Rule rule) => new(rule.Path, rule.Digest, rule.Document, rule.Clause, rule.Written);
}
