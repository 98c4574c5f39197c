using Qingjian.Judgement.Patterns.Daily;
using Qingjian.Judgement.Patterns.Scoring;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Checking.Morning;

/// <summary>All that the checks of one cause have lately found at one outlet, with what was asked, answered and decided.</summary>
/// <param name="Findings">In order of time; never empty.</param>
/// <param name="Leading">The finding that weighs most.</param>
internal sealed record GatheredMatter(ScoredMatter Scored, List<CheckFinding> Findings, CheckFinding Leading)
{
    public string Key => KeyOf(Leading.OutletId, Scored.Cause.Code);
    public string Subject => FindingTitle.Format(Leading.Factor.Length == 0 ? $"{Leading.FactorName}：" : Leading.FactorName, Leading.Name);
    public MorningQuestion? Question { get; init; }
    public IReadOnlyList<MorningCheck> Checks { get; init; } = [];
    public MorningNormal? Normal { get; init; }
    public MorningStage Stage { get; init; }

    /// <summary>True when an earlier clue of the outlet prevents this matter from becoming a clue automatically.</summary>
    public bool Paused { get; init; }

    /// <summary>True when the matter has hits that an expired decision of 属正常 does not explain.</summary>
    public bool OutlastsNormal { get; init; }

    public static string KeyOf(string outletId, string cause) => $"{outletId}/{cause}";

    public static string OutletOf(string key) => key.Split('/')[0];
}

/// <summary>A matter as the list shows it.</summary>
internal sealed record MorningMatter
{
    /// <summary>Names its outlet and cause.</summary>
    public required string Key { get; init; }
    public required string OutletId { get; init; }
    public required string EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string OutletName { get; init; }
    public required string Cause { get; init; }

    /// <summary>False for a question of maintenance, which no score makes a clue.</summary>
    public required bool MayBeClue { get; init; }

    /// <summary>What is wrong, in a line.</summary>
    public required string Subject { get; init; }

    /// <summary>The gravest hit, with its numbers.</summary>
    public required string Say { get; init; }

    /// <summary>Id of that hit.</summary>
    public required string FindingId { get; init; }

    /// <summary>Its HJ 212 code; empty for several factors or for the line.</summary>
    public required string Factor { get; init; }
    public required decimal Score { get; init; }

    /// <summary>Why it has this score; the first says how often and how long.</summary>
    public required IReadOnlyList<string> Reasons { get; init; }
    public required MorningStage Stage { get; init; }
    public required IReadOnlyList<MorningHit> Hits { get; init; }

    /// <summary>The question that would be sent; null where the bureau does not ask about such findings.</summary>
    public required string? Draft { get; init; }
    public required MorningQuestion? Question { get; init; }
    public required IReadOnlyList<MorningCheck> Checks { get; init; }
    public required MorningNormal? Normal { get; init; }
}

internal sealed record MorningHit(string Id, string Factor, DateTimeOffset From, DateTimeOffset To);

/// <summary>A time that the enterprise was asked, by a question or by a supervision order.</summary>
/// <param name="Path">Page of the question or the order.</param>
/// <param name="Stated">Null for an order, which has causes of its own.</param>
internal sealed record MorningQuestion(
    string Path,
    DateTimeOffset AskedAt,
    DateTimeOffset DueAt,
    DateTimeOffset? AnsweredAt,
    string? AnsweredBy,
    string? Cause,
    string? Answer,
    IReadOnlyList<string> FileIds,
    StatedCause? Stated
);

/// <summary>One comparison of the answer with the data.</summary>
internal sealed record MorningCheck(bool Holds, string Claim, string Found);

/// <param name="Worse">Why the matter is listed again before the decision's last day; null while the decision holds.</param>
internal sealed record MorningNormal(DateOnly LastDay, string Reason, string By, string? Worse);
