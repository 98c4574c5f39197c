using Qingjian.Cases.Discretion.Tables;
using Qingjian.Cases.Ordinary;
using Qingjian.Judgement.Discretion;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Cases.Discretion.Lists;

/// <summary>The lists of leniency, with the number of decisions based on each item.</summary>
internal static class CountGrounds
{
    /// <param name="Id">The item's id.</param>
    /// <param name="Name">Its name.</param>
    /// <param name="Kind">The consequence. An item with two consequences has two lines.</param>
    /// <param name="Article">The article that contains the item.</param>
    /// <param name="Conditions">Empty for an item that no list holds any more.</param>
    /// <param name="Decisions">The decisions based on the item.</param>
    /// <param name="Enterprises">Registered enterprises among their parties, each once.</param>
    internal sealed record Line(string Id, string Name, LeniencyKind Kind, string Article, IReadOnlyList<string> Conditions, Figure Decisions, int Enterprises);

    public static void Map(RouteGroupBuilder grounds) =>
        grounds.MapGet("/counts", Count).Requires(Permission.ReadCases).WithSummary("按清单事项统计适用的决定");

    private static async Task<Ok<List<Line>>> Count(string? division, DateOnly? from, DateOnly? to, MattersDb db, Rulebook book, CancellationToken ct)
    {
        var countByItem = await ListGrounds
            .QueryDecided(db, new ListQuery(Division: division, From: from, To: to))
            .Join(
                db.Set<Case>(),
                each => each.CaseId,
                caseFile => caseFile.Id,
                (each, caseFile) =>
                    new
                    {
                        each.ItemId,
                        each.Kind,
                        each.Name,
                        each.Article,
                        caseFile.EnterpriseId,
                    }
            )
            .GroupBy(each => new { each.ItemId, each.Kind })
            .Select(same => new
            {
                same.Key.ItemId,
                same.Key.Kind,
                Name = same.Max(each => each.Name)!,
                Article = same.Max(each => each.Article)!,
                Decisions = same.Count(),
                Enterprises = same.Where(each => each.EnterpriseId != null).Select(each => each.EnterpriseId).Distinct().Count(),
            })
            .ToDictionaryAsync(same => (same.ItemId, same.Kind), ct);
        var area = string.IsNullOrEmpty(division) ? db.Caller.DivisionCode : division;
        var ownItems = await OwnTable.QueryConfirmedFor(db, area).Where(each => each.IsItem).OrderBy(each => each.Id).ToListAsync(ct);
        var listedLines =
            from list in book.LeniencyOn(area, db.Today).Concat(ownItems.Where(each => each.IsInForceOn(db.Today)).Select(each => each.ReadItem()))
            from item in list.Items
            from kind in item.Kinds
            select BuildLine(item.Id, item.Name, kind, item.Article, [.. item.Conditions.Select(each => each.Text)]);
        var lines = listedLines.Concat(countByItem.Values.Select(each => BuildLine(each.ItemId, each.Name, each.Kind, each.Article, [])));
        return TypedResults.Ok(lines.DistinctBy(line => (line.Id, line.Kind)).OrderBy(line => line.Kind).ToList());

        Line BuildLine(string id, string name, LeniencyKind kind, string article, IReadOnlyList<string> conditions)
        {
            (string Name, string? Value)[] queryParameters =
            [
                ("item", id),
                ("kind", JsonNamingPolicy.CamelCase.ConvertName(kind.ToString())),
                ("division", division),
                ("from", from?.ToString("O", CultureInfo.InvariantCulture)),
                ("to", to?.ToString("O", CultureInfo.InvariantCulture)),
            ];
            var path =
                $"/case-grounds?{string.Join('&', queryParameters.Where(each => !string.IsNullOrEmpty(each.Value)).Select(each => $"{each.Name}={Uri.EscapeDataString(each.Value!)}"))}";
            var found = countByItem.GetValueOrDefault((id, kind));
            return new(
                id,
                name,
                kind,
                article,
                conditions,
                new(name, found?.Decisions ?? 0, "件", "已经作出并且采用了该事项的决定，按决定日期计", path),
                found?.Enterprises ?? 0
            );
        }
    }
}
