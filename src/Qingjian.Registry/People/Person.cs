using System.Text.Json.Serialization;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Search;

namespace Qingjian.Registry.People;

/// <summary>A person of an organisation. The division is that of the organisation.</summary>
[StoredName("registry.person")]
internal sealed class Person : IDivisionScoped, IVersioned, IKeepsHistory
{
    public required string Id { get; init; }
    public required string Division { get; set; }
    public required string OrganisationId { get; set; }

    [FormField("姓名", MaxLength = 50)]
    public required string Name { get; set; }

    /// <summary>Pinyin initials of the name, in lower case, derived from the name automatically.</summary>
    [JsonIgnore]
    public string Initials
    {
        get => Pinyin.BuildSearchForms(Name);
        private set => _ = value;
    }

    [FormField("职务", MaxLength = 50, Optional = true)]
    public string JobTitle { get; set; } = "";

    [FormField("电话", MaxLength = 40, Phone = true, Optional = true)]
    public string Phone { get; set; } = "";

    /// <summary>Whether he may give legal reviews; null where nobody registered it.</summary>
    public LegalStanding? LegalStanding { get; set; }

    /// <summary>Number of the person's certificate, or evidence of earlier work.</summary>
    [FormField("证书编号或从业证明", MaxLength = 100, Optional = true)]
    public string? LegalProof { get; set; }

    /// <summary>Last day on post; null while on post.</summary>
    public DateOnly? LeftOn { get; set; }
    public DateTimeOffset Since { get; set; }
    string IKeepsHistory.FileId => Id;
    public long Version { get; set; }
}

/// <summary>Days away: leave, training, secondment.</summary>
internal sealed class Absence
{
    public required string Id { get; init; }
    public required string PersonId { get; init; }
    public required string Reason { get; init; }
    public DateOnly From { get; init; }

    /// <summary>Last day, inclusive.</summary>
    public DateOnly Until { get; init; }
}
