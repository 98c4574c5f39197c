using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>责令限产停产 (限停办法 arts 5, 6, 11): only what the decision of the case imposed, after notice, hearing and discussion.</summary>
[Issues("DOC34", "DOC35")]
internal sealed class OrderCurb(CaseOffice office, MeasureLaw law) : ActOnCase<OrderCurb.Request>(office)
{
    /// <param name="GroundId">A ground of <c>law/measures</c>; it tells which of the two is ordered.</param>
    /// <param name="Manner">改正方式.</param>
    /// <param name="Version">Version of the case shown.</param>
    /// <param name="Items">The ticks.</param>
    internal sealed record Request(
        [Asks("法定情形")] string GroundId,
        [Asks("改正方式", Most = 2000, Hint = "限制生产的写明限产的比例或者工序，写入决定书")] string Manner,
        long Version,
        [Asks(ITicked.Label, Optional = true)] IReadOnlyList<ReviewItem>? Items = null
    ) : ITicked;

    protected override CaseRoleKind? Role(Case file) => CaseRoleKind.Decider;

    protected override Task<bool> Useful(CaseWork work) => Task.FromResult(PenaltyKinds.CurbDue(work.Case));

    protected override Task<Refusal?> Not(CaseWork work) => Task.FromResult(work.Case.Decision is null ? Undecided("限制生产、停产整治") : null);

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var (file, rules) = (work.Case, law.On(work.Case.ActTo));
        if ((rules.Find(GroundFor.Limit, request.GroundId) ?? rules.Find(GroundFor.Stop, request.GroundId)) is not { } ground)
            return Refusal.OfField("no-ground", "groundId", "限制生产、停产整治须有法定情形（限制生产停产整治办法第五条、第六条），请从列表中选择。");
        var (kind, penalty) = ground.Measure == GroundFor.Limit ? (CurbKind.Limit, PenaltyKinds.Limit) : (CurbKind.Stop, PenaltyKinds.Stop);
        if (!file.Decision!.Penalty.Other.Contains(penalty))
            return Undecided(kind.InChinese());
        if ((await work.Tracks()).OfType<Curb>().Any(other => other.Kind == kind && other.State != CurbState.Ended))
            return Refusal.Of("curb-ordered", $"本案已经责令{kind.InChinese()}。再次责令的，须另行告知并决定（限制生产停产整治办法第十一条）。");

        var curb = new Curb
        {
            Kind = kind,
            AgencyName = file.Agency.Name,
            Ground = ground.Text,
            Basis = ground.Article,
            Manner = request.Manner.Trim(),
        };
        work.Begins(curb, "order", $"责令{curb.Word}");
        work.Say($"责令{curb.Word}");
        return await work.Along<Curb, IssueCurb, Case>(curb, file);
    }

    private static Refusal Undecided(string what) =>
        Refusal.Of(
            "curb-not-decided",
            $"{what}是行政处罚，须先告知陈述申辩和听证权利、经集体讨论并写入处罚决定（限制生产停产整治办法第十一条，生态环境行政处罚办法第八条、第四十六条、第五十二条）。请在调查报告中建议该处罚种类。"
        );
}
