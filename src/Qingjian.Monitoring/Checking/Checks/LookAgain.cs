using Qingjian.Judgement;
using Qingjian.Judgement.Patterns;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>Recomputes a finding, by a given version and the data as they are now. This needs the system user's access, as the nightly run had; the calling
/// code has made sure that the reader may see the finding.</summary>
internal sealed class LookAgain(MonitoringDb db, ISources sources, GatherSeries gather, LookAtOutlet look, LookAcross across, Rulebook book)
{
    /// <summary>The most days that one run covers; for earlier days the loaded history would be too short to learn from.</summary>
    public const int MaxDays = 31;

    /// <summary>The rule version that produced the finding; null when the installation no longer has that version.</summary>
    public static PatternRule? RuleOf(CheckFinding finding, Rulebook book) =>
        book.PatternVersions.FirstOrDefault(version => version.Rule.Digest == finding.RuleDigest);

    /// <summary>Whether the nightly check of hour values produced the finding. P02 and P07 are also checked in minute values, and the finding's text then says
    /// so.</summary>
    public static bool CanReplay(CheckFinding finding, Rulebook book) =>
        RuleOf(finding, book) is not null
        && CheckHours.Makes(finding.Code)
        && !(finding.Code is "P02" or "P07" && finding.Say.Contains("分钟", StringComparison.Ordinal));

    /// <summary>Whether two hits have the same check and factor and share an hour. A hit of several factors matches a hit of any single factor.</summary>
    public static bool Meet(PatternHit one, PatternHit other) =>
        one.Code == other.Code
        && (one.Factor == other.Factor || one.Factor.Length == 0 || other.Factor.Length == 0)
        && one.From < other.To
        && one.To > other.From;

    /// <summary>The hits that the finding's check produces for its factor and hours under a given rule version.</summary>
    public async Task<List<PatternHit>> Hits(CheckFinding finding, PatternRule rule, CancellationToken ct)
    {
        var was = finding.AsHit();
        var until = was.To.AddTicks(-1).Date.AddDays(1);
        var from = new[] { was.From.Date, until.AddDays(-MaxDays) }.Max();
        return await DutiesOf(finding, until, ct) is { } duties && await Hits(duties, from, until, rule, [finding.Code], ct) is { } hits
            ? hits.FindAll(hit => Meet(hit, was))
            : [];
    }

    /// <summary>What some checks find at an outlet between two hours of the Beijing clock; null where there was neither a hit nor a value.</summary>
    public async Task<List<PatternHit>?> Hits(
        OutletDuties duties,
        DateTime from,
        DateTime until,
        PatternRule rule,
        IReadOnlyCollection<string> codes,
        CancellationToken ct
    )
    {
        var (gathered, hits) = await look.Over(duties, from, until, await CheckHours.StopsOf(db, [duties.Outlet.Id], until, ct), rule, ct);
        if (LookAcross.Codes.Any(codes.Contains))
            hits = [.. hits, .. await across.Over(gathered, from, until, rule, ct)];
        List<PatternHit> asked = [.. hits.Where(hit => codes.Contains(hit.Code))];
        return asked.Count > 0 || gathered.Factors.Any(factor => factor.Hours.Any(hour => hour.Start >= from && hour.Value is not null)) ? asked : null;
    }

    /// <summary>The picture of what the finding's model saw; null for checks that have no picture of their own.</summary>
    /// <param name="finding">The finding.</param>
    /// <param name="readers">Sources as the reader sees them: another enterprise is named only to who may know it.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<Picture?> Picture(CheckFinding finding, ISources readers, CancellationToken ct)
    {
        var (hit, now) = (finding.AsHit(), BeijingTime.ClockOf(db.Now));
        var until = new[] { hit.To.Date.AddDays(2), hit.From.Date.AddDays(Pictures.MaxDays), now.Date.AddHours(now.Hour) }.Min();
        if (RuleOf(finding, book) is not { } rule || await DutiesOf(finding, until, ct) is not { } duties)
            return null;
        var gathered = gather.Of(duties, hit.From, until, await CheckHours.StopsOf(db, [finding.OutletId], until, ct));
        if (finding.Code != Twins.Code)
            return Pictures.Of(hit, gathered.Factors, rule);
        var twins = await across.TwinsOf(gathered, hit.From, until, rule.Patterns[Twins.Code], ct);
        if (twins.Find(each => each.Twin.Other.Factor == hit.Factor && each.Twin.Day < hit.To) is not var (twin, _, other))
            return null;
        var plant = await readers.Outlet(other.Id, ct) is null ? "辖区外的企业" : $"{other.EnterpriseName} {other.Code}";
        return Pictures.Of(twin, plant, gathered.Factors, hit.To);
    }

    private Task<OutletDuties?> DutiesOf(CheckFinding finding, DateTime until, CancellationToken ct) =>
        sources.DutiesOf(finding.OutletId, DateOnly.FromDateTime(until.AddTicks(-1)), ct);
}
