using Qingjian.Registry.Contract;
using Qingjian.Registry.Credit;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.Risk;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry;

// The requests and answers of the stable interface. Other programs rely on their names and fields, except those marked [PagesOnly].

internal sealed record StableSourceSummary(
    string Id,
    string Name,
    string? CreditCode,
    bool CreditCodeUnknown,
    string? PermitNo,
    string Division,
    string DivisionName,
    string Industry,
    string IndustryName,
    string Address,
    int WaterOutlets,
    int AirOutlets,
    int Monitors,
    EnterpriseState State,
    string Condition,
    [property: ToneWord, PagesOnly] string ConditionTone,
    IReadOnlyList<string> Tags,
    IReadOnlyList<string> Labels,
    RiskLevel? Risk,
    CreditLevel? Credit,
    string Kind,
    string KindName
)
{
    /// <summary>Day of the last inspection that officers reported. Only the bureau's staff are told, and only for today's list.</summary>
    [PagesOnly]
    public DateOnly? LastVisitOn { get; init; }

    /// <summary>Problems that are not closed and confirmed violations on which nothing is decided; null as for <see cref="LastVisitOn"/>.</summary>
    [PagesOnly]
    public int? OpenProblems { get; init; }

    [PagesOnly]
    public DateOnly? PermitUntil { get; init; }
}

internal sealed record StableSource(
    string Id,
    string Name,
    string? CreditCode,
    string? PermitNo,
    string Division,
    string DivisionName,
    string Industry,
    string IndustryName,
    string Address,
    string LegalRepresentative,
    string ContactName,
    string ContactPhone,
    double? Longitude,
    double? Latitude,
    Datum Datum,
    IReadOnlyList<string> Tags,
    EnterpriseState State,
    string Note,
    long Version,
    string Condition,
    [property: ToneWord, PagesOnly] string ConditionTone,
    IReadOnlyList<StableOutlet> Outlets,
    IReadOnlyList<StableLogger> Monitors,
    string Kind,
    string KindName,
    DateOnly KnownFrom,
    IReadOnlyList<StableSourceListing> Lists,
    IReadOnlyList<string> Labels,
    string? MergedInto,
    string LegalName,
    bool CreditCodeUnknown,
    IReadOnlyList<StableRelatedSource> Sisters,
    [property: PagesOnly] IReadOnlyList<string> Lacks,
    IReadOnlyList<string> FormerNames
);

/// <summary>Another plant of the same company, within the caller's area.</summary>
internal sealed record StableRelatedSource(string Id, string Name, string? PermitNo, string DivisionName);

/// <param name="Id">Id of the source's entry on the list.</param>
/// <param name="ExemptsFromVisit">Whether the source is exempt from visits unless there is a clue.</param>
internal sealed record StableSourceListing(string Id, string Name, DateOnly? Until, bool ExemptsFromVisit);

internal sealed record StableOutlet(
    string Id,
    string Code,
    string Name,
    Medium Medium,
    decimal? ReferenceOxygen,
    DateOnly? BuiltOn,
    IReadOnlyList<string> Traits,
    double? Longitude,
    double? Latitude,
    Datum Datum,
    bool Closed,
    string Note,
    long Version,
    IReadOnlyList<StableOutletFactor> Factors,
    IReadOnlyList<StableOutletStandard> Standards,
    IReadOnlyList<StableOutletLimit> Limits,
    [property: PagesOnly] IReadOnlyList<ShownLimit> InForce
);

internal sealed record StableOutletFactor(string Code, string Name, string Unit, int Decimals, decimal? YearlyTonnes);

internal sealed record StableOutletStandard(string StandardNo, string Category, UnitAge Units, DateOnly From, DateOnly? Until);

/// <summary>A limit that holds for this outlet alone, such as one of its permit.</summary>
internal sealed record StableOutletLimit(
    string Code,
    LimitPeriod Period,
    decimal? Lower,
    decimal? Upper,
    string Unit,
    LimitBasis Basis,
    string Reference,
    DateOnly From,
    DateOnly? Until
);

internal sealed record StableLogger(
    string Id,
    string Mn,
    string Name,
    ProtocolEdition Edition,
    Medium Medium,
    string SystemType,
    CrcMode CrcMode,
    bool AcceptWrongLength,
    bool AcceptWrongPassword,
    int RtdInterval,
    int MinInterval,
    bool DataTimeIsPeriodEnd,
    bool HasKey,
    MonitorState State,
    string? SuccessorId,
    string Maker,
    string Model,
    long Version,
    IReadOnlyList<StableLoggerBinding> Bindings
);

internal sealed record StableLoggerBinding(
    string Id,
    string OutletId,
    string OutletCode,
    string OutletName,
    IReadOnlyList<string> Codes,
    bool Record,
    DateOnly From,
    DateOnly? Until
);

/// <param name="Secret">The password, or a code of six digits.</param>
internal sealed record StableConfirmationRequest(string Secret);

/// <param name="Code">A code of the authenticator or a recovery code. An account with a second factor is answered <c>code-wanted</c> without it.</param>
internal sealed record StableSignInRequest(string Name, string Password, string? Code = null);

/// <summary>Who has signed in, in which post. The fields for the pages are those of <see cref="SessionView"/>.</summary>
/// <param name="PasswordDue">The password must be changed before any other request is served.</param>
internal sealed record StableSession(
    string Name,
    IReadOnlyList<StablePost> Posts,
    StablePost Post,
    [property: PagesOnly] IReadOnlyList<Permission> Duties,
    [property: PagesOnly] bool Demo,
    bool PasswordDue
)
{
    /// <summary>A second factor must be set up before any other request is served.</summary>
    public bool FactorDue { get; init; }

    [PagesOnly]
    public bool Together { get; init; }

    [PagesOnly]
    public IReadOnlyList<string> Joined { get; init; } = [];

    [PagesOnly]
    public bool CameWithSlip { get; init; }

    [PagesOnly]
    public string PasswordRule { get; init; } = "";

    public static StableSession Of(SessionView view) =>
        new(view.Name, [.. view.Posts.Select(StablePost.Of)], StablePost.Of(view.Post), view.Duties, view.Demo, view.PasswordDue)
        {
            FactorDue = view.FactorDue,
            Together = view.Together,
            Joined = view.Joined,
            CameWithSlip = view.CameWithSlip,
            PasswordRule = view.PasswordRule,
        };
}

internal sealed record StablePost(string Id, string Title, string Organisation, string Division, string DivisionName, Role Role, string? EnterpriseId)
{
    /// <summary>Name of the enterprise; null for other posts.</summary>
    public string? Enterprise { get; init; }

    public static StablePost Of(SessionView.PostView view) =>
        new(view.Id, view.Title, view.Organisation, view.Division, view.DivisionName, view.Role, view.EnterpriseId) { Enterprise = view.Enterprise };
}

internal sealed record StableDivision(string Code, string Name, IReadOnlyList<StableDivision>? Children);

internal sealed record StableIndustry(string Code, string Name, string? Parent, string Level);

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
internal sealed record StableSourceRequest(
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

/// <summary>An outlet as a person enters it.</summary>
/// <param name="Code">DA or DW and three digits (HJ 608-2017).</param>
/// <param name="Name">E.g. 1号焚烧炉排气筒.</param>
/// <param name="Medium">Water or air; fixed once the outlet exists.</param>
/// <param name="ReferenceOxygen">基准氧含量, percent.</param>
/// <param name="BuiltOn">Day the unit was built.</param>
/// <param name="Traits">Traits of the rule files.</param>
/// <param name="Longitude">Degrees in <paramref name="Datum"/>.</param>
/// <param name="Latitude">Degrees in <paramref name="Datum"/>.</param>
/// <param name="Datum">Datum of the coordinate.</param>
/// <param name="CoordinateConfirmed">The place was confirmed although it lies outside the division's border.</param>
/// <param name="Closed">No longer used.</param>
/// <param name="Note">Free text.</param>
/// <param name="Version">The version shown; 0 for a new one.</param>
internal sealed record StableOutletRequest(
    [FormField("排放口编号")] string Code,
    [FormField("名称", MaxLength = 100)] string Name,
    [FormField("介质")] Medium Medium,
    [FormField("基准氧含量（%）", Optional = true, Hint = "需要折算的排气筒填写，如垃圾焚烧 11。")] decimal? ReferenceOxygen,
    [FormField("建成日期", Optional = true, Hint = "有的限值按建设时间区分。")] DateOnly? BuiltOn,
    [FormField("工艺特征", Optional = true, Hint = "部分限值只对这些工艺适用。")] IReadOnlyList<string>? Traits,
    double? Longitude,
    double? Latitude,
    Datum Datum,
    bool CoordinateConfirmed,
    bool Closed,
    [FormField("备注", MaxLength = 1000, Optional = true)] string? Note,
    long Version
);

/// <summary>The id and version of a saved row, with notes that the user should still look at.</summary>
internal sealed record StableSaved(string Id, long Version, IReadOnlyList<StableFieldNote> Notes)
{
    public static StableSaved Of(string id, long version, IEnumerable<FormNote> notes) =>
        new(id, version, [.. notes.Select(note => new StableFieldNote(note.Field, note.Message))]);
}

/// <summary>A remark about a field that was accepted.</summary>
/// <param name="Field">camelCase name.</param>
/// <param name="Message">Simplified Chinese.</param>
internal sealed record StableFieldNote(string Field, string Message);

/// <summary>The origins and kinds that a platform may be given. They are offered here because an administrator cannot read sources.</summary>
internal sealed record StableEntryCodes(IReadOnlyList<StableEntryCode> Origins, IReadOnlyList<StableEntryCode> Kinds);

internal sealed record StableEntryCode(string Code, string Name);

/// <param name="CreditCode">统一社会信用代码 of the source.</param>
/// <param name="Kind">Code of the kind of entry.</param>
/// <param name="Answers">Texts by code of the field.</param>
/// <param name="From">First Beijing day on which the entry is valid.</param>
/// <param name="Until">Last day.</param>
/// <param name="PermitNo">排污许可证编号: says which plant is meant where the company has several.</param>
/// <param name="Plant">Name of the plant, which serves the same purpose as the permit number.</param>
internal sealed record StableEntryRequest(
    string CreditCode,
    string Kind,
    IReadOnlyDictionary<string, string?> Answers,
    DateOnly? From = null,
    DateOnly? Until = null,
    string? PermitNo = null,
    string? Plant = null
);

/// <param name="Outcome">added, changed, same or refused.</param>
/// <param name="Why">Why it was refused, by field.</param>
internal sealed record StableEntryResult(string CreditCode, string Kind, string? Name, string Outcome, IReadOnlyDictionary<string, string[]>? Why);

internal sealed record StableEntry(string Kind, string Name, IReadOnlyDictionary<string, string> Answers, string Origin, DateOnly? From, DateOnly? Until);

internal sealed record StableSourceEntries(string Name, string CreditCode, string Division, string Address, string State, IReadOnlyList<StableEntry> Entries);
