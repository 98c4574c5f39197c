using System.Runtime.CompilerServices;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.SpotPenalties;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Imports;
using Qingjian.Tests.Registry.People.SignIn;
using Shouldly;
using GatewayBench = Qingjian.Tests.Monitoring.Ingestion.Gateway.GatewayBench;
using GatewayHosts = Qingjian.Tests.Monitoring.Ingestion.Gateway.GatewayHosts;

namespace Qingjian.Tests.Platform.Secrets;

/// <summary>Marker secrets, entered once into an installation by the routes that people and loggers use, rightly and wrongly.</summary>
internal sealed class Planted(HostFixture host)
{
    public const string Witness = "11010519491231002X",
        Citizen = "610102199001011231",
        Informant = "MarkerInformant",
        InformantPhone = "13977712345",
        LoggerPassword = "Pw7Mk3",
        WrongLoggerPassword = "Pw9Wr1";
    private const string ImportedPassword = "Pw5Im8",
        WrongPassword = "Wrong-Marker-2026";

    private static readonly ConditionalWeakTable<HostFixture, Task<Planted>> Houses = [];

    public List<string> Markers { get; } =
    [Witness, Citizen, Informant, InformantPhone, LoggerPassword, WrongLoggerPassword, ImportedPassword, Visitors.Password, WrongPassword];

    /// <summary>The program's answers to wrong requests that held markers.</summary>
    public List<string> Refusals { get; } = [];
    public string Record { get; private set; } = "";
    public string Penalty { get; private set; } = "";
    public string Complaint { get; private set; } = "";
    public string ComplaintCode { get; private set; } = "";
    public string Monitor { get; private set; } = "";
    public string Mn { get; } = GatewayHosts.NextMn();

    public static Task<Planted> In(HostFixture host) => Houses.GetValue(host, _ => new Planted(host).All());

    private async Task<Planted> All()
    {
        await Penalise();
        await Inspect();
        await Complain();
        await Connect();
        await SignIn();
        await host.DeliverEvents();
        return this;
    }

    private async Task Penalise()
    {
        var story = await CaseStory.Begin(host);
        await story.Visited();
        var party = new
        {
            form = "naturalPerson",
            name = "王五",
            idNumber = Citizen,
            address = "商州区东新路88号",
        };
        await Refused(SummaryTests.Decide(story, new { party, fine = 201 }));
        Penalty = (await SummaryTests.Decide(story, new { party, fine = 100 }).Done()).Id();
        host.Clock.SetBeijing(2026, 11, 18, 10);
    }

    private async Task Inspect()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        await scene.Accepted(lead, wang, task);
        Record = await scene.Arrived(wang, task);
        var start = host.Clock.GetUtcNow();
        await scene.Filled(
            wang,
            Record,
            interviews: [new Interview("吴某", Witness, "", "办公室", start.AddMinutes(10), start.AddMinutes(20), true, [new("问", "答")])]
        );
        await scene.Seal(wang, Record).Done();
    }

    private async Task Complain()
    {
        using var visitor = host.Anonymous();
        using var lead = await host.As(Role.EnforcementLead);
        var sent = new
        {
            kind = "smell",
            place = "工业路",
            text = "夜里有刺鼻气味",
            division = "611002",
            name = Informant,
            phone = InformantPhone,
        };
        await Refused(visitor.PostAsJsonAsync("/api/public/complaints", sent with { phone = InformantPhone + "x1234567890" }));
        await Refused(visitor.PostAsJsonAsync("/api/public/complaints", sent with { kind = Informant }));
        ComplaintCode = (await visitor.PostAsJsonAsync("/api/public/complaints", sent).Done()).Text("code");
        Complaint = (await lead.GetAsync("/api/complaints").Done()).Each("items", "id").Single();
    }

    private async Task Connect()
    {
        using var engineer = await host.Engineer();
        var enterprise = await engineer.NewEnterprise("标记测试有限公司");
        var outletId = (await engineer.PostAsJsonAsync($"/api/sources/{enterprise}/outlets", RegistryHosts.Outlet("DA001")).Done()).Id();
        var form = new
        {
            monitor = RegistryHosts.Monitor(Mn, LoggerPassword),
            outletId,
            from = "2026-01-01",
        };
        await Refused(engineer.PostAsJsonAsync($"/api/sources/{enterprise}/monitors", form with { monitor = RegistryHosts.Monitor(Mn, LoggerPassword + ";") }));
        Monitor = (await engineer.PostAsJsonAsync($"/api/sources/{enterprise}/monitors", form).Done()).Id();
        await host.Services.GetRequiredService<IStations>().Reload(default);
        using var logger = GatewayHosts.Logger(host);
        foreach (var (second, password) in new[] { WrongLoggerPassword, LoggerPassword }.Index())
            logger.Send(
                GatewayBench.Frame($"QN=2026111809590{second}001;ST=31;CN=2011;PW={password};MN={Mn};Flag=5;CP=&&DataTime=20261118095900;a21026-Rtd=21.5&&")
            );
        logger.Answer().ShouldNotBeNull();
        await GatewayHosts.Until(() => engineer.GetAsync($"/api/quarantine?q={Mn}").Done(), held => held.GetProperty("total").GetInt32() > 0);

        // A list that is never taken in stays as it came.
        await Lists.Upload(
            engineer,
            "monitors",
            $"企业代码或名称,设备标识MN,设备名称,介质,访问密码\n标记测试有限公司,{GatewayHosts.NextMn()},二号,废气,{ImportedPassword}"
        );
    }

    private async Task SignIn()
    {
        var account = await host.NewAccount();
        using var stranger = host.Browser();
        await Refused(stranger.PostAsJsonAsync("/api/session", new { name = account.UserName, password = WrongPassword }));
        await Refused(
            stranger.PostAsJsonAsync(
                "/api/session",
                new
                {
                    name = account.UserName,
                    password = WrongPassword,
                    code = 1,
                }
            )
        );
        using var browser = await host.SignedIn(account);
        await Use((await browser.PostAsJsonAsync("/api/tokens", new { name = "脚本", days = 3 }).Done()).Text("token"));
        Markers.Add(OtpNet.Base32Encoding.ToString((await host.SetUpFactor(browser)).Secret));

        using var security = await host.As(Role.SecurityAdministrator);
        var key = new
        {
            name = "市大数据平台",
            contact = "刘工",
            duties = new List<string> { "readSources" },
            division = "611000",
            lastDay = "2027-06-01",
        };
        var issued = await security.PostAsJsonAsync("/api/api-keys", key).Done();
        using var drawer = await host.As(Role.SystemAdministrator);
        await Use((await drawer.Take($"/api/api-keys/{issued.Id()}", "draw", new { receiver = "对方" }).Done()).Text("secret"));
    }

    private async Task Use(string bearer)
    {
        Markers.Add(bearer);
        using var script = host.Anonymous();
        script.DefaultRequestHeaders.Authorization = new("Bearer", bearer);
        await script.GetAsync("/api/sources").Done();
        await Refused(script.GetAsync("/api/audit"));
        script.DefaultRequestHeaders.Authorization = new("Bearer", bearer + "x");
        await Refused(script.GetAsync("/api/sources"));
    }

    private async Task Refused(Task<HttpResponseMessage> call) => Refusals.Add(JsonSerializer.Serialize((await call.Refused()).Problem));
}
