using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Special;

/// <summary>成立专案组: the head leads it, the officers of the case belong to it.</summary>
internal sealed class BeginSpecialCase(CaseOffice office) : ActOnCase<BeginSpecialCase.Request>(office)
{
    internal sealed record Request(
        long Version,
        [Asks("专案名称", Most = 60, Example = "例如：“9·08”丹江偷排专案")] string Name,
        [Asks("目标和方案", Most = 4000)] string Aim,
        [Asks("保密", Optional = true, Hint = "保密期间，专案组以外的人员查不到本案及其线索、任务和笔录；须派发、审查、审批的人员，请加入专案组")] bool Sealed
    ) : IAsk;

    protected override async Task<bool> Useful(CaseWork work) => await Not(work) is null;

    protected override async Task<Refusal?> Not(CaseWork work) =>
        (await work.Tracks()).Any(track => track is SpecialCase { State: SpecialState.Working }) ? Refusal.Of("special-open", "本案已有专案组。") : null;

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        if (request.Sealed && (Sealing.Forbids(work.Case) ?? await work.NoStake()) is { } own)
            return own;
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
        work.Say(title);
        work.Begins(special, "begin", title);
        await work.Reseal(special);
        return null;
    }
}
