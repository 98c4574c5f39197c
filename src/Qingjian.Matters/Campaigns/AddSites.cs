namespace Qingjian.Matters.Campaigns;

/// <summary>添加考点, a single site or a table of them. Every enterprise operating within their radius becomes a point.</summary>
internal sealed class AddSites(ExamRings rings, IDivisions divisions) : EntityAction<Campaign, AddSites.Request>
{
    private const int MaxSites = 300;

    internal sealed record Request(
        long Version,
        [FormField("考点", MaxLength = 50_000, Hint = "每行一个：名称、经度、纬度，可从表格复制", Example = "例如：商州一中 109.9401 33.8701")] string Places,
        [FormField<ExamSite>] DateTimeOffset BeginsAt,
        [FormField<ExamSite>] DateTimeOffset EndsAt,
        [FormField<ExamSite>(Hint = QuietTimes.Hint)] string QuietHours,
        [FormField<ExamSite>(Code = "campaign-around")] int Radius = ExamSite.UsualRadius,
        [FormField("圈内点位的检查组", MaxLength = 30, Optional = true)] string? Group = null,
        [FormField("考试期间值守", Optional = true, Picker = Picker.Colleagues)] string? Keeper = null
    ) : IRequest;

    public static Refusal? CheckTimeOrder(DateTimeOffset begins, DateTimeOffset ends) =>
        ends > begins ? null : Refusal.OfField("campaign-days", "endsAt", "考试结束时间应在开考以后。");

    public override Task<bool> IsOffered(Campaign entity, UnitOfWork work) => Task.FromResult(entity.Kind == CampaignKind.Exams);

    public override Task<Refusal?> Guard(Campaign entity, UnitOfWork work) =>
        Task.FromResult(entity.Kind == CampaignKind.Exams ? null : Refusal.Of("campaign-no-exam", "只有绿色护考有考点。"));

    public override async Task<Refusal?> Execute(Campaign entity, Request request, UnitOfWork work)
    {
        var group = UserInput.Text(request.Group) is { Length: > 0 } named ? named : null;
        if ((CheckTimeOrder(request.BeginsAt, request.EndsAt) ?? entity.CheckGroup(group, "group")) is { } refusal)
            return refusal;
        if (
            !QuietTimes.Read(request.QuietHours).Try(out var hours, out var why)
            || !AddPoints.ReadPlaces(request.Places, work.Caller, divisions).Try(out var places, out why)
        )
            return why;
        var existingSites = await rings.LoadSites(entity.Id, work.Cancellation);
        if (places.Count == 0 || existingSites.Count + places.Count > MaxSites)
            return Refusal.OfField("campaign-places", "places", $"一次行动可以有1到{MaxSites}个考点。");
        var names = existingSites.Select(site => UserInput.NameKey(site.Name)).ToHashSet();
        if (places.Find(place => !names.Add(UserInput.NameKey(place.Name))) is { } duplicate)
            return Refusal.OfField("campaign-places", "places", $"已经有考点“{duplicate.Name}”；如有同名，请加上区县或校区。");
        var sites = places.ConvertAll(place => new ExamSite
        {
            Id = NewId.Make(),
            CampaignId = entity.Id,
            Division = place.Division,
            Name = place.Name,
            Longitude = place.Longitude,
            Latitude = place.Latitude,
            Radius = request.Radius,
            BeginsAt = request.BeginsAt,
            EndsAt = request.EndsAt,
            QuietHours = hours,
            Keeper = UserInput.Text(request.Keeper) is { Length: > 0 } keeper ? keeper : null,
            AddedAt = work.Now,
        });
        foreach (var site in sites)
            work.Create(site, "add", $"列为{entity.Title}的考点");
        entity.Guests = NameList.Of([.. NameList.Split(entity.Guests), .. sites.Select(site => site.Division[..6])]);
        if (!(await rings.AddPointsInRings(entity, sites, group, work)).Try(out var added, out why))
            return why;
        work.AddHistory($"添加{sites.Count}个考点，周边{request.Radius}米内新列入{added}个点位");
        return null;
    }
}

/// <summary>排值守 at one site, or at many at once.</summary>
internal sealed class StaffSite : EntityAction<ExamSite, StaffSite.Request>
{
    internal sealed record Request(long Version, [FormField("考试期间值守", Picker = Picker.Colleagues)] string Keeper) : IRequest;

    public override Task<Refusal?> Execute(ExamSite entity, Request request, UnitOfWork work)
    {
        work.AddHistory(entity.Keeper is null ? $"值守：{request.Keeper.Trim()}" : $"值守由{entity.Keeper}改为{request.Keeper.Trim()}");
        entity.Keeper = request.Keeper.Trim();
        return Task.FromResult<Refusal?>(null);
    }
}
