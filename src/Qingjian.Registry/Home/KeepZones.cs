using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.Home;

/// <summary>Adds, renames and removes development zones.</summary>
internal static class KeepZones
{
    /// <param name="Parent">The city or county that it belongs to; the installation's own where none is named.</param>
    /// <param name="Code">The code that the province has given the zone; without one, a free code is taken from the end of the parent's range.</param>
    internal sealed record Request(
        [FormField("名称", MaxLength = 30)] string Name,
        [FormField("所在的市", Optional = true)] string? Parent = null,
        [FormField("区划代码", Optional = true, MaxLength = 9, Code = "zone-code", Hint = "如上级已编代码，请填写；否则留空，由系统编码。代码确定后不能修改。")]
            string? Code = null
    );

    internal sealed record Renaming([FormField("名称", MaxLength = 30)] string Name, long Version);

    internal sealed record Added(string Code);

    public static async Task<Outcome<Added>> Add(
        [Validated] Request request,
        RegistryDb db,
        IHomeBureau home,
        IDivisions divisions,
        OwnPlaces ownPlaces,
        CancellationToken ct
    )
    {
        if (await home.Division(ct) is not { } homeCode)
            return ChooseHome.NotChosen;
        await db.ClaimUnique(["zone", UserInput.NameKey(request.Name)], ct);
        await ownPlaces.Refresh(ct);
        var parent = divisions.Find(string.IsNullOrEmpty(request.Parent) ? homeCode : request.Parent);
        // The districts of a municipality stand under a heading.
        if (parent is { Level: "province" } && divisions.ListChildren(parent.Code) is [var first, ..] && first.IsHeading())
            parent = first;
        if (
            parent is not { Level: "city" or "county" }
            || !DivisionPaths.Contains(homeCode, parent.Code)
            || !DivisionPaths.Contains(db.Caller.DivisionCode, parent.Code)
        )
            return Refusal.OfField("zone-parent", "parent", "请选择开发区所在的市或区县，须在您的管辖范围内。");
        var name = UserInput.Line(request.Name);
        if (CheckNameFree(name, parent.Code, self: null, divisions) is { } nameRefusal)
            return nameRefusal;

        var requestedCode = UserInput.ToHalfWidth(request.Code ?? "");
        var zone = await db.Set<DevelopmentZone>()
            .OrderBy(z => z.Id)
            .FirstOrDefaultAsync(z => z.Parent == parent.Code && z.RemovedAt != null && (z.Id == requestedCode || (requestedCode == "" && z.Name == name)), ct);
        if (zone is null)
        {
            if (!ChooseCode(parent, requestedCode, divisions).Try(out var code, out var why))
                return why;
            db.Add(
                zone = new DevelopmentZone
                {
                    Id = code,
                    Name = name,
                    Parent = parent.Code,
                }
            );
        }
        (zone.Name, zone.RemovedAt) = (name, null);
        await db.Commit(new AuditRecord("development-zone.add", "division", zone.Id, $"添加开发区{name}"), ct);
        await ownPlaces.NotifyChanged();
        return new Added(zone.Id);
    }

    public static async Task<Refusal?> Rename(string code, Renaming request, RegistryDb db, IDivisions divisions, OwnPlaces ownPlaces, CancellationToken ct)
    {
        if (await Find(code, db, ct) is not { } zone)
            return Refusal.NotFound;
        var (before, name) = (zone.Name, UserInput.Line(request.Name));
        if ((FormFields.Validate(request) ?? CheckNameFree(name, zone.Parent, code, divisions)) is { } fault)
            return fault;
        db.ExpectVersion(zone, request.Version);
        zone.Name = name;
        await db.Commit(new AuditRecord("development-zone.rename", "division", code, $"开发区{before}改名为{name}"), ct);
        await ownPlaces.NotifyChanged();
        return null;
    }

    public static async Task<Refusal?> Remove(string code, RegistryDb db, SignInDb signIn, OwnPlaces ownPlaces, CancellationToken ct)
    {
        if (await Find(code, db, ct) is not { } zone)
            return Refusal.NotFound;
        var today = db.Today;
        (int Count, string Word)[] usages =
        [
            (await db.Enterprises.CountAsync(e => e.Division.StartsWith(code) && e.MergedInto == null, ct), "家污染源"),
            (await db.Organisations.CountAsync(o => o.Division.StartsWith(code) && !o.Closed, ct), "个机构"),
            (await signIn.Posts.CountAsync(p => p.Division.StartsWith(code) && (p.Until == null || p.Until >= today), ct), "个岗位"),
        ];
        if (string.Join('、', usages.Where(each => each.Count > 0).Select(each => $"{each.Count}{each.Word}")) is { Length: > 0 } usageText)
            return Refusal.Of("zone-in-use", $"{zone.Name}还有{usageText}。请先将其调整到其他区划，再删除。");
        zone.RemovedAt = db.Now;
        db.RemoveRange(await db.Set<DivisionBorder>().Where(border => border.Code == code).ToListAsync(ct));
        await db.Commit(new AuditRecord("development-zone.remove", "division", code, $"删除开发区{zone.Name}"), ct);
        await ownPlaces.NotifyChanged();
        return null;
    }

    private static async Task<DevelopmentZone?> Find(string code, RegistryDb db, CancellationToken ct) =>
        DivisionPaths.Contains(db.Caller.DivisionCode, code)
            ? await db.Set<DevelopmentZone>().SingleOrDefaultAsync(zone => zone.Id == code && zone.RemovedAt == null, ct)
            : null;

    // Sheets name divisions in words, so no two of one parent may be called the same.
    private static Refusal? CheckNameFree(string name, string parent, string? self, IDivisions divisions) =>
        divisions.ListChildren(parent).Append(divisions.Find(parent)!).Any(one => one.Code != self && UserInput.NameKey(one.Name) == UserInput.NameKey(name))
            ? Refusal.OfField("zone-name", "name", $"已有“{name}”，无需再添加；如确为另一处，请更换名称。")
            : null;

    private static Outcome<string> ChooseCode(Division parent, string requestedCode, IDivisions divisions)
    {
        var parentHasCounties = divisions.ListChildren(parent.Code).Any(one => one.Level == "county");
        var (start, digits) = parentHasCounties ? (parent.Code[..4], 2) : (parent.Code, 3);
        var freeCodes = Enumerable
            .Range(1, parentHasCounties ? 99 : 999)
            .Reverse()
            .Select(number => start + number.ToString(CultureInfo.InvariantCulture).PadLeft(digits, '0'))
            .Where(code => divisions.Find(code) is null);
        if (freeCodes.FirstOrDefault(code => requestedCode.Length == 0 || code == requestedCode) is { } found)
            return found;
        return Refusal.OfField("zone-code", "code", $"代码应为{start}开头、尚未使用的{start.Length + digits}位数字。如无代码，请留空，由系统编码。");
    }
}
