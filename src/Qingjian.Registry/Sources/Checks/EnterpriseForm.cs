using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Sources.Checks;

/// <summary>An enterprise as a person enters it; the same for the page, the import and a script.</summary>
/// <param name="Name">Full name.</param>
/// <param name="CreditCode">统一社会信用代码; empty only with <paramref name="NoCreditCode"/>.</param>
/// <param name="NoCreditCode">The unit has none.</param>
/// <param name="PermitNo">排污许可证编号: 18 symbols, 3 digits, 1 letter.</param>
/// <param name="Division">6 or 9 digits.</param>
/// <param name="Industry">Four digits of GB/T 4754-2017.</param>
/// <param name="Address">Business address.</param>
/// <param name="LegalRepresentative">法定代表人.</param>
/// <param name="ContactName">Environment clerk.</param>
/// <param name="ContactPhone">His number; null leaves the stored one as it is.</param>
/// <param name="Longitude">Degrees in <paramref name="Datum"/>.</param>
/// <param name="Latitude">Degrees in <paramref name="Datum"/>.</param>
/// <param name="Datum">Datum of the coordinate.</param>
/// <param name="CoordinateConfirmed">The place was confirmed although it lies outside the division's border.</param>
/// <param name="Tags">E.g. 重点排污单位.</param>
/// <param name="State">Whether the enterprise is operating.</param>
/// <param name="Note">Free text.</param>
/// <param name="Version">The version shown; 0 for a new one.</param>
/// <param name="Kind">Kind of source; null leaves the stored one, and is an enterprise for a new one.</param>
/// <param name="LegalName">Name on the business licence where it is not <paramref name="Name"/>; null leaves the stored one.</param>
[StableSchema("SourceRequest")]
internal sealed record EnterpriseForm(
    [FormField<Enterprise>] string Name,
    string? CreditCode,
    bool NoCreditCode,
    string? PermitNo,
    string Division,
    string Industry,
    [FormField<Enterprise>(Optional = true)] string? Address,
    [FormField<Enterprise>(Optional = true)] string? LegalRepresentative,
    [FormField<Enterprise>(Optional = true)] string? ContactName,
    [FormField("联系电话", MaxLength = 40, Phone = true, Optional = true)] string? ContactPhone,
    double? Longitude,
    double? Latitude,
    Datum Datum,
    bool CoordinateConfirmed,
    IReadOnlyList<string>? Tags,
    EnterpriseState State,
    [FormField<Enterprise>(Optional = true)] string? Note,
    long Version,
    string? Kind = null,
    [FormField<Enterprise>(Optional = true)] string? LegalName = null
) : IPlant;

/// <summary>Checks and normalises what was entered about an enterprise.</summary>
internal sealed partial class EnterpriseCheck(Divisions divisions, PlaceCheck places, EntryLaw law)
{
    private static readonly FormFieldAttribute Tag = new("标签") { MaxLength = 20, Optional = true };

    /// <summary>The form with codes normalised and the coordinate in CGCS2000. Uniqueness is checked when the enterprise is stored.</summary>
    /// <param name="form">What was entered.</param>
    /// <param name="callerScope">Leading digits of the caller's area.</param>
    /// <param name="faults">Takes the faults.</param>
    /// <param name="notes">Takes the remarks on what is accepted.</param>
    /// <param name="fromList">Yearly lists give only the city and the broad class of industry; both are accepted with a note, as are a missing code and a
    /// permit that does not begin with one.</param>
    /// <param name="stored">The file being changed; incomplete values that it got from an imported list may stay.</param>
    public EnterpriseForm Check(
        EnterpriseForm form,
        string callerScope,
        List<Refusal> faults,
        List<FormNote> notes,
        bool fromList = false,
        Enterprise? stored = null
    )
    {
        if (law.Now.Sources.FirstOrDefault(each => each.Code == (form.Kind ?? Enterprise.OrdinaryKind)) is not { } kind)
        {
            faults.Add("kind", "请从列表中选择源的种类。");
            kind = law.Now.Sources[0];
        }
        // Only kinds of source that must have a credit code need to declare that they have none.
        form = FormFields.ReadRequest(form, faults) with { NoCreditCode = form.NoCreditCode || !kind.HasCreditCode };
        var codeMayBeMissing = fromList || stored is { CreditCodeUnknown: true };
        var division = places.Division(faults, notes, form.Division, callerScope, fromList || form.Division == stored?.Division);
        var at = places.CheckCoordinates(
            faults,
            notes,
            form.Longitude,
            form.Latitude,
            form.Datum,
            faults.HasField("division") ? "" : division,
            form.CoordinateConfirmed
        );
        // An imported list may omit the industry, and a file imported without one may be edited without adding it.
        var needsIndustry = kind.HasIndustry && !fromList && !(stored is { Industry: "" } && stored.Kind == kind.Code);
        var industry = needsIndustry || !string.IsNullOrWhiteSpace(form.Industry) ? ReadIndustry(form.Industry, faults, notes) : "";
        var industryRow = faults.HasField("industry") ? null : divisions.Industries.Find(industry);
        var entry = new EnterpriseRules.Entry(
            form,
            industryRow is null ? null : (industryRow.Name, industryRow.Level),
            codeMayBeMissing,
            fromList || industry == stored?.Industry
        );
        foreach (var rule in EnterpriseRules.All)
            if (rule.CheckNow(entry) is { } why)
                faults.Add(why);
        return form with
        {
            CreditCode = ReadCreditCode(form, codeMayBeMissing, faults, notes),
            PermitNo = ReadPermit(form, fromList, stored?.PermitNo, faults, notes),
            Division = division,
            Industry = industry,
            Longitude = at?.Longitude,
            Latitude = at?.Latitude,
            Tags = [.. (form.Tags ?? []).Select(t => FormFields.ReadText(Tag, "tags", t, faults)).Where(t => t.Length > 0).Distinct().Take(20)],
        };
    }

    private static string? ReadCreditCode(EnterpriseForm form, bool codeMayBeMissing, List<Refusal> faults, List<FormNote> notes)
    {
        if (string.IsNullOrWhiteSpace(form.CreditCode))
        {
            if (!form.NoCreditCode && codeMayBeMissing)
                notes.Add(new("creditCode", "没有信用代码，列入“信息待补全”；确无代码的单位请注明“无代码”。"));

            return null;
        }
        if (!CreditCode.Read(form.CreditCode, form.PermitNo).Try(out var read, out var why))
        {
            faults.Add("creditCode", why.Message + "。");
            return null;
        }
        foreach (var finding in read.Findings)
            notes.Add(new("creditCode", finding.Message + "。"));
        return read.Code.Value;
    }

    // HJ 608-2017: 18 + 3 digits + 1 letter; the letter is not verified. Ruling U15: the first 18 are checked like a credit code.
    private static string? ReadPermit(EnterpriseForm form, bool fromList, string? stored, List<Refusal> faults, List<FormNote> notes)
    {
        if (string.IsNullOrWhiteSpace(form.PermitNo))
            return null;
        var value = CodeText.Normalise(form.PermitNo, out _);
        if (!PermitPattern().IsMatch(value))
        {
            faults.Add("permitNo", $"排污许可证编号应为22位（18位代码、3位数字、1位字母），现为“{form.PermitNo.Trim()}”（{value.Length}位）。");
            return null;
        }
        if (!string.Equals(value, form.PermitNo.Trim(), StringComparison.Ordinal))
            notes.Add(new("permitNo", $"已将录入的“{form.PermitNo.Trim()}”规范为“{value}”。"));
        if (form.NoCreditCode || value == stored || CreditCode.Read(value[..18]).Try(out _, out var why))
            return value;
        // Permits that were issued to a unit before it had a credit code begin with another number.
        if (fromList)
            notes.Add(new("permitNo", "前18位不是有效的信用代码，已按原样登记，请对照许可证核对。"));
        else
            faults.Add("permitNo", $"排污许可证编号前18位有误：{why.Message}。");
        return value;
    }

    private string ReadIndustry(string? typed, List<Refusal> faults, List<FormNote> notes)
    {
        var text = UserInput.ToHalfWidth(typed ?? "");
        var code = LeadingCode().Match(text) is { Success: true } found
            ? found.Groups["digits"].Value
            : (divisions.Industries.FindByName(text) is [var named, ..] ? named.Code : text);
        // A spreadsheet turns 0313 into 313.
        var zeroPadded = text.Length == 3 && text == code ? divisions.Industries.Find($"0{code}") : null;
        if (zeroPadded is not null && divisions.Industries.Find(code) is null)
            code = zeroPadded.Code;
        if (code.Length == 0)
            faults.Add("industry", "请选择行业。");
        else if (zeroPadded is not null && zeroPadded.Code != code)
            faults.Add(
                "industry",
                $"“{text}”可能是{zeroPadded.Code}（{zeroPadded.Name}，表格软件会去掉开头的0），也可能是{code}（{divisions.IndustryName(code)}），请填写4位代码或者名称。"
            );
        else if (divisions.Industries.Find(code) is not { } industry)
            faults.Add("industry", $"没有“{typed}”这个行业，请填写GB/T 4754-2017的4位小类代码或者名称。");
        else if (industry.Level != "小类")
            notes.Add(new("industry", $"“{industry.Name}”是{industry.Level}，请在企业档案中补到4位小类。"));

        return code;
    }

    [GeneratedRegex(@"^[0-9A-Z]{18}\d{3}[A-Z]$")]
    private static partial Regex PermitPattern();

    // 3011, C3011, C3011水泥制造, 3011 水泥制造.
    [GeneratedRegex(@"^[A-T]?(?<digits>\d{2,4})(?!\d)", RegexOptions.IgnoreCase)]
    private static partial Regex LeadingCode();
}
