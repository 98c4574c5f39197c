using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.Measures;

/// <summary>Whether the party signed for a measure on the spot.</summary>
internal enum PartyPresence
{
    [Label("当事人到场并签名")]
    Signed,

    [Label("当事人到场，拒绝签名")]
    Refused,

    [Label("当事人未到场")]
    Absent,
}

/// <summary>Who was there when a measure was carried out.</summary>
/// <param name="Presence">Whether the party signed.</param>
/// <param name="Attendee">Who attended for the party; null if nobody came.</param>
/// <param name="Witness">见证人.</param>
/// <param name="AttendeeRelation">How the attendee stands to the party.</param>
internal sealed record OnSite(PartyPresence Presence, string? Attendee, string? Witness, string? AttendeeRelation)
{
    public const string BothOfficersLabel = "两名承办人都在现场实施，并出示了执法证件";

    private static readonly char[] NameSeparators = [.. " 　、，,；;：:（）()"];
    private static readonly string[] BureauWords = ["执法", "支队", "生态环境", "我局", "本局"];

    /// <summary>Builds the rules on who attends and signs, under the article that the measure follows.</summary>
    public static Rule<(OnSite Site, CaseWork Work)>[] BuildRules(string article) =>
        [
            new(
                "no-attendee",
                "当事人到场的，写明到场人",
                article,
                it => it.Site.Presence != PartyPresence.Absent && string.IsNullOrWhiteSpace(it.Site.Attendee),
                "清单须由当事人签名或盖章。请填写到场的当事人或其受委托人。"
            )
            {
                Field = "attendee",
            },
            new("receiver-unlawful", "到场人是当事人，或依法可以代表当事人的人", article, async it =>
                it.Site.Presence == PartyPresence.Absent
                    ? null
                    : await Receivers.CheckStandIn(it.Work, new(it.Site.Attendee, it.Site.AttendeeRelation, it.Work.Today))
            )
            {
                Field = "attendeeRelation",
            },
            new(
                "no-witness",
                "当事人不到场或拒绝签名的，有见证人",
                article,
                it => it.Site.Presence != PartyPresence.Signed && string.IsNullOrWhiteSpace(it.Site.Witness),
                "当事人不到场或拒绝签名的，须注明并邀请见证人签名。请填写见证人。"
            )
            {
                Field = "witness",
            },
            new("witness-involved", "见证人不是本案的办案人员，也不是到场的当事人", article, it =>
                it.Work.Case.Roles.Select(role => role.Name).Append(it.Site.Attendee?.Trim() ?? "").FirstOrDefault(it.Site.IsWitness) is { } name
                    ? $"{name}是本案的办案人员或当事人一方，不能作为见证人。请邀请基层组织的代表等与本案无关的人员见证。"
                    : null
            )
            {
                Field = "witness",
            },
            new("witness-involved", "见证人不是本机关的执法人员", article, async it =>
                await it.Site.FindOfficerAsWitness(it.Work) is { } name
                    ? $"{name}是执法人员，不能作为见证人。请邀请与本案无关的人员见证；如仅为同名，请在姓名前注明其单位或身份。"
                    : null
            )
            {
                Field = "witness",
            },
        ];

    /// <summary>Builds the rule that the two officers whom the papers name confirm having been there.</summary>
    public static Rule<bool> BuildOfficersRule(string article) =>
        new(
            "two-officers",
            "由两名承办人在现场实施",
            article,
            confirmed => !confirmed,
            "须由两名以上执法人员出示证件后实施，文书上记载的是本案的两名承办人。请核实后确认；到场的是其他执法人员的，请先“更换承办人”。"
        )
        {
            Field = "bothOfficers",
        };

    public static readonly Rule<(DateTimeOffset At, CaseWork Work)> TimeIsPossible = new(
        "measure-time",
        "实施时间在发现违法行为之后，不晚于当前时间",
        "",
        it => it.At > it.Work.Now || it.At < BeijingTime.StartOf(it.Work.Case.FoundOn),
        "实施时间不得早于发现违法行为的时间，不得晚于当前时间，请核对。"
    )
    {
        Field = "at",
    };

    /// <summary>Builds the rule for an urgent measure that is entered after its approval, whose time to be approved is the limit of the given key.</summary>
    public static Rule<(DateTimeOffset At, DateTimeOffset? ApprovedAt, CaseWork Work)> BuildApprovalRule(string key, string article) =>
        new(
            "approval-late",
            "先实施、后批准的，批准在实施后二十四小时以内",
            article,
            it => it.ApprovedAt > it.At.AddHours(it.Work.Limits[key].Limit),
            "所填的实施时间早于负责人批准二十四小时以上，批准手续未按期补办。请核对时间；确属逾期的，应当解除后按现有的批准重新实施。"
        )
        {
            Field = "at",
        };

    /// <summary>Whether the measure was carried out before the head approved it. One minute is allowed, because users enter the time to the minute.</summary>
    public static bool IsBeforeApproval(DateTimeOffset at, DateTimeOffset? approvedAt) => approvedAt is null || at.AddMinutes(1) < approvedAt;

    public string Describe() =>
        Presence.InChinese()
        + (Presence == PartyPresence.Absent ? "" : $"（{string.Join('，', new[] { Attendee, AttendeeRelation }.Select(UserInput.Optional).OfType<string>())}）")
        + (string.IsNullOrWhiteSpace(Witness) ? "" : $"；见证人：{Witness.Trim()}");

    /// <summary>Builds the signature lines for the attendee, the witness and the two officers.</summary>
    public SignatureLines BuildSignatureLines(Case caseFile) =>
        new([
            Presence == PartyPresence.Signed ? $"当事人（{Attendee!.Trim()}）签名或者盖章：" : $"注明：{Presence.InChinese()}。",
            .. string.IsNullOrWhiteSpace(Witness) ? Array.Empty<string>() : [$"见证人（{Witness.Trim()}）签名："],
            .. caseFile.Investigators.Select(officer => $"执法人员（{officer.Name}）签名："),
        ]);

    // A witness with another stated occupation is a namesake of the officer.
    private async Task<string?> FindOfficerAsWitness(CaseWork work)
    {
        if (UserInput.Optional(Witness) is not { } witness)
            return null;
        var officers = await work.Office.Officers.ListQualified(work.Case.Division, work.Now, work.Cancellation);
        var namesBureau = BureauWords.Any(word => witness.Contains(word, StringComparison.Ordinal));
        return officers.Select(officer => officer.Name).FirstOrDefault(name => namesBureau ? IsWitness(name) : witness.Split('、', '，', ',').Contains(name));
    }

    // A title may stand before the name, as in 执法人员王某.
    private bool IsWitness(string name) => name.Length > 0 && (Witness ?? "").Split(NameSeparators).Any(word => word.EndsWith(name, StringComparison.Ordinal));
}
