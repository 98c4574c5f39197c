using Qingjian.Matters.Inquiry.Alerts;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.OffSite;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry;

/// <summary>How the entities of this feature map to tables.</summary>
internal static class InquiryTables
{
    public static void Map(ModelBuilder model)
    {
        model.Entity<Clue>(clue =>
        {
            clue.Property(c => c.VerdictIds).AsJson();
            clue.Property(c => c.FileIds).AsJson();
            clue.Property(c => c.FoundBy).AsJson();
            clue.Property(c => c.Weights).AsJson();
            clue.Property(c => c.Dispute).AsJson();
        });
        model.Entity<FieldTask>(task =>
        {
            task.Property(t => t.Crew).AsJson();
            task.Property(t => t.DrawnCrew).AsJson();
            task.Property(t => t.NobodyInOn).AsJson();
            task.Property(t => t.Matters).AsJson();
            task.Property(t => t.Devices).AsJson();
            task.Property(t => t.Companions).AsJson();
            task.Property(t => t.StepRoles).AsJson();
            task.Property(t => t.StepForm).AsJson();
            task.Property(t => t.Forms).AsJson();
        });
        model.Entity<Recusal>();
        model.Entity<AlertMode>();
        model.Entity<RemoteCheck>().Property(check => check.Seen).AsJson();
        model.Entity<MaterialRequest>().Property(request => request.FileIds).AsJson();
        model.Entity<Inspection>(record =>
        {
            record.Property(r => r.Crew).AsJson();
            record.Property(r => r.Content).AsJson();
            record.Property(r => r.Checklist).AsJson();
            record.Property(r => r.Signatures).AsJson();
        });
        model.Entity<InspectionPhoto>();
        model.Entity<InspectionAmendment>();
    }
}
