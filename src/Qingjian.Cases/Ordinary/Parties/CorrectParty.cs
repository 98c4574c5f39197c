using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.Parties;

/// <summary>补正当事人信息: completes or corrects the party's details. Served papers stay unchanged. A change of kind or identity is only proposed, because the head
/// approved the filing against the former party.</summary>
internal sealed class CorrectParty(CaseServices services, ISources sources) : CaseAction<CorrectParty.Request>(services)
{
    /// <param name="Form">Its kind as the officer enters it.</param>
    /// <param name="CreditCode">统一社会信用代码 of an organisation.</param>
    /// <param name="Reason">The grounds for the correction; required when an existing value is changed.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(
        PartyForm? Form,
        string Name,
        string? CreditCode,
        string? LegalRepresentative,
        string Address,
        string? Phone,
        string? Reason,
        long Version
    ) : IRequest
    {
        /// <summary>Number of the identity document of a 自然人 or of the 经营者.</summary>
        public string? IdNumber { get; init; }

        /// <summary>A responsible person's position in the firm; null leaves it unchanged.</summary>
        public string? Position { get; init; }
    }

    protected override Rule<CaseWork>[] Rules => [CaseRules.Handler];

    protected override IEnumerable<RuleHeading> ResultRules => ChangeRules;

    private Rule<Change>[] ChangeRules =>
        [
            new(
                "nothing-corrected",
                "有需要补正的内容",
                "",
                it => PartyChange.ListDifferences(it.Case.Party, it.Party).Count == 0,
                "填写的内容与案卷中的相同，无需补正。"
            ),
            new(
                "reason-missing",
                "改动已有内容的，写明依据",
                "",
                it => PartyChange.ListDifferences(it.Case.Party, it.Party).Exists(each => each.Replaces) && it.Reason.Length == 0,
                "改动了已有的内容，请填写依据，例如“与营业执照核对”。"
            )
            {
                Field = "reason",
            },
            new(
                "party-decided",
                "已有处罚决定的，不更换当事人",
                "",
                it => (it.Another || it.Renamed) && (it.Case.Decision is not null || it.Case.Daily is not null),
                "已有处罚决定以现有当事人作出，不能再更换当事人。如在决定以后更名、合并或分立，请“登记当事人变动”；如名称有笔误，请对决定书“补正文书”；如当事人认定错误，须先撤销决定。"
            )
            {
                Field = "name",
            },
            new(
                "party-reviewed",
                "调查报告提交以后更换当事人的，须经局领导批准",
                "",
                it => it is { Another: true, NeedsHead: false, Case.Report: not null },
                "调查报告已经提交，审查和告知均是对现有当事人作出的。更换当事人的，须先退回补充调查。"
            )
            {
                Field = "name",
            },
            new("party-other", "当事人仍是档案中的那家单位", "", async it =>
                (it.Party.Kind != it.Case.Party.Kind || it.Party.CreditCode != it.Case.Party.CreditCode)
                && !it.Case.Party.IsSucceededBy(it.Party)
                && it.Case.EnterpriseId is { } id
                && await sources.FindEnterprise(id, it.Work.Cancellation) is { CreditCode: { } registered } source
                && (it.Party.Kind == PartyKind.Person || it.Party.CreditCode != registered)
                    ? $"本案记在{source.Name}（{registered}）的档案中。如档案中的代码有误，请先更正企业档案；如当事人是另一家单位或个人，请撤销立案后另行立案。"
                    : null
            )
            {
                Field = "creditCode",
            },
            new(
                "reason-missing",
                "更改类别或身份的，写明依据，报局领导批准",
                "",
                it => it.NeedsHead && it.Reason.Length == 0,
                "更改当事人的类别或身份须经局领导批准，请填写依据，例如“与营业执照核对”。"
            )
            {
                Field = "reason",
            },
        ];

    private sealed record Change(CaseWork Work, Party Party, string Reason, bool Another, bool Renamed, bool NeedsHead)
    {
        public Case Case => Work.Case;
    }

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, oldParty) = (work.Case, work.Case.Party);
        if (!ParseParty(request, oldParty).Try(out var party, out var refusal))
            return refusal;
        var (changes, reason) = (PartyChange.ListDifferences(oldParty, party), UserInput.Text(request.Reason));
        if (changes.Count == 0 && caseFile.PartyChange is not null)
        {
            caseFile.PartyChange = null;
            work.AddHistory("撤回更正当事人的申请", reason);
            return null;
        }
        // A new name under the same code is still the same party, until a decision has been issued in the former name.
        var renamed = UserInput.NameKey(party.Name) != UserInput.NameKey(oldParty.Name);
        var isAnotherParty =
            party.Kind != oldParty.Kind
            || party.CountsAs() != oldParty.CountsAs()
            || (oldParty.Form is not null && party.Form != oldParty.Form)
            || (oldParty.OperatorNumber is not null && party.OperatorNumber != oldParty.OperatorNumber)
            || (string.IsNullOrEmpty(oldParty.CreditCode) ? renamed : party.CreditCode != oldParty.CreditCode)
            || (caseFile is { Report: not null, Decision: null } && PartyChange.ListTierMismatches(caseFile, party).Count > 0);
        // No separate approval is needed before the filing is approved, because the head then checks the party anyway.
        var needsHead = isAnotherParty && PartyChange.OpenStates.Contains(caseFile.State);
        if (await ChangeRules.Check(new(work, party, reason, isAnotherParty, renamed, needsHead)) is { } why)
            return why;
        if (!needsHead)
            return await PartyChange.Apply(work, party, "补正当事人信息", reason);
        caseFile.PartyChange = new(party, reason, work.Caller.Name, work.Now);
        work.AddHistory($"申请更正当事人：{string.Join('；', changes.Select(each => each.Said))}", reason);
        return null;
    }

    private static Outcome<Party> ParseParty(Request request, Party oldParty)
    {
        var person = request.Form == PartyForm.NaturalPerson;
        if (oldParty.Post is not null && !person)
            return Refusal.OfField("party-responsible", "form", "本案的当事人是责任人员，只能是自然人。");
        var input = new PartyInput(request.Form, request.Name)
        {
            CreditCode = request.CreditCode,
            Representative = request.LegalRepresentative,
            IdNumber = request.IdNumber ?? (person ? null : oldParty.OperatorNumber),
            Address = request.Address,
            Phone = request.Phone,
        };
        if (!input.Read(oldParty, "").Try(out var party, out var why))
            return why;
        List<Refusal> faults = [];
        var post =
            oldParty.Post is { } oldPost && request.Position is { } typed
                ? oldPost with
                {
                    Position = FormFields.ReadText<ResponsiblePersons.ResponsibleInput>(nameof(request.Position), typed, faults),
                }
                : oldParty.Post;
        return faults.Join() is { } refusal ? refusal : party with { Post = post };
    }
}
