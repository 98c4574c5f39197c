namespace Qingjian.Staff.Equipment;

/// <summary>An organisation that may own equipment, with the number of its people on post today.</summary>
internal sealed record Holder(OrganisationCard Card, int People);

/// <summary>Who may own equipment.</summary>
internal sealed class Holders(IOfficers officers, CallerContext caller)
{
    internal sealed record Choice(string Id, string Name);

    public static void Map(RouteGroupBuilder equipment) =>
        equipment.MapGet("/holders", ListChoices).Requires(Permission.ReadPeople).WithSummary("可以持有装备的机构");

    /// <summary>Bureaus and branches of the caller's area, and its other organisations once somebody is on post there, ordered by division.</summary>
    public async Task<IReadOnlyList<Holder>> ListHolders(CancellationToken ct)
    {
        var agencies = (await officers.ListAgencies(ct)).Where(IsInCallersArea).ToList();
        List<OrganisationCard> staffedUnits = [];
        foreach (var division in agencies.Select(each => each.Division).Append(caller.Current.DivisionCode).DistinctBy(division => division[..4]))
            staffedUnits.AddRange((await officers.ListColleagues(division, ct)).Select(person => person.Organisation).Where(IsInCallersArea));
        var people = staffedUnits.ToLookup(card => card.Id);
        return
        [
            .. agencies
                .Concat(staffedUnits)
                .DistinctBy(card => card.Id)
                .OrderBy(card => card.Division, StringComparer.Ordinal)
                .ThenBy(card => card.Kind)
                .Select(card => new Holder(card, people[card.Id].Count())),
        ];
    }

    private bool IsInCallersArea(OrganisationCard card) => card.Division.StartsWith(caller.Current.Division, StringComparison.Ordinal);

    private static async Task<Ok<List<Choice>>> ListChoices(Holders holders, CancellationToken ct) =>
        TypedResults.Ok((await holders.ListHolders(ct)).Select(each => new Choice(each.Card.Id, each.Card.ShortName)).ToList());
}
