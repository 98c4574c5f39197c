using System.Linq.Expressions;
using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Rules;
using Qingjian.Judgement.Spans;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>A verdict that needs somebody's attention, kept whole: exceedances, warnings, doubtful values, days that could not be judged. Never changed;
/// when the period is judged anew with another result the old one is superseded and stays.</summary>
internal sealed class VerdictRecord : IDivisionScoped, IOfEnterprise
{
    public required string Id { get; init; }
    public string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string Division { get; init; }
    public required string OutletId { get; init; }
    public required string OutletName { get; init; }
    public required string Factor { get; init; }
    public required string FactorName { get; init; }
    public LimitPeriod Period { get; init; }
    public DateTimeOffset StartAt { get; init; }
    public VerdictOutcome Outcome { get; init; }
    public required string Reason { get; init; }
    public decimal? Value { get; init; }
    public string? Unit { get; init; }
    public string? Limit { get; init; }
    public string? LimitName { get; init; }
    public decimal? Multiple { get; init; }
    public string? Colour { get; init; }
    public required string Sentence { get; init; }
    public Trust Trust { get; init; }

    /// <summary>SHA-256 of the canonical form.</summary>
    public required string Digest { get; init; }

    /// <summary>The canonical form: inputs, rules with digests, working.</summary>
    public required string Canonical { get; init; }

    /// <summary>Digest of the whole rulebook it was judged with.</summary>
    public required string Book { get; init; }
    public DateTimeOffset JudgedAt { get; init; }

    /// <summary>It rests on a doubtful value that nobody has decided about yet; deciding supersedes it.</summary>
    public bool AwaitsReview { get; init; }
    public DateTimeOffset? SupersededAt { get; set; }

    /// <summary>The verdict that took its place; null when the new result needs no record.</summary>
    public string? SupersededBy { get; set; }
    public string? SupersededWhy { get; set; }

    /// <summary>Whether a verdict is on one hour or day. A verdict on a span of many has a colon in its factor, and does not count any of them anew.</summary>
    public static readonly Expression<Func<VerdictRecord, bool>> IsSingle = v => !EF.Functions.Like(v.Factor, "%:%");

    /// <summary>The imported files whose values it judged; an empty id stands for rows that were typed.</summary>
    public List<string> FileIds()
    {
        using var json = JsonDocument.Parse(Canonical);
        return
        [
            .. json
                .RootElement.GetProperty("hours")
                .EnumerateArray()
                .Select(hour => hour.TryGetProperty("file", out var id) ? id.GetString() : null)
                .OfType<string>()
                .Distinct(),
        ];
    }

    /// <summary>Digests of the rules that a canonical form cites.</summary>
    public static List<string> ReadRuleDigests(string canonical)
    {
        using var json = JsonDocument.Parse(canonical);
        return [.. json.RootElement.GetProperty("rules").EnumerateArray().Select(rule => rule.GetProperty("digest").GetString()!)];
    }

    /// <summary>The event that announces this verdict.</summary>
    /// <param name="trigger">Word of the supervision rule that answers it.</param>
    public VerdictReached ToEvent(string trigger) =>
        new(
            Id,
            OutletId,
            EnterpriseId!,
            Division,
            Factor,
            FactorName,
            Period == LimitPeriod.Day ? "day" : "hour",
            StartAt,
            trigger,
            Sentence,
            Value,
            Unit,
            Limit,
            LimitName,
            Multiple,
            Colour ?? (SpanVerdict.Reasons.Contains(Reason) ? "orange" : "blue"),
            Trust.Word()
        );

    /// <summary>A verdict as it is kept.</summary>
    /// <param name="verdict">The verdict.</param>
    /// <param name="digest">Its digest.</param>
    /// <param name="outlet">The outlet that was judged.</param>
    /// <param name="factorName">Chinese name of what was judged.</param>
    /// <param name="at">Beginning of its period.</param>
    /// <param name="colour">Level of the alarm; null for none.</param>
    /// <param name="book">The rules it was judged with.</param>
    /// <param name="now">When.</param>
    public static VerdictRecord Of(
        Verdict verdict,
        string digest,
        SourceOutlet outlet,
        string factorName,
        DateTimeOffset at,
        string? colour,
        Rulebook book,
        DateTimeOffset now
    ) =>
        new()
        {
            Id = NewId.Make(),
            EnterpriseId = outlet.EnterpriseId,
            EnterpriseName = outlet.EnterpriseName,
            Division = outlet.Division,
            OutletId = outlet.Id,
            OutletName = $"{outlet.Code} {outlet.Name}",
            Factor = verdict.Pollutant,
            FactorName = factorName,
            Period = verdict.Period,
            StartAt = at,
            Outcome = verdict.Outcome,
            Reason = verdict.Reason,
            Value = verdict.Value,
            Unit = verdict.Unit,
            Limit = verdict.Limit?.Text,
            LimitName = verdict.Limit?.Name,
            Multiple = verdict.Multiple,
            Colour = colour,
            Sentence = verdict.Sentence,
            Trust = verdict.Trust,
            Digest = digest,
            Canonical = Encoding.UTF8.GetString(verdict.ToCanonicalJson()),
            Book = book.Digest,
            JudgedAt = now,
            AwaitsReview = ReviewNeeded.IsNeededFor(verdict),
        };
}
