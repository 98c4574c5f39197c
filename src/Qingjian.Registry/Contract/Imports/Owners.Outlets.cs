namespace Qingjian.Registry.Contract.Imports;

// Finds the outlet that a row refers to.
public sealed partial class Owners
{
    /// <summary>The outlet of a row, by code or by name, or null with a fault of its cell. The sender is asked about a name that is not registered, because
    /// even a firm with one outlet may have been sampled elsewhere.</summary>
    /// <param name="fileLabel">Identifies the file, for one that may name no outlet. The answer may be remembered, and must not apply to another file.</param>
    public SourceOutlet? FindOutlet(Cells cells, SourceEnterprise owner, string title = OutletTitle, string? fileLabel = null)
    {
        ArgumentNullException.ThrowIfNull(cells);
        ArgumentNullException.ThrowIfNull(owner);
        var (text, all) = (cells.Text(title), outlets[owner.Id].ToList());
        var (code, name) = (CodeText.Normalise(text, out _), UserInput.NameKey(text));
        if (all.Find(o => o.Code == code) is { } found)
        {
            cells.ReportStored(title, found.Code);
            return found;
        }
        var matches = all.FindAll(o => UserInput.NameKey(o.Name) == name || UserInput.NameKey(o.Code + o.Name) == name);
        if (matches is [var one])
        {
            cells.ReportMatch(title, FormatCodeAndName(one), "按排放口名称匹配。");
            return one;
        }
        if (matches.Count > 1)
            return cells.AskWhich(
                title,
                matches,
                FormatCodeAndName,
                "存在多个同名排放口。",
                $"“{owner.Name}”有{matches.Count}个排放口名为“{text}”，请改填排放口编号。"
            );
        var (contained, open) = (FindOutletCode(text), all.FindAll(o => !o.Closed));
        var coded = all.Find(o => o.Code == contained);
        if (TreatmentWords.FindUntreated(text) is { } word)
            return AskAboutInlet(cells, title, word, coded is null ? open : [coded]);
        if (coded is not null)
            return CheckNameBesideCode(cells, title, coded, all);
        if (text.Length == 0 && open.Count != 1 && fileLabel is null)
            cells.AddFault(title, "请填写排放口编号。");
        else if (contained is not null || (all.Count == 0 && text.Length > 0))
            cells.AddFault(title, $"“{owner.Name}”没有编号为{contained ?? code}的排放口，请先登记排放口。");
        else if (text.Length == 0)
            return cells.AskWhich(title, open, LabelWithFirm, "表中未填写排放口。", "请填写排放口编号。", open.Count > 1 ? fileLabel : null);
        else
            return cells.AskWhich(
                title,
                open,
                LabelWithFirm,
                "未登记该名称的排放口。",
                $"“{owner.Name}”没有名为“{text}”的排放口，请改填编号，或先登记排放口。"
            );
        return null;
    }

    /// <summary>The outlet number in a text; null unless there is exactly one.</summary>
    public static string? FindOutletCode(string text) =>
        OutletCode().Matches(UserInput.ToHalfWidth(text)).Select(code => code.Value.ToUpperInvariant()).Distinct().ToList() is [var one] ? one : null;

    /// <summary>The outlets of an enterprise, closed ones too.</summary>
    public IEnumerable<SourceOutlet> OutletsOf(SourceEnterprise owner) => outlets[owner.Id];

    private static SourceOutlet? CheckNameBesideCode(Cells cells, string title, SourceOutlet coded, List<SourceOutlet> all)
    {
        var name = UserInput.NameKey(cells.Text(title));
        if (all.Find(o => o != coded && UserInput.NameKey(coded.Code + o.Name) == name) is { } named)
            return cells.AskWhich(
                title,
                [coded, named],
                LabelWithFirm,
                "编号和名称分属不同的排放口。",
                $"{coded.Code}的名称不是“{named.Name}”，请核对排放口。"
            );
        cells.ReportStored(title, coded.Code, byDefault: true);
        return coded;
    }

    private static SourceOutlet? AskAboutInlet(Cells cells, string title, string word, List<SourceOutlet> candidates)
    {
        var why = $"写有“{word}”，可能是处理以前的点位。选定排放口的，会按排放限值判定超标。";
        var chosen = cells.AskMeaning(title, cells.Text(title), [Cells.LeaveOut, .. candidates.Select(LabelWithFirm).Order(StringComparer.Ordinal)], why);
        if (chosen == Cells.LeaveOut)
            cells.MarkKnown(title, "处理以前的点位，按所选不导入。");
        return candidates.Find(outlet => LabelWithFirm(outlet) == chosen);
    }

    private static string FormatCodeAndName(SourceOutlet outlet) => $"{outlet.Code} {outlet.Name}";

    private static string LabelWithFirm(SourceOutlet outlet) => $"{outlet.EnterpriseName} {outlet.Code} {outlet.Name}";

    [GeneratedRegex("(?<![A-Za-z0-9])D[AW][0-9]{3}(?![0-9])", RegexOptions.IgnoreCase)]
    private static partial Regex OutletCode();
}
