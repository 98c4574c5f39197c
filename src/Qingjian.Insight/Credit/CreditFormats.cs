using Qingjian.Platform.Core.Law;

namespace Qingjian.Insight.Credit;

/// <summary>What a column of a credit format can hold.</summary>
internal enum CreditValue
{
    Party,
    PartyClass,
    CreditCode,
    Representative,
    IdentityKind,
    IdentityNumber,
    Number,
    Cause,
    Facts,
    Basis,
    Kinds,
    Result,
    Fine,
    Confiscated,
    DecidedOn,
    PublishedOn,
    ShownUntil,
    Agency,
    AgencyCode,
    Remark,
    Licence,
}

/// <summary>One column of an upload file. With neither value nor text it stays empty.</summary>
/// <param name="Code">Its name for machines.</param>
/// <param name="Name">Its heading.</param>
/// <param name="Value">What fills it.</param>
/// <param name="Text">The same text in every row.</param>
/// <param name="Required">The platform rejects a row without this column, if the column applies to the kind of party and penalty.</param>
/// <param name="Choices">The kinds of penalty that the platform knows.</param>
/// <param name="OtherPrefix">The prefix that the platform requires before any other kind of penalty.</param>
internal sealed record CreditColumn(
    string Code,
    string Name,
    CreditValue? Value = null,
    string? Text = null,
    bool Required = false,
    IReadOnlyList<string>? Choices = null,
    string OtherPrefix = ""
);

/// <summary>The field list of one credit platform.</summary>
/// <param name="Code">Stable name.</param>
/// <param name="Name">Chinese.</param>
/// <param name="Persons">Whether it takes natural persons too.</param>
/// <param name="DateFormat">How it writes days, as a .NET pattern.</param>
/// <param name="Days">Working days from the decision within which it must be reported.</param>
/// <param name="Columns">In their order.</param>
internal sealed record CreditFormat(string Code, string Name, bool Persons, string DateFormat, int Days, IReadOnlyList<CreditColumn> Columns)
{
    /// <summary>One cell: amounts are numbers in 万元 to six places, everything else is text, codes and days too. Null where nothing is known.</summary>
    public object? GetCell(CreditColumn column, CreditFacts facts, string? agencyCode, string? identity) =>
        column.Value switch
        {
            CreditValue.Party => facts.Party,
            CreditValue.PartyClass => facts.IsIndividualBusiness ? "个体工商户"
            : facts.IsOrganisation ? "法人及非法人组织"
            : "自然人",
            CreditValue.CreditCode => facts.CreditCode,
            CreditValue.Representative => facts.Representative,
            CreditValue.IdentityKind => facts.IsOrganisation ? null : "身份证",
            CreditValue.IdentityNumber => identity,
            CreditValue.Number => facts.Number,
            CreditValue.Cause => facts.Cause,
            CreditValue.Facts => facts.Facts,
            CreditValue.Basis => facts.Basis,
            CreditValue.Kinds => string.Join(';', facts.Kinds.Select(kind => column.Choices?.Contains(kind) == false ? column.OtherPrefix + kind : kind)),
            CreditValue.Licence => facts.Licence,
            CreditValue.Result => facts.Result,
            CreditValue.Fine => ToTenThousands(facts.Fine),
            CreditValue.Confiscated => ToTenThousands(facts.Confiscated),
            CreditValue.DecidedOn => FormatDay(facts.DecidedOn),
            CreditValue.PublishedOn => FormatDay(facts.PublishedOn),
            CreditValue.ShownUntil => FormatDay(facts.ShownUntil),
            CreditValue.Agency => facts.Agency,
            CreditValue.AgencyCode => agencyCode,
            CreditValue.Remark => facts.Remark,
            _ => column.Text,
        };

    /// <summary>The headings of required columns whose values are unknown.</summary>
    public IReadOnlyList<string> ListMissingColumns(CreditFacts facts, string? agencyCode, string? identity) =>
        [
            .. Columns
                .Where(column => column.Required && IsApplicable(column, facts) && GetCell(column, facts, agencyCode, identity) is null or "")
                .Select(c => c.Name),
        ];

    private static bool IsApplicable(CreditColumn column, CreditFacts facts) =>
        column.Value switch
        {
            CreditValue.CreditCode or CreditValue.Representative => facts.IsOrganisation,
            CreditValue.IdentityKind or CreditValue.IdentityNumber => !facts.IsOrganisation,
            CreditValue.Licence => facts.Kinds.Any(kind => kind is "暂扣许可证件" or "吊销许可证件"),
            _ => true,
        };

    private static decimal? ToTenThousands(Money? money) => money is { } amount ? Math.Round(amount.Yuan / 10_000, 6, MidpointRounding.AwayFromZero) : null;

    private string? FormatDay(DateOnly? day) => day?.ToString(DateFormat, CultureInfo.InvariantCulture);
}

/// <summary>The credit platforms to which decisions are reported, as defined in <c>law/credit-formats</c>.</summary>
internal sealed class CreditFormats(IOptions<StorageOptions> storage)
{
    private readonly LawTable<Body> tables = new(storage.Value, "credit-formats");

    public IReadOnlyList<CreditFormat> On(DateOnly day) => tables.On(day).Body.Formats;

    /// <summary>The field list with which a batch was sealed, so that its file stays as it was sent. An unsealed batch uses today's list.</summary>
    public CreditFormat FindForBatch(CreditBatch batch, DateOnly today) =>
        On(batch.SealedOn is null ? today : batch.FieldsOn ?? tables.All.Min(version => version.From))
            .Concat(tables.All.Reverse().SelectMany(version => version.Body.Formats))
            .First(format => format.Code == batch.Format);

    private sealed record Body(IReadOnlyList<CreditFormat> Formats);
}
