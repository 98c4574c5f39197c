using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.ImportedHistory;

/// <summary>Whom and where a row is about.</summary>
/// <param name="Name">As the row has it.</param>
/// <param name="Code">Credit code or 组织机构代码 as the row has it.</param>
/// <param name="Source">The registered source; null for anybody else.</param>
/// <param name="Division">The division of the row, else of the source, else of the importing user.</param>
internal sealed record PastParty(string Name, string? Code, SourceEnterprise? Source, string Division);

/// <summary>An officer that a row names; one who is not on post today has no card.</summary>
internal sealed record PastOfficer(string Name, PersonCard? Card)
{
    /// <summary>Officers who have left are identified by their name.</summary>
    public string Id => Card?.PersonId ?? $"past:{Name}";
}

/// <summary>Reads the cells that all historical tables have: party, county, officers and days.</summary>
internal sealed class PastReader(MattersDb db, ISources sources, IDivisions divisions, IOfficers officers)
{
    public const string Code = "统一社会信用代码",
        Plant = "厂区",
        Division = "区县";

    private static readonly string[] UnknownPartyWords = ["不详", "未知", "不明", "不清楚", "待查", "无名氏"];
    private readonly Dictionary<string, ILookup<string, PersonCard>> people = [];
    private ILookup<string, SourceEnterprise> byCode = null!,
        byName = null!;
    private Owners owners = null!;

    /// <summary>The rows were accepted by an earlier release, so values that a person would be asked to clarify are left open instead.</summary>
    public bool Lenient { get; set; }

    /// <summary>The columns that <see cref="ReadParty"/> reads beside the name.</summary>
    public static IEnumerable<TemplateColumn> PartyColumns =>
        [
            new(Code, "如有请填写，用于匹配企业档案；也可填写9位组织机构代码，请勿填写身份证号码。", Width: 22)
            {
                Also = ["信用代码", "行政相对人代码", "组织机构代码", "CF_XDR_SHXYM"],
            },
            new(Plant, "如同一家单位登记了多个厂区，请填写其中一个的登记名称。", Width: 24) { Also = ["厂区名称"] },
            new(Division, "县（市、区）的名称或6位代码；不填时取企业所在地，没有企业的为本单位的区域。", Width: 14)
            {
                Also = ["所在区县", "所属区县", "县区", "行政区", "行政区域", "区划代码", "县（市、区）"],
            },
        ];

    /// <summary>Loads the registered sources. Call this before reading the first row.</summary>
    public async Task Load(CancellationToken ct)
    {
        (var all, owners) = (await sources.AllEnterprises(ct), await sources.LoadOwners(ct));
        byCode = all.Where(each => each.CreditCode is { Length: 18 })
            .SelectMany(each => new[] { each.CreditCode!, each.CreditCode![8..17] }, (source, code) => (source, code))
            .ToLookup(each => each.code, each => each.source);
        // A decision names the company, whatever its plants are called.
        byName = all.SelectMany(each => new[] { each.Name, each.PartyName }.Select(UserInput.NameKey).Distinct(), (source, name) => (source, name))
            .ToLookup(each => each.name, each => each.source);
    }

    /// <summary>Wraps a check so that a party whose name resembles that of a source is matched or asked about, as in every import. The source is written into
    /// the column of the plant, so the party keeps the name that the paper gives it and a correction needs no answer.</summary>
    public CheckRow WithSimilarParties(CheckRow check, IReadOnlyList<TemplateColumn> columns, string title)
    {
        var plantAt = columns.Select(column => column.Title).ToList().IndexOf(Plant);
        return async row =>
        {
            var cells = new Cells(columns, row);
            if (row.Exported || cells.Optional(Plant) is not null || byCode.Contains(Plants.NormaliseCode(cells.Text(Code))))
                return await check(row);
            var source = owners.AskAboutSimilar(cells, title, cells.Text(Code));
            var asked = cells.ToCheckedRow(new Dictionary<string, string>(), () => Task.FromResult<AuditRecord?>(null));
            if (asked.Doubts.Any(doubt => doubt.Chosen is null))
                return asked;
            if (source is null)
                return await check(row) is var plain && asked.Doubts.Count == 0 ? plain : plain with { Doubts = [.. asked.Doubts, .. plain.Doubts] };
            var found = await check(row with { Cells = [.. row.Cells.Select((text, at) => at == plantAt ? source.Name : text)] });
            var why = asked.Doubts.Count > 0 ? "已按您的选择归入该企业的档案。" : "与登记的名称只有公司类型不同，归入该企业的档案。";
            return found with { Row = row, Doubts = [.. asked.Doubts, .. found.Doubts], Stored = [.. found.Stored, new(plantAt, source.Name, why)] };
        };
    }

    /// <summary>Reads the party of a row. The code decides; among several plants that share it, the plant whose name or county matches is chosen.</summary>
    /// <param name="cells">The row.</param>
    /// <param name="title">Column of the name.</param>
    /// <param name="required">Whether a row without a name is rejected.</param>
    public PastParty ReadParty(Cells cells, string title, bool required = true)
    {
        var (name, code) = (cells.ReadLine(title), ReadCode(cells));
        if (UnknownPartyWords.Contains(name))
            name = "";
        var county =
            cells.Optional(Division) is not { } typed ? null
            : Lenient ? divisions.CodeOf(typed, db.Caller.Division)
            : cells.ReadDivision(Division, divisions, db.Caller.Division);
        var source = FindSource(cells, title, name, code, county);
        if (name.Length == 0 && source is null && required)
            cells.AddFault(title, $"无法确定{title}的身份，该行不能导入。请查对原件，填写全称或姓名；其他行不受影响，该行可以下载后补好再上传。");
        var division = county ?? source?.Division ?? db.Caller.DivisionCode;
        if (!Lenient && (divisions.Find(division) is null || !division.StartsWith(db.Caller.Division, StringComparison.Ordinal)))
            cells.AddFault(Division, "请填写管辖范围内的县（市、区）。");
        cells.ReportDivision(
            Division,
            divisions,
            division,
            county is not null ? null
                : source is null ? "未填写，按您的管辖范围。"
                : "未填写，取企业所在地。",
            byDefault: county is null && source is not null
        );
        if (name.Length == 0 && cells.Text(title).Length + (source?.Name.Length ?? 0) > 0)
            cells.ReportStored(title, source?.Name ?? "", source is null ? "不是名称，按未填写处理。" : "按代码找到。");
        if (code is not null)
            cells.ReportStored(Code, code);
        return new(name.Length > 0 ? name : source?.Name ?? "", code, source, division);
    }

    /// <summary>Adds a note that an unregistered party is imported without an enterprise file.</summary>
    public static void NoteUnregistered(Cells cells, string title, PastParty party)
    {
        if (party is { Source: null, Name.Length: > 0 })
            cells.Note(title, "未登记为污染源：照常导入，但不进入企业档案和信用评价。如为已登记企业，请核对名称或填写代码；如日后登记，重新导入本表即可归入。");
    }

    /// <summary>The officers of a cell, with 、 between them; 张三（西夏分局） tells namesakes apart.</summary>
    public async Task<List<PastOfficer>> ReadOfficers(Cells cells, string title, string division, CancellationToken ct)
    {
        var names = UserInput.ToHalfWidth(cells.ReadLine(title)).Split(['、', ',', ';', '/'], StringSplitOptions.RemoveEmptyEntries);
        if (names.Length == 0 || divisions.Find(division) is null)
            return [];
        if (!people.TryGetValue(division[..4], out var cardsByName))
            people[division[..4]] = cardsByName = (await officers.ListColleagues(division, ct))
                .SelectMany(card => new[] { card.Name, $"{card.Name}({card.Organisation.ShortName})" }, (card, name) => (card, name))
                .ToLookup(each => UserInput.NameKey(each.name), each => each.card);
        // Spaces may occur between names, and also within a name of two characters.
        List<PastOfficer> named =
        [
            .. names
                .SelectMany(name => UserInput.NameKey(name).Length > 3 && !cardsByName.Contains(UserInput.NameKey(name)) ? name.Split(' ') : [name])
                .Select(UserInput.NameKey)
                .Where(name => name.Length > 0)
                .Distinct()
                .Select(name => cardsByName[name].ToList() is [var only] ? new PastOfficer(only.Name, only) : new(name, Card: null)),
        ];
        if (named.Find(one => cardsByName[UserInput.NameKey(one.Name)].Count() > 1 && one.Card is null) is { } namesake)
            cells.Note(title, $"有多名在岗人员名为“{namesake.Name}”，仅记录姓名，不计入其中任何一位；如需计入，请填写为“姓名（机构简称）”。");
        cells.ReportStored(title, string.Join('、', named.Select(one => one.Name)));
        return named;
    }

    /// <summary>Reads a day that is today or earlier; null if the cell is empty or invalid.</summary>
    /// <param name="cells">The row.</param>
    /// <param name="title">Column.</param>
    /// <param name="required">Whether a row without the day is rejected.</param>
    /// <param name="after">The column and day of an earlier event that this day must not precede.</param>
    public DateOnly? ReadDay(Cells cells, string title, bool required = false, (string Title, DateOnly? Day) after = default)
    {
        var day = cells.Day(title);
        if (day is null && required)
            cells.AddFault(title, $"请填写{title}。");
        else if (day > db.Today)
            cells.AddFault(title, $"{title}不能晚于今天。");
        else if (day?.Year < 1979)
            cells.AddFault(title, $"{title}是{day.Value.Year}年，请核对年份。");
        else if (day < after.Day)
            cells.AddFault(title, $"{title}早于{after.Title}，请核对年份和月份。");
        else
            return day;
        return null;
    }

    private static string? ReadCode(Cells cells)
    {
        if (cells.Optional(Code) is not { } typed)
            return null;
        if (CreditCode.ReadOrganisationCode(typed) is { } older)
            return older;
        if (CreditCode.Read(typed).Try(out var code, out var why))
            return code.Code.Value;
        cells.AddFault(Code, why.Message);
        return null;
    }

    private SourceEnterprise? FindSource(Cells cells, string title, string name, string? code, string? county)
    {
        var plant = cells.Optional(Plant);
        var key = UserInput.NameKey(plant ?? name);
        // A namesake with another code is somebody else.
        List<SourceEnterprise> candidates =
            code is not null && byCode.Contains(code) ? [.. byCode[code]] : [.. byName[key].Where(each => code is null || each.CreditCode is null)];
        if (candidates.FindAll(each => UserInput.NameKey(each.Name) == key) is { Count: > 0 } named)
            candidates = named;
        else if (plant is not null)
        {
            cells.AddFault(Plant, candidates.Count == 0 ? $"未登记“{plant}”，请核对名称，或先登记该厂区。" : DescribePlantChoice(candidates));
            return null;
        }
        if (candidates.Count > 1 && candidates.FindAll(each => each.Division == county) is [var inCounty])
            return inCounty;
        // The user is asked to choose only among the plants of one company. Namesakes with different codes leave the row without an enterprise file until its
        // code is given.
        if (candidates.Count > 1 && !Lenient && candidates.DistinctBy(each => each.CreditCode).Count() == 1)
            cells.AddFault(Plant, DescribePlantChoice(candidates));
        else if (candidates is [var only] && plant is null && name.Length > 0 && UserInput.NameKey(only.Name) != key)
            cells.Note(title, $"按代码归入“{only.Name}”的档案。");
        return candidates is [var one] ? one : null;

        static string DescribePlantChoice(List<SourceEnterprise> plants) =>
            $"该单位登记了{string.Join('、', plants.Take(6).Select(each => $"“{each.Name}”（{each.DivisionName}）"))}，请在“{Plant}”中填写其中一个的名称，同名的再填写{Division}。";
    }
}
