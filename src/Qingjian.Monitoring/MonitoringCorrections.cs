using Qingjian.Monitoring.Devices.Samplers;
using Qingjian.Monitoring.Judging.Flags;
using Qingjian.Monitoring.Judging.Marks;
using Qingjian.Monitoring.Judging.Quality;
using Qingjian.Monitoring.Judging.Rules.Drafts;
using Qingjian.Monitoring.Line.Damage;
using Qingjian.Monitoring.Line.Enrolling;
using Qingjian.Monitoring.Line.Forwarding;
using Qingjian.Monitoring.Line.Outages;
using Qingjian.Monitoring.Supervision.Cards;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Monitoring.Supervision.Rereading;
using Qingjian.Platform.Corrections;

namespace Qingjian.Monitoring;

/// <summary>How a slip in each kind of thing of this room is put right.</summary>
internal static class MonitoringCorrections
{
    public static void Add(IServiceCollection services)
    {
        services.Corrects<Outage>(it => it.CorrectedBy("disown", "own", "change").WithdrawnBy("withdraw"));
        services.Corrects<DamagedBlock>(it => it.CorrectedBy("reopen").NotWithdrawn("损坏由系统测得；能够读出后，记录自行结束。"));
        services.Corrects<LoggerEnrolment>(it => it.CorrectedBy("assign").WithdrawnBy("refuse"));
        services.Corrects<Relay>(it => it.CorrectedBy("change").WithdrawnBy("end"));
        services.Corrects<Sample>(it =>
            it.By(Duty.CheckOrders)
                .Later(x => x.SealNo)
                .Later(x => x.ReportNo)
                .Later(x => x.ResultValue)
                .Later(x => x.ResultUnit)
                .Meets([new("correction-value", Lawful, "检测结果不是负数", "", x => x.ResultValue < 0 ? "检测结果不能是负数。" : null)])
                .ReliedOn(_ => true, "留样和检测结果是证据")
                .WithdrawnBy("discard")
        );
        services.Corrects<DeviceFlag>(it => it.CorrectedBy("explain").WithdrawnBy("set-aside"));
        services.Corrects<VerdictChange>(it => it.CorrectedBy("reopen").NotWithdrawn("变更由监测数据判出；不认可新判定的，请对数据作人工审核。"));
        services.Corrects<Mark>(it => it.CorrectedBy("change").WithdrawnBy("withdraw", "refuse"));
        services.Corrects<RuleDraft>(it => it.NotCorrected("试算和施行认的是草案的全文。写错的请撤回后重新起草。").WithdrawnBy("withdraw"));
        services.Corrects<QualityCheck>(it =>
            it.By(Duty.ManageMonitors, Duty.ReviewData)
                .Field(x => x.Worker)
                .Field(x => x.Note)
                .NotCorrected("时间和漂移决定了哪些数据有效。填错的请不予采纳，重新登记。")
                .WithdrawnBy("refuse")
        );
        services.Corrects<Card>(it => it.NotCorrected("黄红牌由监测数据算出。数据有误的请先作标记，再重新测算。").WithdrawnBy("drop", "verify"));
        services.Corrects<SupervisionOrder>(it =>
            it.CorrectedBy("send-back").NotCorrected("督办单由监测数据判出，企业的反馈由企业重新提交。").WithdrawnBy("withdraw")
        );
    }
}
