using Qingjian.Judgement.Forms;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Adds the questions that follow from a source's permit to the checklist of a visit.</summary>
internal interface IPermitChecklist
{
    /// <summary>The matter of <c>law/enforcement-matters</c> for which they are asked.</summary>
    const string Matter = "permit";

    /// <summary>The checklist of the industry, if any, with those questions; null for a source without a permit on file.</summary>
    Task<FormDefinition?> Extend(FormDefinition? industry, string enterpriseId, CancellationToken ct);
}
