using System.Text.Json;
using Qingjian.Simulator.Past;

namespace Qingjian.Simulator.People;

/// <summary>The head of enforcement imports the bureau's old registers. Sources, working days and articles are read from the server.</summary>
internal sealed class RecordsOffice(Func<string, CancellationToken, Task<Person>> signIn, DateOnly today)
{
    /// <summary>Imports each table of whose kind nothing is there yet.</summary>
    public async Task BringIn(CancellationToken ct)
    {
        var lead = await signIn("zhidui", ct);
        var known = (await lead.Get("api/past?size=1", ct)).GetProperty("counts");
        var (parties, workdays) = (await Parties(lead, ct), await Calendar(lead, today, ct));
        var causes = new Dictionary<string, JsonElement>();
        foreach (var violation in Violation.All)
            causes[violation.Cause] = (await lead.Get($"api/causes/{violation.Cause}", ct)).GetProperty("entry");
        var year = new PastYear(today, parties, workdays, (cause, day) => SanctionOf(causes[cause], day)).Play();
        var open = OpenCases.Continue(year, parties, workdays, today);
        foreach (var table in new[] { year.Decisions, open, year.Visits, year.Complaints, year.Problems })
            if (!known.TryGetProperty(table.Kind, out var rows) || rows.GetInt32() == 0)
                await lead.Import(table.Key, table.Title, table.Csv(), ct);
        // The numbers begin with the code of the city itself, which no identity card bears.
        await Identify(OpenCases.Digger, null, "611000197803120011", ct);
        await Identify(OpenCases.Garage, "冯某", "611000198207260039", ct);
    }

    /// <summary>Rates last year by the decisions that are on record. The time for objections begins today.</summary>
    public async Task<bool> RateCredit(CancellationToken ct)
    {
        var (officer, year) = (await signIn("jianguan", ct), today.Year - 1);
        if ((await officer.Rows("api/credit-ratings?size=200", ct)).Exists(rating => rating.GetProperty("year").GetInt32() == year))
            return true;
        if (!await (await signIn("zhidui", ct)).SeesAny("api/past?state=decision&size=1", ct))
            return false;
        await officer.Post("api/credit-ratings", new { year }, ct);
        foreach (var rating in await officer.Rows("api/credit-ratings?state=told&size=200", ct))
            if (rating.GetProperty("withoutAccount").GetBoolean())
                await officer.Post($"api/credit-ratings/{rating.Text("id")}/tell", new { version = rating.GetProperty("version"), on = today }, ct);
        return true;
    }

    // The table has no column for the number of an identity card, and no notice goes out without it.
    private async Task Identify(string name, string? owner, string idNumber, CancellationToken ct)
    {
        var officer = await signIn("zhifa1", ct);
        foreach (var row in (await officer.Rows($"api/cases?q={name}", ct)).Where(each => each.Text("state") is "investigating" or "underReview"))
        {
            var file = $"api/cases/{row.Text("id")}";
            var party = (await officer.Get(file, ct)).GetProperty("case").GetProperty("party");
            if (party.Text(owner is null ? "creditCode" : "operatorNumber") is not "")
                continue;
            var whole = new
            {
                form = party.Text("form"),
                name = party.Text("name"),
                address = party.Text("address"),
                legalRepresentative = owner,
                idNumber,
            };
            await officer.Take(file, "correct-party", whole, ct);
        }
    }

    private static async Task<List<Party>> Parties(Person lead, CancellationToken ct) =>
        [
            .. (await lead.Rows("api/sources?q=演示&size=200", ct))
                .Where(firm => !firm.Says("name", FieldOffice.Toured))
                .Select(firm => new Party(firm.Text("name"), firm.Text("division"), firm.Text("industry"), IsKey: IsKey(firm)))
                .OrderBy(party => party.Name, StringComparer.Ordinal),
            .. Party.Small,
        ];

    private static bool IsKey(JsonElement firm) => firm.GetProperty("tags").EnumerateArray().Any(tag => tag.GetString() == "重点排污单位");

    public static async Task<Workdays> Calendar(Person lead, DateOnly today, CancellationToken ct)
    {
        HashSet<DateOnly> free = [];
        for (var year = today.Year - 2; year <= today.Year + 1; year++)
            foreach (var day in (await lead.Get($"api/calendar/{year}", ct)).GetProperty("days").EnumerateArray())
                if (!day.GetProperty("workday").GetBoolean())
                    free.Add(day.GetProperty("date").Deserialize<DateOnly>());
        return new(day => !free.Contains(day));
    }

    // The Code where it is in force, else the first law that the catalogue names.
    private static Sanction SanctionOf(JsonElement cause, DateOnly day)
    {
        var basis = cause
            .GetProperty("bases")
            .EnumerateArray()
            .Where(each => !(day < each.GetProperty("from").Deserialize<DateOnly?>() || day > each.GetProperty("until").Deserialize<DateOnly?>()))
            .OrderBy(each => each.Text("regime") != "code")
            .First();
        var fine = basis.GetProperty("tiers")[0].GetProperty("fine");
        return new(basis.Text("penalty"), fine.GetProperty("min").Deserialize<int?>() ?? 0, fine.GetProperty("max").GetInt32());
    }
}
