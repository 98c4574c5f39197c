using System.Text.Json.Serialization;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Search;

namespace Qingjian.Registry.Sources;

/// <summary>A source (源): mostly an 排污单位, else a place such as a river outfall or a building site. Its own id scopes it to its users (see
/// <see cref="RegistryDb"/>).</summary>
[StoredName("registry.enterprise")]
[SearchIndex(nameof(SearchText), nameof(Name))]
internal sealed class Enterprise : IDivisionScoped, IVersioned, IKeepsHistory, IPlant
{
    /// <summary>企业事业单位.</summary>
    public const string OrdinaryKind = "industry";

    public required string Id { get; init; }

    /// <summary>Code of its kind in <c>law/source-entries</c>.</summary>
    public string Kind { get; set; } = OrdinaryKind;

    [FormField("企业名称", MaxLength = 100)]
    public required string Name { get; set; }

    /// <summary>Name on the business licence, which papers give as party; empty where it is <see cref="Name"/>, or not known.</summary>
    [FormField("营业执照名称", MaxLength = 100, Optional = true)]
    public string LegalName { get; set; } = "";

    /// <summary>统一社会信用代码 with a right check symbol, shared by the plants of a company; null for the few units that have none.</summary>
    public string? CreditCode { get; set; }

    /// <summary>The source was imported without a credit code, and nobody has confirmed that it has none.</summary>
    public bool CreditCodeUnknown { get; set; }

    /// <summary>The source passed the check for duplicates, so the unique index of names covers it. A source found on site is stored even without that check.
    /// Null means no, so that undoing an earlier import does not mistake the column for a change.</summary>
    public bool? HasUniqueName { get; init; }
    public string? PermitNo { get; set; }
    public required string Division { get; set; }

    /// <summary>Four-digit class of GB/T 4754-2017; empty for kinds that have none.</summary>
    public required string Industry { get; set; }

    [FormField("地址", Optional = true)]
    public string Address { get; set; } = "";

    [FormField("法定代表人", MaxLength = 50, Optional = true)]
    public string LegalRepresentative { get; set; } = "";

    [FormField("联系人", MaxLength = 50, Optional = true)]
    public string ContactName { get; set; } = "";
    public string ContactPhone { get; set; } = "";

    /// <summary>Degrees, CGCS2000.</summary>
    public double? Longitude { get; set; }

    /// <summary>Degrees, CGCS2000.</summary>
    public double? Latitude { get; set; }

    /// <summary>The datum the coordinate was given in, before it was converted.</summary>
    public Datum Datum { get; set; } = Datum.Unknown;
    public IReadOnlyList<string> Tags { get; set; } = [];
    public EnterpriseState State { get; set; }

    [FormField("备注", MaxLength = 1000, Optional = true)]
    public string Note { get; set; } = "";

    /// <summary>Id of the file into which this one was merged; null if it was not merged.</summary>
    public string? MergedInto { get; set; }

    /// <summary>Refuses changes to a file that was merged into another; null for a file that was not.</summary>
    public Refusal? CheckNotMerged() =>
        MergedInto is null ? null : Refusal.Of("source-merged", $"“{Name}”的档案已经并入另一家，不能再更改；请刷新页面，打开保留的档案。");

    /// <summary>The source's former names and the search texts of the files merged into it, each preceded by a blank.</summary>
    [JsonIgnore]
    public string AlsoFoundBy { get; set; } = "";

    /// <summary>The text that searches match: name, pinyin initials and codes in lower case. It is derived automatically.</summary>
    [JsonIgnore]
    public string SearchText
    {
        get
        {
            if (pinyinCache.Name != Name)
                pinyinCache = (Name, Pinyin.BuildSearchForms(Name));
            return $"{Name} {pinyinCache.Forms} {CreditCode} {PermitNo}{(LegalName.Length > 0 ? " " : "")}{LegalName}{AlsoFoundBy}".ToLowerInvariant();
        }
        private set => _ = value;
    }

    // Caches the pinyin forms of the name, because change detection reads the search text every time.
    private (string? Name, string Forms) pinyinCache;
    public DateTimeOffset CreatedAt { get; init; }
    public DateTimeOffset Since { get; set; }
    string IKeepsHistory.FileId => Id;
    public long Version { get; set; }
}
