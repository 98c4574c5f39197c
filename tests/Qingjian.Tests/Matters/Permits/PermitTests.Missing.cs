using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Entries;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Permits;

public abstract partial class PermitTests
{
    [Fact]
    public async Task Sources_without_a_permit_are_a_question_that_is_answered_for_many_and_taken_back()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var desk = await host.Engineer();
        await ImportSamples.Import(desk, "enterprises", "企业名称,区划代码,地址,行业代码,无代码\n名录砖厂,611002,一路,3031,是\n名录面粉厂,611002,二路,1312,是");
        var cement = await desk.NewEnterprise("名录水泥厂");
        await Holder(desk, "名录持证厂");
        await Permit(desk, await desk.NewEnterprise("名录到期厂"), "2021-11-18", "2026-11-17");
        var listed = await Rows(desk, "missing?q=名录");
        listed.Select(row => $"{row.Text("enterpriseName")} {row.Text("lack")}").ShouldBe(["名录到期厂 expired", "名录水泥厂 needed", "名录砖厂 depends"]);

        var ids = listed.ConvertAll(row => row.Id());
        await Post(
                desk,
                "answers/settle",
                new
                {
                    ids,
                    reason = "尚未投产",
                    askAgainOn = "2026-12-01",
                }
            )
            .Done();
        await Post(desk, "answers/take-back", new { ids = ids[..1], reason = "勾错了" }).Done();
        (await States()).ShouldBe(["open", "settled", "settled"]);
        (await Rows(desk, "missing?q=名录&state=needed")).Count.ShouldBe(1);
        host.Clock.SetBeijing(2026, 12, 1);
        await Permit(desk, cement);
        (await States()).ShouldBe(["open", "open"]);

        async Task<List<string>> States() => (await Rows(desk, "missing?q=名录")).ConvertAll(row => row.Text("state"));
    }

    [Fact]
    public async Task A_key_unit_that_has_only_registered_is_a_question()
    {
        using var desk = await host.Engineer();
        var form = JsonSerializer.SerializeToNode(RegistryHosts.Enterprise("登记鞋厂"))!;
        form["industry"] = "1952";
        var id = (await desk.PostAsJsonAsync("/api/sources", form).Done()).Id();
        var entry = await desk.Enter(
            id,
            "permit",
            new
            {
                number = $"{RegistryHosts.NextCreditCode()}001X",
                level = "登记管理",
                valid_to = "2025-06-30",
            }
        );
        (await desk.Box("todo")).ShouldNotContain(entry);
        (await Rows(desk, $"missing?enterpriseId={id}")).Single().Text("why").ShouldContain("第32类");
    }
}
