namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>更换承办人: by a head, when an officer leaves, falls ill or loses his certificate.</summary>
internal sealed class ReplaceOfficer(CaseOffice office, Successor successor) : ActOnCase<ReplaceOfficer.Request>(office)
{
    /// <param name="Version">Version of the case shown.</param>
    /// <param name="PersonId">Who leaves the case.</param>
    /// <param name="SuccessorId">Who takes over.</param>
    /// <param name="Reason">Why.</param>
    internal sealed record Request(long Version, string PersonId, string SuccessorId, string Reason) : IAsk, IReasoned;

    protected override CaseRoleKind? Role(Case file) => CaseRoleKind.FilingApprover;

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        if (work.Case.Investigators.FirstOrDefault(each => each.PersonId == request.PersonId) is not { } leaves)
            return Refusal.OfField("not-handler", "personId", "所选人员不是本案的承办人，请重新选择。");
        if (work.Case.Recusal is { Granted: null } asked && asked.PersonId == leaves.PersonId)
            return Refusal.OfField("recusal-open", "personId", $"对{leaves.Name}的回避申请还没有决定，请在“决定回避”中更换（生态环境行政处罚办法第六条）。");
        if (!(await successor.Takes(work, leaves.PersonId, request.SuccessorId)).Try(out var comes, out var why))
            return why;
        work.Say($"更换承办人：{comes.Name}接替{leaves.Name}");
        return null;
    }
}
