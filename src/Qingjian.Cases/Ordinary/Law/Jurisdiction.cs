using Qingjian.Cases.Ordinary.RecordedSteps;
using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>An act is punished by the agency of the place where it happened, unless a superior or a provision says otherwise (处罚法 arts 22, 25).</summary>
internal sealed partial class Jurisdiction(MattersDb db, IDivisions divisions)
{
    public const string Code = "outside-area",
        Condition = "违法行为发生在本机关的辖区内，或另有管辖的依据",
        Article = "行政处罚法第二十二条",
        Label = "本机关管辖的依据";

    // Shorter names of counties, such as 城区 and 矿区, are ordinary words too.
    private const int MinNameLength = 3;

    public const string DesignatedHere = "designated-here",
        DesignatedElsewhere = "designated-elsewhere";

    /// <summary>The latest designation counts, so a superior can give the case back.</summary>
    public static readonly Rule<CaseWork> NotTakenAway = new(
        "jurisdiction-moved",
        "上级没有直接管辖本案，也未指定其他机关管辖",
        "生态环境行政处罚办法第十五条",
        async it => await it.ListSteps(DesignatedHere, DesignatedElsewhere) is [.., { Kind.Code: DesignatedElsewhere }],
        "上级已决定本案由其他机关管辖，本机关不能再处理。请“移送其他机关”，并填写上级通知的文号。"
    );

    [GeneratedRegex("[0-9]+号|第.+条")]
    private static partial Regex DocumentPattern { get; }

    public Rule<Proposal> Rule =>
        new(Code, Condition, Article, async it =>
            await FindOutside(it) is { } outside && !await IsDesignated(it)
                ? $"{outside}请“移送其他机关”；如上级已指定本机关管辖，请“办理其他法定事项”登记。"
                : null
        );

    /// <summary>Whether the typed ground of jurisdiction names a document by its number, or an article.</summary>
    public static bool NamesDocument(string? ground) => ground is not null && DocumentPattern.IsMatch(ground);

    /// <summary>A sentence that says why the act of a clue lies outside an agency's area; null if nothing shows that, or a superior has decided the
    /// dispute.</summary>
    public string? DescribeOutside(Clue clue, string place, Agency agency) =>
        clue.Dispute is { Outcome: not null } ? null
        : clue is { Longitude: { } longitude, Latitude: { } latitude } && divisions.IsOutside(agency.Division, longitude, latitude)
            ? $"线索的坐标不在{agency.ShortName}的辖区内。"
        : DescribeOutside(place, agency);

    public async Task<IEnumerable<string>> ListDoubts(Proposal it) =>
        it.Case.Filing.Jurisdiction is { } ground ? [$"违法行为发生在本机关的辖区之外，承办人填写的管辖依据是：{Passages.WithFullStop(ground)}请核对该依据。"]
        : await FindOutside(it) is { } outside ? [$"{outside}请核对指定管辖的文件。"]
        : [];

    private string? DescribeOutside(string place, Agency agency)
    {
        if (divisions.Find(agency.Division) is not { } area)
            return null;
        // A place may name the seat of a firm before the plant, or a border between two counties.
        var ownNames = divisions.ListChildren(area.Code).Where(each => each.Level != "township").Append(area).Where(each => each.Name.Length >= MinNameLength);
        if (ownNames.Any(each => place.Contains(each.Name[..^1], StringComparison.Ordinal)))
            return null;
        var scope = DivisionScope.Prefix(agency.Division);
        var named = divisions
            .ListChildren(area.Parent)
            .Prepend(divisions.Read(place, scope).Elsewhere)
            .OfType<Division>()
            .Where(each => each.Name.Length >= MinNameLength && !scope.StartsWith(DivisionScope.Prefix(each.Code), StringComparison.Ordinal))
            .FirstOrDefault(each => place.Contains(each.Name, StringComparison.Ordinal));
        return named is null ? null : $"违法地点“{place}”在{named.Name}，不属于{agency.ShortName}的辖区。";
    }

    private async Task<string?> FindOutside(Proposal it) =>
        it.Case.PunishedViolations(it.Penalty).Select(one => DescribeOutside(one.Place, it.Case.Agency)).OfType<string>().FirstOrDefault() is { } outside
        && (await db.Clues.AsNoTracking().SingleOrDefaultAsync(clue => clue.Id == it.Case.ClueId, it.Work.Cancellation))?.Dispute?.Outcome is null
            ? outside
            : null;

    private static async Task<bool> IsDesignated(Proposal it) => it.Case.Filing.Jurisdiction is not null || (await it.Work.ListSteps(DesignatedHere)).Count > 0;
}
