using Qingjian.Insight.Announcements;
using Qingjian.Insight.Canvassing;
using Qingjian.Insight.Credit;
using Qingjian.Insight.Disclosure;
using Qingjian.Insight.Drills;
using Qingjian.Insight.Evaluation.Concluding;
using Qingjian.Insight.Evaluation.Improving;
using Qingjian.Insight.Letters;
using Qingjian.Insight.Reports;
using Qingjian.Insight.Sources;
using Qingjian.Insight.Typical;
using Qingjian.Platform.Corrections;

namespace Qingjian.Insight;

/// <summary>How a slip in each kind of thing of this room is put right.</summary>
internal static class InsightCorrections
{
    public static void Add(IServiceCollection services)
    {
        services.Corrects<Improvement>(it =>
            it.By(Duty.ApproveReports)
                .NotFor((x, caller) => !x.ByDivision.StartsWith(caller.Division, StringComparison.Ordinal), "改进事项由交办的机关更正。")
                .Field(x => x.Title)
                .Field(x => x.Demand)
                .Field(x => x.Target)
                .While(x => x.State == ImprovementState.Assigned)
                .CorrectedBy("reassign", "send-back")
                .WithdrawnBy("cancel")
        );
        services.Corrects<ConcludedEvaluation>(it => it.NotCorrected("结论和当时的指标一起存档。写错的请作废后重新作出。").WithdrawnBy("withdraw"));
        services.Corrects<FigureDoubt>(it => it.By(Duty.ReviewData).Later(x => x.Answer).ReliedOn(_ => true, "质疑人已经看到答复").WithdrawnBy("dismiss"));
        services.Corrects<Publication>(it => it.CorrectedBy("withdraw", "edit").WithdrawnBy("withdraw"));
        services.Corrects<Report>(it =>
            it.CorrectedBy("edit", "recount", "send-back").NotCorrected("已经审批的报告不改写。").NotWithdrawn("每个时段只有一份报告，有误的请退回修改。")
        );
        services.Corrects<CreditRepair>(it => it.By(Duty.Publish).Later(x => x.Answer).ReliedOn(_ => true, "企业已经看到答复").WithdrawnBy("refuse"));
        services.Corrects<CreditBatch>(it =>
            it.By(Duty.Publish)
                .Later(x => x.Receipt)
                .NotCorrected("报送的内容取自公开的决定，请在决定公开里修改。")
                .NotWithdrawn("已经报送的由撤回公开产生撤回批次。")
        );
        services.Corrects<TypicalCase>(it => it.CorrectedBy("edit", "send-back").WithdrawnBy("withdraw"));
        services.Corrects<Announcement>(it => it.NotCorrected("公告的是已经出具的文书，不能改写。请撤下，补正文书后重新公告。").WithdrawnBy("take-down"));
        services.Corrects<Canvass>(it =>
            it.By(Duty.DispatchTasks).Field(x => x.Note).NotCorrected("名称、列和期限已经发到各单位的填报表上。设错的请截止后重新发出。").WithdrawnBy("close")
        );
        services.Corrects<CanvassReply>(it => it.CorrectedBy("answer", "send-back").NotWithdrawn("填报表随调度表发出，每个单位一份；填错的请重新填报。"));
        services.Corrects<JointLetter>(it =>
            it.By(Duty.Publish)
                .Field(x => x.Recipient)
                .While(IsDraft)
                .Field(x => x.Measures)
                .While(IsDraft)
                .Field(x => x.Basis)
                .While(IsDraft)
                .Later(x => x.Reply)
                .WithdrawnBy("drop", "recall")
        );
        services.Corrects<Drill>(it => it.CorrectedBy("amend", "score").WithdrawnBy("cancel"));
    }

    private static bool IsDraft(JointLetter letter) => letter.State == JointLetterState.Drafted;
}
