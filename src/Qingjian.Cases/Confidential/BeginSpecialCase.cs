using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Confidential;

/// <summary>成立专案组: the head leads it, the officers of the case belong to it.</summary>
internal sealed class BeginSpecialCase(CaseServices services) : CaseAction<BeginSpecialCase.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField<SpecialCase>(Example = "例如：“9·08”丹江偷排专案")] string Name,
        [FormField<SpecialCase>] string Aim,
        [FormField("保密", Optional = true, Hint = "保密期间，专案组以外的人员无法查看本案及其线索、任务和笔录；须派发、审查、审批的人员，请加入专案组")]
            bool Sealed
    ) : IRequest;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "special-open",
                "尚无专案组",
                "",
                async it => (await it.SubProcedures()).Any(procedure => procedure is SpecialCase { State: SpecialState.Working }),
                "本案已有专案组。"
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("seal-barred", "保密的，案件可以保密，组长与当事人没有利害关系", "", async it =>
                it.Request.Sealed ? Sealing.CheckSealable(it.Case) ?? await it.Work.CheckNoStake() : null
            ),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        SpecialMember[] members =
        [
            new(work.Caller.PersonId, work.Caller.Name, "组长"),
            .. work.Case.Investigators.Select(officer => new SpecialMember(officer.PersonId, officer.Name, "承办人")),
        ];
        var special = new SpecialCase
        {
            Name = request.Name.Trim(),
            Aim = request.Aim.Trim(),
            IsSealed = request.Sealed,
            Members = [.. members.DistinctBy(member => member.PersonId)],
        };
        var title = $"成立专案组：{special.Name}{(request.Sealed ? "（保密）" : "")}";
        work.AddHistory(title);
        work.Create(special, "begin", title);
        await work.Reseal(special);
        return null;
    }
}
