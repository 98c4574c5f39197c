using Qingjian.Judgement;
using Qingjian.Judgement.Rules;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Rules.Drafts;
using Qingjian.Platform.Core.Law;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Rules;

/// <summary>The few rules on which a case about an exceedance of this bureau's outlets would rest, and which the legal desk has to confirm before its
/// notice. Standards among them also hold up orders.</summary>
internal sealed class NeededRules(MonitoringDb db, Rulebook book, ISources sources, IRuleConfirmations confirmations, IOfficeSettings office) : IOpeningSource
{
    /// <summary>The needed rules that require a confirmation, whether they have it or not.</summary>
    public async Task<IReadOnlyList<Rule>> ListAll(CancellationToken ct)
    {
        var awaitedDigests = (await db.Set<HeldOrder>().AsNoTracking().ToListAsync(ct)).SelectMany(held => held.Standards).ToHashSet();
        return [.. book.Rules.Where(rule => awaitedDigests.Contains(rule.Digest)).Union(await ListForOutlets(ct))];
    }

    private async Task<IReadOnlyList<Rule>> ListForOutlets(CancellationToken ct)
    {
        if (await office.HasNoLoggers(ct))
            return [];
        var (monitored, standards) = await sources.ListMonitoredScope(db.Today, ct);
        // Before the first logger is connected, the first case may be of either medium.
        string[] media = monitored.Count == 0 ? ["water", "air"] : [.. monitored.Select(medium => medium == Medium.Water ? "water" : "air")];
        var burnsWaste = standards.Any(number => number.StartsWith("GB 18485", StringComparison.Ordinal));
        var editions = new LawEditions(book, db.Today);
        return [.. book.Rules.Where(rule => rule.NeedsConfirming && IsNeeded(rule) && editions.StandingOf(rule) == LawStanding.InForce)];

        bool IsNeeded(Rule rule) =>
            rule.Kind switch
            {
                "rulings" => true,
                "validity" => media.Contains(rule.Id),
                "limits" => standards.Contains(rule.Id),
                "persistence" => burnsWaste || rule.Id != "incineration",
                "incineration" => burnsWaste && rule.Id == "waste",
                _ => false,
            };
    }

    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        var needed = await ListAll(ct);
        var waiting = await confirmations.ListUnconfirmed([.. needed.Select(rule => rule.Digest)], ct);
        List<OpeningLack> lacks = [];
        if (waiting.Count > 0)
            lacks.Add(
                new(
                    $"{waiting.Count}项规则尚未经法制审核确认",
                    "超标案件的判定依据这几项规则；法制审核确认之前，不能制作事先告知书；其中的排放标准确认之前，不下发超标督办单。",
                    "核对并确认",
                    "/rules/needed",
                    Permission.ConfirmRules
                )
                {
                    Stops = TrialStage.Notice,
                }
            );
        var drafts = await db.Set<RuleDraft>().CountAsync(each => each.State == DraftState.Draft && each.Path.StartsWith(OwnLaw.Folder), ct);
        if (drafts > 0)
            lacks.Add(
                new(
                    $"{drafts}份导入的规则在等第二人核对",
                    "另一人核对原文并施行之后方可生效。",
                    "核对并施行",
                    "/rule-drafts?state=draft",
                    Permission.ConfirmRules
                )
            );
        return [new(OpeningStep.Law, needed.Count - waiting.Count, needed.Count + drafts, "项", "", "/local-rules", Permission.ConfirmRules, lacks)];
    }
}
