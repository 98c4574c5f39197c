using System.Collections.Frozen;

namespace Qingjian.Host.Backup;

/// <summary>The requests that change nothing, which a restored copy answers too.</summary>
internal static class ReadingCalls
{
    /// <summary>Searches, previews and checks that use POST because their input does not fit into a URL. The tests check that they leave no audit
    /// record.</summary>
    public static readonly FrozenSet<string> Posts =
    [
        "POST /api/calendar/preview",
        "POST /api/cases/{id}/assess/suggest",
        "POST /api/cases/{id}/preview/{act}",
        "POST /api/cause-drafts/{id}/check",
        "POST /api/cause-search",
        "POST /api/clues/{clue}/case-preview",
        "POST /api/complaints/read-order",
        "POST /api/corrections/doubles",
        "POST /api/corrections/preview",
        "POST /api/cross-checks/read-file",
        "POST /api/cross-checks/try",
        "POST /api/cross-checks/try/rows",
        "POST /api/cross-tables/propose",
        "POST /api/discretion-tables/try",
        "POST /api/field/order-form",
        "POST /api/grids/borders/read",
        "POST /api/imports/{kind}/columns",
        "POST /api/many/check",
        "POST /api/packets/inspect",
        "POST /api/place/borders/preview",
        "POST /api/previews/{type}/{id}/{act}",
        "POST /api/public/papers/check-file",
        "POST /api/surveys/preview",
        "POST /api/upward-forms/preview",
    ];

    public static bool Includes(HttpContext http) =>
        HttpMethods.IsGet(http.Request.Method)
        || HttpMethods.IsHead(http.Request.Method)
        || (http.GetEndpoint() is RouteEndpoint endpoint && Posts.Contains($"{http.Request.Method} {endpoint.RoutePattern.RawText?.TrimEnd('/')}"));
}
