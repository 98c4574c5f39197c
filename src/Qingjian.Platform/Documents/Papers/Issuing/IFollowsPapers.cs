using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Adds to the act that issues a paper what follows from that paper.</summary>
internal interface IFollowsPapers
{
    Task Issued(ModuleDb db, Paper paper, PaperKind kind, string agency, AuditRecord audit, CancellationToken ct);
}
