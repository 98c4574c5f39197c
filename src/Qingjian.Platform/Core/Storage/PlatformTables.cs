using System.Linq.Expressions;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Masking;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Submissions;
using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Platform.Core.Storage;

/// <summary>The tables that every module's transaction may write: audit, outbox, inbox, evidence queue, history, inbox entries and papers.</summary>
internal static class PlatformTables
{
    public static void Map(ModelBuilder model)
    {
        model.Entity<AuditRow>(row =>
        {
            row.ToTable("platform_audit");
            row.HasKey(r => r.Position);
            row.Property(r => r.Position).ValueGeneratedOnAdd();
        });
        model.Entity<OutboxRow>(row =>
        {
            row.ToTable("platform_outbox");
            row.HasKey(r => r.Position);
            row.Property(r => r.Position).ValueGeneratedOnAdd();
        });
        model.Entity<InboxRow>(row =>
        {
            row.ToTable("platform_inbox");
            row.HasKey(r => new { r.Listener, r.FactId });
        });
        model.Entity<EvidenceRow>(row =>
        {
            row.ToTable("platform_evidence");
            row.HasKey(r => r.Position);
            row.Property(r => r.Position).ValueGeneratedOnAdd();
        });
        model.Entity<Step>(row =>
        {
            row.ToTable("platform_step");
            row.HasKey(r => r.Position);
            row.Property(r => r.Position).ValueGeneratedOnAdd();
            row.Ignore(r => r.Detail);
            row.Ignore(r => r.Declared);
            row.Ignore(r => r.TrailTitle);
        });
        model.Entity<TurnRow>(row =>
        {
            row.ToTable("platform_turn");
            row.HasKey(r => new
            {
                r.ObjectType,
                r.ObjectId,
                r.Ordinal,
            });
        });
        model.Entity<SentRequest>().ToTable("platform_sent_request");
        model.Entity<Claim>().ToTable("platform_claim");
        model.Entity<ChangeTrace>(row =>
        {
            row.ToTable("platform_change_trace");
            row.HasKey(r => r.Position);
            row.Property(r => r.Position).ValueGeneratedOnAdd();
            row.Property(r => r.Rows).AsJson();
        });
        model.Entity<SearchRow>().ToTable("platform_search").HasKey(row => row.Position);
        model.Entity<FormerRow>().ToTable("platform_former");
        model.Entity<Documents.Submissions.Receipt>().ToTable("platform_receipt");
        model.Entity<Submission>(row =>
        {
            row.ToTable("platform_submission");
            row.Property(r => r.Route).AsJson();
            row.Property(r => r.Content).AsJson();
        });
        model.Entity<Withdrawal>().ToTable("platform_withdrawal");
        model.Entity<Corrections.Correction>(row =>
        {
            row.ToTable("platform_correction");
            row.Property(r => r.Changes).AsJson();
            row.Property(r => r.Consequences).AsJson();
            row.Property(r => r.FileIds).AsJson();
        });
        model.Entity<SegmentMember>(row =>
        {
            row.ToView("platform_segment");
            row.HasKey(r => new { r.Name, r.EnterpriseId });
        });
        model.Entity<ComingVisit>().ToView("platform_coming_visit").HasKey(visit => new { visit.ObjectId, visit.Number });
        model.Entity<CaseSeal>().ToTable("platform_case_seal").HasKey(seal => new { seal.CaseId, seal.ObjectId });
        model.Entity<Operations.Guide.OpeningMark>().ToTable("platform_opening");
        PaperTables.Map(model);
        Documents.OfficialSeals.OfficialSealsModule.MapTables(model);
        model.MayQuoteInformants(["TurnRow.Title", "TurnRow.FromWhom", "TurnRow.Matter"]);
    }
}

/// <summary>An entry that is queued for the evidence log or already in it.</summary>
public sealed class EvidenceRow
{
    /// <summary>Order of entry.</summary>
    public long Position { get; set; }

    /// <summary>Random id, part of the log entry.</summary>
    public required string Id { get; init; }

    /// <summary>Entry type, e.g. case.step.</summary>
    public required string Type { get; init; }

    /// <summary>Kind of the object.</summary>
    public required string ObjectType { get; init; }

    /// <summary>Id of the object.</summary>
    [UnderSeal, NamesVisit]
    public required string ObjectId { get; init; }

    /// <summary>Person id of the actor.</summary>
    public required string Actor { get; init; }

    /// <summary>Server time of the action.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>SHA-256 of the content, hexadecimal.</summary>
    public required string Sha256 { get; init; }

    /// <summary>SM3 of a file, hexadecimal; null for all else.</summary>
    public string? Sm3 { get; init; }

    /// <summary>The upload that was handed in; no part of the log entry. Null for all else, and in rows of earlier versions.</summary>
    public string? FileId { get; init; }

    /// <summary>Size of the content in bytes.</summary>
    public long Size { get; init; }

    /// <summary>Salt, so that equal contents do not show as equal; empty for a file, whose digest is also its name.</summary>
    public required string Salt { get; init; }

    /// <summary>The JSON text that was digested with the salt; null for files and batches, and once the record was erased.</summary>
    public string? Content { get; init; }

    /// <summary>Division of the object: who may see the content. The entry in the log is public.</summary>
    public string Division { get; init; } = "";

    /// <summary>Enterprise of the object, if it belongs to one.</summary>
    public string? EnterpriseId { get; init; }

    /// <summary>Index in the log; null while it waits.</summary>
    public long? LogIndex { get; set; }
}

/// <summary>Platform's own context: audit, facts, evidence queue, files, settings.</summary>
internal sealed class PlatformDb(DbContextOptions<PlatformDb> options, CallerContext caller, TimeProvider clock) : ModuleDb(options, caller, clock)
{
    protected override string Prefix => "platform";

    public DbSet<AuditRow> Audit => Set<AuditRow>();
    public DbSet<OutboxRow> Outbox => Set<OutboxRow>();
    public DbSet<InboxRow> Inbox => Set<InboxRow>();
    public DbSet<EvidenceRow> Evidence => Set<EvidenceRow>();
    public DbSet<Files.StoredFile> Files => Set<Files.StoredFile>();
    public DbSet<MessageChannel> Channels => Set<MessageChannel>();
    public DbSet<MessageSubscription> Subscriptions => Set<MessageSubscription>();
    public DbSet<MessageTemplate> Templates => Set<MessageTemplate>();
    public DbSet<OutsideMessage> Messages => Set<OutsideMessage>();

    // Read by the query filter at each query: somebody from outside the bureau knows only the corrections that he asked for.
    private string? OutsiderId => Caller.EnterpriseId is not null || Caller.IsOutside || Caller.Role == Role.ThirdParty ? Caller.PersonId : null;

    protected override LambdaExpression? GetModuleFilter(Type entity)
    {
        Expression<Func<Corrections.Correction, bool>> isOwnRequest = request => IsAbsent(OutsiderId) || request.AskedById == OutsiderId;
        return entity == typeof(Corrections.Correction) ? isOwnRequest : null;
    }

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<Files.StoredFile>().ToTable("platform_file");
        modelBuilder.Entity<Files.FileText>();
        modelBuilder.Entity<Files.InformantFile>().Property(file => file.Blanks).AsJson();
        modelBuilder.Entity<Files.EvidenceLog.KeptCheckpoint>().ToTable("platform_checkpoint").HasKey(kept => kept.Hour);
        modelBuilder.Entity<Files.EvidenceLog.Checks.AuditPlace>().ToTable("platform_audit_batch").HasKey(place => place.RowPosition);
        modelBuilder.Entity<Files.EvidenceLog.Checks.HouseCheck>().ToTable("platform_house_check").Property(check => check.Result).AsJson();
        modelBuilder.Entity<Operations.Secrets.DataKeyRow>().ToTable("platform_data_key").Property(key => key.Number).ValueGeneratedNever();
        modelBuilder.Entity<Operations.Secrets.DataKeyRow>().HasKey(key => key.Number);
        modelBuilder.Entity<Operations.Secrets.KeyWalk>().ToTable("platform_key_walk").HasKey(walk => new { walk.KeyNumber, walk.Name });
        modelBuilder.Entity<Documents.Signing.Keys.SigningKeyRow>().ToTable("platform_signing_key");
        modelBuilder.Entity<Operations.Health.ProgramRow>().ToTable("platform_program");
        modelBuilder.Entity<Operations.Health.Beat>().HasKey(beat => new { beat.Program, beat.At });
        modelBuilder.Entity<Operations.Health.Alarms.SystemAlarm>().Property(alarm => alarm.Programs).AsJson();
        modelBuilder.Entity<Operations.Health.BackupNote>().ToTable("platform_backup");
        modelBuilder.Entity<Settings.SettingRow>().ToTable("platform_setting");
        modelBuilder.Entity<Files.Exports.KeptExport>();
        modelBuilder.Entity<Menu.Favourites>().Property(row => row.Paths).AsJson();
        modelBuilder.Entity<Messaging.Inbox.Reminder>();
        modelBuilder.Entity<Messaging.Assistant.ModelCall>().Property(call => call.About).AsJson();
        modelBuilder.Entity<Operations.Health.DrillNote>().ToTable("platform_backup_drill");
        modelBuilder.Entity<MessageChannel>(channel =>
        {
            channel.Property(c => c.Settings).AsJson();
            channel.Ignore(c => c.IsRobot);
        });
        modelBuilder.Entity<MessageSubscription>().Property(s => s.Kinds).AsJson();
        modelBuilder.Entity<MessageTemplate>().HasKey(t => t.Kind);
        modelBuilder.Entity<OutsideMessage>(message =>
        {
            message.HasKey(m => m.Position);
            message.Property(m => m.Position).ValueGeneratedOnAdd();
        });
        modelBuilder.MayQuoteInformants(["OutsideMessage.Text"]);
        base.OnModelCreating(modelBuilder);
    }
}
