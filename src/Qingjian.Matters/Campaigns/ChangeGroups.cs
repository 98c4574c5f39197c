namespace Qingjian.Matters.Campaigns;

/// <summary>编组: adds a group, or changes the one of that name. Its members are colleagues; other authorities are named as departments.</summary>
internal sealed class ChangeGroups(IOfficers officers, IUnits units) : EntityAction<Campaign, ChangeGroups.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("组名", MaxLength = 30, Example = "例如：一组")] string Name,
        [FormField("成员", MaxLength = 500, Picker = Picker.Colleagues)] string Members,
        [FormField("职责", MaxLength = 200, Optional = true)] string? Duty = null,
        [FormField("参加的外部门", MaxLength = 500, Optional = true, Picker = Picker.Units)] string? Partners = null
    ) : IRequest;

    private static readonly Rule<string?> MembersKnown = new("campaign-member", "成员都在人员名录中", "", unknownMember =>
        unknownMember is null ? null : $"人员名录中没有“{unknownMember}”，请从列表中选择；外单位人员请在“参加的外部门”中选择。"
    )
    {
        Field = "members",
    };

    public override async Task<Refusal?> Execute(Campaign entity, Request request, UnitOfWork work)
    {
        if (await MembersKnown.Check(await FindUnknownMember(entity, request.Members, work.Cancellation)) is { } unknownMember)
            return unknownMember;
        var book = await units.LoadBook(work.Cancellation);
        if (
            SplitNames(request.Partners)
                .Select(partner => book.CheckKnown("partners", partner, entity.Division, work))
                .FirstOrDefault(why => why is not null) is
            { } unknown
        )
            return unknown;
        var name = request.Name.Trim();
        var existingGroup = entity.Groups.FirstOrDefault(group => group.Name == name);
        var group = new CampaignGroup(name, UserInput.Text(request.Duty) is { Length: > 0 } duty ? duty : existingGroup?.Duty ?? "", request.Members.Trim())
        {
            Partners = UserInput.Text(request.Partners) is { Length: > 0 } partners ? partners : null,
        };
        entity.Groups = existingGroup is null ? [.. entity.Groups, group] : [.. entity.Groups.Select(each => each == existingGroup ? group : each)];
        work.AddHistory($"{name}：{group.Members}{(group.Partners is null ? "" : $"；{group.Partners}")}");
        return null;
    }

    private async Task<string?> FindUnknownMember(Campaign entity, string members, CancellationToken ct)
    {
        var known = (await officers.ListColleagues(entity.Division, ct))
            .SelectMany(each => new[] { each.Name, $"{each.Name}（{each.Organisation.ShortName}）" })
            .Select(UserInput.NameKey)
            .ToHashSet();
        return Array.Find(SplitNames(members), member => !known.Contains(UserInput.NameKey(member)));
    }

    private static string[] SplitNames(string? text) =>
        (text ?? "").Split(['、', '，', ','], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
}

/// <summary>调整点位: some of the points that still wait for one group go to another.</summary>
internal sealed class SharePoints(MattersDb db) : EntityAction<Campaign, SharePoints.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("调入的检查组", MaxLength = 30)] string To,
        [FormField("点位数", Min = 1, Max = AddPoints.MaxPoints)] int Count,
        [FormField("调出的检查组", MaxLength = 30, Optional = true, Hint = "不选表示尚未分组的点位")] string? From = null
    ) : IRequest;

    public override Task<bool> IsOffered(Campaign entity, UnitOfWork work) => Task.FromResult(entity.Groups.Count > 0);

    public override async Task<Refusal?> Execute(Campaign entity, Request request, UnitOfWork work)
    {
        var (from, to) = (UserInput.Text(request.From) is { Length: > 0 } named ? named : null, request.To.Trim());
        if ((entity.CheckGroup(from, "from") ?? entity.CheckGroup(to, "to")) is { } groupRefusal)
            return groupRefusal;
        var points = await db.Set<CampaignPoint>()
            .Where(each => each.CampaignId == entity.Id && each.State == PointState.Waiting && each.Group == from)
            .OrderBy(each => each.Near ?? "")
            .ThenBy(each => each.Id)
            .Take(request.Count)
            .ToListAsync(work.Cancellation);
        if (points.Count == 0 || from == to)
            return Refusal.OfField("campaign-nothing", "from", from == to ? "请选择两个不同的组。" : "该组没有待查的点位。");
        foreach (var point in points)
            if (await work.RunAction<CampaignPoint, RegroupPoint, RegroupPoint.Request>(point, new(point.Version, to)) is { } refused)
                return refused;
        work.AddHistory($"{from ?? "未分组"}的{points.Count}个点位分给{to}");
        return null;
    }
}

/// <summary>改分组 of one point.</summary>
internal sealed class RegroupPoint(MattersDb db) : EntityAction<CampaignPoint, RegroupPoint.Request>
{
    internal sealed record Request(long Version, [FormField("检查组", MaxLength = 30)] string Group) : IRequest;

    public override async Task<Refusal?> Execute(CampaignPoint entity, Request request, UnitOfWork work)
    {
        if (await db.FindAsync<Campaign>([entity.CampaignId], work.Cancellation) is not { State: not CampaignState.Ended } campaign)
            return Refusal.Of("campaign-ended", "行动已经结束，不能再改分组。");
        if (campaign.CheckGroup(request.Group.Trim(), "group") is { } groupRefusal)
            return groupRefusal;
        work.AddHistory($"由{entity.Group ?? "未分组"}改分给{request.Group.Trim()}");
        entity.Group = request.Group.Trim();
        return null;
    }
}
