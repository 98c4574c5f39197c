using Qingjian.Monitoring.Checking;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Checking.Checks.Trends;
using Qingjian.Monitoring.Counting;
using Qingjian.Monitoring.Counting.Amounts;
using Qingjian.Monitoring.Counting.Means;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Monitoring.Devices;
using Qingjian.Monitoring.Ingestion.Damage;
using Qingjian.Monitoring.Ingestion.Enrolling;
using Qingjian.Monitoring.Ingestion.Forwarding;
using Qingjian.Monitoring.Ingestion.Outages;
using Qingjian.Monitoring.Judging;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Incineration;
using Qingjian.Monitoring.Judging.Marks;
using Qingjian.Monitoring.Judging.Rules;
using Qingjian.Monitoring.Supervision;
using Qingjian.Monitoring.Supervision.DutyDesk;
using Qingjian.Monitoring.Supervision.Orders;

namespace Qingjian.Monitoring;

/// <summary>Business data of monitoring: verdicts that need somebody's attention, confirmations of rules, marks, supervision orders.</summary>
internal sealed class MonitoringDb(DbContextOptions<MonitoringDb> options, CallerContext caller, TimeProvider clock) : ModuleDb(options, caller, clock)
{
    protected override string Prefix => "monitoring";

    public DbSet<VerdictRecord> Verdicts => Set<VerdictRecord>();
    public DbSet<JudgementState> States => Set<JudgementState>();

    /// <summary>The cluster locks under which this context writes, and the sum of their fencing numbers when they were taken; null outside a lock.</summary>
    public (string[] Keys, long Sum)? Turn { get; set; }

    /// <summary>Stores how far recurring work has come. That alone is nobody's action: plain SQL, without an entry in the audit log.</summary>
    /// <param name="key">Whose position.</param>
    /// <param name="value">Position, day number or hour, as its owner counts.</param>
    /// <param name="ct">Cancels.</param>
    public Task SavePosition(string key, long value, CancellationToken ct) =>
        Database.ExecuteSqlAsync(
            $"INSERT INTO monitoring_judgement_state (key, value) VALUES ({key}, {value}) ON CONFLICT (key) DO UPDATE SET value = excluded.value",
            ct
        );

    public DbSet<Silence> Silences => Set<Silence>();
    public DbSet<Mark> Marks => Set<Mark>();
    public DbSet<Furnace> Furnaces => Set<Furnace>();
    public DbSet<Guidance> Guidances => Set<Guidance>();
    public DbSet<HourReview> Reviews => Set<HourReview>();
    public DbSet<RuleConfirmation> Confirmations => Set<RuleConfirmation>();
    public DbSet<SupervisionOrder> Orders => Set<SupervisionOrder>();
    public DbSet<OrderAnswer> Answers => Set<OrderAnswer>();
    public DbSet<OrderDelivery> Deliveries => Set<OrderDelivery>();
    public DbSet<Step> Steps => Set<Step>();
    public DbSet<CheckFinding> Findings => Set<CheckFinding>();
    public DbSet<Suspicion> Suspicions => Set<Suspicion>();
    public DbSet<TrendReminder> Reminders => Set<TrendReminder>();
    public DbSet<DayTransmission> DayTransmissions => Set<DayTransmission>();
    public DbSet<DutyShift> Shifts => Set<DutyShift>();
    public DbSet<DutyHandover> Handovers => Set<DutyHandover>();
    public DbSet<DutyAlarm> Alarms => Set<DutyAlarm>();
    public DbSet<DayAmount> DayAmounts => Set<DayAmount>();
    public DbSet<DayMean> DayMeans => Set<DayMean>();

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<DamagedBlock>();
        modelBuilder.Entity<Outage>();
        modelBuilder.Entity<OutageRecount>();
        modelBuilder.Entity<LoggerEnrolment>();
        AmountRows.MapFunctions(modelBuilder);
        RelayTables.Map(modelBuilder);
        DeviceTables.Map(modelBuilder);
        JudgingTables.Map(modelBuilder);
        CountingTables.Map(modelBuilder);
        SupervisionTables.Map(modelBuilder);
        CheckingTables.Map(modelBuilder);
        base.OnModelCreating(modelBuilder);
    }
}
