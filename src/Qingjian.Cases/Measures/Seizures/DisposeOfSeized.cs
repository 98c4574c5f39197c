using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.RecordedSteps;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>登记没收或处置 (强制法 art 27): the seizure ends without a return, because its items are confiscated, destroyed or sold.</summary>
internal sealed class DisposeOfSeized(CaseServices services) : SubProcedureAction<Seizure, EmptyRequest>(services)
{
    private const string Article = "行政强制法第二十七条";

    // The kinds of recorded steps that take an item from its owner for good, each with the question that names the items.
    private static readonly Dictionary<string, string> DisposingSteps = new()
    {
        ["destroy-seized"] = "销毁的财物",
        ["auction-decision"] = "拍卖的财物",
        ["auction-unclaimed"] = "拍卖、变卖的扣押物",
    };

    protected override Rule<ProcedureWork<Seizure>>[] Rules =>
        [
            new(
                "not-disposed",
                "有没收、销毁或拍卖的决定",
                Article,
                async it => FindConfiscatedGoods(it) is null && (await it.Work.ListSteps(DisposingSteps.Keys)).Count == 0,
                "本案没有在查封、扣押期限内作出并已送达的没收、销毁或拍卖的决定，应当解除并退还。"
            )
            {
                Hides = true,
            },
            .. OnCase(CaseRules.Officers),
            new("not-disposed", "仍在查扣的对象都已被没收、销毁或拍卖", Article, async it =>
                (await ListUndisposed(it.Procedure, it.Work)).Find(thing => !thing.IsNamedIn(FindConfiscatedGoods(it) ?? "")) is { } other
                    ? $"已经送达的没收、销毁或拍卖的决定中没有“{other.Name}”。请先送达决定书，或由负责人解除该对象。"
                    : null
            ),
            new(
                "not-returned",
                "部分解除的扣押财物都已退还",
                "行政强制法第二十八条",
                it => it.Procedure.EndedOn is null && it.Procedure.ListUnreturned().Count > 0,
                "部分解除的财物尚未退还。请先“登记部分领回”。"
            ),
        ];

    /// <summary>The remaining items that no recorded step has destroyed or sold.</summary>
    public static async Task<List<HeldThing>> ListUndisposed(Seizure procedure, CaseWork work)
    {
        var steps = (await work.ListSteps(DisposingSteps.Keys)).FindAll(step => step.State != StepState.Unserved);
        var named = string.Join('、', steps.Select(step => step.FindAnswer(DisposingSteps[step.Kind.Code])?.Words));
        return [.. procedure.RemainingThings().Where(thing => !thing.IsNamedIn(named))];
    }

    protected override async Task<Refusal?> Execute(Seizure procedure, EmptyRequest request, CaseWork work)
    {
        var isConfiscated = (await ListUndisposed(procedure, work)).Count > 0;
        var result = isConfiscated ? "已没收" : "已销毁或者拍卖";
        if (procedure.EndedOn is null)
        {
            var (startedOn, on) = (BeijingTime.DayOf(procedure.InEffectAt!.Value), isConfiscated ? work.Case.FirstDecision()!.On : work.Today);
            await procedure.End(work, on > startedOn ? on : startedOn, result);
        }
        work.AddHistory($"{HeldThing.FormatLine(procedure.RemainingThings())}{result}");
        return null;
    }

    // The goods that a served decision confiscates, if it was made while the items were lawfully held.
    private static string? FindConfiscatedGoods(ProcedureWork<Seizure> it) =>
        it is { Procedure.EndedOn: null, Case.Decision: { ReceivedOn: not null } decision }
        && decision.Penalty.HasKind(PenaltyKinds.Goods)
        && it.Case.FirstDecision()!.On <= (it.Procedure.ServeExtensionBy ?? it.Procedure.EndsOn)
            ? decision.Penalty.Goods
            : null;
}
