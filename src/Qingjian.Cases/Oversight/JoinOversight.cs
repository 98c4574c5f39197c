namespace Qingjian.Cases.Oversight;

/// <summary>增加成员: adds a team member, whose organisation must cover the agency's area without being part of the agency.</summary>
internal sealed class JoinOversight(IPersonnel personnel) : InspectorAction<JoinOversight.Request>
{
    internal sealed record Request(long Version, [FormField("稽查人员")] string MemberId) : IRequest;

    public async Task<Refusal?> Add(OversightRound round, string personId, CancellationToken ct)
    {
        if (await personnel.Find(personId, ct) is not { Left: false } person)
            return Refusal.OfField("oversight-member-unknown", "memberId", "未找到该在岗人员，请重新选择。");
        if (round.Units.Contains(person.OrganisationId))
            return Refusal.OfField("oversight-own-agency", "memberId", $"{person.Name}是被稽查单位的人员，不能参加稽查，请另选一人。");
        if (!round.Division.StartsWith(DivisionScope.Prefix(person.Division), StringComparison.Ordinal))
            return Refusal.OfField("oversight-member-elsewhere", "memberId", $"{person.Name}无权查看被稽查单位的案卷，请选择上级机关的人员。");
        if (round.TeamIds().Contains(person.Id))
            return Refusal.OfField("oversight-member-twice", "memberId", $"{person.Name}已经在稽查组中，请另选一人。");
        round.Team = [.. round.Team, new(person.Id, person.Name)];
        return null;
    }

    protected override async Task<Refusal?> Change(OversightRound round, Request request, UnitOfWork work)
    {
        if (await Add(round, request.MemberId, work.Cancellation) is { } refused)
            return refused;
        work.AddHistory($"增加成员{round.Team[^1].Name}");
        return null;
    }
}
