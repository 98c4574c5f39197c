using Microsoft.AspNetCore.Mvc;

namespace Qingjian.Matters.CrossChecks.Tables;

/// <summary>Proposes what the columns of any sheet are, from their headings and their cells. Nothing is stored.</summary>
internal static partial class ProposeTable
{
    private const int HeadRows = 10,
        RowsLookedAt = 500,
        MaxSamples = 3;

    /// <summary>The roles that only one column of a table can have.</summary>
    public static readonly CrossRole[] SingleRoles =
    [
        CrossRole.Party,
        CrossRole.OtherParty,
        CrossRole.EndTime,
        CrossRole.Address,
        CrossRole.Longitude,
        CrossRole.Latitude,
        CrossRole.CreditCode,
        CrossRole.County,
        CrossRole.Industry,
    ];

    internal sealed record Column(string Heading, CrossRole Role, bool Identifies, IReadOnlyList<string> Samples);

    /// <param name="Head">Row of the headings, from 1.</param>
    internal sealed record View(string Name, string Sheet, IReadOnlyList<string> Sheets, int Head, int Rows, IReadOnlyList<Column> Columns);

    /// <param name="sheet">Name of the sheet; the longest when missing.</param>
    /// <param name="head">Row of the headings, from 1; detected when missing.</param>
    public static async Task<Outcome<View>> Handle(IFormFile file, [FromForm] string? sheet, [FromForm] int? head, CancellationToken ct)
    {
        using var content = new MemoryStream();
        await file.CopyToAsync(content, ct);
        content.Position = 0;
        if (!SheetReader.ReadAll(content).Try(out var sheets, out var why))
            return why;
        var table = sheets.Find(each => each.Name == sheet) ?? sheets.MaxBy(each => each.Rows.Count);
        var rows = table?.Rows.Where(row => !row.IsEmpty).ToList() ?? [];
        var headRow = rows.Find(row => row.Number == head) ?? rows.Take(HeadRows).MaxBy(CountWords);
        var below = rows.FindAll(row => row.Number > headRow?.Number);
        if (table is null || headRow is null || below.Count == 0)
            return Refusal.Of("import-columns", "未读取到表头及数据，请核对文件。");
        var columns = new List<Column>();
        foreach (var (at, cell) in headRow.Cells.Index())
        {
            var heading = UserInput.Line(cell);
            if (heading.Length is 0 or > CrossOwnTable.MaxHeadingLength || columns.Exists(column => column.Heading == heading))
                continue;
            var cells = below.Take(RowsLookedAt).Select(row => UserInput.TextOrEmpty(row.Cell(at))).ToList();
            var values = cells.FindAll(value => value.Length > 0);
            var role = ProposeRole(heading, values);
            role = role == CrossRole.Party && Has(role) ? CrossRole.OtherParty : role;
            if (SingleRoles.Contains(role) && Has(role))
                role = role == CrossRole.EndTime ? CrossRole.Time : CrossRole.Text;
            var identifies = role == CrossRole.Code && RecordNumber().IsMatch(heading) && values.Distinct().Count() == cells.Count;
            List<string> samples = [.. values.Distinct().Take(MaxSamples).Select(value => string.Concat(value.EnumerateRunes().Take(30)))];
            columns.Add(new(heading, role, identifies && !columns.Exists(column => column.Identifies), samples));
        }
        if (!Has(CrossRole.Party) && columns.FindIndex(column => column.Role == CrossRole.Text) is >= 0 and var first)
            columns[first] = columns[first] with { Role = CrossRole.Party };
        var name = NoName().Replace(Path.GetFileNameWithoutExtension(SentName.Sanitise(file.FileName)), "");
        return new View(name[..Math.Min(name.Length, 20)], table.Name, [.. sheets.Select(each => each.Name)], headRow.Number, below.Count, columns);

        bool Has(CrossRole role) => columns.Exists(column => column.Role == role);
    }

    // A title is one cell, however often it is repeated, and a row of data has figures.
    private static int CountWords(SheetRow row) => row.Cells.Distinct().Count(cell => cell.Any(char.IsLetter) && !char.IsAsciiDigit(cell[0]));

    private static CrossRole ProposeRole(string heading, List<string> values)
    {
        return heading switch
        {
            _ when heading == "序号" || Names("电话", "手机", "身份证", "联系方式") => CrossRole.Unread,
            _ when Names("信用代码", "纳税人识别号") => CrossRole.CreditCode,
            _ when Names("经度") && Mostly(value => value.Any(char.IsAsciiDigit)) => CrossRole.Longitude,
            _ when Names("纬度") && Mostly(value => value.Any(char.IsAsciiDigit)) => CrossRole.Latitude,
            _ when Names("区县", "县区", "行政区") => CrossRole.County,
            _ when Names("行业") && Mostly(value => value.Any(char.IsAsciiDigit)) => CrossRole.Industry,
            _ when Names("地址", "地点", "住所", "位置") => CrossRole.Address,
            _ when PersonHeading().IsMatch(heading) && !Mostly(FirmName().IsMatch) => CrossRole.People,
            _ when CodeHeading().IsMatch(heading) => CrossRole.Code,
            _ when TimeHeading().IsMatch(heading) && Mostly(value => CrossCells.IsPeriod(UserInput.ToHalfWidth(value))) => CrossRole.Period,
            _ when Mostly(value => TwoDays().IsMatch(value)) => CrossRole.Period,
            _ when Mostly(value => value == "长期" || UserInput.ReadMoment(value).Try(out _, out _)) && (TimeHeading().IsMatch(heading) || !Mostly(IsNumber)) =>
                Names("至", "止", "结束", "到期", "有效期限") ? CrossRole.EndTime : CrossRole.Time,
            _ when Mostly(IsNumber) => CrossRole.Number,
            _ when Mostly(FirmName().IsMatch) || (PartyHeading().IsMatch(heading) && Mostly(value => value.Length > 3)) => CrossRole.Party,
            _ => CrossRole.Text,
        };

        bool Names(params string[] words) => words.Any(word => heading.Contains(word, StringComparison.Ordinal));

        bool Mostly(Func<string, bool> test) => values.Count > 0 && values.Count(test) >= values.Count * 0.7;

        bool IsNumber(string value) =>
            (Amounts.ExtractUnit(heading) is { Length: > 0 } unit ? Amounts.Read(value, unit) : UserInput.ReadNumber(value)).Try(out _, out _);
    }

    [GeneratedRegex("(公司|厂|店|站|院|所|中心|合作社|矿|养殖场|门诊部|卫生室)[)）]?$")]
    private static partial Regex FirmName();

    [GeneratedRegex("(单位|企业|机构|公司|纳税人|取水户|用户|商户)(名称)?$|^(名称|户名|当事人)$")]
    private static partial Regex PartyHeading();

    [GeneratedRegex("姓名|联系人|负责人|代表人|法人$|人员$|经办人|车主|驾驶员|司机")]
    private static partial Regex PersonHeading();

    [GeneratedRegex("(号|号码|代码|编码|VIN|车牌)$")]
    private static partial Regex CodeHeading();

    [GeneratedRegex("(编号|单号|流水号|证号|文号)$")]
    private static partial Regex RecordNumber();

    [GeneratedRegex("日期|时间|期限|有效期|所属期|期间|年度$|年份|月份|年月|季度$|时段")]
    private static partial Regex TimeHeading();

    [GeneratedRegex(@"^(19|20)[0-9]{2}\D.*[至~～].*(19|20)[0-9]{2}\D")]
    private static partial Regex TwoDays();

    [GeneratedRegex(@"[0-9]+[年月日]?|[^\p{L}]")]
    private static partial Regex NoName();
}
