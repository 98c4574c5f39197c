using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.Papers.Templates;

/// <summary>What another part of the program asks of a template before it is put in force.</summary>
internal interface ITemplateCheck
{
    Task<Refusal?> Refuse(PaperTemplate template, Agency agency, CancellationToken ct);
}
