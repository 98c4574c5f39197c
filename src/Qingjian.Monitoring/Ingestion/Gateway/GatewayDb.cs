using Qingjian.Monitoring.Ingestion.Gateway.Addresses;
using Qingjian.Monitoring.Ingestion.Gateway.Backfill;
using Qingjian.Monitoring.Ingestion.Gateway.Commands;
using Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;
using Qingjian.Monitoring.Ingestion.Gateway.Quarantine;
using Qingjian.Monitoring.Ingestion.Gateway.Seals;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>What people decide at the gateway: makers' suffixes they allowed, addresses they confirmed, commands they sent,
/// values that they imported.</summary>
internal sealed class GatewayDb(DbContextOptions<GatewayDb> options, CallerContext caller, TimeProvider clock) : ModuleDb(options, caller, clock)
{
    protected override string Prefix => "monitoring";

    public DbSet<MakersSuffix> MakersSuffixes => Set<MakersSuffix>();

    public DbSet<Conversation> Conversations => Set<Conversation>();

    public DbSet<ConfirmedAddress> ConfirmedAddresses => Set<ConfirmedAddress>();

    public DbSet<RawSeal> RawSeals => Set<RawSeal>();

    public DbSet<BackfillAsk> BackfillAsks => Set<BackfillAsk>();

    public DbSet<PastReading> PastReadings => Set<PastReading>();

    public DbSet<ImportedSpan> ImportedSpans => Set<ImportedSpan>();

    public DbSet<ImportedRow> ImportedRows => Set<ImportedRow>();

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<ImportedSpan>().HasKey(span => new { span.OutletId, span.Rank });
        modelBuilder.Entity<ImportedRow>(row =>
        {
            row.HasKey(each => new
            {
                each.OutletId,
                each.Kind,
                each.Time,
                each.Rank,
                each.Line,
            });
            row.Property(each => each.Figures).AsJson();
        });
        modelBuilder.Entity<PastReading>(past =>
        {
            past.HasKey(row => new
            {
                row.OutletId,
                row.Kind,
                row.Time,
            });
            past.Property(row => row.Figures).AsJson();
        });
        modelBuilder.Entity<PastChange>().HasKey(change => change.Position);
        modelBuilder.Entity<MakersSuffix>();
        modelBuilder.Entity<ConfirmedAddress>();
        modelBuilder.Entity<RawSeal>();
        modelBuilder.Entity<BackfillAsk>();
        modelBuilder.Entity<Conversation>(conversation =>
        {
            conversation.Property(row => row.Fields).AsJson();
            conversation.Property(row => row.Steps).AsJson();
        });
        base.OnModelCreating(modelBuilder);
    }
}
