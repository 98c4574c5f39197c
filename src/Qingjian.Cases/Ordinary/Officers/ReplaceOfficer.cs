using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Ordinary.Officers;

/// <summary>更换承办人: by a head, when an officer leaves, falls ill or loses his certificate.</summary>
internal sealed class ReplaceOfficer(CaseServices services, Successor successor) : CaseAction<ReplaceOfficer.Request>(services)
{
    /// <param name="PersonId">Who leaves the case.</param>
    /// <param name="SuccessorId">Who takes over.</param>
    /// <param name="Reason">Why.</param>
    internal sealed record Request(
        long Version,
        [FormField("不再承办", Code = "not-handler", From = CaseFact.LeavingOfficer)] string PersonId,
        [FormField("接替的承办人", Picker = Picker.ColleagueId, Code = "two-officers")] string SuccessorId,
        [FormField("理由", MaxLength = FormFieldAttribute.Paragraphs, From = CaseFact.LeavingReason)] string Reason
    ) : IRequest, IHasReason;

    protected override CaseRoleKind? Role => CaseRoleKind.FilingApprover;

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "not-handler",
                "被更换的是本案的承办人",
                "",
                it => it.Case.Investigators.All(each => each.PersonId != it.Request.PersonId),
                "所选人员不是本案的承办人，请重新选择。"
            )
            {
                Field = "personId",
            },
            new("recusal-open", "对该人员没有待决定的回避申请", "生态环境行政处罚办法第六条", it =>
                it.Case.Recusal is { Granted: null } outgoing && outgoing.PersonId == it.Request.PersonId
                    ? $"对{outgoing.Name}的回避申请尚未决定，请在“决定回避”中更换。"
                    : null
            )
            {
                Field = "personId",
            },
        ];

    protected override IEnumerable<RuleHeading> ResultRules => successor.Rules;

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var outgoing = work.Case.Investigators.First(each => each.PersonId == request.PersonId);
        if (!(await successor.TakeOver(work, outgoing.PersonId, request.SuccessorId)).Try(out var incoming, out var why))
            return why;
        work.AddHistory($"更换承办人：{incoming.Name}接替{outgoing.Name}");
        return null;
    }
}
