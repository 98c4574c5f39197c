namespace Qingjian.Cases.Ordinary;

/// <summary>The response to an action on a case.</summary>
/// <param name="Id">Case.</param>
/// <param name="State">State now.</param>
/// <param name="Version">Version now, for the next act.</param>
/// <param name="PaperId">Paper made by the action.</param>
/// <param name="PaperNumber">Its number.</param>
internal sealed record CaseDone(string Id, CaseState State, long Version, string? PaperId, string? PaperNumber)
{
    public static CaseDone Of(Case caseFile, UnitOfWork work)
    {
        var paper = work.Created.OfType<Paper>().LastOrDefault();
        return new(caseFile.Id, caseFile.State, caseFile.Version, paper?.Id, paper?.Number);
    }
}
