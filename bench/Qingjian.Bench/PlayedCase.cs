using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Vocabulary;
using static Qingjian.Bench.Asking;

namespace Qingjian.Bench;

/// <summary>One case, taken over HTTP from its clue to the served decision within a day.</summary>
internal sealed class PlayedCase(HttpClient officer, DateOnly today)
{
    private static int cases;
    private long version;

    public string Id { get; private set; } = "";

    public HttpClient Officer => officer;

    public DateOnly Today => today;

    /// <summary>Moves the acts of the next cases further into the past.</summary>
    public static void SkipDays(int days) => Interlocked.Add(ref cases, days);

    public static async Task<PlayedCase> ToServed(CrowdInstallation installation, RegistryDb registry)
    {
        var pair = await Officers(registry);
        var played = new PlayedCase(await installation.As(Role.EnforcementOfficer, pair[0]), BeijingTime.DayOf(registry.Now));
        using HttpClient lead = await installation.As(Role.EnforcementLead),
            head = await installation.As(Role.BureauLeader),
            reviewer = await installation.As(Role.CaseReviewer);
        using var form = new MultipartFormDataContent { { new StringContent("项目,结果\n二氧化硫,152\n"), "file", "监测.csv" } };
        var proof = (await Read(await played.Officer.PostAsync("/api/files/", form)))["id"]!.GetValue<string>();
        var enterpriseId = await registry.Enterprises.Select(e => e.Id).FirstAsync();
        var found = new
        {
            sourceCode = "other",
            foundAt = registry.Now,
            enterpriseId,
            element = "water",
            content = "总排口化学需氧量超标。",
            fileIds = new[] { proof },
        };
        var clue = $"/api/clues/{(await Read(await lead.PostAsJsonAsync("/api/clues", found)))["id"]}";
        await Take(lead, clue, "verify", new { opinion = "核查" });
        var conditions = new
        {
            primaFacie = true,
            punishable = true,
            ownJurisdiction = true,
            withinLimitation = true,
        };
        // One act is fined once, so each case of the firm has a day of its own, before the days that the demo plays.
        var day = BeijingTime.DayOf(registry.Now).AddDays(-20 - Interlocked.Increment(ref cases));
        var begun = await Read(
            await played.Officer.PostAsJsonAsync(
                $"{clue}/case",
                new
                {
                    causeCode = "V003",
                    reason = "属实",
                    anotherAct = "另一天的排放，前一次已经改正。",
                    actFrom = day,
                    actTo = day,
                    secondOfficerId = pair[1],
                    conditions,
                }
            )
        );
        (played.Id, played.version) = (begun["id"]!.GetValue<string>(), begun["version"]!.GetValue<long>());
        await played.Act(lead, "endorse-filing", new { opinion = "同意" });
        await played.Decide(head, reviewer, proof);
        return played;
    }

    public async Task<JsonNode> Act(HttpClient who, string act, object body)
    {
        var json = JsonSerializer.SerializeToNode(body)!;
        json["version"] = version;
        var done = await Read(await who.PostAsJsonAsync($"/api/cases/{Id}/{act}", json));
        version = done["version"]!.GetValue<long>();
        return done;
    }

    /// <summary>Paid in full, published and closed.</summary>
    public async Task Close(CrowdInstallation installation)
    {
        using HttpClient head = await installation.As(Role.BureauLeader),
            legal = await installation.As(Role.LegalReviewer);
        await Pay(150_000, $"NO.{Guid.NewGuid():N}");
        JsonNode? prepared;
        bool IsOwn(JsonNode? row) => $"{row!["caseId"]}" == Id;
        while ((prepared = (await Read(await legal.GetAsync("/api/publications?state=prepared")))["items"]!.AsArray().FirstOrDefault(IsOwn)) is null)
            await Task.Delay(200);
        await Take(legal, $"/api/publications/{prepared["id"]}", "publish", new { compared = true });
        while ((await Read(await officer.GetAsync($"/api/cases/{Id}")))["case"]!["publishedOn"] is null)
            await Task.Delay(200);
        version = (await Read(await officer.GetAsync($"/api/cases/{Id}")))["case"]!["version"]!.GetValue<long>();
        await Act(officer, "propose-closing", new { ground = "行政处罚决定由当事人履行完毕", result = "罚款缴清" });
        await Act(head, "close", new { });
    }

    public Task<JsonNode> Pay(int yuan, string receiptNo) =>
        Act(
            officer,
            "payments",
            new
            {
                on = today,
                principal = yuan,
                lateFee = 0,
                receiptNo,
                channel = "银行",
            }
        );

    // One report and its sampling record stand for the proof of every element.
    private async Task Prove(string fileId)
    {
        var evidence = new
        {
            kind = "appraisal",
            name = "监测报告",
            proves = "总排口化学需氧量超标",
            fileId,
            takenOn = today,
            provider = "监测站",
            monitoringReport = true,
            resultToldOn = today,
        };
        await Act(officer, "evidence", evidence);
        var file = await Read(await officer.GetAsync($"/api/cases/{Id}"));
        var evidenceId = $"{file["evidence"]!.AsArray()[^1]!["evidence"]!["id"]}";
        var sampling = new
        {
            evidenceId,
            fileId,
            on = $"{file["case"]!["actTo"]}",
            method = "grab",
            taken = 1,
            point = "总排口",
            pointConforms = true,
            samplers = "周平、吴静",
            samplersQualified = true,
            attendance = "party",
            attended = "厂长",
            laboratory = "监测站",
            accreditation = "222712050001",
            accreditedUntil = today.AddYears(1),
            covered = true,
        };
        await Act(officer, "record-sampling", sampling);
        var links = file["elements"]!.AsArray().Select(each => new { elementId = $"{each!["element"]!["id"]}", evidenceId });
        await Act(officer, "link-evidence", new { links });
    }

    private async Task Decide(HttpClient head, HttpClient reviewer, string proof)
    {
        string[] none = [];
        await Act(head, "approve-filing", new { opinion = "同意" });
        await Act(officer, "begin-investigation", new { noConflict = true });
        await Act(officer, "basis", new { key = "V003/code", reason = "行为时的法律" });
        await Prove(proof);
        await Act(
            officer,
            "assess",
            new
            {
                tableId = (string?)null,
                choices = none,
                adjustment = "none",
                adjustmentPercent = 0,
                confirmed = 150_000,
                reason = "初次",
            }
        );
        await Act(
            officer,
            "submit-report",
            new
            {
                course = "调查",
                conclusion = "属实",
                warning = false,
                withFine = true,
                other = none,
                complex = false,
                publicInterest = false,
            }
        );
        var items = (await reviewer.GetFromJsonAsync<JsonNode>($"/api/cases/{Id}/choices"))!["reviewItems"].Deserialize<string[]>()!;
        await Act(
            reviewer,
            "review",
            new
            {
                opinion = "同意",
                items = items.Select(name => new
                {
                    name,
                    passed = true,
                    note = "",
                }),
            }
        );
        await Serve(await Act(officer, "notice", new { }));
        await Act(
            officer,
            "waiver",
            new
            {
                confirmed = true,
                hearing = true,
                fileId = proof,
            }
        );
        await Serve(await Act(head, "decide", new { }));

        Task Serve(JsonNode made) =>
            Act(
                officer,
                $"papers/{made["paperId"]}/serve",
                new
                {
                    method = "direct",
                    receiver = "乙某",
                    receiverRelation = "负责收件的人",
                    place = "办公室",
                    receivedOn = today,
                }
            );
    }

    /// <summary>Two new people with certificates, which are too young for a post training to be due.</summary>
    public static async Task<string[]> Officers(RegistryDb db)
    {
        string[] pair = [NewId.Make(), NewId.Make()];
        var bureau = await db.Organisations.FirstAsync(each => each.Kind == OrganisationKind.Bureau);
        foreach (var id in pair)
        {
            db.Add(
                new Person
                {
                    Id = id,
                    Division = "611000",
                    OrganisationId = bureau.Id,
                    Name = "测量",
                    JobTitle = "科员",
                }
            );
            db.Add(
                new Certificate
                {
                    Id = NewId.Make(),
                    PersonId = id,
                    Number = id,
                    Issuer = "演示省司法厅",
                    Area = "611000",
                    ValidFrom = db.Today.AddYears(-1),
                    ValidTo = new(2099, 1, 1),
                }
            );
        }
        await db.Commit(new AuditRecord("bench.officers", "organisation", bureau.Id, "测量人员"), default);
        return pair;
    }
}
