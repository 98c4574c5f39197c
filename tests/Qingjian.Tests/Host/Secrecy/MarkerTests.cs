using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.Transfers;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Secrecy;

/// <summary>Marker words are placed in an informant, in planned visits and in a sealed case. Every GET route and export is read, and only those find the
/// markers who should. Routes whose permission a role lacks are left to <see cref="AccessMatrixTests"/>.</summary>
[Trait("run", "sweep")]
public sealed class MarkerTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string Name = "欧阳密报",
        Phone = "13907771234",
        Home = "梧桐巷77号",
        Matter = "群众反映夜间有氨味",
        Team = "青鸾专案",
        ByHand = "夜查旁路阀门",
        ByClue = "从后门进厂",
        Day = "2026-11-27";

    // The audit log has a record for each action, and the audit administrator reads them all.
    private static readonly string[] Trail = ["/api/audit", "/api/audit/export"];

    private static readonly Role[] Telling = [Role.GridWorker, Role.MonitoringEngineer, Role.Enterprise, Role.AuditAdministrator, Role.EnforcementLead];

    private readonly List<(string Kind, string Id)> ids = [];
    private readonly List<Marker> markers = [];

    // The draw chooses him, and may choose one who investigates the sealed case.
    private string leading = "";

    /// <param name="What">What it gives away.</param>
    /// <param name="Words">Any of them does.</param>
    /// <param name="May">Whether a reader may find it on a route.</param>
    /// <param name="Must">Routes on which readers have to find it.</param>
    private sealed record Marker(string What, string[] Words, Func<Reader, EveryRead.Address, bool> May, params (string Reader, string Route)[] Must);

    private sealed record Reader(string Name, Role? Role, HttpClient Client)
    {
        public bool Has(Permission? permission) => permission is not { } asked || (Role is { } role && Permissions.Of(role).Contains(asked));
    }

    [Fact]
    public async Task Markers_are_found_by_those_who_should_know_them_and_by_nobody_else()
    {
        var scene = await MattersScene.Set(host);
        var story = await SealedCase();
        host.Clock.SetBeijing(2026, 11, 18);
        using var lead = await scene.Lead();
        using var worker = await host.As(Role.GridWorker, "611002");
        var firm = (await lead.Read($"/api/sources/{scene.EnterpriseId}")).Text("name");
        var crew = await DrawnVisit(lead);
        leading = crew[0];
        await OtherVisits(scene, lead, worker, crew);
        await Informant(scene, lead);
        ids.AddRange([
            ("sources", scene.EnterpriseId),
            ("sources", story.EnterpriseId),
            ("outlets", scene.OutletId),
            ("people", crew[0]),
            ("staff-files", crew[0]),
        ]);
        markers.Add(
            new(
                "a firm's name",
                [firm],
                (who, at) =>
                    who.Role is not (Role.SystemAdministrator or Role.SecurityAdministrator or Role.AuditAdministrator)
                    || at.Duty is null
                    || Trail.Contains(at.Route)
                    // He opens the accounts of enterprises.
                    || at.Route.StartsWith("/api/enterprise-accounts", StringComparison.Ordinal),
                ("GridWorker", "/api/sources")
            )
        );

        List<Reader> readers = [new("nobody", null, host.Anonymous())];
        foreach (var role in Campaign.IsLong ? Enum.GetValues<Role>() : Telling)
            readers.Add(
                new(
                    $"{role}",
                    role,
                    role switch
                    {
                        Role.GridWorker => worker,
                        Role.Enterprise or Role.EnterpriseClerk => await host.As(role, "611002", scene.EnterpriseId),
                        _ => await host.As(role),
                    }
                )
            );
        readers.Add(new("crew", Role.EnforcementOfficer, await scene.Officer(crew[0], "承办人")));
        readers.Add(new("team", Role.BureauLeader, story.Leader));
        if (Campaign.IsLong)
            readers.Add(new("head elsewhere", Role.EnforcementLead, await host.As(Role.EnforcementLead, "611026")));

        var (addresses, found, faults) = (Addresses(scene, firm), new HashSet<(string What, string Reader, string Route)>(), new SortedSet<string>());
        addresses.DistinctBy(each => each.Route).Count().ShouldBeGreaterThan(900);
        foreach (var reader in readers)
        foreach (var address in addresses.Where(each => reader.Has(each.Duty) && IsAsked(reader, each)))
        {
            using var answer = await reader.Client.GetAsync(address.Path);
            if ((int)answer.StatusCode == 500)
                faults.Add($"{reader.Name} {address.Path} breaks");
            var text = await EveryRead.TextOf(answer);
            // What he has sent himself tells him nothing.
            foreach (var marker in markers.Where(each => each.Words.Any(word => Has(text, word) && !Has(address.Path, word))))
            {
                found.Add((marker.What, reader.Name, address.Route));
                if (!marker.May(reader, address))
                    faults.Add($"{reader.Name} reads {marker.What} at {address.Route}");
            }
        }
        faults.UnionWith(
            from marker in markers
            from must in marker.Must
            where !found.Contains((marker.What, must.Reader, must.Route))
            select $"{must.Reader} misses {marker.What} at {must.Route}"
        );
        faults.Count.ShouldBe(0, string.Join('\n', faults));

        static bool Has(string text, string word) => text.Contains(word, StringComparison.Ordinal);
    }

    // In the short run the two insiders only show that the markers are there.
    private bool IsAsked(Reader reader, EveryRead.Address address) =>
        Campaign.IsLong || reader.Name is not ("crew" or "team") || markers.Exists(marker => marker.Must.Contains((reader.Name, address.Route)));

    private List<EveryRead.Address> Addresses(MattersScene scene, string firm)
    {
        (string Name, string Value)[] words =
        [
            ("size", "200"),
            ("day", Day),
            ("year", "2026"),
            ("enterpriseId", scene.EnterpriseId),
            ("outletId", scene.OutletId),
            .. "clues tasks officers complaints".Split(' ').Select(layer => ("key", layer)),
            .. "task case complaint file".Split(' ').Select(type => ("objectType", type)),
        ];
        List<(string Kind, string Id)> all = [.. ids, .. ids.Where(each => each.Kind != "sources").Select(each => ("evidence", each.Id))];
        return
        [
            .. EveryRead.Of(host, all.ToLookup(each => each.Kind, each => each.Id), words.ToLookup(each => each.Name, each => each.Value)),
            .. new[] { firm, "任务", "丹江" }.Select(text => new EveryRead.Address("/api/search", $"/api/search?q={text}", Permission.SignedIn)),
            .. "todo urged done started waiting copied overdue"
                .Split(' ')
                .Select(box => new EveryRead.Address("/api/inbox", $"/api/inbox?box={box}", Permission.SignedIn)),
            new("/api/tasks/week", $"/api/tasks/week?on={Day}", Permission.ReadCases),
        ];
    }

    private async Task<CaseStory> SealedCase()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        var special = await story.Begins(
            "begin-special",
            new
            {
                name = Team,
                aim = "查清废水去向",
                @sealed = true,
            },
            story.Leader
        );
        var number = $"{(await story.Read(story.Leader))["case"]!["number"]}";
        ids.AddRange([("cases", story.Case), ("special-cases", special.Split('/')[^1]), ("clues", story.Clue), ("papers", await story.Paper("DOC12"))]);
        markers.Add(
            new(
                "the sealed case",
                [Team, number, story.Case],
                (who, at) =>
                    who.Name == "team" || (who.Name == "crew" && (leading == story.OfficerId || leading == story.SecondId)) || Trail.Contains(at.Route),
                ("team", "/api/cases/{id}"),
                ("team", "/api/cases/export"),
                ("team", "/api/special-cases")
            )
        );
        return story;
    }

    // Answers the two who go.
    private async Task<List<string>> DrawnVisit(HttpClient lead)
    {
        using var second = await host.As(Role.SupervisionOfficer);
        var wish = new
        {
            valueName = "演示彩票第079期开奖号码",
            valueOn = "2026-11-20",
            publishBy = "2026-12-31",
            counts = (await lead.Read("/api/draws/proposal"))
                .GetProperty("quotas")
                .EnumerateArray()
                .ToDictionary(quota => quota.Text("code"), quota => quota.GetProperty("objects").GetInt32()),
        };
        var draw = (await lead.PostAsJsonAsync("/api/draws", wish).Done()).Id();
        host.Clock.SetBeijing(2026, 11, 20, 21);
        await lead.Take($"/api/draws/{draw}", "enter", new { value = "04 11 17" }).Done();
        await second.Take($"/api/draws/{draw}", "draw", new { value = "04 11 17" }).Done();
        await lead.PostAsJsonAsync($"/api/draws/{draw}/send", new { visitOn = Day }).Done();
        var task = await lead.Read($"/api/tasks/{(await lead.Read($"/api/draws/{draw}/lists")).Each("picks", "taskId")[0]}");
        task.Text("visitOn").ShouldBe(Day);
        (await second.Status($"/api/tasks/{task.Id()}")).ShouldBe(404, "who confirms the public value does not learn whom it drew");
        ids.AddRange([("tasks", task.Id()), ("draws", draw), ("papers", task.Each("papers", "id")[0])]);
        // Until its day, its crew's inbox has one row for the whole draw.
        var drawn = Visit("the drawn visit", task.Id(), task.Text("number"), task.Text("title"));
        markers.Add(drawn with { Must = [.. drawn.Must.Where(must => must.Route != "/api/inbox")] });
        return task.Each("crew", "personId");
    }

    private async Task OtherVisits(MattersScene scene, HttpClient lead, HttpClient worker, List<string> crew)
    {
        var planned = await lead.PostAsJsonAsync(
                "/api/tasks",
                new
                {
                    enterpriseId = scene.EnterpriseId,
                    element = "air",
                    matter = ByHand,
                }
            )
            .Done();
        var clue = await worker.Reports(scene, "烟囱冒黑烟");
        var verified = await lead.Take($"/api/clues/{clue}", "verify", new { opinion = ByClue }).Done();
        await lead.Take($"/api/tasks/{verified.Text("taskId")}", "triage", new { priority = "urgent", alert = false }).Done();
        foreach (var task in new[] { planned.Id(), verified.Text("taskId") })
        {
            await lead.Take(
                    $"/api/tasks/{task}",
                    "dispatch",
                    new
                    {
                        lead = crew[0],
                        second = crew[1],
                        visitOn = "2026-11-20",
                    }
                )
                .Done();
            ids.Add(("tasks", task));
        }
        ids.Add(("clues", clue));
        markers.Add(Visit("the visit planned by hand", planned.Id(), planned.Text("number"), ByHand));
        markers.Add(Visit("the visit for a clue", verified.Text("taskId"), verified.Text("taskNumber"), ByClue));
        markers.Add(new("his own report", ["烟囱冒黑烟"], (who, _) => who.Has(Permission.ReadOwnReports), ("GridWorker", "/api/clues/{id}")));
    }

    private static Marker Visit(string what, params string[] words) =>
        new(
            what,
            words,
            (who, at) => who.Name is "crew" or "team" or "EnforcementLead" or "BureauLeader" || Trail.Contains(at.Route),
            ("crew", "/api/tasks/{id}"),
            ("crew", "/api/inbox"),
            ("EnforcementLead", "/api/tasks/export"),
            ("EnforcementLead", "/api/sources/{id}/history")
        );

    private async Task Informant(MattersScene scene, HttpClient lead)
    {
        using var stranger = host.Stranger();
        var told = new
        {
            kind = "smell",
            division = "611002",
            place = $"{Home}我家楼下",
            text = $"我是{Name}，电话{Phone}，住在{Home}。夜里有刺鼻的氨味。",
            name = Name,
            phone = Phone,
        };
        var code = (await stranger.PostAsJsonAsync("/api/public/complaints", told).Done()).Text("code");
        var photo = new ByteArrayContent(MattersScene.Png) { Headers = { ContentType = new("image/png") } };
        using var form = new MultipartFormDataContent { { photo, "file", $"{Name}{Phone}{Home}.png" } };
        await stranger.PostAsync($"/api/public/complaints/{code}/files", form).Done();
        var id = (await lead.Read("/api/complaints")).Each("items", "id").ShouldHaveSingleItem();
        await lead.Take($"/api/complaints/{id}", "accept", new { matter = Matter, enterpriseId = scene.EnterpriseId }).Done();
        await host.DeliverEvents();
        var beside = await lead.Read($"/api/complaints/{id}/beside");
        ids.AddRange([("complaints", id), ("clues", beside.GetProperty("clue").Id()), ("files", beside.Each("files", "id")[0])]);

        // The informant's details are opened by an action with a reason, never by a mere read.
        var opened = (await lead.Take($"/api/complaints/{id}", "informant", new { reason = "联系举报人核实" }).Done()).ToString();
        opened.ShouldContain(Phone);
        markers.Add(new("the informant's name or telephone", [Name, Phone], (_, _) => false));
        markers.Add(new("the informant's home", [Home], (who, _) => who.Has(Permission.ReadCases)));
        markers.Add(
            new(
                "the complaint",
                [Matter, "刺鼻的氨味"],
                (who, at) => who.Has(Permission.ReadCases) || Trail.Contains(at.Route),
                ("EnforcementLead", "/api/complaints/{id}"),
                ("MonitoringEngineer", "/api/clues/export")
            )
        );
    }
}
