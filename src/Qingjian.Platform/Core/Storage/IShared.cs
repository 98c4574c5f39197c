namespace Qingjian.Platform.Core.Storage;

/// <summary>A row that some users outside its area see too: the county that takes part in a campaign, the bureau that is asked for help. They may take only the
/// actions that its state machine declares for guests.</summary>
public interface IShared : IDivisionScoped
{
    /// <summary>Ids of persons and six-digit codes of the areas of posts, as <see cref="NameList.Of"/> writes them.</summary>
    string Guests { get; }
}

/// <summary>Several names in one column, so that a query finds one of them by <c>|name|</c>.</summary>
public static class NameList
{
    /// <summary><c>|a|b|</c>; empty for none.</summary>
    public static string Of(IEnumerable<string> names) => string.Join('|', names.Distinct()) is { Length: > 0 } all ? $"|{all}|" : "";

    /// <summary>Splits a name list into its names.</summary>
    public static string[] Split(string list) => list.Split('|', StringSplitOptions.RemoveEmptyEntries);
}
