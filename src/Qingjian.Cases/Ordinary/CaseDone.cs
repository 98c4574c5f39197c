namespace Qingjian.Cases.Ordinary;

/// <summary>What an act answers.</summary>
/// <param name="Id">Case.</param>
/// <param name="State">State now.</param>
/// <param name="Version">Version now, for the next act.</param>
/// <param name="PaperId">Paper made by the act.</param>
/// <param name="PaperNumber">Its number.</param>
internal sealed record CaseDone(string Id, CaseState State, long Version, string? PaperId, string? PaperNumber)
{
    public static CaseDone Of(Case file, Work work)
    {
        var paper = work.Born.OfType<Paper>().LastOrDefault();
        return new(file.Id, file.State, file.Version, paper?.Id, paper?.Number);
    }
}
