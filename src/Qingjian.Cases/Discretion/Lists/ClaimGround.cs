using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion.Lists;

/// <summary>适用清单事项: the officers show, condition by condition, that an item of a list of leniency is met.</summary>
internal sealed class ClaimGround(CaseServices services, Rulebook book, IDiscretionServices weighing) : CaseAction<ClaimGround.Request>(services)
{
    private const int LongestNote = 500;

    /// <param name="ItemId">The item.</param>
    /// <param name="Kind">One of the consequences that the item allows.</param>
    /// <param name="Proofs">A proof for each condition that the case file does not already answer.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(string ItemId, LeniencyKind Kind, IReadOnlyList<ConditionProof> Proofs, long Version) : IRequest
    {
        /// <summary>Number of the violation; null is the first.</summary>
        public int? Violation { get; init; }
    }

    internal sealed record ConditionProof(string ConditionId, string Note, IReadOnlyList<string> EvidenceIds);

    protected override Rule<CaseWork>[] Rules => [CaseRules.NotDaily, .. CaseRules.Officers];

    protected override IEnumerable<RuleHeading> ResultRules => ConditionRules;

    private sealed record ClaimedCondition(string Article, ConditionFit Condition, string Note, int Pieces, bool OnFile);

    private static readonly Rule<ClaimedCondition>[] ConditionRules =
    [
        new("condition-unmet", "案卷的记载不与清单事项的条件相反", "", it =>
            it.Condition.Met == false ? $"不符合{it.Article}的条件“{it.Condition.Text}”：{it.Condition.By!.Said}。如记载有误，请先更正。" : null
        ),
        new("condition-unproven", "清单事项的每个条件都有本案证据证明", "", it =>
            !it.OnFile || (it.Condition.Met is null && it.Pieces == 0)
                ? $"{it.Article}的条件“{it.Condition.Text}”须有本案证据证明（如{it.Condition.Proof}），请登记并选定证据。"
                : null
        ),
        new("too-long", $"每个条件的说明不超过{LongestNote}字", "", it => it.Note.Length > LongestNote, $"说明不能超过{LongestNote}字，请缩短。"),
    ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        if (!caseFile.FindViolation(request.Violation).Try(out var violation, out var why))
            return why;
        var items = await ItemFit.ListFits(
            work.Db,
            book,
            caseFile,
            violation,
            await weighing.ListKnownFacts(caseFile, violation, fromAct: false, work.Cancellation),
            work.Cancellation
        );
        if (items.FirstOrDefault(each => each.Id == request.ItemId && each.Kinds.Contains(request.Kind)) is not { } item)
            return Refusal.OfField("no-list-item", "itemId", "本案的案由和区域没有该清单事项，请刷新后重新选择。");
        var (evidenceIds, conditionsShown) = ((await work.LoadEvidence()).Select(each => each.Id).ToHashSet(), new List<ConditionShown>());
        foreach (var condition in item.Conditions)
        {
            var proof = request.Proofs.FirstOrDefault(each => each.ConditionId == condition.Id);
            var (note, evidence) = (proof?.Note.Trim() ?? "", proof?.EvidenceIds ?? []);
            if (await ConditionRules.Check(new(item.Article, condition, note, evidence.Count, evidence.All(evidenceIds.Contains))) is { } unmet)
                return Refusal.OfField(unmet.Code, condition.Id, unmet.Message);
            conditionsShown.Add(new(condition.Text, note.Length > 0 ? note : condition.By?.Said ?? "", [.. evidence.Union(condition.By?.EvidenceIds ?? [])]));
        }
        work.Db.RemoveRange((await CaseGround.ListGrounds(work, violation)).Where(each => each.ItemId == item.Id));
        work.Db.Add(
            new CaseGround
            {
                Id = NewId.Make(),
                CaseId = caseFile.Id,
                Violation = violation.Number,
                Division = caseFile.Division,
                ItemId = item.Id,
                Name = item.Name,
                Kind = request.Kind,
                Article = item.Article,
                Conditions = conditionsShown,
                Cut = request.Kind == LeniencyKind.Lighter ? item.Cut : null,
                ByName = work.Caller.Name,
                At = work.Now,
            }
        );
        var voidsAssessment = request.Kind is not (LeniencyKind.May or LeniencyKind.NoCoercion) && violation.Assessment is not null;
        if (voidsAssessment)
            caseFile.SetViolation(violation with { Assessment = null });
        work.AddHistory(
            caseFile.PrefixViolation(violation.Number, $"适用清单事项：{item.Name}（{request.Kind.InChinese()}）{(voidsAssessment ? "，原裁量不再有效" : "")}")
        );
        return null;
    }
}
