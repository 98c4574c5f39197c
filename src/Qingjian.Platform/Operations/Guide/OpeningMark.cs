namespace Qingjian.Platform.Operations.Guide;

/// <summary>When the first administrator was made. An installation that has this row keeps the opening guide in the inbox until it is done.</summary>
public sealed class OpeningMark
{
    /// <summary>There is one row.</summary>
    public string Id { get; init; } = "opening";

    /// <summary>The instant.</summary>
    public DateTimeOffset BegunAt { get; init; }
}
