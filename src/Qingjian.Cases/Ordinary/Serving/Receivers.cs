using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>Somebody who signs, or takes a paper or goods, for the party.</summary>
/// <param name="Name">His name.</param>
/// <param name="Relation">与当事人的关系; it may be missing for somebody whom the file names.</param>
/// <param name="On">Beijing day on which he acts.</param>
/// <param name="HasProof">The proof of an agent's authority is uploaded, or is kept on paper where a form takes no upload.</param>
internal sealed record StandIn(string? Name, string? Relation, DateOnly On, bool HasProof = true)
{
    public const string RelationLabel = "与当事人的关系",
        RelationHint = "当事人、法定代表人和现场负责人不必填写；如系受委托签收，请填写授权的凭据";
}

/// <summary>Who may take a paper for the party, and who may witness that it was left (处罚法 art 61, which refers to the 民事诉讼法).</summary>
internal static partial class Receivers
{
    public const string Condition = "收件人是当事人，或依法可以代收的人",
        Article = "《行政处罚法》第六十一条";

    // From this age a person who earns a living has full civil capacity, which the program cannot know.
    private const int AgeOfOwnReceipt = 16;

    public static readonly Rule<(CaseWork Work, Paper Paper, ServePaper.Request Ask)>[] Rules =
    [
        new("receiver-unlawful", Condition, Article, async it =>
            it.Paper.GoesToParty() && it.Ask.Method is not (ServiceMethod.Electronic or ServiceMethod.PublicNotice)
                ? await CheckStandIn(it.Work, new(it.Ask.Receiver, it.Ask.ReceiverRelation, it.Ask.ReceivedOn, HasProof: it.Ask.ProofFileId is not null))
                : null
        )
        {
            Field = "receiverRelation",
        },
        new(
            "witness-unlawful",
            "见证人不是办案人员、送达人或收件人",
            Article,
            it => it.Ask.Method == ServiceMethod.Left && IsInterested(it.Ask.Witness, [.. ListOfficials(it.Work, it.Ask), it.Ask.Receiver]),
            "办案人员、送达人和收件人不能作见证人。请邀请基层组织或所在单位的代表见证；或不填见证人，上传送达过程的照片、录像。"
        )
        {
            Field = "witness",
        },
    ];

    [GeneratedRegex(
        "邻居|邻里|隔壁|相邻|无关|路人|房东|租客|朋友|同学|客户|顾客|访客|村委|村干部|村主任|村支书|村长|居委|社区|物业|驿站|快递|离职|前任|前员工|前[妻夫]|原法定代表人|未成年|儿童|不同住|未同住|非同住|分居|不负责"
    )]
    private static partial Regex StrangerPattern { get; }

    [GeneratedRegex("家属|配偶|[妻夫父母兄弟姐妹孙媳婿]|儿子|女儿|之[子女]|爱人|亲属|亲戚")]
    private static partial Regex FamilyPattern { get; }

    [GeneratedRegex(
        "负责|收件|收发|办公室|值班|门卫|保安|传达|前台|经理|[厂场站店矿科部处队院校所园组]长|主任|主管|专员|专工|董事|总监|副总|工程师|管理|文员|行政|法务|秘书|环保|安环|合伙人|投资人|清算|老板|业主"
    )]
    private static partial Regex ClerkPattern { get; }

    [GeneratedRegex("代理人|代收人|律师|受委托人|受托人")]
    private static partial Regex AgentPattern { get; }

    // The phone writes the proof of authority after a comma.
    [GeneratedRegex("[书函]|，.+")]
    private static partial Regex AuthorityPattern { get; }

    [GeneratedRegex("执法人员|办案人员|承办人|送达人|[本我]局")]
    private static partial Regex OfficialPattern { get; }

    /// <summary>Whether the words describe somebody who cannot take a paper for the party.</summary>
    public static bool IsStranger(string words) => StrangerPattern.IsMatch(words);

    /// <summary>Whether a witness is an official, or one of the people with these names.</summary>
    public static bool IsInterested(string? witness, IEnumerable<string> names) =>
        witness is not null && (OfficialPattern.IsMatch(witness) || names.Any(name => name.Length > 1 && witness.Contains(name, StringComparison.Ordinal)));

    private static IEnumerable<string> ListOfficials(CaseWork work, ServePaper.Request ask) =>
        work.Case.Roles.Select(role => role.Name).Concat(ask.ServedBy ?? [work.Caller.Name]);

    /// <summary>Why somebody may not sign or take something for the party; null if he may.</summary>
    public static async Task<string?> CheckStandIn(CaseWork work, StandIn person)
    {
        var (party, name, relation) = (work.Case.Party, UserInput.Line(person.Name), UserInput.Line(person.Relation));
        var debtors = party.ListDebtors();
        if (debtors.Exists(each => IsNamed(each.Name) || IsNamed(each.LegalRepresentative)))
            return party.FindAge(person.On) < AgeOfOwnReceipt ? "当事人是未成年人，文书须送达其监护人。请填写监护人的姓名，关系写“监护人”。" : null;
        if (work.Case.Investigators.Any(each => IsNamed(each.Name)))
            return $"{name}是本案的承办人，不能代当事人签收。请改由当事人一方签收。";
        if ((await ServiceAddress.ListForCase(work)).Exists(each => each.SignedOn <= person.On && IsNamed(each.Receiver)))
            return null;
        var (words, isPerson, hasStaff) = (name + relation, party.CountsAs() == PartyKind.Person, party.Kind == PartyKind.Organisation || party.Form is null);
        if (
            AgentPattern.IsMatch(relation)
            && !words.Contains("未成年", StringComparison.Ordinal)
            && !(isPerson && relation.Contains("法定代理人", StringComparison.Ordinal))
        )
            return work.Case.Defence?.Agents.Any(each => IsNamed(each.Name)) == true || (AuthorityPattern.IsMatch(relation) && person.HasProof)
                ? null
                : "案卷中没有该代理人或代收人的记载。请在关系中填写授权的凭据，例如“委托代理人，授权委托书”，并随送达凭证上传。";
        if (IsStranger(words))
            return $"此人不能代当事人签收。{ListLawfulKinds(isPerson, hasStaff)}";
        if (relation is "本人" or "法定代表人" or "经营者")
            return work.Case.OnTheSpot && !isPerson
                ? null
                : $"案卷中的{(party.Kind == PartyKind.Person ? "当事人" : party.Words().Representative)}不是{name}。请核对签收人的身份；如已经变更，请先“补正当事人信息”。";
        if (isPerson && (relation.Contains("监护人", StringComparison.Ordinal) || relation.Contains("法定代理人", StringComparison.Ordinal)))
            return null;
        var isLawful = FamilyPattern.IsMatch(relation)
            ? (isPerson && relation.Contains("同住", StringComparison.Ordinal)) || (hasStaff && relation.Contains("收件", StringComparison.Ordinal))
            : hasStaff && (ClerkPattern.IsMatch(words) || (await PersonsOfCase.ListVisits(work.Db, work.Case, work.Cancellation)).Exists(WasInCharge));
        return isLawful ? null : $"不能认定{name}可以代当事人签收。{ListLawfulKinds(isPerson, hasStaff)}";

        bool IsNamed(string? other) => other is { Length: > 0 } && UserInput.NameKey(other) == UserInput.NameKey(name);

        bool WasInCharge(Inspection record) => IsNamed(record.Content.SiteContact);
    }

    private static string ListLawfulKinds(bool isPerson, bool hasStaff)
    {
        string?[] kinds = [isPerson ? "本人、同住成年家属、监护人" : "法定代表人、主要负责人", hasStaff ? "负责收件的人" : null, "委托代理人或者指定的代收人"];
        return $"可以签收的是{string.Join('、', kinds.OfType<string>())}。如属于其中一种，请在关系中注明；如不属于，请改由上述人员签收。";
    }
}
