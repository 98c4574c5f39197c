using Qingjian.Registry.People;
using Qingjian.Registry.People.SignIn.Keys;
using Qingjian.Registry.Sources;
using Monitor = Qingjian.Registry.Sources.Monitor;

namespace Qingjian.Registry;

/// <summary>Sources and people.</summary>
internal sealed class RegistryDb(DbContextOptions<RegistryDb> options, CallerContext caller, TimeProvider clock) : ModuleDb(options, caller, clock)
{
    protected override string Prefix => "registry";

    public DbSet<Enterprise> Enterprises => Set<Enterprise>();
    public DbSet<SourceOffer> SourceOffers => Set<SourceOffer>();
    public DbSet<Outlet> Outlets => Set<Outlet>();
    public DbSet<OutletStandard> Standards => Set<OutletStandard>();
    public DbSet<Factor> Factors => Set<Factor>();
    public DbSet<OutletLimit> Limits => Set<OutletLimit>();
    public DbSet<Monitor> Monitors => Set<Monitor>();
    public DbSet<FormerKey> FormerKeys => Set<FormerKey>();
    public DbSet<Binding> Bindings => Set<Binding>();

    public DbSet<Entries.Entry> Entries => Set<Entries.Entry>();
    public DbSet<Listings.Listing> Listings => Set<Listings.Listing>();
    public DbSet<Credit.CreditRating> Ratings => Set<Credit.CreditRating>();
    public DbSet<Labels.Label> Labels => Set<Labels.Label>();
    public DbSet<Labels.Labelled> Labelled => Set<Labels.Labelled>();
    public DbSet<ThirdParties.ThirdParty> ThirdParties => Set<ThirdParties.ThirdParty>();
    public DbSet<Disclosures.Disclosure> Disclosures => Set<Disclosures.Disclosure>();
    public DbSet<Grids.Grid> Grids => Set<Grids.Grid>();
    public DbSet<Grids.GridBorder> GridBorders => Set<Grids.GridBorder>();
    public DbSet<Rivers.RiverReach> RiverReaches => Set<Rivers.RiverReach>();
    public DbSet<Grids.Patrol> Patrols => Set<Grids.Patrol>();
    public DbSet<Cameras.CameraState> CameraStates => Set<Cameras.CameraState>();
    public DbSet<Cameras.CameraPicture> CameraPictures => Set<Cameras.CameraPicture>();
    public DbSet<Cameras.CameraSetup> CameraSetups => Set<Cameras.CameraSetup>();
    public DbSet<Cameras.CameraCertificate> CameraCertificates => Set<Cameras.CameraCertificate>();
    public DbSet<Cameras.CameraHealth> CameraHealths => Set<Cameras.CameraHealth>();
    public DbSet<Cameras.CameraClip> CameraClips => Set<Cameras.CameraClip>();
    public DbSet<Supply.Supplier> Suppliers => Set<Supply.Supplier>();
    public DbSet<Imports.ImportTrace> ImportTraces => Set<Imports.ImportTrace>();
    public DbSet<Vehicles.Vehicle> Vehicles => Set<Vehicles.Vehicle>();
    public DbSet<Vehicles.VehicleCheck> VehicleChecks => Set<Vehicles.VehicleCheck>();
    public DbSet<Risk.RiskScore> Risks => Set<Risk.RiskScore>();

    public DbSet<Imports.ImportBatch> Imports => Set<Imports.ImportBatch>();
    public DbSet<Imports.ImportPart> ImportParts => Set<Imports.ImportPart>();
    public DbSet<Imports.ImportHeading> Headings => Set<Imports.ImportHeading>();
    public DbSet<Imports.ImportWord> ImportWords => Set<Imports.ImportWord>();

    public DbSet<Organisation> Organisations => Set<Organisation>();
    public DbSet<Person> People => Set<Person>();
    public DbSet<Certificate> Certificates => Set<Certificate>();
    public DbSet<Absence> Absences => Set<Absence>();
    public DbSet<ApiKey> ApiKeys => Set<ApiKey>();
    public DbSet<Webhooks.Webhook> Webhooks => Set<Webhooks.Webhook>();
    public DbSet<Webhooks.WebhookDelivery> Deliveries => Set<Webhooks.WebhookDelivery>();

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<Enterprise>().Property(e => e.Tags).AsJson();
        modelBuilder.Entity<Outlet>().Property(o => o.Traits).AsJson();
        modelBuilder.Entity<Entries.Entry>(entry =>
        {
            entry.Property(e => e.Answers).AsJson();
            entry.Property(e => e.Files).AsJson();
        });
        modelBuilder.Entity<ThirdParties.ThirdParty>(body =>
        {
            body.Property(p => p.FormerNames).AsJson();
            body.Ignore(p => p.Names);
        });
        modelBuilder.Entity<Credit.CreditRating>(rating =>
        {
            rating.Property(r => r.Deductions).AsJson();
            rating.Property(r => r.FileIds).AsJson();
        });
        modelBuilder.Entity<Labels.Label>().Property(l => l.Rule).AsJson();
        modelBuilder.Entity<Grids.Patrol>().Property(p => p.Files).AsJson();
        modelBuilder.Entity<Departments.Department>();
        modelBuilder.Entity<Home.HomeChoice>();
        modelBuilder.Entity<Home.DevelopmentZone>();
        modelBuilder.Entity<Home.DivisionBorder>(border =>
        {
            border.Property(b => b.Polygons).AsJson();
            border.HasIndex(b => b.Code).IsUnique();
        });
        modelBuilder.Entity<Grids.GridBorder>().Property(b => b.Rings).AsJson();
        modelBuilder.Entity<Rivers.RiverReach>().Property(r => r.Line).AsJson();
        modelBuilder.Entity<Zones.Zone>().Property(zone => zone.Rings).AsJson();
        modelBuilder.Entity<Vehicles.Vehicle>().HasKey(v => v.Plate);
        modelBuilder.Entity<Supply.Supplier>().Property(s => s.Kinds).AsJson();
        modelBuilder.Entity<Imports.ImportTrace>().Property(t => t.Rows).AsJson();
        modelBuilder.Entity<Risk.RiskScore>().Property(r => r.Parts).AsJson();
        modelBuilder.Entity<Imports.ImportPart>(part =>
        {
            part.HasKey(p => new { p.ImportId, p.Number });
            part.Property(p => p.Rows).AsJson();
        });
        modelBuilder.Entity<Imports.ImportFile>(file =>
        {
            file.HasKey(f => new { f.ImportId, f.Number });
            file.Property(f => f.Titles).AsJson();
            file.Property(f => f.Check).AsJson();
        });
        modelBuilder.Entity<Imports.ImportLayout>(layout =>
        {
            layout.HasKey(l => new
            {
                l.Division,
                l.Kind,
                l.Digest,
            });
            layout.Property(l => l.Choices).AsJson();
        });
        modelBuilder.Entity<Imports.Files.WatchedFolder>().HasKey(f => new { f.Division, f.Kind });
        modelBuilder.Entity<ApiKey>().Property(key => key.Duties).AsJson();
        modelBuilder.Entity<Organisation>().Property(unit => unit.Entrustment).AsJson();
        modelBuilder.Entity<Webhooks.Webhook>().Property(hook => hook.Kinds).AsJson();
        modelBuilder.Entity<Webhooks.WebhookDelivery>(delivery =>
        {
            delivery.HasKey(d => d.Position);
            delivery.Property(d => d.Position).ValueGeneratedOnAdd();
        });
        modelBuilder.Entity<Binding>().Property(b => b.Codes).AsJson();
        // The unique indexes are declared in the model so that a row is deleted before another takes its place.
        modelBuilder.Entity<SourceOffer>().HasIndex(offer => new { offer.SourceId, offer.Detail }).IsUnique();
        modelBuilder.Entity<Factor>().HasIndex(f => new { f.OutletId, f.Code }).IsUnique();
        AddForeignKey<Outlet, Enterprise>(modelBuilder, nameof(Outlet.EnterpriseId));
        AddForeignKey<OutletStandard, Outlet>(modelBuilder, nameof(OutletStandard.OutletId));
        AddForeignKey<Factor, Outlet>(modelBuilder, nameof(Factor.OutletId));
        AddForeignKey<OutletLimit, Outlet>(modelBuilder, nameof(OutletLimit.OutletId));
        AddForeignKey<Monitor, Enterprise>(modelBuilder, nameof(Monitor.EnterpriseId));
        AddForeignKey<Entries.Entry, Enterprise>(modelBuilder, nameof(Outlet.EnterpriseId));
        AddForeignKey<Vehicles.VehicleCheck, Vehicles.Vehicle>(modelBuilder, "Plate");
        AddForeignKey<Disclosures.Disclosure, Enterprise>(modelBuilder, nameof(Outlet.EnterpriseId));
        AddForeignKey<Grids.Patrol, Grids.Grid>(modelBuilder, "GridId");
        AddForeignKey<Grids.GridBorder, Grids.Grid>(modelBuilder, "Id");
        AddForeignKey<Labels.Labelled, Enterprise>(modelBuilder, nameof(Outlet.EnterpriseId));
        AddForeignKey<Labels.Labelled, Labels.Label>(modelBuilder, "LabelId");
        AddForeignKey<Risk.RiskScore, Enterprise>(modelBuilder, "Id");
        AddForeignKey<FormerKey, Monitor>(modelBuilder, nameof(FormerKey.MonitorId));
        AddForeignKey<Binding, Monitor>(modelBuilder, nameof(Binding.MonitorId));
        AddForeignKey<Binding, Outlet>(modelBuilder, nameof(Binding.OutletId));
        AddForeignKey<Person, Organisation>(modelBuilder, nameof(Person.OrganisationId));
        AddForeignKey<Certificate, Person>(modelBuilder, nameof(Certificate.PersonId));
        AddForeignKey<Absence, Person>(modelBuilder, nameof(Absence.PersonId));
        base.OnModelCreating(modelBuilder);
        modelBuilder.Entity<Imports.ImportBatch>().ToTable("registry_import");

        // Details follow their owner: who may not see the outlet, the monitor or the person sees no part of it either.
        modelBuilder
            .Entity<Enterprise>()
            .HasQueryFilter(e =>
                e.Division.StartsWith(Caller.Division)
                && (Caller.EnterpriseId == null || e.Id == Caller.EnterpriseId || Caller.Enterprises.Contains(e.Id))
                && (Segment == null || Segments.Any(m => m.Name == Segment && m.EnterpriseId == e.Id))
            );
        modelBuilder.Entity<SourceOffer>().HasQueryFilter(offer => Enterprises.Any(e => e.Id == offer.SourceId));
        modelBuilder.Entity<OutletStandard>().HasQueryFilter(s => Outlets.Any(o => o.Id == s.OutletId));
        modelBuilder.Entity<Factor>().HasQueryFilter(f => Outlets.Any(o => o.Id == f.OutletId));
        modelBuilder.Entity<OutletLimit>().HasQueryFilter(l => Outlets.Any(o => o.Id == l.OutletId));
        modelBuilder.Entity<FormerKey>().HasQueryFilter(k => Monitors.Any(m => m.Id == k.MonitorId));
        modelBuilder.Entity<Binding>().HasQueryFilter(b => Monitors.Any(m => m.Id == b.MonitorId));
        modelBuilder.Entity<Grids.GridBorder>().HasQueryFilter(b => Grids.Any(g => g.Id == b.Id));
        modelBuilder.Entity<Certificate>().HasQueryFilter(c => People.Any(p => p.Id == c.PersonId));
        modelBuilder.Entity<Absence>().HasQueryFilter(a => People.Any(p => p.Id == a.PersonId));
    }

    // Declares a foreign key only so that rows are written in the right order; the tables define the constraints themselves.
    private static void AddForeignKey<TPart, TWhole>(ModelBuilder model, string key)
        where TPart : class
        where TWhole : class
    {
        var part = model.Entity<TPart>();
        var isRequired = !part.Property(key).Metadata.IsNullable;
        part.HasOne<TWhole>().WithMany().HasForeignKey(key).IsRequired(isRequired).OnDelete(DeleteBehavior.Restrict);
    }
}
