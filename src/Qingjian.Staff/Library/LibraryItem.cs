namespace Qingjian.Staff.Library;

internal enum LibraryShelf
{
    [Label("微讲堂", Tone.Accent)]
    Talk,

    [Label("使用案例", Tone.Blue)]
    Use,

    [Label("检测教材")]
    Textbook,
}

/// <summary>Learning material. Everybody in the installation reads it; the area that wrote it, and those above, change it.</summary>
internal sealed class LibraryItem : IInstallationWide, IVersioned
{
    public required string Id { get; init; }

    /// <summary>Division of whoever wrote it.</summary>
    public required string KeptBy { get; init; }
    public LibraryShelf Shelf { get; set; }
    public string Title { get; set; } = "";
    public string Text { get; set; } = "";

    /// <summary>Codes of kinds of equipment, as a <see cref="NameList"/>.</summary>
    public string Kinds { get; set; } = "";

    /// <summary>Two-digit groups of GB/T 4754, as a name list.</summary>
    public string Industries { get; set; } = "";

    /// <summary>The names of the kinds and industries, as a name list, for searching.</summary>
    public string About { get; set; } = "";
    public List<GuideFile> Files { get; set; } = [];
    public required string ByName { get; init; }
    public DateTimeOffset At { get; init; }
    public long Version { get; set; }

    public bool CanBeEditedBy(Caller caller) => caller.May(Permission.KeepEquipment) && KeptBy.StartsWith(caller.Division, StringComparison.Ordinal);
}
