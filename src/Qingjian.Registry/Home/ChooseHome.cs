using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Home;

/// <summary>Finds a division by its name and makes it the installation's division. A later choice corrects it and changes no other row.</summary>
internal static class ChooseHome
{
    private const int MaxOffers = 30;

    public static Refusal NotChosen { get; } = Refusal.Of("home-unchosen", "请先选定本系统的行政区划。");

    /// <param name="Name">From the province down, e.g. 宁夏回族自治区银川市.</param>
    internal sealed record Offer(string Code, string Name);

    /// <param name="Version">Of the choice as the page showed it; 0 for the first.</param>
    internal sealed record Request(string Division, long Version = 0);

    public static Ok<List<Offer>> Search(string? q, Divisions divisions)
    {
        var typed = UserInput.NameKey(q ?? "");
        if (typed.Length == 0)
            return TypedResults.Ok(new List<Offer>());
        var matchedCodes = divisions.Read(typed, "").Fitting.Select(one => one.Code).ToHashSet();
        return TypedResults.Ok(
            divisions
                .ListChildren(null)
                .SelectMany(province =>
                    divisions.ListChildren(province.Code).SelectMany(city => divisions.ListChildren(city.Code).Prepend(city)).Prepend(province)
                )
                .Where(one => one.CanBeHome())
                .Select(one => (Own: one.Name, Offer: new Offer(one.Code, FormatFullName(divisions, one.Code))))
                .Where(one =>
                    matchedCodes.Contains(one.Offer.Code)
                    || one.Offer.Name.Contains(typed, StringComparison.Ordinal)
                    || one.Offer.Code.StartsWith(typed, StringComparison.Ordinal)
                )
                .OrderByDescending(one => matchedCodes.Contains(one.Offer.Code) || one.Own.StartsWith(typed, StringComparison.Ordinal))
                .Take(MaxOffers)
                .Select(one => one.Offer)
                .ToList()
        );
    }

    public static string FormatFullName(IDivisions divisions, string code) =>
        string.Concat(divisions.WalkUp(code).Where(one => !one.IsHeading()).Reverse().Select(one => one.Name));

    public static async Task<Refusal?> Handle(Request request, RegistryDb db, IHomeBureau home, Divisions divisions, LiveSignals live, CancellationToken ct)
    {
        if (divisions.Find(request.Division) is not { } division || !division.CanBeHome())
            return Refusal.OfField("home-unknown", "division", "请输入省、市或区县的名称，再从列出的区划中选择。");
        // Whoever administers one county does not decide for the whole city.
        foreach (var code in new[] { await home.Division(ct), division.Code })
            if (code is not null && !DivisionPaths.Contains(db.Caller.DivisionCode, code))
                return Refusal.OfField("home-beyond", "division", $"{divisions.NameOf(code)}超出了您的管辖范围，请由管辖范围更大的安全管理员修改。");
        var choice = await db.Set<HomeChoice>().SingleOrDefaultAsync(ct);
        if (choice is null)
            db.Add(choice = new HomeChoice { Code = division.Code });
        else
            db.ExpectVersion(choice, request.Version);
        choice.Code = division.Code;
        await db.Commit(new AuditRecord("home.choose", "division", HomeChoice.OnlyId, $"把本系统的行政区划定为{FormatFullName(divisions, division.Code)}"), ct);
        live.Raise(HomeModule.Topic);
        return null;
    }
}
