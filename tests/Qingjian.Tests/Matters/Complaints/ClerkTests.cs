using System.Net;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Staffing;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Complaints;

[Trait("run", "full")]
public sealed class ClerkTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Theory]
    [InlineData(Role.OfficeClerk, "工业园北门")]
    [InlineData(Role.EnforcementOfficer, "河西村砖厂")]
    public async Task A_clerk_or_an_officer_registers_a_complaint_and_neither_decides_on_it_nor_reads_who_complained(Role role, string place)
    {
        var scene = await MattersScene.Set(host);
        using var clerk = await host.As(role, "611002");
        using var lead = await scene.Lead();
        await clerk.PostAsJsonAsync("/api/complaints/read-order", new { text = "工单编号：DH1 内容：粉尘很大" }).Done();
        (await clerk.PostAsJsonAsync("/api/complaints", Order("611021"))).IsSuccessStatusCode.ShouldBeFalse("another county");
        var id = (await clerk.PostAsJsonAsync("/api/complaints", Order("611002")).Done()).Id();
        var complaint = $"/api/complaints/{id}";

        (await lead.Box("todo")).ShouldContain(id);
        (await clerk.Box("todo")).ShouldNotContain(id);
        (await clerk.Read(complaint)).GetProperty("next").GetArrayLength().ShouldBe(0);
        foreach (var path in new[] { complaint, $"{complaint}/beside", $"{complaint}/progress", "/api/complaints" })
            (await clerk.GetStringAsync(path)).ShouldNotContain("13900001234");
        foreach (var act in new[] { "accept", "accept-dispatch", "decline", "forward", "reply", "informant" })
            (await clerk.PostAsJsonAsync($"{complaint}/{act}", new { })).StatusCode.ShouldBe(HttpStatusCode.Forbidden, act);

        object Order(string division) =>
            new
            {
                channel = "cityLine",
                kind = "dust",
                division,
                place,
                text = $"{place}粉尘很大",
                name = "何某",
                phone = "13900001234",
            };
    }

    [Theory]
    [InlineData("内勤")]
    [InlineData("信访受理")]
    [InlineData("信访专干")]
    public void The_staff_import_knows_the_post(string word) => (PostWords.FindByName(word) ?? PostWords.FindByJobTitle(word)).ShouldBe(Role.OfficeClerk);
}
