using Qingjian.Cases.Archiving;
using Qingjian.Cases.Catalogue;
using Qingjian.Cases.Guide;
using Qingjian.Cases.Measures.Curbs;
using Qingjian.Cases.Measures.Preservations;
using Qingjian.Cases.Measures.Seizures;
using Qingjian.Cases.Mobile;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Beside;
using Qingjian.Cases.Ordinary.Interviews;
using Qingjian.Cases.Ordinary.SiteOrders;
using Qingjian.Cases.Oversight;
using Qingjian.Cases.Quality.Scoring;
using Qingjian.Cases.Redress;
using Qingjian.Cases.Slips;
using Qingjian.Cases.Special;
using Qingjian.Cases.Summary;
using Qingjian.Cases.Transfers.Crime;
using Qingjian.Cases.Transfers.Damage;
using Qingjian.Cases.Transfers.Demands;
using Qingjian.Cases.Transfers.Detention;
using Qingjian.Cases.Transfers.Referrals;
using Qingjian.Cases.Weighing.Tables;
using Qingjian.Platform.Corrections;

namespace Qingjian.Cases;

/// <summary>How a slip in each kind of thing of this room is put right.</summary>
internal static class CasesCorrections
{
    private const string Handlers = "由本案的承办人更正。",
        Overseer = "稽查由组织它的机关更正。",
        Served = "批准以后以文书为准。文字有误的，请在案件里补正文书。",
        Answered = "移送以后，依纸质文书登记的回执和答复可以更正日期、文号和内容。对方自己登记的，请它来函说明；本局的文书有误的，请在案件里补正文书。";

    public static void Add(IServiceCollection services)
    {
        services.Corrects<Case>(it =>
            it.By(Duty.ServeDocuments, Duty.ExecuteDecisions)
                .NotWhen(x => x.ClosedElsewhere(), "历史导入的已办结案件，请在历史数据里更正或者撤回。")
                .NotWhen(
                    x => x.Closing?.Archived is not null,
                    "案卷已经归档，不得修改（生态环境行政处罚办法第八十条）。发现记错的，请写出说明，交档案人员记入备考表。"
                )
                .Parts<CorrectCase>((finder, x, stop) => finder.Parts(x, stop))
                .Then(slip => slip.Get<CorrectCase>().Correct(slip))
                .CorrectedBy("correct-party", "correct-paper", "return-filing", "return-to-investigation", "replace-officer", "exclude-evidence")
                .NotCorrected("送达和缴款的记录由执法人员申请更正；决定撤销或者变更以前的缴款已经结转，不能再改。已经送达的文书不改写。")
                .WithdrawnBy("refuse-filing", "revoke-filing", "terminate", "cancel-paper")
        );
        services.Corrects<SpotPenalty>(it =>
            it.By(Duty.ExecuteDecisions)
                .Parts<CorrectCase>((finder, x, stop) => finder.Parts(x, stop))
                .Then(slip => slip.Get<CorrectCase>().Correct(slip))
                .NotCorrected("决定书已经当场交给当事人，它和当场收缴的记录不能改写。有错的请撤销决定，重新作出。")
                .WithdrawnBy("revoke")
        );
        services.Corrects<SiteOrder>(it =>
            it.By(Duty.ServeDocuments)
                .NotWhen(x => x.State == SiteOrderState.InCase, "已经并入案件，送达的记录请在案件里更正。")
                .NotWhen(x => x.State == SiteOrderState.Revoked, "这份决定已经撤销。")
                .Field(x => x.ServedOn)
                .Field(x => x.Receiver)
                .Field(x => x.Relation)
                .ReliedOn(_ => true, "送达决定当事人的期限")
                .Then(slip => slip.Get<CorrectSiteOrder>().Correct(slip))
                .CorrectedBy("reopen")
                .NotCorrected("决定书已经交给当事人，不能改写。当事人、条款或者期限有错的，请撤销后重新作出。")
                .WithdrawnBy("revoke")
        );
        services.Corrects<PhoneService>(it =>
            it.By(Duty.ServeDocuments)
                .NotWhen(x => x.State == PhoneServiceState.Filed && x.IsOfCase(), "已经入卷，送达的记录请在案件里更正。")
                .Field(x => x.ReceivedOn)
                .Field(x => x.Receiver)
                .Field(x => x.Relation)
                .Parts(CorrectByReceipt.Parts)
                .ReliedOn(_ => true, "送达决定当事人的期限")
                .Then(slip => slip.Get<CorrectByReceipt>().Correct(slip))
                .WithdrawnBy("set-aside")
        );
        services.Corrects<CaseInterview>(it => it.CorrectedBy("reopen").NotCorrected("签名入卷的笔录不能改写，需要的请再作一次询问。").WithdrawnBy("drop"));
        services.Corrects<Preservation>(it =>
            it.By(Duty.InvestigateCases)
                .NotFor(IsStranger, Handlers)
                .Field(x => x.Reason)
                .While(x => x.State == PreservationState.Proposed)
                .NotCorrected(Served)
                .WithdrawnBy("refuse", "withdraw")
        );
        services.Corrects<Seizure>(it =>
            it.By(Duty.InvestigateCases)
                .NotFor(IsStranger, Handlers)
                .Field(x => x.Reason)
                .While(x => x.State == SeizureState.Proposed)
                .Parts<CorrectSeizure>((finder, x, stop) => finder.Parts(x, stop))
                .Then(slip => slip.Get<CorrectSeizure>().Correct(slip))
                .NotCorrected("文书的送达日期在案件里更正。文书的文字有误的，请在案件里补正文书。")
                .WithdrawnBy("refuse", "release")
        );
        services.Corrects<Curb>(it => it.NotCorrected("限产停产以决定书为准。文字有误的，请在案件里补正文书。").WithdrawnBy("end"));
        services.Corrects<CrimeTransfer>(it =>
            it.By(Duty.InvestigateCases)
                .NotFor(IsStranger, Handlers)
                .Field(x => x.Charge)
                .While(x => x.State == CrimeState.Proposed)
                .Field(x => x.Basis)
                .While(x => x.State == CrimeState.Proposed)
                .Field(x => x.Facts)
                .While(x => x.State == CrimeState.Proposed)
                .Field(x => x.Suspects)
                .While(x => x.State == CrimeState.Proposed)
                .Guarded()
                .Parts(CorrectReplies.Parts)
                .Then(slip => slip.Get<CorrectReplies>().Correct(slip))
                .NotCorrected(Answered)
                .CorrectedBy("enclose", "supplement")
                .WithdrawnBy("refuse")
        );
        services.Corrects<DetentionTransfer>(it =>
            it.By(Duty.InvestigateCases)
                .NotFor(IsStranger, Handlers)
                .Field(x => x.Persons)
                .While(x => x.State is DetentionState.Proposed or DetentionState.SentBack)
                .Guarded()
                .Later(x => x.Days)
                .While(x => x.Replies is [.., { FromPaper: true }])
                .Meets([new("correction-value", Lawful, "拘留1至15日", "", x => x.Days is < 1 or > 15 ? "拘留日数应为1至15的整数，请按决定书填写。" : null)])
                .ReliedOn(x => x.State == DetentionState.Detained, "公安机关已经决定拘留")
                .Parts(CorrectReplies.Parts)
                .Then(slip => slip.Get<CorrectReplies>().Correct(slip))
                .NotCorrected(Answered)
                .CorrectedBy("resubmit", "supplement")
                .WithdrawnBy("refuse")
        );
        services.Corrects<Referral>(it =>
            it.By(Duty.InvestigateCases)
                .NotFor(IsStranger, Handlers)
                .Field(x => x.Why)
                .While(x => x.State == ReferralState.Proposed)
                .Field(x => x.Designation)
                .While(x => x.State == ReferralState.Proposed)
                .Parts(CorrectReplies.Parts)
                .Then(slip => slip.Get<CorrectReplies>().Correct(slip))
                .NotCorrected($"受移送机关选错的，请不批准移送后重新提请。{Answered}")
                .WithdrawnBy("refuse")
        );
        services.Corrects<TransferDemand>(it =>
            it.By(Duty.InvestigateCases)
                .NotFor(IsStranger, Handlers)
                .Field(x => x.Procuratorate)
                .Field(x => x.Number)
                .Parts(CorrectReplies.Parts)
                .Then(slip => slip.Get<CorrectReplies>().Correct(slip))
                .ReliedOn(_ => true, "检察意见是案卷的一部分")
                .WithdrawnBy("withdraw")
        );
        services.Corrects<DamageClaim>(it =>
            it.By(Duty.InvestigateCases)
                .NotFor(IsStranger, Handlers)
                .Field(x => x.Harm)
                .Field(x => x.Liable)
                .Later(x => x.Appraised)
                .Later(x => x.Repair)
                .ReliedOn(x => x.State != DamageState.Raised, "已经核查")
                .NotCorrected("应赔金额和履行期限以协议或裁判为准。")
                .WithdrawnBy("decline")
        );
        services.Corrects<Remedy>(it =>
            it.By(Duty.LegalReview)
                .Field(x => x.Body)
                .Field(x => x.Number)
                .Field(x => x.Claim)
                .Later(x => x.OutcomeNumber)
                .ReliedOn(x => x.State != RemedyState.Answering, "已经提交答复")
                .Field(x => x.AppliedOn)
                .Field(x => x.CopyReceivedOn)
                .Later(x => x.EndedOn)
                .While(CorrectRemedy.LeftStanding)
                .Later(x => x.Outcome)
                .While(x => CorrectRemedy.Unheard(x.Outcome))
                .Later(x => x.Reason)
                .Parts(CorrectRemedy.Parts)
                .Then(slip => slip.Get<CorrectRemedy>().Correct(slip))
                .NotCorrected("结果选错的，点“撤回，重新登记”。此后已经退款、重新调查或者另作决定等情形不能撤回，点开会写明怎么办。")
                .WithdrawnBy("conclude")
        );
        services.Corrects<ReviewApplication>(it => it.By(Duty.LegalReview).Field(x => x.Claim).WithdrawnBy("withdraw"));
        services.Corrects<SpecialCase>(it =>
            it.By(Duty.DecideCases).Field(x => x.Name).Field(x => x.Aim).Later(x => x.Result).CorrectedBy("add-member", "remove-member").WithdrawnBy("end")
        );
        services.Corrects<ReviewRound>(it => it.NotCorrected("批次封存后才能证明抽取没有被干预。范围选错的，请作废后重新封存。").WithdrawnBy("void"));
        services.Corrects<FileReview>(it => it.CorrectedBy("object", "answer").NotWithdrawn("案卷是随机抽中的，撤回就等于挑卷。"));
        services.Corrects<OversightRound>(it =>
            it.By(Duty.ScoreFiles)
                .NotFor((x, caller) => !x.ByDivision.StartsWith(caller.Division, StringComparison.Ordinal), Overseer)
                .NotWhen(x => x.State != OversightState.Planned, "已经抽取案卷，稽查的范围不再改。")
                .Field(x => x.Subject)
                .Field(x => x.FinishBy)
                .CorrectedBy("send-back")
                .WithdrawnBy("void")
        );
        services.Corrects<OversightFinding>(it =>
            it.NotCorrected("问题写在稽查意见书里，被稽查单位据此整改。记错的请撤销后重新记录。").CorrectedBy("assign", "send-back").WithdrawnBy("drop")
        );
        services.Corrects<CaseVolume>(it =>
            it.By(Duty.CloseCases)
                .NotWhen(x => x.State == VolumeState.Waiting, "还没有归档。档号和保管期限在归档时填写。")
                .Field(x => x.Number)
                .Field(x => x.Term)
                .Field(x => x.ClassCode)
                .Field(x => x.Remark)
                .ReliedOn(x => x.State == VolumeState.Received, "档案机构已经签收")
                .Then(slip => slip.Get<CorrectVolume>().Correct(slip))
                .NotWithdrawn("案卷归档后不得抽取材料（生态环境行政处罚办法第八十条）。有错的请更正，或者写入备考说明。")
        );
        services.Corrects<ArchiveTransfer>(it =>
            it.By(Duty.CloseCases)
                .NotWhen(x => x.State == ArchiveTransferState.Cancelled, "这次移交已经撤销。")
                .Field(x => x.Archive)
                .Later(x => x.Receiver)
                .Later(x => x.ReceivedOn)
                .Later(x => x.ReceiptNumber)
                .Meets([new("correction-value", Lawful, "接收不早于移交", "", x => x.ReceivedTooEarly() ? ArchiveTransfer.TooEarly : null)])
                .CorrectedBy("reopen")
                .WithdrawnBy("cancel")
        );
        services.Corrects<OwnTable>(it => it.CorrectedBy("amend").WithdrawnBy("withdraw", "retire"));
        services.Corrects<CauseDraft>(it => it.CorrectedBy("recall", "send-back").WithdrawnBy("withdraw"));
        services.Corrects<Rehearsal>(it => it.NotCorrected("演练只是试走一遍，不留业务数据。").WithdrawnBy("abandon"));
    }

    private static bool IsStranger(SideTrack track, Caller caller) => !caller.IsAmong(NameList.In(track.Handlers));
}
