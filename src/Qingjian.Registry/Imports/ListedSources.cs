using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Sources.Checks;

namespace Qingjian.Registry.Imports;

/// <summary>Fills in values that published lists of sources leave out but other cells of the row reveal. Each such value is reported in a note.</summary>
internal static class ListedSources
{
    private const int LongestPlace = 20;

    /// <summary>Sets the credit code without any site number after it; if the cell is empty, uses the code in the permit number.</summary>
    public static StableSourceRequest FillCreditCode(StableSourceRequest form, List<FormNote> notes)
    {
        var code = Plants.NormaliseCode(form.CreditCode);
        var permitCode = CreditCode.ExtractFromPermit(form.PermitNo);
        if (code.Length > 1)
        {
            // Only a valid code gets this note; the refusal of an invalid code already suggests the permit's code.
            if (permitCode is not null && permitCode != code && CreditCode.Read(code).Try(out _, out _))
                notes.Add(new("creditCode", $"与排污许可证编号的前18位（{permitCode}）不同，请核对。"));
            if (code == CodeText.Normalise(form.CreditCode, out _))
                return form;
            notes.Add(new("creditCode", $"“{form.CreditCode}”括号中的厂区序号不是代码的一部分，已读取为{code}。"));
            return form with { CreditCode = code };
        }
        // A single character, such as 0, is a placeholder and not a code.
        if (code.Length == 1)
            notes.Add(new("creditCode", $"“{code}”不是代码，按未填写处理。"));
        if (permitCode is null || form.NoCreditCode)
            return form with { CreditCode = null };
        notes.Add(new("creditCode", $"表中没有信用代码，已取排污许可证编号的前18位{permitCode}，请对照营业执照核对。"));
        return form with { CreditCode = permitCode };
    }

    /// <summary>The county where the row names only a city, or no place: by the coordinate, else by the address, else the caller's own area.</summary>
    /// <param name="form">The row.</param>
    /// <param name="scope">Leading digits of the caller's area.</param>
    /// <param name="divisions">Names and borders.</param>
    /// <param name="notes">Collects the note.</param>
    public static StableSourceRequest FillCounty(StableSourceRequest form, string scope, IDivisions divisions, List<FormNote> notes)
    {
        var named = divisions.Find(divisions.CodeOf(form.Division, scope));
        if (form.Division.Length > 0 && named is not { Level: "city" })
            return form with { Division = named?.Code ?? form.Division };
        var areaPrefix = named?.Code[..4] ?? scope;
        var (byPlace, byAddress) = (FindCountyByPlace(form, areaPrefix, divisions), FindCountyByAddress(form.Address ?? "", areaPrefix, divisions));
        if ((byPlace ?? byAddress) is { } county)
        {
            var doubt = byAddress is not null && byAddress != county ? $"；但地址为{divisions.NameOf(byAddress)}，请核对" : "";
            notes.Add(new("division", $"表中没有县（市、区），已按{(byPlace is null ? "地址" : "坐标")}定为{divisions.NameOf(county)}{doubt}。"));
            return form with { Division = county };
        }
        if (named is not null || scope.Length < 4)
            return form with { Division = named?.Code ?? "" };
        var callerDivision = scope.PadRight(6, '0');
        notes.Add(new("division", $"表中没有区划，地址和坐标也无法判断县（市、区），已按您的管辖范围登记在{divisions.NameOf(callerDivision)}。"));
        return form with { Division = callerDivision };
    }

    /// <summary>Shows the coordinate that is stored where the row gave it in another datum.</summary>
    public static void ShowConverted(Cells cells, Datum datum, double? longitude, double? latitude)
    {
        if (datum is not (Datum.Gcj02 or Datum.Bd09) || longitude is not { } east || latitude is not { } north)
            return;
        cells.ReportStored("经度", east.ToString("0.######", CultureInfo.InvariantCulture));
        cells.ReportStored("纬度", north.ToString("0.######", CultureInfo.InvariantCulture));
    }

    private static string? FindCountyByPlace(StableSourceRequest form, string areaPrefix, IDivisions divisions)
    {
        if (form is not { Longitude: { } longitude, Latitude: { } latitude } || !new Coordinates(longitude, latitude).AreInChina)
            return null;
        var at = PlaceCheck.ToCgcs2000(longitude, latitude, form.Datum);
        return divisions.Locate(at.Longitude, at.Latitude) is { } code && IsCounty(code, areaPrefix, divisions) ? code : null;
    }

    // The first county that is named in full: 西夏路 does not lie in 西夏区. An address in another city may name a namesake.
    private static string? FindCountyByAddress(string address, string areaPrefix, IDivisions divisions)
    {
        if (divisions.Read(address, areaPrefix).Elsewhere is not null)
            return null;
        var text = UserInput.NameKey(address);
        for (var end = 2; end <= Math.Min(text.Length, 2 * LongestPlace); end++)
        {
            if (text[end - 1] is not ('区' or '县' or '市' or '旗'))
                continue;
            for (var start = Math.Max(0, end - LongestPlace); start < end - 1; start++)
                if (divisions.CodeOf(text[start..end], areaPrefix) is var code && IsCounty(code, areaPrefix, divisions))
                    if (text[..end].EndsWith(divisions.Find(code)!.Name, StringComparison.Ordinal))
                        return code;
        }
        return null;
    }

    private static bool IsCounty(string code, string areaPrefix, IDivisions divisions) =>
        code.StartsWith(areaPrefix, StringComparison.Ordinal) && divisions.Find(code) is { Level: not ("city" or "province") };
}
