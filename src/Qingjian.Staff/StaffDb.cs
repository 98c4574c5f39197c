using Qingjian.Staff.Agencies;
using Qingjian.Staff.Careers;
using Qingjian.Staff.Careers.Exemptions;
using Qingjian.Staff.Careers.Mentors;
using Qingjian.Staff.Careers.Uniforms;
using Qingjian.Staff.Equipment;
using Qingjian.Staff.Examining;
using Qingjian.Staff.Examining.Bank;
using Qingjian.Staff.Examining.Exams;
using Qingjian.Staff.Examining.Sittings;
using Qingjian.Staff.Experts;
using Qingjian.Staff.Library;
using Qingjian.Staff.Practice;
using Qingjian.Staff.Qualifying;
using Qingjian.Staff.Training;
using Qingjian.Staff.Training.Courses;
using Qingjian.Staff.Training.Orders;
using Qingjian.Staff.Training.Sessions;

namespace Qingjian.Staff;

/// <summary>What officers can do and what they work with.</summary>
internal sealed class StaffDb(DbContextOptions<StaffDb> options, CallerContext caller, TimeProvider clock) : ModuleDb(options, caller, clock)
{
    protected override string Prefix => "staff";

    public DbSet<Qualification> Qualifications => Set<Qualification>();
    public DbSet<Course> Courses => Set<Course>();
    public DbSet<TrainingOrder> TrainingOrders => Set<TrainingOrder>();
    public DbSet<TrainingSession> TrainingSessions => Set<TrainingSession>();
    public DbSet<Enrolment> Enrolments => Set<Enrolment>();
    public DbSet<ExamQuestion> ExamQuestions => Set<ExamQuestion>();
    public DbSet<Exam> Exams => Set<Exam>();
    public DbSet<Sitting> Sittings => Set<Sitting>();
    public DbSet<DraftAnswer> DraftAnswers => Set<DraftAnswer>();
    public DbSet<StaffFile> StaffFiles => Set<StaffFile>();
    public DbSet<CareerNote> CareerNotes => Set<CareerNote>();
    public DbSet<UniformIssue> UniformIssues => Set<UniformIssue>();
    public DbSet<Mentoring> Mentorings => Set<Mentoring>();
    public DbSet<Exemption> Exemptions => Set<Exemption>();
    public DbSet<Establishment> Establishments => Set<Establishment>();

    private bool SeesAllExemptions => Caller.May(Permission.KeepStaffFiles) || Caller.May(Permission.LegalReview);

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<Qualification>();
        AgenciesModule.Map(modelBuilder);
        TrainingModule.Map(modelBuilder);
        ExaminingModule.Map(modelBuilder);
        modelBuilder.MapEquipment();
        modelBuilder.MapLibrary();
        modelBuilder.MapExperts();
        modelBuilder.MapPractice();
        modelBuilder.Entity<Mentoring>().Property(m => m.Goals).AsJson();
        base.OnModelCreating(modelBuilder);
        modelBuilder.Entity<Exemption>().HasQueryFilter(e => e.Division.StartsWith(Caller.Division) && (SeesAllExemptions || e.PersonId == Caller.PersonId));
    }
}
