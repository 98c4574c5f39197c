using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Cases.Ordinary.Officers;

/// <summary>Nobody with an interest acts on a case, and every request for a recusal is decided (处罚法 art 43).</summary>
internal static class RecusalRules
{
    private const string Article = "行政处罚法第四十三条";

    /// <summary>Binds every step of a case and of its sub-procedures, except the request for one's own recusal.</summary>
    public static readonly Rule<CaseWork> CallerFree = new(
        "recused",
        "办理人没有回避本案，也未申报对当事人回避",
        Article,
        async it => it.Caller.EnterpriseId is null && it.Caller.IsAmong(await LoadRecusedIds(it)),
        "您已回避本案或已申报对当事人回避，不能办理本案。请由其他人员办理。"
    )
    {
        OfCaller = true,
    };

    public static readonly Rule<CaseWork> OfficersFree = new("officer-recused", "承办人都未申报对当事人回避", Article, async it =>
        await LoadRecusedIds(it) is var ids && it.Case.Investigators.FirstOrDefault(officer => ids.Contains(officer.PersonId)) is { } recused
            ? $"承办人{recused.Name}已申报对当事人回避，不能继续承办本案。请局领导“更换承办人”。"
            : null
    );

    public static readonly Rule<CaseWork> SiteRequestsEntered = new("recusal-on-site", "现场笔录记载的回避申请已经提交负责人", Article, async it =>
        await ListUnenteredRecords(it) is [var record, ..]
            ? $"现场检查笔录（{record.Number}）记载当事人申请回避，尚未提交负责人决定。请点击“申请回避”，登记被申请回避的检查人员。"
            : null
    );

    /// <summary>The rules for a decision, with or without a penalty.</summary>
    public static readonly Rule<CaseWork>[] BeforeDecision = [OfficersFree, SiteRequestsEntered];

    /// <summary>The rule for people whom a step gives a role, such as the chair of a hearing or those who vote.</summary>
    public static readonly Rule<(CaseWork Work, IEnumerable<string> PersonIds)> NamedFree = new(
        "withdrawal",
        "参加的人员都未申报对当事人回避",
        Article,
        async it => (await it.Work.Office.LoadDeclaredIds(it.Work.Case, it.Work.Cancellation)).Overlaps(it.PersonIds),
        "所选人员中有人已申报对当事人回避，不能参加。请另选人员。"
    );

    /// <summary>The records on the file in which the party asked for a recusal that nobody has put before a head.</summary>
    public static async Task<List<Inspection>> ListUnenteredRecords(MattersDb db, Case caseFile, IEnumerable<CaseEvidence> evidence, CancellationToken ct)
    {
        var ids = evidence.Where(piece => piece.Origin == "inspection").Select(piece => piece.OriginId).Except(caseFile.Recusal?.RecordIds ?? []).ToList();
        // The party of a responsible person's case or of a daily fine made no request in the records that the case shares.
        if (ids.Count == 0 || caseFile is not { FirmCaseId: null, Daily: null, Decision: null })
            return [];
        var records = await db.Inspections.IgnoreQueryFilters().AsNoTracking().Where(record => ids.Contains(record.Id)).ToListAsync(ct);
        return [.. records.Where(record => record.Content.WithdrawalAsked).OrderBy(record => record.StartedAt)];
    }

    /// <summary>The same for the case of an action.</summary>
    public static async Task<List<Inspection>> ListUnenteredRecords(CaseWork work) =>
        await ListUnenteredRecords(work.Db, work.Case, await work.LoadEvidence(), work.Cancellation);

    private static Task<HashSet<string>> LoadRecusedIds(CaseWork work) => LoadRecusedIds(work.Office, work.Case, work.Cancellation);

    /// <summary>Those who were recused from a case, or have declared a conflict with its party.</summary>
    public static async Task<HashSet<string>> LoadRecusedIds(CaseServices services, Case caseFile, CancellationToken ct) =>
        [.. caseFile.Roles.Where(role => role.IsRecused()).Select(role => role.PersonId), .. await services.LoadDeclaredIds(caseFile, ct)];
}
