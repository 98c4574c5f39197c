using Qingjian.Staff.Standard;

namespace Qingjian.Staff.Equipment.Gaps;

/// <summary>One organisation compared with the standard; it has no lines where the standard does not apply to it.</summary>
internal sealed record Equipped(Holder Holder, StandardLevel Level, int? Offices, bool Applies, IReadOnlyList<GapLine> Lines);

/// <summary>Compares what the organisations of the caller's area have today with what the standard requires of them.</summary>
internal sealed class CountGaps(StaffDb db, EquipmentLaw law, Holders holders)
{
    private sealed record Bought(string Division, string KindCode, Money Price);

    public async Task<IReadOnlyList<Equipped>> In(string? division, CancellationToken ct)
    {
        var (all, kinds) = (await holders.All(ct), law.OfEnforcement.Equipment);
        var premises = await db.Set<Premises>().AsNoTracking().ToDictionaryAsync(each => each.Id, ct);
        var have = await db.Set<Device>()
            .Where(Device.Serviceable)
            .GroupBy(d => new { d.OrganisationId, d.KindCode })
            .Select(same => new { same.Key, Count = same.Count() })
            .ToDictionaryAsync(same => (same.Key.OrganisationId, same.Key.KindCode), same => same.Count, ct);
        var typed = (await db.Set<KindPrice>().AsNoTracking().Where(price => price.Price != null).ToListAsync(ct)).ToLookup(price => price.KindCode);
        // Purchases are summed for the whole city, even for a county's caller, so that both levels see the same cost.
        var bought = (
            await db.Set<Device>()
                .IgnoreQueryFilters()
                .Where(d => d.Price != null)
                .Select(d => new Bought(d.Division, d.KindCode, d.Price!.Value))
                .ToListAsync(ct)
        ).ToLookup(each => (each.Division[..4], each.KindCode));
        var area = DivisionScope.Prefix(division ?? "");
        return [.. all.Where(holder => holder.Card.Division.StartsWith(area, StringComparison.Ordinal)).Select(Count)];

        Equipped Count(Holder holder)
        {
            var (card, own) = (holder.Card, premises.GetValueOrDefault(holder.Card.Id));
            var (level, applies) = (Quota.LevelOf(card.Division), own?.Applies ?? Enforces(card, all));
            return new(holder, level, own?.Offices, applies, applies ? [.. kinds.Select(Line)] : []);

            GapLine Line(EquipmentKind kind)
            {
                var quota = Quota.Of(kind, level, holder.People, own?.Offices);
                var (unitPrice, from) = PriceOf(card.Division, typed[kind.Code], [.. bought[(card.Division[..4], kind.Code)]]);
                return new(
                    card.Id,
                    card.ShortName,
                    kind.Code,
                    kind.Name,
                    kind.Unit,
                    kind.CountedFor == CountedFor.Demand,
                    quota.Basis,
                    quota.Need,
                    have.GetValueOrDefault((card.Id, kind.Code)),
                    unitPrice?.Fen,
                    from,
                    typed[kind.Code].FirstOrDefault(price => price.Area == db.Caller.Division)?.Price?.Fen
                );
            }
        }
    }

    // The standard applies to enforcing units down to county level: a team, or else the bureau or branch of a place that has no team.
    private static bool Enforces(OrganisationCard card, IReadOnlyList<Holder> all) =>
        DivisionScope.Prefix(card.Division).Length <= 6
        && (
            card.Kind == OrganisationKind.Team
            || (
                card.Kind is OrganisationKind.Bureau or OrganisationKind.Branch
                && !all.Any(other => other.Card.Kind == OrganisationKind.Team && other.Card.Division == card.Division)
            )
        );

    private static (Money? Price, string? From) PriceOf(string division, IEnumerable<KindPrice> typed, List<Bought> bought)
    {
        if (typed.Where(price => division.StartsWith(price.Area, StringComparison.Ordinal)).MaxBy(price => price.Area.Length) is { } nearest)
            return (nearest.Price, "参考单价");
        var pieces = bought.Count;
        return pieces == 0 ? (null, null) : (Money.Round(bought.Sum(each => each.Price).Yuan / pieces), $"本市{pieces}件的购置均价");
    }
}
