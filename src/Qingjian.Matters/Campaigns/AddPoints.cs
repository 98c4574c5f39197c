namespace Qingjian.Matters.Campaigns;

/// <summary>添加点位: enterprises that have a label, places pasted from a table, and enterprises registered around existing points.</summary>
internal static partial class AddPoints
{
    /// <summary>Points that one campaign may have.</summary>
    public const int MaxPoints = 5000;

    public const string OutsideMessage = "位置不在管辖范围内，请核对经度和纬度是否填反。";

    /// <summary>Two places with the same name within this many metres are the same place; each county has its own 城关中学.</summary>
    private const int SamePlaceMetres = 500;

    internal sealed record Request(
        [FormField("按标签添加企业", Optional = true, Hint = "全部功能 › 企业标签中的名称，或“重点排污单位”")] string? Label = null,
        [FormField("粘贴点位", MaxLength = 200_000, Optional = true, Hint = "每行一个：名称、经度、纬度，可从表格复制；填写企业全称可关联其档案")]
            string? Places = null,
        [FormField("周边半径（米）", Optional = true, Hint = "同时添加已有点位周边该范围内的在产单位，例如考点周边500米的工地")] int? Around = null,
        [FormField("检查组", MaxLength = 30, Optional = true)] string? Group = null
    );

    /// <param name="Added">New points.</param>
    /// <param name="Known">Those that were there already.</param>
    internal sealed record Answer(int Added, int Known);

    internal sealed record Place(string Name, double Longitude, double Latitude, string Division);

    public static void Map(RouteGroupBuilder campaigns) =>
        campaigns.MapPost("/{id}/points", Handle).Requires(Permission.DispatchTasks).WithSummary("给专项行动增加点位");

    private static async Task<Outcome<Answer>> Handle(
        string id,
        [Validated] Request request,
        MattersDb db,
        ISources sources,
        IDivisions divisions,
        Workflow<Campaign> workflow,
        Workflow<CampaignPoint> points,
        CancellationToken ct
    )
    {
        if (await db.Set<Campaign>().SingleOrDefaultAsync(each => each.Id == id, ct) is not { } campaign)
            return Refusal.NotFound;
        if (campaign.State == CampaignState.Ended)
            return Refusal.Of("campaign-ended", "行动已经结束，不能再添加点位。");
        var group = UserInput.Text(request.Group) is { Length: > 0 } named ? named : null;
        if (campaign.CheckGroup(group, "group") is { } groupRefusal)
            return groupRefusal;
        var existingPoints = await db.Set<CampaignPoint>().AsNoTracking().Where(each => each.CampaignId == id).ToListAsync(ct);
        // A removed place may be pasted again. A removed enterprise returns only through RestorePoint, not each time a label or radius matches it.
        existingPoints.RemoveAll(each => each is { State: PointState.Removed, EnterpriseId: null });
        var found = new List<CampaignPoint>();
        if (UserInput.Text(request.Label) is { Length: > 0 } label)
        {
            IReadOnlySet<string> labelledIds =
                label == "重点排污单位"
                    ? await sources.ListKeyUnitIds(ct)
                    : await db.Segments.Where(each => each.Name == label).Select(each => each.EnterpriseId).ToHashSetAsync(ct);
            if (labelledIds.Count == 0)
                return Refusal.OfField("campaign-label", "label", "没有企业带该标签，请核对名称。");
            found.AddRange((await ListOperating(sources, ct)).Where(each => labelledIds.Contains(each.Id)).Select(each => ToPoint(each, near: null)));
        }
        if (!ReadPlaces(request.Places, db.Caller, divisions).Try(out var places, out var unread))
            return unread;
        var firms = (await sources.AllEnterprises(ct)).ToLookup(each => UserInput.NameKey(each.Name));
        var pasted = places.ConvertAll(ToPastedPoint);
        found.AddRange(pasted);
        if (request.Around is { } metres)
        {
            if (metres is < 50 or > 20_000)
                return Refusal.OfField("campaign-around", "around", "半径应在50到20000米之间。");
            var centres = existingPoints.Where(each => each is { EnterpriseId: null, Longitude: not null, Latitude: not null }).Concat(pasted).ToList();
            if (centres.Count == 0)
                return Refusal.OfField("campaign-around", "around", "请先添加有经纬度的地点，再查找周边的单位。");
            found.AddRange(
                from firm in await ListOperating(sources, ct)
                where firm is { Longitude: not null, Latitude: not null }
                let near = centres.Select(centre => (centre.Name, Far: Distance(centre, firm.Longitude!.Value, firm.Latitude!.Value))).MinBy(each => each.Far)
                where near.Far <= metres
                select ToPoint(firm, near.Name)
            );
        }
        if (found.Count == 0)
            return Refusal.Of(
                "campaign-nothing",
                request.Around is null ? "未找到要添加的点位：请选择一个标签、粘贴地点，或填写半径。" : "该半径内没有登记了坐标的在产单位，可以加大半径。"
            );
        var newPoints = SelectNew(found, existingPoints);
        if (existingPoints.Count + newPoints.Count > MaxPoints)
            return Refusal.Of("campaign-many", $"一次行动最多{MaxPoints}个点位，本次将达到{existingPoints.Count + newPoints.Count}个，请选择范围更小的标签。");
        foreach (var point in newPoints)
            points.AddNew(point, "add", $"列入{campaign.Title}");
        campaign.Guests = NameList.Of([.. NameList.Split(campaign.Guests), .. newPoints.Select(point => point.Division[..6])]);
        await workflow.Commit(campaign, workflow.BeginChange(campaign, "add-points", $"添加{newPoints.Count}个点位", ct));
        return new Answer(newPoints.Count, found.Count - newPoints.Count);

        CampaignPoint ToPoint(SourceEnterprise firm, string? near) => PointOf(firm, id, near, group);

        // A registered name means that enterprise. Of several, it is the nearest one in operation.
        CampaignPoint ToPastedPoint(Place place)
        {
            var here = new Coordinates(place.Longitude, place.Latitude);
            var matchedFirm = firms[UserInput.NameKey(place.Name)]
                .OrderBy(each => each.State != EnterpriseState.Operating)
                .ThenBy(each => each is { Longitude: { } east, Latitude: { } north } ? here.MetresTo(new(east, north)) : double.MaxValue)
                .FirstOrDefault();
            return new()
            {
                Id = NewId.Make(),
                CampaignId = id,
                Division = matchedFirm?.Division ?? place.Division,
                Name = matchedFirm?.Name ?? place.Name,
                EnterpriseId = matchedFirm?.Id,
                Longitude = place.Longitude,
                Latitude = place.Latitude,
                Group = group,
            };
        }
    }

    public static CampaignPoint PointOf(SourceEnterprise firm, string campaignId, string? near, string? group) =>
        new()
        {
            Id = NewId.Make(),
            CampaignId = campaignId,
            Division = firm.Division,
            Name = firm.Name,
            EnterpriseId = firm.Id,
            Longitude = firm.Longitude,
            Latitude = firm.Latitude,
            Near = near,
            Group = group,
        };

    /// <summary>Places that were pasted, one a line: name, longitude, latitude.</summary>
    public static Outcome<List<Place>> ReadPlaces(string? text, Caller caller, IDivisions divisions)
    {
        var (found, lineErrors) = (new List<Place>(), new List<string>());
        foreach (
            var (line, at) in UserInput.ToHalfWidth(text ?? "").Split('\n').Select((line, at) => (line.Trim(), at + 1)).Where(each => each.Item1.Length > 0)
        )
            if (Read(line).Try(out var place, out var why))
                found.Add(place);
            // Skips the header row, which is often copied with the table.
            else if (at > 1 || !line.Contains("经度", StringComparison.Ordinal))
                lineErrors.Add($"第{at}行“{line[..Math.Min(20, line.Length)]}”{why.Message}");
        if (lineErrors.Count > 0)
            return Refusal.OfField("campaign-places", "places", string.Join("；", lineErrors.Take(10)));
        return found;

        Outcome<Place> Read(string line)
        {
            if (PointLine().Match(line) is not { Success: true } cells)
                return Refusal.Of("campaign-place", "须填写名称、经度、纬度三项。");
            if (
                !UserInput.ReadDegrees(cells.Groups["east"].Value).Try(out var lon, out var why)
                || !UserInput.ReadDegrees(cells.Groups["north"].Value).Try(out var lat, out why)
            )
                return why;
            if (DivisionAt(lon, lat, caller, divisions) is not { } division)
                return Refusal.Of("campaign-place", OutsideMessage);
            return new Place(cells.Groups["name"].Value.Trim(), lon, lat, division);
        }
    }

    /// <summary>The division of a place within the caller's area; null outside.</summary>
    public static string? DivisionAt(double longitude, double latitude, Caller caller, IDivisions divisions) =>
        divisions.LocateOrAssume(longitude, latitude, caller.DivisionCode) is { } division && division.StartsWith(caller.Division, StringComparison.Ordinal)
            ? division
            : null;

    [GeneratedRegex("^(?<name>.+?)[\\s,;]+(?<east>[\\d.°度′'分″秒EW东西经]+)[\\s,;]+(?<north>[\\d.°度′'分″秒NS南北纬]+)[\\s,;]*$")]
    private static partial Regex PointLine();

    public static async Task<IEnumerable<SourceEnterprise>> ListOperating(ISources sources, CancellationToken ct) =>
        (await sources.AllEnterprises(ct)).Where(each => each.State == EnterpriseState.Operating);

    /// <summary>The points that are not in the campaign yet, without duplicates.</summary>
    public static List<CampaignPoint> SelectNew(List<CampaignPoint> found, List<CampaignPoint> existingPoints)
    {
        var known = existingPoints.GroupBy(KeyOf).ToDictionary(same => same.Key, same => same.ToList());
        var newPoints = new List<CampaignPoint>();
        foreach (var point in found)
        {
            var alike = known[KeyOf(point)] = known.GetValueOrDefault(KeyOf(point), []);
            if (alike.Exists(other => point.EnterpriseId is not null || Distance(point, other.Longitude!.Value, other.Latitude!.Value) <= SamePlaceMetres))
                continue;
            alike.Add(point);
            newPoints.Add(point);
        }
        return newPoints;
    }

    private static string KeyOf(CampaignPoint point) => point.EnterpriseId ?? UserInput.NameKey(point.Name);

    private static double Distance(CampaignPoint centre, double longitude, double latitude) =>
        new Coordinates(centre.Longitude!.Value, centre.Latitude!.Value).MetresTo(new(longitude, latitude));
}
