using Qingjian.Insight.Announcements;
using Qingjian.Insight.Boards;
using Qingjian.Insight.Credit;
using Qingjian.Insight.DataRequests;
using Qingjian.Insight.Disclosure;
using Qingjian.Insight.Drills;
using Qingjian.Insight.Evaluation;
using Qingjian.Insight.Follows;
using Qingjian.Insight.Letters;
using Qingjian.Insight.Reports;
using Qingjian.Insight.Sources;
using Qingjian.Insight.Typical;
using Qingjian.Insight.Yearly;
using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Insight;

/// <summary>Publications and the public projection.</summary>
internal sealed class InsightDb(DbContextOptions<InsightDb> options, CallerContext caller, TimeProvider clock) : ModuleDb(options, caller, clock)
{
    protected override string Prefix => "insight";

    public DbSet<Publication> Publications => Set<Publication>();
    public DbSet<PublicDecision> Decisions => Set<PublicDecision>();
    public DbSet<Report> Reports => Set<Report>();
    public DbSet<ReportFile> ReportFiles => Set<ReportFile>();
    public DbSet<FigureDoubt> Doubts => Set<FigureDoubt>();
    public DbSet<Follow> Follows => Set<Follow>();
    public DbSet<Step> Steps => Set<Step>();

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<Publication>(publication =>
        {
            publication.Property(p => p.Fields).AsJson();
            publication.Property(p => p.Decided).AsJson();
            publication.Property(p => p.Working).AsJson();
        });
        modelBuilder.Entity<PublicDecision>().Property(d => d.Fine).AsYuanText();
        modelBuilder.Entity<PublicCard>();
        modelBuilder.Entity<Announcement>();
        modelBuilder.Entity<CreditRepair>().Property(r => r.FileIds).AsJson();
        modelBuilder.Entity<CreditBatch>();
        modelBuilder.Entity<CreditEntry>().Property(e => e.Facts).AsJson();
        modelBuilder.Entity<JointLetter>().Property(l => l.FileIds).AsJson();
        modelBuilder.Entity<TypicalCase>(typical =>
        {
            typical.Property(t => t.Fields).AsJson();
            typical.Property(t => t.Decided).AsJson();
            typical.Property(t => t.Editors).AsJson();
        });
        modelBuilder.Entity<PublicTypicalCase>();
        EvaluationModule.MapTables(modelBuilder);
        YearlyModule.MapTables(modelBuilder);
        DrillsModule.MapTables(modelBuilder);
        BoardsModule.Map(modelBuilder);
        CanvassingModule.Map(modelBuilder);
        modelBuilder.Entity<Report>(report =>
        {
            report.Property(r => r.Figures).AsJson();
            report.Property(r => r.Sections).AsJson();
        });
        modelBuilder.Entity<ReportFile>().HasKey(f => f.ReportId);
        // Lengths must not change, because a publication's field stores the positions of its masked text.
        modelBuilder.MayQuoteInformants(["Fields", "Facts", "Place"], keepLength: true);
        base.OnModelCreating(modelBuilder);
    }
}
