using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>Finds rows that their file marks as void, as measured before treatment, or as those of another authority or place, and asks whether to leave
/// them out.</summary>
internal sealed partial class RowWarnings(IImportKind kind, IReadOnlyList<TemplateColumn> columns, IDivisions divisions, string area)
{
    /// <summary>The <see cref="CellDoubt.Column"/> of the question.</summary>
    public const int Column = -2;

    private const string Keep = "照常导入",
        Untreated = "这些行可能是处理以前的数据，不是排放的数据。导入后会按排放限值判定超标。",
        Voided = "这些行可能已经撤销或失效。导入后会按有效的记录保存和统计。",
        OfOthers = "这些行可能是其他部门办理的。导入后会按本局的记录保存和统计。",
        Elsewhere = "这些行可能属于其他地区。导入后会按本辖区的记录保存和统计。";

    private readonly bool isOfOutlets = columns.Any(column => column.Title == Owners.OutletTitle) && columns.Any(column => column.Measured);
    private readonly Dictionary<string, bool> isOutsideByName = [];

    [GeneratedRegex("(?<![未没不否非]被?|不予|没有|申请|请求)(?:撤销|作废|注销|废止|无效|失效)(?!日期|时间)")]
    private static partial Regex VoidState { get; }

    [GeneratedRegex("^(行政)?(处罚|决定|处罚决定|执法|检查|办案|作出|实施|承办)(机关|机构|单位|部门)(名称|全称)?$|^作出.{0,8}机关(名称)?$|^CF_CFJG$")]
    private static partial Regex AuthorityHeading { get; }

    [GeneratedRegex(
        "^(?!.*(环境|环保)).*(市场监|工商|税务|公安|交警|交通|城管|城市管理|综合(行政)?执法|住建|住房|自然资源|国土|规划|水利|水务|农业|林业|卫生|卫健|应急|安监|消防|人力资源|人社"
            + "|文化|文旅|烟草|海关|海事|统计|财政|民政|教育|医保|医疗保障|药监|药品|人民政府|街道办).{0,12}(局|委|委员会|队|厅|所|关|府|办事处)$|^.{2,20}(人民政府|街道办事处|海关)$"
    )]
    private static partial Regex OtherAuthority { get; }

    [GeneratedRegex("^(所在|所属)?(省|省份|市|地市|城市|市州|区县|县区|县|县（市、区）|县（区）|地区|区域|行政区|行政区划|行政区域|属地)(名称)?$|^所在地$")]
    private static partial Regex PlaceHeading { get; }

    [GeneratedRegex("^.{2,20}?(?=生态环境|环境保护|环保)")]
    private static partial Regex PlaceOfBureau { get; }

    /// <summary>Builds the function that finds the warning of a row.</summary>
    /// <param name="titles">The texts that describe the rows, the nearest first.</param>
    public Func<SheetRow, RowWarning?> BuildFinder(SheetLayout sheet, IEnumerable<(string Place, string Text)> titles)
    {
        // Below a heading that is merged over two columns, the second has none.
        var unheaded = Enumerable
            .Range(0, sheet.Head.Cells.Count)
            .Where(at => sheet.Head.Cell(at).Length == 0)
            .Select(at => new Heading(at, Heading.ToLetters(at), Column: null, How: null));
        var unread = sheet
            .Headings.Where(heading => heading.Column is null)
            .Concat(unheaded)
            .Select(heading => (heading.At, Check: BuildCellCheck(heading.Title)))
            .ToList();
        var ofTitle = isOfOutlets ? FindInTitles(titles) : null;
        return row =>
            ofTitle ?? unread.Select(each => row.Cell(each.At) is { Length: > 0 } cell ? each.Check(cell) : null).FirstOrDefault(found => found is not null);
    }

    // The nearest text that names either side of the treatment decides. One that names both leaves it to the headings.
    private static RowWarning? FindInTitles(IEnumerable<(string Place, string Text)> titles) =>
        titles.FirstOrDefault(title => TreatmentWords.NamesSide(title.Text)) is ({ } place, { } text) && TreatmentWords.FindUntreated(text) is { } word
            ? new($"{place}中的{word}", Untreated)
            : null;

    private Func<string, RowWarning?> BuildCellCheck(string heading)
    {
        var (isAuthority, isPlace) = (AuthorityHeading.IsMatch(heading), PlaceHeading.IsMatch(heading));
        // An export of measurements asks about each unread column, and its flags have words of their own.
        return cell =>
            isOfOutlets && TreatmentWords.FindUntreated(cell) is { } word ? Warn(word, Untreated)
            : kind is not IExportKind && VoidState.Match(cell) is { Success: true } state ? Warn(state.Value, Voided)
            : isAuthority && cell.Length < 60 && OtherAuthority.IsMatch(cell) ? Warn(cell, OfOthers)
            : (isPlace && IsOutside(cell)) || (isAuthority && IsOutside(PlaceOfBureau.Match(cell).Value)) ? Warn("辖区以外的地名", Elsewhere)
            : null;

        RowWarning Warn(string words, string why) => new($"{heading}一列中的{words}", why);
    }

    // The city above a county is no other place.
    private bool IsOutside(string name)
    {
        if (name.Length is 0 or > 40)
            return false;
        if (!isOutsideByName.TryGetValue(name, out var isOutside))
            isOutsideByName[name] = isOutside =
                divisions.Read(name, area).Fitting.Count == 0
                && divisions.Read(name, "").Fitting is [_, ..] places
                && !places.Any(place => area.StartsWith(DivisionScope.Prefix(place.Code), StringComparison.Ordinal));
        return isOutside;
    }

    /// <summary>Wraps a check so that a row with a warning waits for the answer. Until it is kept, the check does not see it, so it cannot make a true row
    /// a duplicate.</summary>
    public static CheckRow Guard(CheckRow check) =>
        async row =>
        {
            if (row.Warning is not { } warning)
                return await check(row);
            var chosen = row.Settled?.FirstOrDefault(word => word.Column == Column && word.Typed == warning.Words)?.Chosen;
            var doubt = new CellDoubt(Column, warning.Words, [Cells.LeaveOut, Keep], warning.Why, chosen);
            if (chosen == Keep && await check(row) is var kept)
                return kept with { Doubts = [doubt, .. kept.Doubts] };
            var fault = chosen is null ? $"请根据“{warning.Words}”选定是否导入该行。" : $"因“{warning.Words}”，按所选不导入。";
            return new(row, [new(Column, fault)], [], Take: null) { Doubts = [doubt], IsKnown = chosen is not null };
        };
}
