namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>申请回避 (处罚法 art 43): by the party, or entered by an officer for it or for himself. The investigation goes on; the decision waits.</summary>
internal sealed class RequestRecusal(CaseOffice office) : ActOnCase<RequestRecusal.Request>(office)
{
    /// <param name="Version">Version of the case shown.</param>
    /// <param name="Name">An officer of the case or somebody who is to sit in its hearing, as the papers name him.</param>
    /// <param name="Reason">Why.</param>
    /// <param name="Own">The officer asks it for himself.</param>
    internal sealed record Request(long Version, [Called("申请回避的人员")] string Name, [Called("理由")] string Reason, bool Own = false) : IAsk, IReasoned;

    /// <summary>Who can be asked to withdraw.</summary>
    public static IEnumerable<(string PersonId, string Name)> People(Case file) =>
        [.. file.Investigators.Select(each => (each.PersonId, each.Name)), .. file.Hearing is { RecordedAt: null } hearing ? hearing.Bench() : []];

    protected override async Task<bool> Useful(CaseWork work) => await Not(work) is null;

    protected override Task<Refusal?> Not(CaseWork work) =>
        Task.FromResult(
            work.Caller.EnterpriseId is not null && !work.Case.ToldParty ? Refusal.Of("case-state", "还没有向您送达本案的文书，请向执法人员当面或者书面提出。")
            : work.Case.Recusal is { Granted: null } ? Refusal.Of("recusal-open", "上一项回避申请正在等待负责人决定，请决定以后再提出。")
            : null
        );

    protected override Task<Refusal?> Do(CaseWork work, Request request) => Task.FromResult(Ask(work, request));

    private static Refusal? Ask(CaseWork work, Request request)
    {
        var file = work.Case;
        if (People(file).FirstOrDefault(each => each.Name == request.Name.Trim()) is not ({ } id, var name))
            return Refusal.OfField("no-person", "name", "所选人员不是本案的承办人、听证主持人或者听证员，请重新选择。");
        if (request.Own && !work.Caller.Is(id))
            return Refusal.OfField("recusal-own", "own", "自行回避由本人提出（生态环境行政处罚办法第六条），请选择自己。");
        file.Recusal = new(id, name, request.Reason.Trim(), request.Own ? name : file.Party.Name, work.Today);
        work.Say(request.Own ? $"{name}自行申请回避" : $"当事人申请{name}回避");
        return null;
    }
}
