using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>部分解除 (DOC33R, 强制法 art 28): the head releases some items; the rest stay held for the current term.</summary>
[Issues(PaperCode.SeizurePartRelease)]
internal sealed class ReleasePart(CaseServices services) : SubProcedureAction<Seizure, ReleasePart.Request>(services)
{
    /// <param name="Line">Position in the list of items still held, starting at 1.</param>
    /// <param name="Amount">How much of it, in the unit of its quantity; null for all.</param>
    internal sealed record Part(int Line, decimal? Amount = null);

    internal sealed record Request(
        [FormField("解除的对象", Optional = true, Hint = "只解除一项中的一部分的，填写数量")] IReadOnlyList<Part> Parts,
        [FormField("解除情形", Usual = ReleaseGround.Unrelated)] ReleaseGround Ground,
        [FormField("理由", MaxLength = 1000)] string Reason,
        long Version
    ) : IRequest, IHasReason;

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    public override Refusal? StateRefusal(Seizure entity) => entity.State == SeizureState.Overdue ? entity.OverdueRefusal() : null;

    protected override Rule<ProcedureWork<Seizure>>[] Rules => [.. OnCase(ReleaseCall.CaseStands), SeizureRules.NotOverdue];

    protected override Rule<ProcedureRequest<Seizure, Request>>[] RequestRules =>
        [
            new("release-all", "没有应当全部解除的情形", "行政强制法第二十八条", it =>
                it.Request.Ground == ReleaseGround.NoViolation || (it.Request.Ground == ReleaseGround.Expired && it.Procedure.FindLastDayOfPremises() is null)
                    ? $"{it.Request.Ground.InChinese()}的，应当全部解除。请改用“解除”。"
                    : null
            )
            {
                Field = "ground",
            },
            ReleaseSeizure.GroundFits.For<ProcedureRequest<Seizure, Request>>(it => (it.Procedure, it.Work, it.Request.Ground)),
            new("list-missing", "解除的是仍在查扣的对象中的一部分", "", it => SplitThings(it.Procedure.RemainingThings(), it.Request.Parts).Fault()),
        ];

    protected override async Task<Refusal?> Execute(Seizure procedure, Request request, CaseWork work)
    {
        var lists = SplitThings(procedure.RemainingThings(), request.Parts).Result();
        var paper = await procedure.RecordIssue(
            work.Issue(PaperCode.SeizurePartRelease, head => SeizurePapers.BuildPartRelease(work, procedure, request, lists.Freed, lists.Left, head))
        );
        procedure.Releases = [.. procedure.Releases, new(paper.Id, paper.Number!, work.Today, lists.Freed, lists.Left)];
        await work.StartClock(Seizure.Service, work.Today, paper);
        // The partial release answers an application that the officers have checked. An unchecked application stays open.
        if (procedure.Report is not null)
        {
            (procedure.Application, procedure.Report) = (null, null);
            await work.EndClock(Seizure.Check, "部分解除");
        }
        work.AddHistory($"部分解除：{HeldThing.FormatLine(lists.Freed)}");
        return null;
    }

    private static Outcome<(List<HeldThing> Freed, List<HeldThing> Left)> SplitThings(IReadOnlyList<HeldThing> held, IReadOnlyList<Part?> parts)
    {
        var lines = parts.Select(part => part?.Line ?? 0).Where(line => line >= 1 && line <= held.Count).Distinct();
        if (parts.Count == 0 || lines.Count() < parts.Count)
            return Refusal.OfField("list-missing", "parts", "部分解除须写明解除的对象（行政强制法第二十八条），请从仍在查扣的清单中选择，每项只选一次。");
        var (freed, left) = (new List<HeldThing>(), new List<HeldThing>());
        foreach (var (at, thing) in held.Index())
            if (parts.FirstOrDefault(part => part!.Line == at + 1) is not { } requestedPart)
                left.Add(thing);
            else if (thing.Split(requestedPart.Amount) is var (taken, rest))
            {
                freed.Add(taken);
                if (rest is not null)
                    left.Add(rest);
            }
            else
                return Refusal.OfField("part-amount", "parts", $"“{thing.Name}”现有{thing.Quantity}，不能解除所填的数量。请核对，或整项解除。");
        if (left.Count == 0)
            return Refusal.OfField("release-all", "parts", "所选的是仍在查扣的全部对象（行政强制法第二十八条），请改用“解除”。");
        return (freed, left);
    }
}
