namespace Qingjian.Staff.Equipment.Gaps;

/// <summary>Facts about an organisation that the standard depends on and the program cannot know.</summary>
internal sealed class Premises : IDivisionScoped
{
    /// <summary>The id of the organisation.</summary>
    public required string Id { get; init; }
    public required string Division { get; set; }
    public int? Offices { get; set; }

    /// <summary>Whether the standard applies to the organisation.</summary>
    public bool Applies { get; set; }
}

internal static class SetPremises
{
    private const int MaxOffices = 1_000;

    internal sealed record Request(
        [FormField("适用本标准", Optional = true, Hint = "标准针对执法机构；不承担执法的单位不计入缺口。")] bool Applies,
        [FormField("办公室间数", Optional = true, Hint = "不详可留空，按间数配备的装备显示为未知。")] decimal? Offices = null
    );

    public static async Task<Refusal?> Handle(string id, Request request, StaffDb db, Holders holders, LiveSignals live, CancellationToken ct)
    {
        if ((await holders.ListHolders(ct)).FirstOrDefault(each => each.Card.Id == id) is not { Card: var card })
            return Refusal.NotFound;
        if (request.Offices is { } offices && (offices is < 0 or > MaxOffices || !decimal.IsInteger(offices)))
            return Refusal.OfField("premises-offices", "offices", $"办公室间数应为0到{MaxOffices}的整数。");
        var premises = await db.Set<Premises>().IgnoreQueryFilters().FirstOrDefaultAsync(each => each.Id == id, ct)
            ?? db.Add(new Premises { Id = id, Division = card.Division }).Entity;
        (premises.Division, premises.Offices, premises.Applies) = (card.Division, (int?)request.Offices, request.Applies);
        var summary = $"{(request.Applies ? "适用" : "不适用")}装备标准，办公室{(premises.Offices is { } count ? $"{count}间" : "间数未填")}";
        await db.Commit(new AuditRecord("equipment-gap.premises", ListGaps.Type, id, $"{card.ShortName}{summary}"), ct);
        live.Raise(DeviceStateMachine.Table.Topic);
        return null;
    }
}
