using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Transfers.Referrals;

/// <summary>提请移送其他机关. An agency that received the case by transfer may pass it on only as the common superior directs (办法30 art 16).</summary>
internal sealed class ProposeReferral(CaseServices services, CaseLaw law) : CaseAction<ProposeReferral.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("受移送机关", Picker = Picker.Unit, MaxLength = 60)] string Recipient,
        [FormField("对方是生态环境部门", Optional = true)] bool ToBureau,
        [FormField<Referral>] string Why,
        [FormField<Referral>(Optional = true, Hint = "本案是其他机关移送来时须填写")] string? Designation,
        [FormField("报送事由", Optional = true, Hint = "条文规定的处罚须由政府批准或其他机关决定时选择；整案移送无需选择")] ImposedBy? Decides = null
    ) : IRequest;

    protected override Rule<CaseWork>[] Rules => [.. CaseRules.Officers];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            Falls.PenaltyRemains.For<CaseRequest<Request>>(it => it.Work).When(it => it.Request.Decides is not null) with
            {
                Condition = "报请其他机关处罚的，案件未终止，处罚决定未被撤销",
            },
            new("not-ordered", "报送事由是本案应当报送而尚未报送的处罚", "", async it =>
                it.Request.Decides is { } by && !(await ListOwedReferrals(it.Work)).Exists(each => each.By == by)
                    ? $"本案没有须“{by.InChinese()}”而尚未报送的处罚，请改选；整案移送无需选择该项。"
                    : null
            )
            {
                Field = "decides",
            },
            new("wrong-recipient", "须报政府批准的，受移送机关是人民政府", "", async it =>
                it.Request.Decides == ImposedBy.Government && !Governments.IsGovernment(it.Request.Recipient.Trim())
                    ? $"本案须{await FindOrderedStep(it.Work, it.Request)}，受移送机关应当是有批准权的人民政府，请核对。"
                    : null
            )
            {
                Field = "recipient",
            },
            new(
                "transferred-already",
                "其他机关移送来的案件，有上级指定管辖才再移送",
                $"{TransferLaw.PenaltyMeasures}第十六条",
                async it =>
                    UserInput.Optional(it.Request.Designation) is null
                    && await FindOrderedStep(it.Work, it.Request) is ""
                    && await it.Work.Db.Clues.AnyAsync(
                        clue => clue.Id == it.Case.ClueId && clue.SourceCode == "dept_transfer" && clue.SourceSubcode != "third_party",
                        it.Work.Cancellation
                    ),
                "本案是其他机关移送来的，不得再自行移送；如对管辖有异议，请报共同的上一级指定管辖。"
            )
            {
                Field = "designation",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var designation = UserInput.Optional(request.Designation);
        var step = await FindOrderedStep(work, request);
        var procedure = new Referral
        {
            Sender = caseFile.Agency.Name,
            Facts = caseFile.AllFacts(),
            Recipient = request.Recipient.Trim(),
            ToBureau = request.ToBureau,
            Why = request.Why.Trim(),
            Designation = designation,
            Step = step.Length > 0 ? step : null,
        };
        work.AddHistory($"提请移送{procedure.Recipient}", procedure.Why);
        work.Create(procedure, "propose", $"提请移送{procedure.Recipient}");
        return null;
    }

    // The step of the legally ordered referral that this request fulfils; empty for none. After the decision, it is inferred when the recipient is a
    // government.
    private async Task<string> FindOrderedStep(CaseWork work, Request request)
    {
        var (government, owed) = (Governments.IsGovernment(request.Recipient.Trim()), await ListOwedReferrals(work));
        if (request.Decides is { } by)
            return owed.First(each => each.By == by).Referred.Step;
        return work.Case.Decision is null || request.ToBureau || !government ? "" : owed.Find(each => each.By == ImposedBy.Government)?.Referred.Step ?? "";
    }

    private async Task<List<OwedReferral>> ListOwedReferrals(CaseWork work) =>
        [
            .. ReferralMandate.ListOwed(
                law,
                work.Case,
                work.Case.Decision?.Penalty ?? work.Case.Notice?.Penalty ?? work.Case.Report?.Proposed,
                await work.SubProcedures(),
                work.Today
            ),
        ];
}
