using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Adds the consequences of a paper to the action that issues it.</summary>
internal interface IFollowsPapers
{
    Task OnIssued(ModuleDb db, Paper paper, PaperKind kind, string agency, AuditRecord audit, CancellationToken ct);
}
