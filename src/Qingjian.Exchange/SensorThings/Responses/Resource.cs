using Qingjian.Exchange.SensorThings.Model;
using Qingjian.Exchange.SensorThings.Queries;

namespace Qingjian.Exchange.SensorThings.Responses;

/// <summary>The collection or the entity that a resource path leads to.</summary>
/// <param name="One">Null for a collection.</param>
/// <param name="Rest">The segments behind it: a property, <c>$value</c>, <c>$ref</c>.</param>
internal sealed record Resource(EntitySet Set, IEnumerable<object> Among, object? One, List<string> Rest)
{
    public static EntitySet FirstSet(string segment) =>
        Tokens.Bracketed(segment).Name switch
        {
            var name when Sensing.Find(name) is { } set => set,
            ("MultiDatastreams" or "CreateObservations" or "$batch" or "$metadata") and var name => throw UnansweredException.Unsupported($" {name}"),
            var name => throw UnansweredException.Missing($"“{name}”"),
        };

    public static async Task<Resource> At(List<string> segments, Network network, Finder finder)
    {
        var first = FirstSet(segments[0]);
        var at = await Narrowed(new(first, first.In(network), null, segments[1..]), segments[0]);
        while (at is { One: { } entity, Rest: [var segment, .. var rest] } && at.Set.LinkCalled(Tokens.Bracketed(segment).Name) is { } link)
        {
            var related = link.Follow(entity, network);
            at = await Narrowed(new(link.Target, related, link.Many ? null : related.First(), rest), segment);
        }
        return at;

        async Task<Resource> Narrowed(Resource all, string segment) =>
            Tokens.Bracketed(segment).Within is { } id
                ? all with
                {
                    One = await finder.ById(all.Set, all.Among, Tokens.Unquoted(id)) ?? throw UnansweredException.Missing($"“{segment}”"),
                }
                : all;
    }

    /// <summary>The value of a property of the entity, or of a part of it.</summary>
    public object? ValueAt(List<string> names)
    {
        var value = (Set.PropertyCalled(names[0]) ?? throw UnansweredException.Missing($"属性“{names[0]}”")).Of(One!);
        foreach (var name in names[1..])
            if (Values.PartsOf(value)?.TryGetValue(name, out value) != true)
                throw UnansweredException.Missing($"属性“{name}”");
        return Values.Written(value);
    }
}
