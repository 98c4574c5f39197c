using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.Papers.Templates;

/// <summary>A check that another part of the program runs on a template before it is put in force.</summary>
internal interface ITemplateCheck
{
    Task<Refusal?> Check(PaperTemplate template, Agency agency, CancellationToken ct);
}
