using Qingjian.Cases.Ordinary;
using Qingjian.Judgement;

namespace Qingjian.Cases.Transfers.Referrals;

/// <summary>提请移送其他机关. Who got the case by a transfer passes it on only as the common superior says (办法30 art 16).</summary>
internal sealed class ProposeReferral(CaseOffice office, CaseLaw law) : ActOnCase<ProposeReferral.Request>(office)
{
    internal sealed record Request(
        long Version,
        [Asks("受移送机关", Picks = Picker.Unit, Most = 60)] string Recipient,
        [Asks("对方是生态环境部门", Optional = true)] bool ToBureau,
        [Asks("由对方管辖的理由和依据", Most = 2000)] string Why,
        [Asks("上级指定管辖的文号", Optional = true, Most = 60, Hint = "本案是其他机关移送来的才须填写")] string? Designation,
        [Asks("报送事由", Optional = true, Hint = "条文规定的处罚须由政府批准或者其他机关决定的才选；整案移送的不选")] ImposedBy? Decides = null
    ) : IAsk;

    protected override Task<Refusal?> Not(CaseWork work) => work.Uncertified();

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var file = work.Case;
        var designation = Typed.Optional(request.Designation);
        if (!(await StepOf(work, request)).Try(out var step, out var why))
            return why;
        if (
            designation is null
            && step.Length == 0
            && await work.Db.Clues.AnyAsync(
                clue => clue.Id == file.ClueId && clue.SourceCode == "dept_transfer" && clue.SourceSubcode != "third_party",
                work.Stop
            )
        )
            return Refusal.OfField(
                "transferred-already",
                "designation",
                $"本案是其他机关移送来的，不得再自行移送；对管辖有异议的，报请共同的上一级指定管辖（{TransferLaw.Penalties}第十六条）。"
            );
        var track = new Referral
        {
            Sender = file.Agency.Name,
            Facts = file.AllFacts(),
            Recipient = request.Recipient.Trim(),
            ToBureau = request.ToBureau,
            Why = request.Why.Trim(),
            Designation = designation,
            Step = step.Length > 0 ? step : null,
        };
        work.Say($"提请移送{track.Recipient}", track.Why);
        work.Begins(track, "propose", $"提请移送{track.Recipient}");
        return null;
    }

    // The ordered referral that it is; empty for none. After the decision the recipient tells, and a program that cannot say means the next one.
    private async Task<Outcome<string>> StepOf(CaseWork work, Request request)
    {
        var (file, government) = (work.Case, Referral.IsGovernment(request.Recipient.Trim()));
        var penalty = file.Decision?.Penalty ?? file.Notice?.Penalty ?? file.Report?.Proposed;
        var owed = ReferralMandate.Owed(law, file, penalty, await work.Tracks(), work.Today).ToList();
        if (request.Decides is not { } by)
            return file.Decision is null || request.ToBureau || (work.Strict && !government)
                ? ""
                : owed.Find(each => (each.By == ImposedBy.Government) == government)?.Referred.Step ?? "";
        if (owed.Find(each => each.By == by) is not { } meant)
            return Refusal.OfField("not-ordered", "decides", $"本案没有须“{by.InChinese()}”而尚未报送的处罚，请改选；整案移送的不选这一项。");
        if (by == ImposedBy.Government && !government)
            return Refusal.OfField("wrong-recipient", "recipient", $"本案须{meant.Referred.Step}，受移送机关应当是有批准权的人民政府，请核对。");
        return meant.Referred.Step;
    }
}
