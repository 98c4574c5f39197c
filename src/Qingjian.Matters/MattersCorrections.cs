using Qingjian.Matters.Assistance;
using Qingjian.Matters.Command.Sessions;
using Qingjian.Matters.Complaints;
using Qingjian.Matters.Complaints.Rewards;
using Qingjian.Matters.Corrections;
using Qingjian.Matters.Duties;
using Qingjian.Matters.Emergencies;
using Qingjian.Matters.Forms;
using Qingjian.Matters.Handbook.Loading;
using Qingjian.Matters.Help.Audits;
using Qingjian.Matters.Help.Lessons;
using Qingjian.Matters.Help.Requests;
using Qingjian.Matters.Inquiry.Alerts;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.OffSite;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Measures;
using Qingjian.Matters.Mending;
using Qingjian.Matters.Mobile.Notebooks;
using Qingjian.Matters.Mobile.Phones;
using Qingjian.Matters.Mobile.Sightings;
using Qingjian.Matters.Samples;
using Qingjian.Matters.Targeting;
using Qingjian.Platform.Corrections;

namespace Qingjian.Matters;

/// <summary>How a slip in each kind of thing of this room is put right.</summary>
internal static class MattersCorrections
{
    public static void Add(IServiceCollection services)
    {
        services.Corrects<Complaint>(CorrectComplaint.Declare);
        services.Corrects<Clue>(CorrectClue.Declare);
        services.Corrects<FieldTask>(CorrectTask.Declare);
        services.Corrects<Sighting>(CorrectSighting.Declare);
        services.Corrects<Problem>(CorrectProblem.Declare);
        services.AddDoubles().AddScoped<HiddenInformants>();
        services.Corrects<Reward>(it =>
            it.CorrectedBy("refuse").NotCorrected("奖励金额按等级和罚款算出。等级选错的，不予批准后重新提出。").WithdrawnBy("refuse")
        );
        services.Corrects<OwnChecklist>(it => it.CorrectedBy("edit", "reopen").WithdrawnBy("withdraw", "retire"));
        services.Corrects<StatuteText>(it => it.CorrectedBy("describe", "mend", "correct").WithdrawnBy("withdraw"));
        services.Corrects<Phone>(it => it.NotCorrected("登记的是手机自己生成的密钥。登记错的，报失后重新登记。").WithdrawnBy("lose"));
        services.Corrects<Notebook>(it => it.NotCorrected("手机上的现场记录逐条签名，不能改写。入卷后请补正笔录。").WithdrawnBy("set-aside"));
        services.Corrects<Inspection>(it => it.CorrectedBy("amend").NotCorrected("封存前直接修改；封存的笔录不改写，另附补正。").WithdrawnBy("discard"));
        services.Corrects<FieldSample>(it => it.CorrectedBy("correct").NotCorrected("采样和交接记录是证据链，不能改写。").WithdrawnBy("void"));
        services.Corrects<TargetList>(it => it.NotCorrected("名单按规则排出，没有人工填写的内容。请作废后重新生成。").WithdrawnBy("void"));
        services.Corrects<Resolution>(it =>
            it.By(Duty.TriageClues)
                .Field(x => x.Text)
                .While(x => x.State == ResolutionState.Open)
                .Later(x => x.Result)
                .ReliedOn(_ => true, "事项是会商议定的")
                .CorrectedBy("change")
                .WithdrawnBy("drop")
        );
        services.Corrects<JointSession>(it =>
            it.By(Duty.TriageClues)
                .NotWhen(x => x.State != JointSessionState.Open, "会商记录已经形成或取消，不再改写。议定事项可以逐项更正。")
                .Field(x => x.Topic)
                .Field(x => x.Place)
                .Field(x => x.Others)
                .CorrectedBy("seat", "strike")
                .WithdrawnBy("cancel")
        );
        services.Corrects<Emergency>(it =>
            it.By(Duty.StandDuty)
                .Field(x => x.Title)
                .Field(x => x.Matter)
                .Field(x => x.Place)
                .Firm(x => x.EnterpriseId, null)
                .Field(x => x.Drill)
                .Field(x => x.HappenedAt)
                .Later(x => x.Lessons)
                .Meets([new("correction-value", Lawful, "发生不晚于接报", "", x => x.HappenedAt > x.ReportedAt ? "发生时间不能晚于接报时间。" : null)])
                .ReliedOn(x => x.Reports > 0, "已经编发快报")
                .CorrectedBy("level")
                .Withdraws()
                .KeptWhen(x => x.Reports > 0, "已经编发快报的事件不能撤回，请终止响应并说明。")
        );
        services.Corrects<SelfAudit>(it =>
            it.NotCorrected("自查是企业自己的陈述，执法部门不能改写。填错的由企业重新自查。").NotWithdrawn("自查记录属于企业，执法部门不能撤回。")
        );
        services.Corrects<Lesson>(it =>
            it.By(Duty.CheckOrders)
                .Field(x => x.Title)
                .Field(x => x.Text)
                .Later(x => x.DueAt)
                .While(x => x.State == LessonState.Waiting)
                .WithdrawnBy("withdraw")
        );
        services.Corrects<HelpRequest>(it =>
            it.By(Duty.CheckOrders)
                .Later(x => x.Advice)
                .Later(x => x.Visitors)
                .ReliedOn(_ => true, "企业已经看到答复")
                .CorrectedBy("agree")
                .WithdrawnBy("withdraw", "decline")
        );
        services.Corrects<DutyItem>(it =>
            it.By(Duty.TriageClues)
                .Field(x => x.Task)
                .Field(x => x.Lead)
                .While(x => x.LeadOrganisationId is null)
                .Field(x => x.Support)
                .Later(x => x.Progress)
                .CorrectedBy("postpone", "progress", "reopen")
                .Withdraws()
        );
        services.Corrects<AssistRequest>(it =>
            it.By(Duty.HandleTasks)
                .NotWhen(x => x.State != AssistState.Asked, "对方已经签收。内容有误的，请撤回后重新发函，或者请求补充。")
                .Field(x => x.Matter)
                .Field(x => x.Contact)
                .Field(x => x.DueOn)
                .WithdrawnBy("withdraw")
        );
        services.Corrects<AlertMode>(it => it.By(Duty.TriageClues).Field(x => x.Title).WithdrawnBy("lift"));
        services.Corrects<RemoteCheck>(it =>
            it.By(Duty.Inspect, Duty.DispatchTasks)
                .Field(x => x.Matter)
                .While(x => x.DoneAt is null)
                .NotCorrected("结论已经反馈给任务的，请在任务上退回返工。")
                .NotWithdrawn("请撤回它的任务，非现场检查随之撤回。")
        );
        services.Corrects<MaterialRequest>(it =>
            it.By(Duty.CheckOrders)
                .NotWhen(x => x.State != MaterialState.Asked, "企业已经提交或者已经撤回，不再更正。还需要材料的请另行调取。")
                .Field(x => x.What)
                .Field(x => x.DueOn)
                .WithdrawnBy("withdraw")
        );
        services.Corrects<LinkedMeasure>(it =>
            it.By(Duty.ExecuteDecisions)
                .Firm(x => x.EnterpriseId, x => x.EnterpriseName)
                .While(x => x.State == MeasureState.Asked)
                .Field(x => x.Kind)
                .Field(x => x.By)
                .Field(x => x.Basis)
                .Later(x => x.From)
                .Later(x => x.Until)
                .Meets([new("correction-value", Lawful, "结束不早于开始", "", x => x.Until < x.From ? "执行到的日期不能早于开始日期。" : null)])
                .ReliedOn(x => x.State != MeasureState.Asked, "对方已经答复")
                .Withdraws()
                .KeptWhen(x => x.State == MeasureState.InForce, "正在执行的措施请先解除。")
        );
    }
}
