using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Complaints;

/// <summary>Orders of 12345 as their platform exports them.</summary>
[Trait("run", "full")]
public sealed class HotlineTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task Orders_come_in_once_with_their_own_clock_and_without_their_callers()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        await MattersScene.Set(host);
        using var lead = await host.As(Role.EnforcementLead, "611000");
        const string table = """
            工单号,来电人,联系电话,问题分类,所属区县,事发地址,诉求内容,来电时间,办理时限
            DH001,张三,13900000001,油烟污染,商州区,北新街,烧烤店油烟,2026/11/17 21:05,2026/11/20
            DH002,李四,13900000002,光污染,丹凤,江滨路,广告牌太亮,2026年11月16日,
            DH001,张三,13900000001,油烟污染,商州区,北新街,烧烤店油烟,2026/11/17 21:05,2026/11/20
            DH003,王五,13900000003,噪声,雁塔区,小寨,广场舞,2026/11/17,
            """;
        var batch = await Upload();
        (batch.GetProperty("good").GetInt32(), batch.GetProperty("bad").GetInt32()).ShouldBe((2, 2));
        batch.GetProperty("rows").ToString().ShouldNotContain("1390000");
        await lead.PostAsync($"/api/imports/batches/{batch.Id()}/take", null).Done();

        var rows = (await lead.GetAsync("/api/complaints?sort=outerNumber").Done()).GetProperty("items");
        (rows[0].Text("kind"), rows[0].Text("channel"), rows[1].Text("kind"), rows[1].Text("division")).ShouldBe(("fumes", "cityLine", "other", "611022"));
        rows[0].GetProperty("dueAt").GetDateTimeOffset().ShouldBe(BeijingTime.EndOf(new(2026, 11, 20)));
        (await lead.Box("todo")).Count.ShouldBe(2);
        (await Upload()).GetProperty("good").GetInt32().ShouldBe(0);

        async Task<JsonElement> Upload()
        {
            using var form = new MultipartFormDataContent { { new StringContent(table), "file", "工单.csv" } };
            var proposed = (await lead.PostAsync("/api/imports/complaints/columns", form).Done()).GetProperty("headings");
            form.Add(new StringContent(proposed.ToString()), "mapping");
            form.Headers.ContentLength = null;
            return await lead.PostAsync("/api/imports/complaints", form).Done();
        }
    }
}
