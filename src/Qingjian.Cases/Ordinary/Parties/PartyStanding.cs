using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.Parties;

/// <summary>The answer to the question whether the party can still be punished.</summary>
internal enum PartyStatus
{
    [Label("存续（在世）")]
    Exists,

    [Label("已注销、合并、分立或者死亡")]
    Ended,
}

/// <summary>No penalty is proposed, notified or decided against a party that no longer exists (办法30 art 36).</summary>
internal sealed partial class PartyStanding(ISources sources)
{
    public const string Label = "当事人现状",
        Condition = "当事人没有注销、死亡，也未被其他单位承受",
        Article = "生态环境行政处罚办法第三十六条";

    private const string Ending = "请由负责人“终止调查”；如调查报告已经提交，须先“退回补充调查”。";

    // The words that may stand between a subject and its verb.
    private const string Adverbs = "(?:现|早|已经?|于[^，。；]{0,12}?[年月日]|被|依法|办理了?|完成了?|核准|工商|简易)*";

    public static readonly Rule<PartyStatus?> Confirmed = new(
        "party-ended",
        "已经确认当事人仍然存续",
        Article,
        status => status == PartyStatus.Ended,
        "当事人已经注销、合并、分立或死亡，不能再对其处罚。请承办人先“登记当事人变动”。"
    )
    {
        Field = "partyStatus",
    };

    /// <summary>The reason for ending an investigation must not contradict what is recorded of the party.</summary>
    public static readonly Rule<(Party Party, string Reason)> EndingFits = new("ground-contradicted", "终止调查的理由与当事人的现状相符", Article, it =>
        !EndingPattern.IsMatch(it.Reason) || it.Party.HasEnded() ? null
        : it.Party.HasSuccessor() ? $"当事人的权利义务已由{it.Party.NameDebtors()}承受，不能因此终止调查。请“补正当事人信息”，以承受人为当事人。"
        : it.Party.Events is [.., { Kind: PartyEventKind.Exists }] ? "案卷登记当事人仍然存续，不能因此终止调查。如此后有变动，请先“登记当事人变动”。"
        : it.Party.CountsAs() == PartyKind.Organisation && DeathPattern.IsMatch(it.Reason) && !it.Reason.Contains("注销", StringComparison.Ordinal)
            ? "当事人是单位，负责人死亡不影响其责任，不能因此终止调查。请继续调查。"
        : null
    )
    {
        Field = "reason",
    };

    [GeneratedRegex(
        $"(?:当事人|[该你](?:公司|单位|企业|厂)|营业执照){Adverbs}(?:注销(?![^，。；]{{0,8}}证)|被?吸收合并)|(?:^|[，。；：]|证明){Adverbs}注销登记"
    )]
    private static partial Regex DissolvedPattern { get; }

    [GeneratedRegex($"(?:当事人|经营者|本人){Adverbs}(?:因[^，。；]{{1,6}})?(?:死亡|去世|病故|身亡)|死亡证明")]
    private static partial Regex DeceasedPattern { get; }

    [GeneratedRegex("注销|解散|合并|分立|死亡|去世|病故")]
    private static partial Regex EndingPattern { get; }

    [GeneratedRegex("死亡|去世|病故")]
    private static partial Regex DeathPattern { get; }

    public Rule<CaseWork>[] Rules =>
        [
            new("party-ended", Condition, Article, it => CheckExists(it.Case)),
            new("party-unverified", "案卷或企业档案显示当事人可能已经终止的，已经核实", Article, async it =>
                await FindDoubt(it.Case, await it.LoadEvidence(), it.Cancellation) is { } doubt
                    ? $"{doubt}，当事人的现状须先核实。请向登记机关查询后“登记当事人变动”，上传查询结果。"
                    : null
            ),
        ];

    /// <summary>Whether a text says that the party itself was dissolved or has died.</summary>
    public static bool SaysEnded(Party party, string text)
    {
        var words = party.Name.Length > 0 ? text.Replace(party.Name, "当事人", StringComparison.Ordinal) : text;
        // A responsible person and a former trader stay liable after the business is dissolved.
        return (party.Kind == PartyKind.Organisation && DissolvedPattern.IsMatch(words))
            || (party.CountsAs() == PartyKind.Person && DeceasedPattern.IsMatch(words));
    }

    /// <summary>Why the file shows that the party cannot be punished; null if it does not.</summary>
    public static string? CheckExists(Case caseFile) =>
        caseFile.Party switch
        {
            { Form: PartyForm.IndividualBusiness } party when party.HasEnded() || SaysEnded(party, caseFile.AllFacts()) =>
                $"个体工商户已经注销，或经营者已经死亡。如已注销，请“补正当事人信息”，以经营者本人为当事人；如已死亡，{Ending}",
            var party when party.HasEnded() => $"当事人已经注销且没有承受人，或已经死亡，不能再对其处罚。{Ending}",
            var party when party.HasSuccessor() && caseFile.Daily is null =>
                $"当事人的权利义务已由{party.NameDebtors()}承受，不能再以原名义处罚。请“补正当事人信息”，以承受人为当事人。",
            var party when party.DescribeEvents().Length == 0 && SaysEnded(party, caseFile.AllFacts()) =>
                "违法事实中写有当事人已经注销或死亡，不能对其处罚。如属实，请“登记当事人变动”；如记载有误，请重新“认定违法事实”。",
            _ => null,
        };

    /// <summary>Says what suggests that the party has ended, if nobody has checked since; otherwise null.</summary>
    public async Task<string?> FindDoubt(Case caseFile, IReadOnlyList<CaseEvidence> evidence, CancellationToken ct)
    {
        var (party, checkedAt) = (caseFile.Party, caseFile.Party.Events is [.., var last] ? last.RecordedAt : DateTimeOffset.MinValue);
        if (evidence.FirstOrDefault(each => each.AddedAt > checkedAt && SaysEnded(party, $"{each.Name}。{each.Proves}")) is { } piece)
            return $"证据“{piece.Name}”提到注销或死亡";
        if (caseFile.Defence is { Statement: { } statement } defence && defence.StatedAt > checkedAt && SaysEnded(party, statement.Replace('我', '该')))
            return "陈述申辩提到注销或死亡";
        return
            party is { Kind: PartyKind.Organisation, Events: null }
            && caseFile.EnterpriseId is { } id
            && await sources.FindEnterprise(id, ct) is { State: EnterpriseState.Closed }
            ? "企业档案记载该企业已经关闭"
            : null;
    }
}
