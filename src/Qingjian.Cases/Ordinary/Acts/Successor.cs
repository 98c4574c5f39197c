using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>Puts another officer in the place of one. Who has investigated stays apart from review and decision, and does not come back.</summary>
internal sealed class Successor(IOfficers officers)
{
    /// <returns>The one who takes over, or why he may not.</returns>
    public async Task<Outcome<Officer>> Takes(CaseWork work, string leavesId, string? comesId)
    {
        var file = work.Case;
        if (
            string.IsNullOrEmpty(comesId)
            || file.Roles.Exists(role => role.PersonId == comesId && role.Role is CaseRoleKind.Investigator or CaseRoleKind.FormerInvestigator)
        )
            return Refusal.OfField("two-officers", "successorId", "调查须由两名以上执法人员进行（行政处罚法第四十二条），请选择一名没有承办过本案的人员接替。");
        if (CaseSeparation.Check(file.Roles, comesId, CaseRoleKind.Investigator) is { } same)
            return Refusal.OfField(same.Code, "successorId", same.Message);
        if (!(await officers.MayEnforceAt(comesId, work.Now, file.Division, work.Stop)).Try(out var comes, out var unfit))
            return Refusal.OfField(unfit.Code, "successorId", unfit.Message);
        if ((await work.Db.Recused(file.EnterpriseId, work.Stop)).ContainsKey(comesId))
            return Refusal.OfField("withdrawal", "successorId", $"{comes.Name}已申报对当事人回避，不能承办本案（行政处罚法第四十三条），请另选一人。");
        if (file.Hearing?.RecordedBy(comes.Name) == true)
            return Refusal.OfField(
                "same-person",
                "successorId",
                $"{comes.Name}是本案听证的记录员，不得担任调查人员（环境行政处罚听证程序规定第八条），请另选一人。"
            );
        if (await work.Db.IsSealedFrom(file.Id, comesId, work.Stop))
            return Refusal.OfField("not-member", "successorId", $"本案是保密的专案，请先把{comes.Name}加入专案组。");
        file.Roles =
        [
            .. file.Roles.Select(role =>
                role.PersonId == leavesId && role.Role == CaseRoleKind.Investigator ? role with { Role = CaseRoleKind.FormerInvestigator } : role
            ),
            new(comes.PersonId, comes.Name, CaseRoleKind.Investigator, comes.CertificateNumber, comes.JobTitle, work.Today),
        ];
        foreach (var track in await work.Tracks())
            track.HandledBy(file);
        return comes;
    }
}
