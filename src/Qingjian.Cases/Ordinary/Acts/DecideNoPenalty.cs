using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Judgement;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>作出不予处罚决定 (DOC26, 办法30 art 42): the party is taught instead. Where a notice was served, it is heard first all the same.</summary>
[Issues("DOC26")]
internal sealed class DecideNoPenalty(CaseOffice office) : ActOnCase<DecideNoPenalty.Request>(office)
{
    /// <param name="Basis">依据和理由 (办法30 art 42); may be empty where an item of pardon was shown, which the paper states by itself.</param>
    /// <param name="Education">教育内容和改正情况; must be recorded.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(string Basis, string Education, long Version) : IAsk;

    protected override CaseRoleKind? Role(Case file) => CaseRoleKind.Decider;

    protected override async Task<Refusal?> Not(CaseWork work) =>
        CaseGuards.NoPenalty(work.Case, await work.Clocks.Latest(work.Case.Id, "statement", work.Stop), work.Today) ?? await work.HeldBack(null);

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var file = work.Case;
        var listed = CaseGround.Pardoning(file, await CaseGround.Of(work));
        var basis = listed + request.Basis.Trim();
        if ((CaseGuards.Blank(basis, "basis", "不予处罚的依据和理由") ?? CaseGuards.Blank(request.Education, "education", "教育内容和改正情况")) is { } blank)
            return blank;
        var evidence = await work.Evidence();
        var heard = await PartyHeard.Of(work, []);
        var paper = await work.Issue("DOC26", _ => PenaltyDecision.NoPenalty(file, evidence, basis, request.Education, heard, work.Limits, work.Today));
        await work.Decide(new Decision(new Penalty(false, null, []), true, basis, paper.Number!, paper.Id, work.Today, work.Caller.Name, work.Now));
        if (listed.Length == 0)
            work.Db.Add(Unlisted(work));
        work.Say($"作出不予处罚决定 {paper.Number}", basis);
        return null;
    }

    // So that the counts by item add up to all decisions without a penalty.
    private static CaseGround Unlisted(CaseWork work) =>
        new()
        {
            Id = NewId.Make(),
            CaseId = work.Case.Id,
            Division = work.Case.Division,
            ItemId = CaseGround.Unlisted,
            Name = "未引用清单事项",
            Kind = LeniencyKind.Shall,
            Article = "见决定书",
            ByName = work.Caller.Name,
            At = work.Now,
            DecidedOn = work.Today,
        };
}
