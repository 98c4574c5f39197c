using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Cases.Ordinary.FilingStage;

/// <summary>The rules of a filing, and of every violation that is written down in a case.</summary>
internal static class FilingRules
{
    public static readonly Rule<FilingConditions> Conditions = new(
        "filing-conditions",
        "有初步证据，依法应当或可以处罚，属于本机关管辖，未超过追责期限",
        "生态环境行政处罚办法第十九条",
        it => DescribeMissing(it) is { Length: > 0 } missing ? $"立案须同时具备四项条件，尚缺：{missing}。条件不全时，应当不予立案。" : null
    )
    {
        Field = "conditions",
    };

    public static readonly Rule<(DateOnly From, DateOnly To, DateOnly Today)> ActDays = new(
        "act-days",
        "违法行为的终止日不早于起始日，也不晚于今天",
        "",
        it => it.To < it.From || it.To > it.Today,
        "违法行为的起止日期不正确：终止日不能早于起始日，也不能晚于今天。"
    )
    {
        Field = "actTo",
    };

    public static readonly Rule<(CaseLaw Law, Violation One)> InTime = new("limitation", "违法行为在追责期限内被发现", "行政处罚法第三十六条", it =>
        it.Law.CheckLimitation(it.One)
    );

    /// <summary>The subject says why the act lies outside the agency's area, if it does, and what the officer typed as the ground of jurisdiction.</summary>
    public static readonly Rule<(string? Outside, string? Ground)> InOwnArea = new(Jurisdiction.Code, Jurisdiction.Condition, Jurisdiction.Article, it =>
        it.Outside is null || Jurisdiction.NamesDocument(it.Ground)
            ? null
            : $"{it.Outside}请将线索移送发生地的生态环境部门；如上级已指定管辖或另有规定，请在“{Jurisdiction.Label}”中填写文号或条款。"
    )
    {
        Field = "jurisdiction",
    };

    /// <summary>The case is null for one that is not stored yet.</summary>
    public static readonly Rule<(MattersDb Db, string ThreadId, Violation One, string? CaseId, CancellationToken Stop)> FinedOnce = new(
        "act-twice",
        "同一违法行为没有在其他案件中处理",
        "行政处罚法第二十九条",
        it => OneFine.CheckNotHandledTwice(it.Db, it.ThreadId, it.One, it.CaseId, it.Stop)
    );

    private static string DescribeMissing(FilingConditions given)
    {
        (bool Met, string Words)[] all =
        [
            (given.PrimaFacie, "有涉嫌违法行为的初步证据"),
            (given.Punishable, "依法应当或者可以给予行政处罚"),
            (given.OwnJurisdiction, "属于本机关管辖"),
            (given.WithinLimitation, "未超过追责期限"),
        ];
        return string.Join('；', all.Where(each => !each.Met).Select(each => each.Words));
    }
}

/// <summary>The officers who are to take up a case, or to punish on the spot.</summary>
/// <param name="Ids">The ids as entered; an id may be empty or occur twice.</param>
internal sealed record NamedOfficers(
    MattersDb Db,
    IOfficers Register,
    IReadOnlyList<string?> Ids,
    string Division,
    string? EnterpriseId,
    CancellationToken Stop
)
{
    /// <summary>Whether they are to punish on the spot.</summary>
    public bool OnTheSpot { get; init; }

    public static readonly Rule<NamedOfficers>[] Rules =
    [
        new(
            "two-officers",
            "有两名不同的执法人员",
            "行政处罚法第四十二条",
            it => it.Ids.Any(string.IsNullOrEmpty) || it.Ids.Distinct().Count() < 2,
            "执法人员不得少于两人，请选择另一名具有执法资格的人员。"
        )
        {
            Field = "secondOfficerId",
        },
        new("certificate", "两人都在岗，执法证件当日有效，所在组织受委托的在委托期限内", "行政处罚法第四十二条", async it =>
            (await it.LookUpOfficers()).Select(each => each.Fault()).FirstOrDefault(why => why is not null)
        ),
        new("not-entrusted", "受委托组织的人员在委托的权限内办案", "行政处罚法第二十条", async it =>
            (await it.LoadOfficers()).Find(each => each.Entrustment?.Power == (it.OnTheSpot ? EntrustedPower.Ordinary : EntrustedPower.OnTheSpot))
                is { } officer
                ? $"{officer.Name}所在的{officer.OrganisationName}受委托的权限是“{officer.Entrustment!.Power.InChinese()}”，不能办理本案。请另选人员。"
                : null
        ),
        new("withdrawal", "两人都未申报对当事人回避", "行政处罚法第四十三条", async it =>
            await it.Db.LoadRecusalReasons(it.EnterpriseId, it.Stop) is var recused
            && (await it.LoadOfficers()).Find(each => recused.ContainsKey(each.PersonId)) is { } recusedOfficer
                ? $"{recusedOfficer.Name}已申报对当事人回避，不能承办本案。请另选承办人。"
                : null
        )
        {
            Field = "secondOfficerId",
        },
    ];

    /// <summary>Builds the officers' roles in the case. Call it only after the rules have passed.</summary>
    public async Task<List<CaseRole>> BuildRoles() =>
        (await LoadOfficers()).ConvertAll(each => new CaseRole(
            each.PersonId,
            each.Name,
            CaseRoleKind.Investigator,
            each.CertificateNumber,
            each.JobTitle,
            Db.Today
        ));

    private async Task<List<Officer>> LoadOfficers() => (await LookUpOfficers()).ConvertAll(each => each.Result());

    private async Task<List<Outcome<Officer>>> LookUpOfficers()
    {
        var found = new List<Outcome<Officer>>();
        foreach (var id in Ids)
            found.Add(await Register.MayEnforceAt(id!, Db.Now, Division, Stop));
        return found;
    }
}
