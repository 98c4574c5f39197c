using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Sources.Checks;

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
    public StableSourceRequest Check(
        StableSourceRequest form,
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

    private static string? ReadCreditCode(StableSourceRequest form, bool codeMayBeMissing, List<Refusal> faults, List<FormNote> notes)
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
    private static string? ReadPermit(StableSourceRequest form, bool fromList, string? stored, List<Refusal> faults, List<FormNote> notes)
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
                $"“{text}”可能是{zeroPadded.Code}（{zeroPadded.Name}，表格软件会去掉开头的0），也可能是{code}（{divisions.IndustryName(code)}），请填写4位代码或名称。"
            );
        else if (divisions.Industries.Find(code) is not { } industry)
            faults.Add("industry", $"未找到行业“{typed}”，请填写GB/T 4754-2017的4位小类代码或名称。");
        else if (industry.Level != "小类")
            notes.Add(new("industry", $"“{industry.Name}”是{industry.Level}，请在企业档案中补全到4位小类。"));

        return code;
    }

    [GeneratedRegex(@"^[0-9A-Z]{18}\d{3}[A-Z]$")]
    private static partial Regex PermitPattern();

    // 3011, C3011, C3011水泥制造, 3011 水泥制造.
    [GeneratedRegex(@"^[A-T]?(?<digits>\d{2,4})(?!\d)", RegexOptions.IgnoreCase)]
    private static partial Regex LeadingCode();
}
