namespace Qingjian.Cases.Ordinary.Officers;

/// <summary>申请回避 (处罚法 art 43): by the party, or entered by an officer for it or for himself. The investigation goes on; the decision waits.</summary>
internal sealed class RequestRecusal(CaseServices services) : CaseAction<RequestRecusal.Request>(services)
{
    /// <param name="Name">An officer of the case or somebody who is to sit in its hearing, as the papers name him.</param>
    /// <param name="Reason">Why.</param>
    /// <param name="Own">Whether the officer requests their own recusal.</param>
    internal sealed record Request(
        long Version,
        [FormField("申请回避的人员", Code = "no-person")] string Name,
        [FormField("理由", MaxLength = FormFieldAttribute.Paragraphs)] string Reason,
        [FormField("本人自行回避（不勾选为登记当事人的申请）", Optional = true)] bool Own = false
    ) : IRequest, IHasReason;

    /// <summary>Who can be asked to withdraw.</summary>
    public static IEnumerable<(string PersonId, string Name)> ListRecusable(Case caseFile) =>
        [.. caseFile.Investigators.Select(each => (each.PersonId, each.Name)), .. caseFile.Hearing is { RecordedAt: null } hearing ? hearing.ListPanel() : []];

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "case-state",
                "当事人在网上申请的，已经向它送达过本案文书",
                "",
                it => it.Caller.EnterpriseId is not null && !it.Case.ToldParty,
                "还没有向您送达本案的文书，请向执法人员当面或者书面提出。"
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
                "recusal-own",
                "自行回避由本人提出",
                "生态环境行政处罚办法第六条",
                it =>
                    it.Request.Own
                    && ListRecusable(it.Case).FirstOrDefault(each => each.Name == it.Request.Name.Trim()).PersonId is { } id
                    && !it.Caller.Is(id),
                "自行回避由本人提出，请选择自己。"
            )
            {
                Field = "own",
            },
        ];

    protected override Task<Refusal?> Execute(CaseWork work, Request request) => Task.FromResult(RecordRequest(work, request));

    private static Refusal? RecordRequest(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        if (ListRecusable(caseFile).FirstOrDefault(each => each.Name == request.Name.Trim()) is not ({ } id, var name))
            return Refusal.OfField("no-person", "name", "所选人员不是本案的承办人、听证主持人或者听证员，请重新选择。");
        caseFile.Recusal = new(id, name, request.Reason.Trim(), request.Own ? name : caseFile.Party.Name, work.Today);
        work.AddHistory(request.Own ? $"{name}自行申请回避" : $"当事人申请{name}回避");
        return null;
    }
}
