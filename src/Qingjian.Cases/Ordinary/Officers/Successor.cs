using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Cases.Ordinary.Officers;

/// <summary>Replaces an officer of a case with another. A former investigator stays excluded from review and decision, and cannot return to the case.</summary>
internal sealed class Successor(IOfficers officers)
{
    public Rule<(CaseWork Work, string? Id)>[] Rules =>
        [
            new(
                "two-officers",
                "接替的人员没有承办过本案",
                "行政处罚法第四十二条",
                it =>
                    string.IsNullOrEmpty(it.Id)
                    || it.Work.Case.Roles.Exists(role => role.PersonId == it.Id && role.Role is CaseRoleKind.Investigator or CaseRoleKind.FormerInvestigator),
                "调查须由两名以上执法人员进行，请选择一名没有承办过本案的人员接替。"
            )
            {
                Field = "successorId",
            },
            new("same-person", "接替的人员没有审查、审批过本案", "", it => CaseSeparation.Check(it.Work.Case.Roles, it.Id!, CaseRoleKind.Investigator)?.Message)
            {
                Field = "successorId",
            },
            new("certificate", "接替的人员在岗，执法证件当日有效", "行政处罚法第四十二条", async it => (await FindOfficer(it)).Fault())
            {
                Field = "successorId",
            },
            new("withdrawal", "接替的人员未申报对当事人回避", "行政处罚法第四十三条", async it =>
                (await it.Work.Db.LoadRecusalReasons(it.Work.Case.EnterpriseId, it.Work.Cancellation)).ContainsKey(it.Id!)
                && (await FindOfficer(it)).Result() is var incoming
                    ? $"{incoming.Name}已申报对当事人回避，不能承办本案，请另选一人。"
                    : null
            )
            {
                Field = "successorId",
            },
            new("same-person", "接替的人员不是本案听证的记录员", "环境行政处罚听证程序规定第八条", async it =>
                (await FindOfficer(it)).Result() is var incoming && it.Work.Case.Hearing?.IsRecordedBy(incoming.Name) == true
                    ? $"{incoming.Name}是本案听证的记录员，不得担任调查人员，请另选一人。"
                    : null
            )
            {
                Field = "successorId",
            },
            new("not-member", "保密的专案，接替的人员是专案组成员", "", async it =>
                await it.Work.Db.IsSealedFrom(it.Work.Case.Id, it.Id!, it.Work.Cancellation) && (await FindOfficer(it)).Result() is var incoming
                    ? $"本案是保密的专案，请先将{incoming.Name}加入专案组。"
                    : null
            )
            {
                Field = "successorId",
            },
        ];

    /// <returns>The officer who takes over, or the reason why they may not.</returns>
    public async Task<Outcome<Officer>> TakeOver(CaseWork work, string outgoingId, string? incomingId)
    {
        var caseFile = work.Case;
        if (await Rules.Check((work, incomingId)) is { } why)
            return why;
        var incoming = (await FindOfficer((work, incomingId))).Result();
        caseFile.Roles =
        [
            .. caseFile.Roles.Select(role =>
                role.PersonId == outgoingId && role.Role == CaseRoleKind.Investigator ? role with { Role = CaseRoleKind.FormerInvestigator } : role
            ),
            new(incoming.PersonId, incoming.Name, CaseRoleKind.Investigator, incoming.CertificateNumber, incoming.JobTitle, work.Today),
        ];
        foreach (var procedure in await work.SubProcedures())
            procedure.UpdateHandlers(caseFile);
        return incoming;
    }

    private Task<Outcome<Officer>> FindOfficer((CaseWork Work, string? Id) it) =>
        it.Work.LoadOnce(() => officers.MayEnforceAt(it.Id!, it.Work.Now, it.Work.Case.Division, it.Work.Cancellation));
}
