using System.Collections.Frozen;

namespace Qingjian.Registry.People.SignIn.Keys;

/// <summary>The rights that a key can be given. A key reads according to its permissions; it writes only by the calls named here, which deliver data. Calls
/// that inspect, review, approve, sign, decide or command a logger are for persons, even where they require the same permission, and so is each call that is
/// added later.</summary>
internal static class KeyRights
{
    private static readonly Permission[] ReadPermissions =
    [
        Permission.ReadSources,
        Permission.ReadReadings,
        Permission.ReadVerdicts,
        Permission.ReadOrders,
        Permission.ReadDuty,
        Permission.ReadReports,
        Permission.ReadClues,
        Permission.ReadCases,
        Permission.ReadPeople,
        Permission.ReadEvidence,
        Permission.ReadSettings,
    ];

    private static readonly FrozenSet<Permission> ReadPermissionSet = Permissions.Set(ReadPermissions);

    private static readonly (Permission Duty, string Words, string[] Calls)[] WriteRights =
    [
        (
            Permission.EditSources,
            "登记、修改企业和排放口",
            ["POST /api/sources", "PUT /api/sources/{id}", "POST /api/sources/{id}/outlets", "PUT /api/outlets/{id}"]
        ),
        (Permission.ManageMonitors, "报送环境质量点位的数据", ["POST /api/sites/{id}/values"]),
        (Permission.RegisterClues, "报送线索和附件", ["POST /api/clues", "POST /api/files"]),
    ];

    // Of what everybody may who is signed in, a key has the lists of codes, the matters that its duties read, and files if it reads evidence.
    private static readonly string[] ForEveryKey = ["GET /api/divisions/tree", "GET /api/industries", "GET /api/matters/{kind}/{id}"],
        Files = ["GET /api/files/{id}", "GET /api/files/{id}/about"];

    public static IReadOnlyList<Permission> Offered { get; } = [.. ReadPermissions, .. WriteRights.Select(each => each.Duty)];

    /// <summary>Every call that is named here, as method and route.</summary>
    public static IEnumerable<string> NamedCalls => [.. WriteRights.SelectMany(each => each.Calls), .. ForEveryKey, .. Files];

    public static bool IsWriteRight(Permission permission) => !ReadPermissions.Contains(permission);

    public static string DescribeRight(Permission permission) =>
        permission == Permission.ReadEvidence ? "查看、导出存证，按编号下载附件"
        : IsWriteRight(permission) ? WriteRights.First(each => each.Duty == permission).Words
        : PermissionLabels.All.First(each => each.Duty == permission).Words;

    /// <summary>Whether some key may make a call, given as method and route, that requires a permission.</summary>
    public static bool CanAnyKeyCall(string call, Permission asked) =>
        NamedCalls.Contains(call) || (call.StartsWith("GET ", StringComparison.Ordinal) && ReadPermissionSet.Contains(asked));

    /// <summary>The permissions with which a key makes a call; null when the key may not make it.</summary>
    /// <param name="key">The key.</param>
    /// <param name="call">Method and route.</param>
    /// <param name="asked">The permission that the endpoint requires; null for an open endpoint.</param>
    public static FrozenSet<Permission>? FindPermissions(ApiKey key, string call, Permission? asked)
    {
        var reads = Permissions.Set(key.Duties.Intersect(ReadPermissions));
        var isNamedCall =
            WriteRights.Any(each => key.Duties.Contains(each.Duty) && each.Calls.Contains(call))
            || ForEveryKey.Contains(call)
            || (reads.Contains(Permission.ReadEvidence) && Files.Contains(call));
        if (isNamedCall)
            return reads.Append(asked!.Value).ToFrozenSet();
        return call.StartsWith("GET ", StringComparison.Ordinal) && (asked is not { } permission || reads.Contains(permission)) ? reads : null;
    }
}
