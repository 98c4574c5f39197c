using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Places;

/// <summary>Parses a division as people write it: by its code, or by names from any level down, each in its full, short or former form. Each name must lie
/// within the previous one, so that a namesake in another city is never chosen.</summary>
internal sealed partial class PlaceReader(Divisions divisions, IEnumerable<(string Name, Division Division)> listed, IEnumerable<Division> towns)
{
    private const int MaxNameLength = 20,
        MaxOptions = 30;

    private static readonly string[] TownEndings = ["街道办事处", "街道办", "办事处", "街道", "镇", "乡"];
    private static readonly string[] Endings = ["特别行政区", "地区", "新区", "省", "市", "县", "区", "盟", "旗"];

    private enum Form
    {
        Full,
        Former,

        /// <summary>Shortened, but with its ending: 延边州.</summary>
        Shortened,

        /// <summary>The name without its ending, which could also be the start of a street name.</summary>
        Bare,
    }

    /// <param name="End">Where in the text its last name ends.</param>
    /// <param name="Cost">The lower the cost, the more exactly the name was written.</param>
    private sealed record Match(Division Division, int End, int Cost, Form Form);

    private readonly ILookup<string, (Division Division, Form Form)> names = listed
        .SelectMany(one => ListNameForms(one.Name, one.Division).Select(form => (form.Name, Entry: (one.Division, form.Form))))
        .ToLookup(one => one.Name, one => one.Entry);

    private readonly ILookup<(string City, char First), Division> townships = towns.ToLookup(town => (town.Code[..4], town.Name[0]));

    public PlaceReading Read(string typed, string scope)
    {
        var text = UserInput.NameKey(typed);
        var code = Code().Match(text);
        var words = Separators().Replace(code.Success ? text.Remove(code.Index, code.Length) : text, "");
        var byName = ReadByName(typed, words.StartsWith("中国", StringComparison.Ordinal) ? words[2..] : words, scope);
        if (!code.Success)
            return byName;
        var digits = Divisions.TrimCodePadding(code.Groups["digits"].Value);
        if ((divisions.Find(digits) ?? divisions.Find(digits[..Math.Min(9, digits.Length)]) ?? divisions.Find(digits[..6])) is not { } byCode)
            return byName.Fitting.Count > 0
                ? byName with
                {
                    Why = $"现行区划中没有代码{digits}，已按名称确定。{byName.Why}",
                }
                : new([], $"现行区划中没有代码{digits}；如区划调整过，请填写现行的名称或代码。");
        if (!IsInScope(byCode, scope))
            return ReportOutsideArea(byCode);
        if (byName.Fitting.Count > 0 && !byName.Fitting.Any(one => AreNested(one, byCode)))
            return new([byCode, .. byName.Fitting], "的代码和名称不属于同一地区。");
        return new([byCode], byCode.Code == digits ? null : $"区划表中没有代码{digits}，按其前{byCode.Code.Length}位确定。");
    }

    private PlaceReading ReadByName(string typed, string text, string scope)
    {
        var all = MatchNameChains(text, 0, above: null, 0, 0).ToList();
        // A township by itself is looked for in the caller's own city or county alone.
        if (
            !all.Exists(match => match.End == text.Length && IsInScope(match.Division, scope))
            && scope.Length >= 4
            && divisions.Find(scope.PadRight(6, '0')) is { } scopeDivision
        )
            all.AddRange(MatchTownships(text, 0, scopeDivision).Where(town => town.Form != Form.Bare || town.End == text.Length));
        if (all.Count == 0)
            return new([], $"未找到行政区划“{typed}”，请填写县（市、区）的全称、6位县级代码或9位乡镇代码。");
        var best = all.GroupBy(match => (-match.End, match.Cost)).MinBy(same => same.Key)!.DistinctBy(match => match.Division.Code).ToList();
        // A development zone may stand in the table as a county and as its one township.
        if (best.Exists(match => match.Division.Level != "township" && IsInScope(match.Division, scope)))
            best.RemoveAll(match => match.Division.Level == "township");
        var rest = text[best[0].End..];
        var inScope = best.FindAll(match => IsInScope(match.Division, scope));
        if (inScope.Count == 0)
            return ReportOutsideArea(best[0].Division);
        var fitting = inScope.ConvertAll(match => match.Division);
        if (fitting.Count > 1)
            return new([.. fitting.Take(MaxOptions)], "存在多个同名地区。");
        var found = fitting[0];
        if (rest.Length == 0 || rest is "本级" or "市本级" or "市直" or "市辖区")
            return new(fitting, inScope[0].Form == Form.Former ? $"是{found.Name}的旧称或别称。" : null);
        if (divisions.ListParts(found.Code).Any(part => part.Level != "township" && part.Code.Length == 6))
            return new([], $"{found.Name}没有“{rest}”，请核对县（市、区）的名称。");
        var others = MatchNameChains(rest, 0, above: null, 0, 0)
            .Where(match => IsInScope(match.Division, scope) && match.Form == Form.Full)
            .Select(match => match.Division);
        return others.Where(other => !AreNested(other, found)).Distinct().ToList() is { Count: > 0 } otherPlaces
            ? new([found, .. otherPlaces], "填写了多个地区。")
            : new(fitting, $"后面的“{rest}”不在区划表中，仅记录到{found.Name}。");
    }

    private PlaceReading ReportOutsideArea(Division division) => new([], $"{divisions.NameOf(division.Code)}不在您的管辖范围内。") { Elsewhere = division };

    // Every way to read the text, from a given position, as a chain of names each within the previous one.
    private IEnumerable<Match> MatchNameChains(string text, int at, Division? above, int cost, int depth)
    {
        if (above is not null && text.AsSpan(at).StartsWith("市辖区") && text.Length > at + 3)
            at += 3;
        // A division counts as containing itself: a form with three drop-down lists writes 北京市北京市朝阳区.
        var found = MatchListedNames(text, at).Where(match => above is null || (DivisionPaths.Contains(above.Code, match.Division.Code) && depth < 5));
        if (above is { Level: "city" or "county" } && at < text.Length)
            found = found.Concat(MatchTownships(text, at, above));
        foreach (var match in found.Select(each => each with { Cost = cost + each.Cost }))
        {
            if (match.Form != Form.Bare || match.End == text.Length)
                yield return match;
            if (match.Division.Level != "township")
                foreach (var lower in MatchNameChains(text, match.End, match.Division, match.Cost, depth + 1))
                    yield return lower;
        }
    }

    private IEnumerable<Match> MatchListedNames(string text, int at) =>
        Enumerable
            .Range(2, Math.Clamp(text.Length - at - 1, 0, MaxNameLength))
            .SelectMany(length => names[text.Substring(at, length)], (length, one) => new Match(one.Division, at + length, (int)one.Form, one.Form))
            .Concat(divisions.Zones.SelectMany(zone => MatchAt(text, at, zone)));

    private IEnumerable<Match> MatchTownships(string text, int at, Division above) =>
        at >= text.Length
            ? []
            : townships[(above.Code[..4], text[at])].Where(town => DivisionPaths.Contains(above.Code, town.Code)).SelectMany(town => MatchAt(text, at, town));

    private static IEnumerable<Match> MatchAt(string text, int at, Division division) =>
        ListNameForms(division.Name, division)
            .Where(form => text.AsSpan(at).StartsWith(form.Name))
            .Select(form => new Match(division, at + form.Name.Length, (int)form.Form, form.Form));

    private static IEnumerable<(string Name, Form Form)> ListNameForms(string writtenName, Division division)
    {
        var name = Separators().Replace(UserInput.NameKey(writtenName), "");
        yield return (name, writtenName == division.Name ? Form.Full : Form.Former);
        var town = division.Level == "township";
        if (!town && name.IndexOf("自治", StringComparison.Ordinal) is > 1 and var autonomyIndex)
            // In an autonomous division's name nothing marks where the place name ends and the names of its peoples begin, so several lengths are tried.
            foreach (var stem in Enumerable.Range(2, Math.Min(autonomyIndex - 1, 5)).Select(length => name[..length]))
            {
                yield return (stem, Form.Bare);
                yield return (stem + name[^1], Form.Shortened);
                yield return (stem + name[autonomyIndex..], Form.Shortened);
            }
        else if (Array.Find(town ? TownEndings : Endings, end => name.Length > end.Length + 1 && name.EndsWith(end, StringComparison.Ordinal)) is { } ending)
        {
            var stem = name[..^ending.Length];
            yield return (stem, Form.Bare);
            // A county that becomes a district or a city, and a township that becomes a street office, mostly keep their names.
            string[] formerEndings =
                town ? TownEndings
                : division.Level == "city" ? ["地区"]
                : ending == "区" ? ["县", "市"]
                : ending == "市" ? ["县"]
                : [];
            foreach (var other in formerEndings.Where(other => other != ending))
                yield return (stem + other, Form.Former);
        }
    }

    // Whether a division is the caller's area, lies in it, or contains it.
    private static bool IsInScope(Division division, string scope) =>
        division.Code.StartsWith(scope, StringComparison.Ordinal) || DivisionPaths.Contains(division.Code, scope.PadRight(6, '0'));

    private static bool AreNested(Division one, Division other) => DivisionPaths.Contains(one.Code, other.Code) || DivisionPaths.Contains(other.Code, one.Code);

    [GeneratedRegex(@"^(?<digits>[0-9]{6}([0-9]{3}){0,2})(\.0+)?(?![0-9])|(?<=[^0-9])(?<digits>[0-9]{6}([0-9]{3}){0,2})(?=[)\]]?$)")]
    private static partial Regex Code();

    [GeneratedRegex(@"[/\\\-—–_>,;:、·.|()\[\]【】]")]
    private static partial Regex Separators();
}
