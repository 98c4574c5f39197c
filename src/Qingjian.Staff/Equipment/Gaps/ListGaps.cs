using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Qingjian.Platform.Access;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Sheets;
using Qingjian.Platform.Storage;
using Qingjian.Registry.Contract;
using Qingjian.Vocabulary;

namespace Qingjian.Staff.Equipment.Gaps;

/// <summary>The rows behind every sum: one for each organisation and kind.</summary>
internal static class ListGaps
{
    public const string Type = "equipment-gap";
    private const string Unknown = "未知";

    /// <param name="Agency">Id of an organisation: it and all below it.</param>
    internal sealed record Filter(string? OrganisationId = null, string? Kind = null, string? Agency = null);

    private static readonly Dictionary<string, Func<GapLine, bool>> Tabs = new(
        Enum.GetValues<GapStanding>()
            .Select(state => KeyValuePair.Create<string, Func<GapLine, bool>>(JsonNamingPolicy.CamelCase.ConvertName($"{state}"), line => line.State == state))
    )
    {
        ["required"] = line => !line.Optional,
        ["unpriced"] = line => line.IsUnpriced(),
    };

    private static readonly Dictionary<string, Func<GapLine, long?>> Orders = new()
    {
        ["need"] = line => line.Need,
        ["have"] = line => line.Have,
        ["gap"] = line => line.Gap,
        ["costFen"] = line => line.CostFen,
    };

    private static readonly SheetColumns<GapLine> Columns = new()
    {
        ["kindName"] = new("种类", line => line.KindName, 40),
        ["organisationName"] = new("单位", line => line.OrganisationName),
        ["state"] = new("结论", line => line.State.InChinese(), 12),
        ["basis"] = new("配备标准", line => line.Basis, 28),
        ["need"] = new("应配", line => Said(line, line.Need), 8),
        ["have"] = new("可用", line => line.Have, 8),
        ["gap"] = new("缺口", line => Said(line, line.Gap), 8),
        ["priceFen"] = new("单价（元）", line => (object?)(line.PriceFen / 100m) ?? Unknown, 14),
        ["costFen"] = new("补齐经费（元）", line => Said(line, line.CostFen / 100m)),
        ["priceFrom"] = new("单价来源", line => line.PriceFrom, 22),
    };

    public static void Map(RouteGroupBuilder gaps)
    {
        gaps.MapGet("/lines", List).Requires(Duty.ReadPeople);
        gaps.MapGet("/lines/export", Export).Requires(Duty.ReadPeople);
    }

    private static async Task<Ok<Page<GapLine>>> List(
        [AsParameters] ListQuery query,
        [AsParameters] Filter filter,
        CountGaps gaps,
        IPersonnel personnel,
        CancellationToken stop
    )
    {
        var lines = await Found(gaps, personnel, query, filter, stop);
        return TypedResults.Ok(Arranged(lines, query).ToPage(query, Tabs.ToDictionary(tab => tab.Key, tab => lines.Count(tab.Value))));
    }

    private static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        [AsParameters] Filter filter,
        [AsParameters] SheetRequest sheet,
        CountGaps gaps,
        IPersonnel personnel,
        CancellationToken stop
    )
    {
        var lines = Arranged(await Found(gaps, personnel, query, filter, stop), query);
        return await sheet.Answer(
            "装备配备对照表",
            query,
            Columns,
            lines,
            new Act("equipment-gap.export", Type, "list", $"导出装备配备对照表 {lines.Count} 条"),
            stop
        );
    }

    private static async Task<List<GapLine>> Found(CountGaps gaps, IPersonnel personnel, ListQuery query, Filter filter, CancellationToken stop)
    {
        var within = string.IsNullOrEmpty(filter.Agency) ? null : new AgencyTree(await personnel.Employers(stop)).Within(filter.Agency).ToHashSet();
        return
        [
            .. from equipped in await gaps.In(query.Division, stop)
            where string.IsNullOrEmpty(filter.OrganisationId) || equipped.Holder.Card.Id == filter.OrganisationId
            where within?.Contains(equipped.Holder.Card.Id) != false
            from line in equipped.Lines
            where (string.IsNullOrEmpty(filter.Kind) || line.Kind == filter.Kind) && query.Says(line.KindName, line.OrganisationName)
            select line,
        ];
    }

    private static List<GapLine> Arranged(List<GapLine> lines, ListQuery query)
    {
        var (under, sort) = (lines.Where(Tabs.GetValueOrDefault(query.State ?? "", _ => true)), query.Sort ?? "");
        if (Orders.TryGetValue(sort.TrimStart('-'), out var order))
            under = sort.StartsWith('-') ? under.OrderByDescending(order) : under.OrderBy(order);
        return [.. under];
    }

    // An empty cell would be added up as nought.
    private static object Said(GapLine line, decimal? figure) => (object?)figure ?? (line.Optional ? "按需" : Unknown);
}
