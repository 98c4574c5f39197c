using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Flags;
using Qingjian.Monitoring.Judging.Incineration;
using Qingjian.Monitoring.Judging.Marks;
using Qingjian.Monitoring.Judging.Quality;
using Qingjian.Monitoring.Judging.Rules;
using Qingjian.Monitoring.Judging.Rules.Drafts;
using Qingjian.Monitoring.Judging.Unjudged;

namespace Qingjian.Monitoring.Judging;

/// <summary>How the entities of this feature map to tables.</summary>
internal static class JudgingTables
{
    public static void Map(ModelBuilder model)
    {
        model.Entity<JudgementState>().HasKey(s => s.Key);
        model.Entity<VerdictRecord>();
        model.Entity<UnjudgedFactor>().HasKey(f => new { f.SubjectId, f.Code });
        model.Entity<Mark>(mark =>
        {
            mark.Property(m => m.Factors).AsJson();
            mark.Property(m => m.FileIds).AsJson();
            mark.Property(m => m.Doubts).AsJson();
            mark.Ignore(m => m.WantsReview).Ignore(m => m.Placed).Ignore(m => m.Span);
        });
        model.Entity<Furnace>(furnace =>
        {
            furnace.HasKey(f => f.OutletId);
            furnace.Property(f => f.SpareProbes).AsJson();
        });
        model.Entity<DeviceFlag>();
        model.Entity<Guidance>();
        model.Entity<HourReview>(review =>
        {
            review.HasKey(r => r.Position);
            review.Property(r => r.FileIds).AsJson();
        });
        model.Entity<RuleConfirmation>().HasKey(c => c.Digest);
        model.Entity<HeldOrder>().Property(held => held.Standards).AsJson();
        model.Entity<RuleDraft>().Ignore(d => d.File).Ignore(d => d.Uploaded);
        model.Entity<DraftTrial>();
        model.Entity<DraftDifference>().HasKey(d => d.Position);
        model.Entity<QualityCheck>().Ignore(c => c.Check).Property(c => c.FileIds).AsJson();
    }
}
