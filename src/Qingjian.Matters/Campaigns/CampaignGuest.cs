namespace Qingjian.Matters.Campaigns;

/// <summary>An officer of another city who takes part in one campaign. <see cref="MattersDb"/> shows him its points while it runs.</summary>
internal sealed class CampaignGuest
{
    public required string Id { get; init; }
    public required string CampaignId { get; init; }
    public required string PersonId { get; init; }
    public required string Name { get; init; }
    public required string Unit { get; init; }

    [FormField("执法证号", MaxLength = 40)]
    public required string Certificate { get; set; }

    /// <summary>The group whose points he sees; null for all points.</summary>
    [FormField("检查组", MaxLength = 30)]
    public string? Group { get; set; }
}

/// <summary>邀请外地人员. Inviting the same person again changes his group or the number of his certificate.</summary>
internal sealed class InviteGuest(MattersDb db, IPostHolders holders) : EntityAction<Campaign, InviteGuest.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("人员", Hint = "请先由安全管理员为其开设“外地参加人员”账号")] string PersonId,
        [FormField<CampaignGuest>] string Certificate,
        [FormField<CampaignGuest>(Optional = true, Hint = "该人员仅可查看所选组的点位；不选则可查看全部点位")] string? Group = null
    ) : IRequest;

    /// <summary>The guest officers whose post's area lies within the area of the campaign, or contains it.</summary>
    public async Task<List<PostHolder>> ListInvitable(Campaign campaign, CancellationToken ct) =>
        [
            .. (await holders.ListRoleHolders(Role.GuestOfficer, ct))
                .Where(one => IsWithinArea(one.Division, campaign.Division) || IsWithinArea(campaign.Division, one.Division))
                .DistinctBy(one => one.PersonId),
        ];

    public override async Task<Refusal?> Execute(Campaign entity, Request request, UnitOfWork work)
    {
        var (group, certificate) = (UserInput.Optional(request.Group), UserInput.ToHalfWidth(request.Certificate));
        if (entity.CheckGroup(group, "group") is { } groupRefusal)
            return groupRefusal;
        if ((await ListInvitable(entity, work.Cancellation)).Find(one => one.PersonId == request.PersonId) is not { } person)
            return Refusal.OfField("guest-unknown", "personId", "请从列表中选择。如尚无账号，请安全管理员开设“外地参加人员”账号。");
        var guest = await db.Set<CampaignGuest>()
            .SingleOrDefaultAsync(one => one.CampaignId == entity.Id && one.PersonId == person.PersonId, work.Cancellation);
        if (guest is null)
            db.Add(
                guest = new CampaignGuest
                {
                    Id = NewId.Make(),
                    CampaignId = entity.Id,
                    PersonId = person.PersonId,
                    Name = person.Name,
                    Unit = person.Unit,
                    Certificate = certificate,
                }
            );
        (guest.Certificate, guest.Group) = (certificate, group);
        work.AddHistory($"邀请{person.Unit}{person.Name}（执法证号{certificate}）参加{group ?? "全部点位的检查"}");
        return null;
    }

    private static bool IsWithinArea(string area, string division) => division.StartsWith(DivisionScope.Prefix(area), StringComparison.Ordinal);
}

/// <summary>取消邀请: he sees nothing of the campaign any more. What he has entered stays.</summary>
internal sealed class EndGuest(MattersDb db) : EntityAction<Campaign, EndGuest.Request>
{
    internal sealed record Request(long Version, [FormField("人员")] string PersonId) : IRequest;

    public override Task<bool> IsOffered(Campaign entity, UnitOfWork work) =>
        db.Set<CampaignGuest>().AnyAsync(one => one.CampaignId == entity.Id, work.Cancellation);

    public override async Task<Refusal?> Execute(Campaign entity, Request request, UnitOfWork work)
    {
        if (
            await db.Set<CampaignGuest>().SingleOrDefaultAsync(one => one.CampaignId == entity.Id && one.PersonId == request.PersonId, work.Cancellation)
            is not { } guest
        )
            return Refusal.OfField("guest-unknown", "personId", "该人员不在本次行动的外地人员中，请刷新后重新选择。");
        db.Remove(guest);
        work.AddHistory($"取消邀请{guest.Unit}{guest.Name}");
        return null;
    }
}
