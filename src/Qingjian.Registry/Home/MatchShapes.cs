using Qingjian.Platform.Files.Shapes;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Home;

/// <summary>Finds the division that each shape of a file stands for, by any of its attributes: files call their columns adcode, PAC, XZQDM, 县代码 and
/// much else.</summary>
internal sealed partial class MatchShapes
{
    private static readonly string[] NameColumns = ["name", "fullname", "名称", "XZQMC", "行政区名称", "地名", "MC"];

    private readonly Dictionary<string, Division> byCode;
    private readonly ILookup<string, Division> byName;

    /// <param name="candidates">The installation's division and all within it.</param>
    public MatchShapes(IEnumerable<Division> candidates)
    {
        byCode = candidates.ToDictionary(one => one.Code);
        byName = byCode
            .Values.SelectMany(one =>
                (one.Name is [_, _, .., '市' or '县' or '区'] ? new[] { one.Name, one.Name[..^1] } : [one.Name]).Select(name => (name, one))
            )
            .ToLookup(each => UserInput.NameKey(each.name), each => each.one);
    }

    /// <summary>For each shape its division, or null where none or several fit.</summary>
    public List<Division?> MatchAll(IReadOnlyList<Shape> shapes)
    {
        var found = shapes.Select(FindSmallestMatch).ToList();
        var codes = found.OfType<Division>().Select(one => one.Code).Distinct().ToList();
        // In a file of counties, a shape that matches only by its city column is an unknown place, and not that city.
        return
        [
            .. found.Select(
                (one, at) =>
                    one is not null
                    && codes.Exists(other => other != one.Code && DivisionPaths.Contains(one.Code, other))
                    && !byName[UserInput.NameKey(Label(shapes[at]) ?? "")].Contains(one)
                        ? null
                        : one
            ),
        ];
    }

    /// <summary>What the file calls a shape: by a usual column for names, else its last text in Chinese, since columns go from the province down.</summary>
    public static string? Label(Shape shape) =>
        NameColumns
            .SelectMany(column => shape.Properties.Where(one => one.Key.Equals(column, StringComparison.OrdinalIgnoreCase)))
            .Select(one => one.Value)
            .FirstOrDefault(name => !string.IsNullOrWhiteSpace(name))
        ?? shape.Properties.Values.LastOrDefault(value => value is [>= '\u4E00' and <= '\u9FFF', _, ..]);

    private Division? FindSmallestMatch(Shape shape)
    {
        var values = shape.Properties.Values.Where(value => value.Length <= 40).Select(UserInput.NameKey).ToList();
        var matchedByCode = values.Select(value => byCode.GetValueOrDefault(ExtractCode(value))).OfType<Division>().ToList();
        // A county elsewhere may have the same name as one of ours.
        if (
            matchedByCode.Count == 0
            && shape.Properties.Any(one => CodeColumn().IsMatch(one.Key) && ExtractCode(one.Value) is { Length: >= 6 } code && IsForeign(code))
        )
            return null;
        var certainMatches = matchedByCode
            .Concat(values.Select(value => byName[value].ToList()).Where(same => same.Count == 1).Select(same => same[0]))
            .ToList();
        // Many counties have a 城关镇: the other columns say which is meant.
        var matchedByParent = values
            .Select(value => byName[value].Where(one => certainMatches.Exists(above => above.Code == one.Parent)).ToList())
            .Where(same => same.Count == 1)
            .Select(same => same[0]);
        return certainMatches.Concat(matchedByParent).MaxBy(one => Platform.Core.Access.DivisionScope.Prefix(one.Code).Length);
    }

    private bool IsForeign(string code) => !byCode.Keys.Any(own => own.AsSpan(0, 4).SequenceEqual(code.AsSpan(0, 4)));

    // 天地图 puts the 156 of China before a code, and the statistics fill it up to twelve digits.
    private static string ExtractCode(string value)
    {
        var code = Code().Match(value).Groups[1].Value;
        while (code.Length > 6 && code.EndsWith("000", StringComparison.Ordinal))
            code = code[..^3];
        return code;
    }

    [GeneratedRegex(@"^(?:156)?([0-9]{6}(?:[0-9]{3}){0,2})(?:\.0+)?$")]
    private static partial Regex Code();

    [GeneratedRegex("^(adcode|gb|pac|xzqdm|.*区划代?码|县代码)$", RegexOptions.IgnoreCase)]
    private static partial Regex CodeColumn();
}
