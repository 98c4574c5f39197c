using Qingjian.Cases.Ordinary.ClosingStage;

namespace Qingjian.Cases.Archiving;

/// <summary>全宗: the number under which a bureau's files are stored in its archive. A county without its own fonds uses its city's.</summary>
internal sealed class ArchiveFonds : IVersioned
{
    /// <summary>The division, in six digits.</summary>
    public required string Id { get; init; }
    public long Version { get; set; }

    /// <summary>全宗号.</summary>
    public string Code { get; set; } = "";

    /// <summary>Name of the archive that takes the files.</summary>
    public string Archive { get; set; } = "";

    /// <summary>档案馆（室）代号; empty where it has none.</summary>
    public string ArchiveCode { get; set; } = "";

    /// <summary>The last 案卷号 that was assigned outside this program.</summary>
    public int UsedUpTo { get; set; }

    /// <summary>The retention term of an ordinary file, by the bureau's own schedule.</summary>
    public ArchiveTerm? UsualTerm { get; set; }
}

/// <summary>A fonds whose last used number nobody has stated since a restore. It gives no number meanwhile, because an archive allows no gap.</summary>
internal sealed class FondsCheck
{
    /// <summary>The id of the fonds.</summary>
    public required string Id { get; init; }
}
