namespace Qingjian.Registry.Contract;

/// <summary>Decides from a job title whether somebody votes as a head (负责人) in a 集体讨论.</summary>
public interface IHeadTitles
{
    /// <summary>Whether this title in such a unit is a head's by the rule of a Beijing day.</summary>
    bool IsHeadTitle(OrganisationKind unit, string jobTitle, DateOnly day);
}
