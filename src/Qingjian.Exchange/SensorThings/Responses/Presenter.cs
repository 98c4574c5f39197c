using Qingjian.Exchange.SensorThings.Model;
using Qingjian.Exchange.SensorThings.Queries;
using Fields = System.Collections.Generic.Dictionary<string, object?>;

namespace Qingjian.Exchange.SensorThings.Responses;

/// <summary>Entities and collections as the standard writes them.</summary>
/// <param name="root">Address of the service, as the client called it.</param>
internal sealed class Presenter(string root, Network network, Finder finder, Effort effort)
{
    private const string SelfLink = "@iot.selfLink";
    private static readonly List<string> UsualComponents = ["id", Sensing.PhenomenonTime, "resultTime", "result"];

    public Fields Reference(EntitySet set, object entity) => new() { [SelfLink] = AddressOf(set, entity) };

    public async Task<Fields> One(object entity, Query query)
    {
        effort.Show();
        var (set, self, shown) = (query.Set, AddressOf(query.Set, entity), new Fields());
        if (Wanted(SelfLink))
            shown[SelfLink] = self;
        foreach (var property in set.Properties.Where(each => each.Sort is not Sort.Absent && Wanted(each.Name)))
            shown[property.Name == "id" ? "@iot.id" : property.Name] = Values.Written(property.Of(entity));
        foreach (var link in set.Links.Where(each => Wanted(each.Name)))
            shown[$"{link.Name}@iot.navigationLink"] = $"{self}/{link.Name}";
        foreach (var (link, inner) in query.Expand)
            if (link.Many)
                await Put(shown, link.Name, $"{self}/{link.Name}", link.Follow(entity, network), inner, references: false);
            else
                shown[link.Name] = await One(link.Follow(entity, network).First(), inner);
        return shown;

        bool Wanted(string name) => query.Select?.Contains(name) != false;
    }

    /// <param name="address">The URL of the collection, without its options.</param>
    /// <param name="references">Only the address of each is wanted.</param>
    public async Task<Fields> Many(string address, IEnumerable<object> among, Query query, bool references)
    {
        var shown = new Fields();
        await Put(shown, "", address, among, query, references);
        return shown;
    }

    private async Task Put(Fields into, string name, string address, IEnumerable<object> among, Query query, bool references)
    {
        var found = await finder.Among(among, query);
        if (found.Count is { } count)
            into[$"{name}@iot.count"] = count;
        var rows = new List<Fields>();
        if (query.AsArray)
            rows.AddRange(found.Page.Cast<Observation>().GroupBy(seen => seen.Stream.Id).Select(same => Array([.. same], query.Select ?? UsualComponents)));
        else
            foreach (var entity in found.Page)
                rows.Add(references ? Reference(query.Set, entity) : await One(entity, query));
        into[name is "" ? "value" : name] = rows;
        if (found.Next is { } next)
            into[$"{name}@iot.nextLink"] = NextLink(address, query, next);
    }

    private Fields Array(List<Observation> same, List<string> components) =>
        new()
        {
            ["Datastream@iot.navigationLink"] = AddressOf(Sensing.Datastreams, same[0].Stream),
            ["components"] = components,
            ["dataArray@iot.count"] = same.Count,
            ["dataArray"] = same.ConvertAll(seen => components.ConvertAll(name => Values.Written(Sensing.Observations.PropertyCalled(name)!.Of(seen)))),
        };

    // The next page of observations continues after the last one, so a late page costs no more than the first, and newly arrived values shift nothing.
    private static string NextLink(string address, Query query, NextPage next)
    {
        var options = query.Options.Where(option => option.Name is not ("$skip" or "$skiptoken")).ToList();
        if (next.Behind is { } behind)
            options.Add(("$skiptoken", behind.Id));
        if (next.Skip > 0)
            options.Add(("$skip", $"{next.Skip}"));
        return $"{address}?{string.Join('&', options.Select(option => $"{Escaped(option.Name)}={Escaped(option.Text)}"))}";
    }

    private static string Escaped(string text) => Uri.EscapeDataString(text).Replace("%24", "$", StringComparison.Ordinal);

    private string AddressOf(EntitySet set, object entity) => $"{root}/{set.Name}('{Escaped(set.IdOf(entity).Replace("'", "''", StringComparison.Ordinal))}')";
}
