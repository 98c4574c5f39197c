namespace Qingjian.Registry.Home;

/// <summary>The division that the security administrator chose for the installation. There is at most one row.</summary>
internal sealed class HomeChoice : IVersioned
{
    public const string OnlyId = "home";

    public string Id { get; init; } = OnlyId;
    public required string Code { get; set; }
    public long Version { get; set; }
}
