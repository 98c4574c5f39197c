namespace Qingjian.Registry.Contract.Imports;

/// <summary>Finds the enterprise and outlet that a row refers to: by credit code, permit or full name. Created by <see cref="ISources.LoadOwners"/>.</summary>
public sealed partial class Owners
{
    /// <summary>Usual title of the column that names the enterprise.</summary>
    public const string EnterpriseTitle = "企业代码或名称";

    /// <summary>Usual title of the column that names the outlet.</summary>
    public const string OutletTitle = "排放口编号";

    /// <summary>What other lists call the column of the enterprise.</summary>
    public static IReadOnlyList<string> EnterpriseHeadings { get; } =
    [
        "企业名称",
        "单位名称",
        "统一社会信用代码",
        "污染源名称",
        "信用代码",
        "排污单位",
        "排污单位名称",
        "企业详细名称",
        "受检单位",
        "受检单位名称",
        "被测单位",
        "污水处理厂名称",
    ];

    /// <summary>What other lists call the column of the outlet.</summary>
    public static IReadOnlyList<string> OutletHeadings { get; } =
    [
        "排口编号",
        "排污口编号",
        "排放口代码",
        "监测点编号",
        "排口",
        "排放口名称",
        "排放口",
        "监测点位",
        "点位名称",
        "采样点位",
        "检测点位",
        "监测点名称",
        "监测点位名称",
        "排口名称",
        "采样点",
        "监测点",
        "采样位置",
        "采样地点",
        "点位",
    ];

    private const int ShortestStem = SimilarNames<SourceEnterprise>.ShortestStem;
    private static readonly string[] LegalForms = ["股份有限公司", "有限责任公司", "有限公司", "公司"];

    private readonly Lazy<SimilarNames<SourceEnterprise>> similarNames;
    private readonly Lazy<ILookup<string, SourceEnterprise>> byStem;
    private readonly Lazy<List<(string Stem, SourceEnterprise Source)>> stems;
    private readonly SourceEnterprise? onlyEnterprise;
    private readonly ILookup<string?, SourceEnterprise> byCode;
    private readonly ILookup<string?, SourceEnterprise> byPermit;
    private readonly ILookup<string, SourceEnterprise> byLegalName;
    private readonly ILookup<string, SourceEnterprise> byName;
    private readonly ILookup<string, SourceOutlet> outlets;

    /// <param name="enterprises">All that may be named.</param>
    /// <param name="allOutlets">Their outlets.</param>
    /// <param name="merged">Names of merged files, with the enterprise that each means now.</param>
    internal Owners(
        IReadOnlyCollection<SourceEnterprise> enterprises,
        IEnumerable<SourceOutlet> allOutlets,
        IEnumerable<(string Name, SourceEnterprise Now)> merged
    )
    {
        onlyEnterprise = enterprises.Count == 1 ? enterprises.First() : null;
        byCode = enterprises.ToLookup(e => e.CreditCode);
        byPermit = enterprises.ToLookup(e => e.PermitNo);
        byLegalName = enterprises.Where(e => e.LegalName.Length > 0).ToLookup(e => UserInput.NameKey(e.LegalName));
        byName = enterprises
            .Select(e => (e.Name, Now: e))
            .Concat(merged)
            .Select(e => (Key: UserInput.NameKey(e.Name), e.Now))
            .Distinct()
            .ToLookup(e => e.Key, e => e.Now);
        outlets = allOutlets.ToLookup(o => o.EnterpriseId);
        stems = new(() => [.. enterprises.Select(e => (Stem(e.Name), e))]);
        byStem = new(() => stems.Value.ToLookup(e => e.Stem, e => e.Source));
        similarNames = new(() => new(enterprises, e => e.Name));
    }

    /// <summary>The enterprise of a row, or null with a fault on its cell. A caller who may see only one enterprise need not name it.</summary>
    public SourceEnterprise? FindEnterprise(Cells cells, string title = EnterpriseTitle)
    {
        ArgumentNullException.ThrowIfNull(cells);
        var text = cells.Text(title);
        if (text.Length == 0 && onlyEnterprise is not null)
        {
            cells.ReportFilled(title, onlyEnterprise.Name, "未填写，取唯一的一家。");
            return onlyEnterprise;
        }
        if (text.Length == 0)
        {
            cells.AddFault(title, "请填写企业的统一社会信用代码或全称。");
            return null;
        }
        var matches = FindByText(text);
        if (matches.Count == 1 || (matches.Count > 1 && matches.All(e => e.CreditCode is not null && e.CreditCode == matches[0].CreditCode)))
            return Pick(matches, text, cells, title);
        return matches.Count > 1
            ? cells.AskWhich(title, matches, Label, $"有{matches.Count}家同名企业。", $"有{matches.Count}家企业名为“{text}”，请改填统一社会信用代码。")
            : TakeOtherLegalForm(cells, title)
                ?? cells.AskWhich(
                    title,
                    FindSimilar(text),
                    Label,
                    "未登记该名称，仅有相近的名称。",
                    $"管辖范围内未登记“{text}”，请先登记企业，或核对代码和名称。"
                );
    }

    /// <summary>The enterprise of a row that has separate columns for code and name. The code decides; the name chooses among the code's plants, and is used
    /// alone if there is no code.</summary>
    public SourceEnterprise? FindEnterprise(Cells cells, string codeTitle, string nameTitle)
    {
        ArgumentNullException.ThrowIfNull(cells);
        var code = Plants.NormaliseCode(cells.Text(codeTitle));
        if (byCode[code].ToList() is [_, ..] plants)
            return Pick(plants, cells.Text(nameTitle), cells, nameTitle);
        var matches = FindEnterprise(cells, cells.Text(nameTitle).Length > 0 ? nameTitle : codeTitle);
        if (matches?.CreditCode is not { } registered || !code.Any(char.IsAsciiDigit) || code.Length == 1 || code == matches.PermitNo)
            return matches;
        cells.AddFault(codeTitle, $"“{matches.Name}”登记的信用代码是{registered}，与此处的{code}不同，请核对。");
        return null;
    }

    /// <summary>For a table that also holds unregistered firms: returns the source that a similar name means, and asks the sender unless only the legal form
    /// differs. Null if the name or code is registered as written, if nothing is similar, if he chooses none of them, and while the row waits.</summary>
    public SourceEnterprise? AskAboutSimilar(Cells cells, string title, string code)
    {
        ArgumentNullException.ThrowIfNull(cells);
        var name = cells.Text(title);
        if (FindByText(name).Count > 0 || (!string.IsNullOrEmpty(code) && FindByText(code).Count > 0))
            return null;
        if (TakeOtherLegalForm(cells, title, code ?? "") is { } same)
            return same;
        var similar = FindSimilar(name).Where(each => string.IsNullOrEmpty(code) || each.CreditCode is null).DistinctBy(Label).ToList();
        if (similar.Count == 0)
            return null;
        var chosen = cells.AskMeaning(
            title,
            name,
            [.. similar.Select(Label).Order(StringComparer.Ordinal), Cells.NoneOfThem],
            "未登记该名称，仅有相近的名称。"
        );
        if (chosen == Cells.NoneOfThem)
            cells.ReportStored(title, name);
        return similar.Find(each => Label(each) == chosen);
    }

    /// <summary>The sources that a text may mean: those of this credit code, else of this permit, name, or name on the business licence.</summary>
    public IReadOnlyList<SourceEnterprise> FindByText(string text)
    {
        var (code, name) = (Plants.NormaliseCode(text), UserInput.NameKey(text));
        return [.. new[] { byCode[code], byPermit[code], byName[name], byLegalName[name] }.FirstOrDefault(found => found.Any()) ?? []];
    }

    /// <summary>The name of the only registered enterprise that a text contains, such as the name of a file. A name that appears without its legal form is
    /// returned without it, so that the import asks.</summary>
    public string? ExtractName(string text)
    {
        var key = UserInput.NameKey(text);
        var containedStems = stems.Value.Where(e => e.Stem.Length >= ShortestStem && key.Contains(e.Stem, StringComparison.Ordinal)).ToList();
        // The name of a plant contains the name of its company.
        return containedStems
                .Where(e => !containedStems.Exists(other => other.Stem != e.Stem && other.Stem.Contains(e.Stem, StringComparison.Ordinal)))
                .Select(e => key.Contains(UserInput.NameKey(e.Source.Name), StringComparison.Ordinal) ? e.Source.Name : e.Stem)
                .Distinct()
                .ToList()
                is [var one]
                ? one
            : byName.Select(same => same.Key).Where(name => name.Length >= ShortestStem && key.Contains(name, StringComparison.Ordinal)).ToList() is [var whole]
                ? whole
            : null;
    }

    // The text is a name or a permit number, because a row has one cell for either.
    private static SourceEnterprise? Pick(IReadOnlyList<SourceEnterprise> plants, string text, Cells cells, string title)
    {
        if (!Plants.Pick(plants, text, text).Try(out var plant, out var why))
            return cells.AskWhich(title, plants, Label, $"该单位有{plants.Count}个厂区。", why.Message);
        var code = Plants.NormaliseCode(text);
        cells.ReportMatch(
            title,
            plant.Name,
            text.Length == 0 || code == plant.CreditCode || code == plant.PermitNo ? null
                : UserInput.NameKey(text) == UserInput.NameKey(plant.LegalName) ? "按营业执照名称匹配。"
                : "登记的名称与表中不同：按代码或合并前的名称匹配，请核对。"
        );
        return plant;
    }

    private static string Label(SourceEnterprise source) =>
        $"{source.Name}（{source.DivisionName}{((source.PermitNo ?? source.CreditCode) is { } code ? $"，{code}" : "")}）";

    /// <summary>The enterprises whose name resembles a text, see <see cref="SimilarNames{T}.FindAll"/>.</summary>
    public IReadOnlyList<SourceEnterprise> FindSimilar(string text) => similarNames.Value.FindAll(text);

    // A name without any legal form may be short for a firm that is not registered, so it is asked about.
    private SourceEnterprise? TakeOtherLegalForm(Cells cells, string title, string code = "")
    {
        var text = cells.Text(title);
        if (
            !HasLegalForm(text)
            || byStem.Value[Stem(text)].ToList() is not [var one]
            || !HasLegalForm(one.Name)
            || (code.Length > 0 && one.CreditCode is not null)
        )
            return null;
        cells.ReportMatch(title, one.Name, "与登记的名称只有公司类型不同。");
        return one;
    }

    private static bool HasLegalForm(string name) => name.Contains("公司", StringComparison.Ordinal);

    /// <summary>A name without its legal form.</summary>
    public static string Stem(string name) => LegalForms.Aggregate(UserInput.NameKey(name), (rest, form) => rest.Replace(form, "", StringComparison.Ordinal));
}
