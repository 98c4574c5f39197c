using Qingjian.Monitoring.Supervision.Cards;
using Qingjian.Monitoring.Supervision.DutyDesk;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Monitoring.Supervision.Rejudging;

namespace Qingjian.Monitoring.Supervision;

/// <summary>How the entities of this feature map to tables.</summary>
internal static class SupervisionTables
{
    public static void Map(ModelBuilder model)
    {
        model.Entity<CardRun>();
        model.Entity<Card>(card =>
        {
            card.Ignore(c => c.Period);
            card.Property(c => c.Working).AsJson();
            card.Property(c => c.Days).AsJson();
        });
        model.Entity<SupervisionOrder>().Ignore(o => o.Standing).Ignore(o => o.OfVerdicts).Property(o => o.Occurrences).AsJson();
        model.Entity<OrderAnswer>(answer =>
        {
            answer.Property(a => a.Marks).AsJson();
            answer.Property(a => a.FileIds).AsJson();
        });
        model.Entity<OrderDelivery>();
        model.Entity<RereadDay>(day =>
        {
            day.Property(d => d.Hours).AsJson();
            day.Property(d => d.Earlier).AsJson();
        });
        model.Entity<JudgedLimits>().Property(limits => limits.Spans).AsJson();
        model.Entity<VerdictChange>(change =>
        {
            change.Property(c => c.Lines).AsJson();
            change.Property(c => c.Orders).AsJson();
        });
        model.Entity<DutyShift>().Property(s => s.People).AsJson();
        model.Entity<DutyHandover>().Property(h => h.OpenItems).AsJson();
        model.Entity<DutyAlarm>(alarm =>
        {
            alarm.HasKey(a => a.Position);
            alarm.Property(a => a.Position).ValueGeneratedOnAdd();
        });
    }
}
