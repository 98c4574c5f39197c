namespace Qingjian.Cases.Ordinary.Officers;

/// <summary>申请回避 (处罚法 art 43): by the party, or entered by an officer for it or for himself. The investigation goes on; the decision waits.</summary>
internal sealed class RequestRecusal(CaseServices services, RecusalRanks ranks) : CaseAction<RequestRecusal.Request>(services)
{
    /// <param name="Name">Somebody who investigates, hears, reviews, discusses or decides the case, or may yet do so.</param>
    /// <param name="Reason">Why.</param>
    /// <param name="Own">Whether the officer requests their own recusal.</param>
    internal sealed record Request(
        long Version,
        [FormField("申请回避的人员", Code = "no-person")] string Name,
        [FormField("理由", MaxLength = FormFieldAttribute.Paragraphs)] string Reason,
        [FormField("本人自行回避（不勾选为登记当事人的申请）", Optional = true)] bool Own = false
    ) : IRequest, IHasReason;

    /// <summary>Those who have a role in the case and can still be asked to withdraw.</summary>
    public static IEnumerable<(string PersonId, string Name)> ListRecusable(Case caseFile) =>
        caseFile
            .Roles.Where(role =>
                role.Role != CaseRoleKind.FormerInvestigator && !caseFile.Roles.Exists(other => other.PersonId == role.PersonId && other.IsRecused())
            )
            .OrderBy(role => role.Role != CaseRoleKind.Investigator)
            .Select(role => (role.PersonId, role.Name))
            .Distinct();

    protected override bool BindsRecused => false;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "case-state",
                "当事人在网上申请的，已经向其送达过本案文书",
                "",
                it => it.Caller.EnterpriseId is not null && !it.Case.ToldParty,
                "还没有向您送达本案的文书，请向执法人员当面或书面提出。"
            ),
            new(
                "recusal-open",
                "上一项回避申请已经决定",
                "",
                it => it.Case.Recusal is { Granted: null },
                "上一项回避申请正在等待负责人决定，请决定以后再提出。"
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "no-person",
                "被申请回避的是本案的调查、听证、审查、审核或决定人员",
                "",
                async it => await FindPerson(it) is null,
                "所选人员不是本案的调查、听证、审查、审核或决定人员，请重新选择。"
            )
            {
                Field = "name",
            },
            new(
                "recusal-own",
                "自行回避由本人提出",
                "生态环境行政处罚办法第六条",
                async it => it.Request.Own && !it.Caller.Is((await FindPerson(it))!.Value.PersonId),
                "自行回避由本人提出，请选择本人。"
            )
            {
                Field = "own",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var (id, name) = (await FindPerson(new(work, request)))!.Value;
        var record = request.Own ? null : (await RecusalRules.ListUnenteredRecords(work)).Find(each => each.Crew.Any(member => member.PersonId == id));
        var askedOn = record is null ? work.Today : BeijingTime.DayOf(record.StartedAt);
        caseFile.Recusal = new(id, name, request.Reason.Trim(), request.Own ? name : caseFile.Party.Name, askedOn)
        {
            Rank = await ranks.FindRank(work, id),
            RecordIds = [.. caseFile.Recusal?.RecordIds ?? [], .. record is null ? [] : new[] { record.Id }],
        };
        work.AddHistory(request.Own ? $"{name}自行申请回避" : $"当事人申请{name}回避");
        return null;
    }

    private Task<(string PersonId, string Name)?> FindPerson(CaseRequest<Request> it) =>
        it.Work.LoadOnce(() => ranks.FindByName(it.Work, it.Request.Name.Trim()));
}
