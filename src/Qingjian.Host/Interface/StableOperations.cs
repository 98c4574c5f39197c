using System.Collections.Frozen;
using Microsoft.AspNetCore.Mvc.ApiExplorer;

namespace Qingjian.Host.Interface;

/// <summary>The operations on which other programs may rely (docs/reference/stable-interface.md). All others belong to the pages.</summary>
internal static class StableOperations
{
    private static readonly FrozenSet<string> All =
    [
        "GET /api/sources",
        "POST /api/sources",
        "GET /api/sources/{id}",
        "PUT /api/sources/{id}",
        "POST /api/sources/{id}/outlets",
        "PUT /api/outlets/{id}",
        "GET /api/divisions/tree",
        "GET /api/industries",
        "POST /api/supply/entries",
        "GET /api/supply/sources/{creditCode}",
        "GET /api/supply/kinds",
        "POST /api/files",
        "GET /api/files/{id}",
        "GET /api/files/{id}/about",
        "POST /api/clues",
        "POST /api/sites/{id}/values",
        "POST /api/surveys",
        "GET /api/marks/outlets",
        "GET /api/marks/desk",
        "POST /api/marks",
        "POST /api/marks/{id}/withdraw",
        "GET /api/changes/values",
        "GET /api/changes/imported-values",
        "GET /api/changes/site-values",
        "GET /api/changes/things",
        "GET /api/matters/{kind}/{id}",
        "GET /api/packages/{key}/file",
        "GET /api/log/checkpoint",
        "GET /api/log/checkpoints",
        "GET /api/log/keys",
        "GET /api/log/entry/{index}",
        "GET /api/log/find",
        "GET /api/log/proof/inclusion",
        "GET /api/log/proof/consistency",
        "POST /api/evidence/keys",
        "POST /api/session",
        "DELETE /api/session",
        "POST /api/session/confirm",
        "POST /api/messages/receipts/{channelId}/{key}",
    ];

    public static bool Contains(ApiDescription operation) => All.Contains(CallAccess.FormatCall(operation));
}
