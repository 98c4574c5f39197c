using Qingjian.Platform.Law;

namespace Qingjian.Cases.Ordinary;

/// <summary>Who votes as a head (负责人), as <c>law/heads</c> says. Not every deputy has an account, so his title tells.</summary>
internal sealed class Heads(IOptions<HouseOptions> house)
{
    private readonly LawTable<Body> table = new(house.Value, "heads");

    /// <summary>Whether he is one by the rule of a Beijing day.</summary>
    public bool Include(PersonCard person, DateOnly day) =>
        person.Organisation.Kind is OrganisationKind.Bureau or OrganisationKind.Branch && table.On(day).Body.JobTitles.Any(person.JobTitle.Contains);

    private sealed record Body(IReadOnlyList<string> JobTitles);
}
