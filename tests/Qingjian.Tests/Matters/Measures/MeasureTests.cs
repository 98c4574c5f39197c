using Qingjian.Matters.Measures;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Measures;

[Trait("run", "quick")]
[Drives(typeof(AskForMeasure), typeof(EnforceMeasure))]
public sealed class MeasureTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task Power_is_cut_off_on_a_decision_and_comes_back()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        var asked = new
        {
            enterpriseId = scene.EnterpriseId,
            kind = "power",
            by = "供电公司",
            basis = "停产整治决定书",
            fileIds = new[] { await MattersScene.Upload(lead, "提请函.png", 1) },
        };
        (await lead.PostAsJsonAsync("/api/linked-measures", asked with { fileIds = [] }).Refused()).Status.ShouldBe(422);
        var id = (await lead.PostAsJsonAsync("/api/linked-measures", asked).Done()).Id();
        (await lead.PostAsJsonAsync($"/api/linked-measures/{id}/enforce", new { version = 1, from = "2026-12-01" }).Refused())
            .Problem.Text("code")
            .ShouldBe("measure-days");
        await lead.PostAsJsonAsync(
                $"/api/linked-measures/{id}/enforce",
                new
                {
                    version = 1,
                    from = "2026-11-18",
                    until = "2026-11-30",
                }
            )
            .Done();
        await lead.PostAsJsonAsync($"/api/linked-measures/{id}/lift", new { version = 2, reason = "整改完成" }).Done();
        var other = (await lead.PostAsJsonAsync("/api/linked-measures", asked).Done()).Id();
        await lead.PostAsJsonAsync($"/api/linked-measures/{other}/decline", new { version = 1, reason = "涉及居民用电" }).Done();
        (await lead.GetAsync($"/api/linked-measures/{id}").Done()).GetProperty("thing").Text("state").ShouldBe("lifted");
    }
}
