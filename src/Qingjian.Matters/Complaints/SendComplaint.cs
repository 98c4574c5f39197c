using Qingjian.Matters.Deadlines;

namespace Qingjian.Matters.Complaints;

/// <summary>投诉举报 by anybody, without sign-in. With the code that he gets he goes on in <see cref="FollowComplaint"/>.</summary>
internal static class SendComplaint
{
    /// <summary>Complaints from one address in an hour: a family or an office, not a program.</summary>
    public const int MaxPerHour = 20;

    /// <param name="Division">County; found by the place on the map when it is not given, or without borders the installation's own division.</param>
    /// <param name="Longitude">Degrees; those of a telephone and of the map agree with CGCS2000.</param>
    /// <param name="Website">A honeypot field, hidden from people: only a program fills it in.</param>
    /// <param name="Key">A random text that the sender keeps secret. The same complaint with the same key is entered once, so it can be sent again.</param>
    internal sealed record Request(
        Nuisance Kind,
        [FormField<Complaint>] string Place,
        [FormField<Complaint>] string Text,
        Lasting Lasting = Lasting.Now,
        string? Division = null,
        double? Longitude = null,
        double? Latitude = null,
        [FormField("姓名", MaxLength = 50, Optional = true)] string? Name = null,
        [FormField("手机号", Phone = true, Optional = true)] string? Phone = null,
        string? Website = null,
        string? Key = null
    );

    internal sealed record Sent(string Code, string Number);

    /// <summary>Where a complaint goes, shown before it is sent.</summary>
    /// <param name="Desk">The bureau.</param>
    /// <param name="Phone">Its telephone.</param>
    /// <param name="AcceptBy">Day by which the informant is told whether it is accepted.</param>
    /// <param name="CloseDays">Days from there to the reply.</param>
    internal sealed record Destination(string Division, string DivisionName, string Desk, string Phone, DateOnly AcceptBy, int CloseDays);

    /// <summary>Counties that can be chosen, and the area around them.</summary>
    internal sealed record Ground(string Region, IReadOnlyList<County> Counties);

    internal sealed record County(string Code, string Name);

    public static void Map(RouteGroupBuilder complaints)
    {
        complaints.MapGet("/ground", ListCounties).Open().WithSummary("投诉举报可选的地区");
        complaints.MapGet("/destination", Where).Open().WithSummary("投诉举报将由哪个单位受理");
        complaints
            .MapPost("/", Send)
            .Open()
            .LimitPerHour(MaxPerHour, "该网络一小时内发来的投诉过多，请稍后再发；如情况紧急，请拨打12369。")
            .WithSummary("公众提交投诉举报");
    }

    private static async Task<Ok<Ground>> ListCounties(IServiceScopeFactory scopes, IDivisions divisions, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var bureaux = await scope.ServiceProvider.GetRequiredService<IOfficers>().ListBureaux(ct);
        var home = await scope.ServiceProvider.GetRequiredService<IHomeBureau>().Division(ct);
        var counties = bureaux
            .SelectMany(each => divisions.Counties(each.Division))
            .Where(each => home is null || DivisionPaths.Contains(home, each.Code))
            .DistinctBy(each => each.Code)
            .OrderBy(each => each.Code, StringComparer.Ordinal);
        return TypedResults.Ok(
            new Ground(home ?? (bureaux.Count > 0 ? bureaux[0].Division : ""), [.. counties.Select(each => new County(each.Code, each.Name))])
        );
    }

    private static async Task<Outcome<Destination>> Where(
        string? division,
        double? longitude,
        double? latitude,
        IServiceScopeFactory scopes,
        IDivisions divisions,
        CancellationToken ct
    )
    {
        await using var scope = scopes.AsSystem();
        var receive = scope.ServiceProvider.GetRequiredService<ReceiveComplaint>();
        var code = await FindCounty(division, longitude, latitude, scope.ServiceProvider, ct);
        if (code is null || await receive.FindDesk(code, ct) is not { } desk)
            return RefuseOutsideArea(code, divisions);
        var today = BeijingTime.DayOf(scope.ServiceProvider.GetRequiredService<TimeProvider>().GetUtcNow());
        var acceptBy = BeijingTime.DayOf(receive.DeadlineEnd("complaint_accept", today) ?? BeijingTime.StartOf(today));
        var closeDays = scope.ServiceProvider.GetRequiredService<Clocks>().Limits(today)["complaint_close"].Limit;
        return new Destination(code, divisions.NameOf(code), desk.Name, desk.Phone, acceptBy, closeDays);
    }

    // Without borders a position goes to the installation's own bureau, which sends its own or the county's officers there.
    private static async Task<string?> FindCounty(string? division, double? longitude, double? latitude, IServiceProvider system, CancellationToken ct)
    {
        if (!string.IsNullOrEmpty(division))
            return division;
        if (longitude is not { } lon || latitude is not { } lat)
            return null;
        var home = await system.GetRequiredService<IHomeBureau>().Division(ct);
        var hasDesk = home is not null && await system.GetRequiredService<ReceiveComplaint>().FindDesk(home, ct) is not null;
        return system.GetRequiredService<IDivisions>().LocateOrAssume(lon, lat, hasDesk ? home : null);
    }

    private static Refusal RefuseOutsideArea(string? code, IDivisions divisions) =>
        code is null
            ? Refusal.OfField("complaint-place", "place", "请选择区县，或在地图上标出位置。")
            : Refusal.OfField("complaint-elsewhere", "place", $"{divisions.NameOf(code)}不由本局管辖，请拨打当地的12369反映。");

    private static async Task<Outcome<Sent>> Send([Validated] Request request, IServiceScopeFactory scopes, IDivisions divisions, CancellationToken ct)
    {
        if (UserInput.Text(request.Phone) is { Length: > 0 and < 10 })
            return Refusal.OfField("complaint-phone", "phone", "请填写11位手机号，或带区号的座机号；如不留电话，请清空。");
        if (!string.IsNullOrEmpty(request.Website))
            return Refusal.Of("complaint-program", "提交未成功。请重新打开页面填写，或拨打12369。");
        await using var scope = scopes.AsSystem();
        var receive = scope.ServiceProvider.GetRequiredService<ReceiveComplaint>();
        var code = await FindCounty(request.Division, request.Longitude, request.Latitude, scope.ServiceProvider, ct);
        if (code is null || await receive.FindDesk(code, ct) is null)
            return RefuseOutsideArea(code, divisions);
        var db = scope.ServiceProvider.GetRequiredService<MattersDb>();
        if (new ComplaintRules(db, divisions).All.FindFirstRefusal(new(code, db.Now, OuterDueAt: null, db.Now)) is { } broken)
            return broken;
        var id = request.Key is { Length: >= 32 } ? Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(request)), 0, 16) : null;
        if (id is not null && await db.Set<Complaint>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { } existing)
            return new Sent(existing.Code, existing.Number);
        // If the sender chose a county far from his telephone's position, that position is not the place of the complaint.
        var pinned = request is { Longitude: { } lon, Latitude: { } lat } && !divisions.IsOutside(code, lon, lat);
        var made = await receive.Enter(
            new(
                Channel.Web,
                request.Kind,
                request.Lasting,
                request.Place.Trim(),
                request.Text.Trim(),
                code,
                UserInput.Text(request.Name),
                UserInput.Text(request.Phone)
            )
            {
                Id = id,
                Longitude = pinned ? request.Longitude : null,
                Latitude = pinned ? request.Latitude : null,
            },
            ct
        );
        return new Sent(made.Code, made.Number);
    }
}
