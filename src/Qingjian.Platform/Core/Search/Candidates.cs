using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Search;

/// <summary>A row of the search index that contains the words. The entity's list decides whether the caller may see it, or find it by those words.</summary>
internal sealed record Candidate(string Thing, string Id, string Words);

/// <summary>Queries the shared search index for the newest entities in the caller's area that contain the given words.</summary>
internal sealed class Candidates(MainDatabase database, PlatformDb db, IEnterpriseNames names) : IIndexedIds
{
    private const int MaxPerType = 1_000;

    // PostgreSQL finds all matches before it sorts them, so a common word is first searched for in this many of the newest rows.
    private const int NewestRows = 20_000;

    // The number of digits in the code of a province, a city and a county.
    private static readonly int[] DivisionLengths = [2, 4, 6];

    public async Task<List<string>> FindIds<T>(string text, CancellationToken ct)
    {
        var words = text.ToLowerInvariant().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Select(SearchedText.ListReadings);
        return (await FindByWords([typeof(T).Name], words, MaxPerType, ct)).ConvertAll(each => each.Id);
    }

    /// <param name="entities">Names of the classes that the caller may read.</param>
    /// <param name="words">Each word must occur somewhere, in one of its readings.</param>
    /// <param name="max">How many are wanted.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<List<Candidate>> FindByWords(IReadOnlyList<string> entities, IEnumerable<IReadOnlyList<string>> words, int max, CancellationToken ct)
    {
        var (values, wordReadings) = (new List<object>(), words.ToList());
        static string ToLikePattern(string text) => $"%{string.Join('%', text.Split(' ').Select(Listing.EscapePattern))}%";
        var likes = wordReadings.Select(readings =>
            $"({string.Join(" OR ", readings.Select(text => $@"s.words LIKE {AddParameter(values, ToLikePattern(text))} ESCAPE '\'"))})"
        );
        var where = string.Join(" AND ", [.. likes, .. BuildScopeFilters(entities, values)]);
        // Whichever reading of a word a row matches, the row contains the character pairs that all readings share.
        var pairs = wordReadings.SelectMany(readings => readings.Select(ListFilters.ListCharacterPairs).Aggregate(Enumerable.Intersect)).Distinct().ToList();
        if (pairs.Count == 0)
            return await Read($"platform_search s WHERE {where} ORDER BY s.position DESC", max, values, ct);
        if (database.Kind == StorageKind.Embedded)
        {
            var match = AddParameter(values, string.Join(' ', pairs.Select(pair => Convert.ToHexString(Encoding.UTF8.GetBytes(pair)))));
            return await Read(
                $"platform_search_pairs({match}) p CROSS JOIN platform_search s WHERE s.position = p.rowid AND {where} ORDER BY p.rowid DESC",
                max,
                values,
                ct
            );
        }
        var (cutoffSql, found) = await SearchNewest(NewestRows);
        // A single pair, such as the 12 of 12号, may occur in a tenth of all rows. Scanning further is then quicker than using the index.
        if (pairs.Count == 1 && found.Count > 0 && found.Count < max)
            (cutoffSql, found) = await SearchNewest(10 * NewestRows);
        if (found.Count == max)
            return found;
        var containsPairs = $"search_holds(search_pairs(words), {AddParameter(values, string.Join(' ', pairs))})";
        var indexedSql = $"SELECT * FROM platform_search s WHERE {containsPairs} AND {BuildAreaFilter(values)} OFFSET 0";
        // Once there are enough hits to show first, the others are only counted, and their order does not matter.
        var order = found.Count < max / 3 ? "ORDER BY s.position DESC" : "";
        return [.. found, .. await Read($"({indexedSql}) s WHERE s.position <= {cutoffSql} AND {where} {order}", max - found.Count, values, ct)];

        async Task<(string, List<Candidate>)> SearchNewest(int rows)
        {
            var after = $"(SELECT max(position) - {rows} FROM platform_search)";
            return (after, await Read($"platform_search s WHERE s.position > {after} AND {where} ORDER BY s.position DESC", max, values, ct));
        }
    }

    /// <summary>Finds the entities of enterprises whose new name matches a word. Their older matters still carry the former name.</summary>
    public async Task<List<Candidate>> FindByNewName(IReadOnlyList<string> entities, string word, int max, CancellationToken ct)
    {
        if (await names.FindRenamedTo(word, ct) is not { Count: > 0 } firms)
            return [];
        var values = new List<object>();
        var where = string.Join(" AND ", [BuildFirmFilter(firms.Take(max), values), .. BuildScopeFilters(entities, values)]);
        return await Read($"platform_search s WHERE {where} ORDER BY s.position DESC", max, values, ct);
    }

    // Limits the search to the caller's scope. Otherwise entities of other counties and other firms would crowd out the caller's own.
    private IEnumerable<string> BuildScopeFilters(IReadOnlyList<string> entities, List<object> values)
    {
        var me = db.Caller;
        yield return BuildAreaFilter(values);
        yield return $"s.thing IN ({string.Join(", ", entities.Select(thing => $"'{thing}'"))})";
        const string ofNoFirm = "NOT EXISTS (SELECT 1 FROM platform_turn t WHERE t.object_id = s.thing_id AND t.enterprise_id IS NOT NULL)";
        if (me.EnterpriseId is { } ownEnterpriseId)
            yield return $"({BuildFirmFilter(me.Enterprises.Append(ownEnterpriseId), values)} OR {ofNoFirm})";
    }

    // The caller may be allowed to read entities of the superior bureaus.
    private string BuildAreaFilter(List<object> values)
    {
        var area = db.Caller.Division;
        var superiorAreas = DivisionLengths.Where(length => length < area.Length).Select(length => AddParameter(values, area[..length].PadRight(6, '0')));
        return $"(s.area LIKE {AddParameter(values, $"{area}%")} OR s.area IN ({string.Join(", ", superiorAreas.Prepend("''"))}))";
    }

    private static string BuildFirmFilter(IEnumerable<string> ids, List<object> values) =>
        $"s.thing_id IN (SELECT object_id FROM platform_turn WHERE enterprise_id IN ({string.Join(", ", ids.Select(id => AddParameter(values, id)))}))";

    private static string AddParameter(List<object> values, string value)
    {
        values.Add(StoredText.Sanitise(value));
        return $"@p{values.Count - 1}";
    }

    private Task<List<Candidate>> Read(string from, int max, List<object> values, CancellationToken ct) =>
        database.Rows(
            $"SELECT s.thing, s.thing_id, s.words FROM {from} LIMIT {max}",
            row => new Candidate(row.GetString(0), row.GetString(1), row.GetString(2)),
            ct,
            [.. values]
        );
}
