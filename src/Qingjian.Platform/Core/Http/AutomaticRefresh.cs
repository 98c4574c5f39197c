namespace Qingjian.Platform.Core.Http;

/// <summary>Marks a request that a page makes because something changed, not because a person asked for it.</summary>
public static class AutomaticRefresh
{
    /// <summary>Such a request carries this header, with any value.</summary>
    public const string Header = "X-Unasked";
}
