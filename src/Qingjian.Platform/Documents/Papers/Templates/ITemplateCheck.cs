namespace Qingjian.Platform.Papers;

/// <summary>What another part of the program asks of a template before it is put in force.</summary>
internal interface ITemplateCheck
{
    Task<Refusal?> Refuse(PaperTemplate template, Agency agency, CancellationToken ct);
}
