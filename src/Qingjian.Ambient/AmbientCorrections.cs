using Qingjian.Ambient.Appraisal.Audits;
using Qingjian.Ambient.Appraisal.Plans;
using Qingjian.Ambient.Appraisal.Rounds;
using Qingjian.Ambient.Appraisal.Scores;
using Qingjian.Ambient.Episodes;
using Qingjian.Ambient.Forecasts;
using Qingjian.Ambient.Laboratories.Records;
using Qingjian.Ambient.Quality;
using Qingjian.Ambient.Ranking;
using Qingjian.Ambient.Release;
using Qingjian.Ambient.Surveys;
using Qingjian.Ambient.Tracing;
using Qingjian.Platform.Corrections;

namespace Qingjian.Ambient;

/// <summary>How a slip in each kind of thing of this room is put right.</summary>
internal static class AmbientCorrections
{
    public static void Add(IServiceCollection services)
    {
        services.Corrects<StationAudit>(it =>
            it.By(Duty.WriteReports)
                .NotFor((x, caller) => !caller.Is(x.AuditorId), "核查的内容由核查人更正。")
                .Field(x => x.Scope)
                .Field(x => x.Day)
                .Meets([
                    new("correction-value", Lawful, "核查不晚于登记的那天", "", x =>
                        x.Day > BeijingTime.DayOf(x.BegunAt) ? "核查日期不能晚于登记的那天。" : null
                    ),
                ])
                .ReliedOn(x => x.State != StationAuditState.Auditing, "已经反馈给监测站")
                .WithdrawnBy("cancel")
        );
        services.Corrects<MonitoringPlan>(it =>
            it.CorrectedBy("plan-site", "drop-site", "send-back").NotWithdrawn("一个地区一年只有一份方案，有误的请退回修改。")
        );
        services.Corrects<BlindRound>(it =>
            it.By(Duty.WriteReports)
                .NotFor((x, caller) => !caller.Is(x.OrganiserId), "盲样考核由组织者更正。")
                .Field(x => x.Title)
                .Later(x => x.DueAt)
                .While(x => x.State == BlindRoundState.Open)
                .NotCorrected("标准值和允许误差在发样时定下，事后改动会让考核失去意义；填错的请作废重发。")
                .WithdrawnBy("void")
        );
        services.Corrects<YearAppraisal>(it => it.NotCorrected("得分由记录算出。请先更正那些记录，撤回后重新提交。").WithdrawnBy("withdraw"));
        services.Corrects<Episode>(it =>
            it.By(Duty.WriteReports, Duty.ApproveReports)
                .Field(x => x.Reason)
                .ReliedOn(x => x.State != EpisodeState.Proposed, "预警已经批准")
                .CorrectedBy("raise", "lower", "extend")
                .WithdrawnBy("withdraw", "decline", "end")
        );
        services.Corrects<OfficialForecast>(it => it.CorrectedBy("revise").WithdrawnBy("withdraw"));
        services.Corrects<ForecastWarning>(it => it.NotCorrected("提醒由预报算出，没有人工填写的内容。").WithdrawnBy("weigh"));
        services.Corrects<LabSample>(it =>
            it.CorrectedBy("strike", "send-back", "correct").NotCorrected("接样记录是原始记录，登记错的请作废后重新接收。").WithdrawnBy("void")
        );
        services.Corrects<QualityBulletin>(it => it.CorrectedBy("edit", "recount", "send-back").WithdrawnBy("drop", "withdraw"));
        services.Corrects<DustPeriod>(it => it.NotCorrected("日期、范围或者依据有误的，请撤销扣除后重新登记。").WithdrawnBy("cancel"));
        services.Corrects<DataRelease>(it => it.CorrectedBy("explain", "send-back").WithdrawnBy("drop", "withdraw"));
        services.Corrects<OffsiteFinding>(it =>
            it.By(Duty.CheckOrders, Duty.TriageClues)
                .NotWhen(x => x.State != OffsiteState.Open, "已经发起任务或者排除，请在它的线索上办理。")
                .Firm(x => x.EnterpriseId, x => x.EnterpriseName)
                .While(x => x.SurveyId is null)
                .Field(x => x.Text)
                .Field(x => x.Element)
                .Field(x => x.FoundAt)
                .Meets([new("correction-value", Lawful, "发现不晚于登记", "", x => x.FoundAt > x.EnteredAt ? "发现时间不能晚于登记时间。" : null)])
                .WithdrawnBy("dismiss")
        );
        services.Corrects<Survey>(it => it.By(Duty.CheckOrders).Field(x => x.Name).Field(x => x.Craft).Field(x => x.Device).WithdrawnBy("withdraw"));
        services.Corrects<SourceTrace>(it => it.By(Duty.CheckOrders, Duty.TriageClues).Later(x => x.Conclusion).CorrectedBy("retrace").WithdrawnBy("conclude"));
    }
}
