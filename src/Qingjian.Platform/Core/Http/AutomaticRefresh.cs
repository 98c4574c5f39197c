namespace Qingjian.Platform.Core.Http;

/// <summary>What a page fetches because something changed, not because a person wants it.</summary>
public static class AutomaticRefresh
{
    /// <summary>Such a request bears this header, with any value.</summary>
    public const string Header = "X-Unasked";
}
