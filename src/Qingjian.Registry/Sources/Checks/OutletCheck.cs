using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Sources.Checks;

/// <summary>Checks what was entered about an outlet.</summary>
internal sealed partial class OutletCheck(PlaceCheck places)
{
    public StableOutletRequest Check(StableOutletRequest form, string division, DateOnly today, List<Refusal> faults, List<FormNote> notes)
    {
        form = FormFields.ReadRequest(form, faults);
        var code = CodeText.Normalise(form.Code, out _);
        if (code.Length == 0)
            faults.Add("code", "请填写排放口编号。");
        else if (!CodePattern().IsMatch(code))
            faults.Add("code", $"排放口编号“{form.Code.Trim()}”应为DA（废气）或DW（废水）加3位数字，如DA001。");
        else if (Enum.IsDefined(form.Medium) && code[1] == 'A' != (form.Medium == Medium.Air))
            faults.Add("code", $"编号{code}是{(code[1] == 'A' ? "废气" : "废水")}排放口，与所选介质不符。");
        if (!Enum.IsDefined(form.Medium))
            faults.Add("medium", "请选择废水或废气。");

        if (form.ReferenceOxygen is { } oxygen)
        {
            if (form.Medium == Medium.Water)
                faults.Add("referenceOxygen", "废水排放口没有基准氧含量，请留空。");
            else if (oxygen is < 0 or >= 21)
                faults.Add("referenceOxygen", $"基准氧含量应在0到21%之间，现为{oxygen}。");
        }
        if (form.BuiltOn is { } built && (built > today || built.Year < 1949))
            faults.Add("builtOn", "建成日期不得早于1949年，不得晚于今天。");
        var at = places.CheckCoordinates(faults, notes, form.Longitude, form.Latitude, form.Datum, division, form.CoordinateConfirmed);
        return form with { Code = code, Longitude = at?.Longitude, Latitude = at?.Latitude, Traits = form.Traits ?? [], Note = form.Note ?? "" };
    }

    [GeneratedRegex("^D[AW][0-9]{3}$")]
    private static partial Regex CodePattern();
}
