using Microsoft.Extensions.DependencyInjection;
using Qingjian.Exchange.OutsideEntries;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Exchange.Upward;

/// <summary>A month of a county, 10 cases and 60 visits, entered into the two shipped forms. It prints the keys that copying and typing would take.</summary>
[Trait("run", "full")]
public sealed class CountyMonthTests(SqliteHost host, ITestOutputHelper output) : IClassFixture<SqliteHost>
{
    // Enter, to the other window, paste, to its next field, and back.
    private const int KeysToCopy = 5;

    [Fact]
    public async Task Each_case_and_visit_is_listed_once_and_is_entered_under_its_number()
    {
        for (var made = 0; made < 10; made++)
            await (await CaseStory.Begin(host)).ToServed();
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var clerk = await host.Engineer();
        for (var made = 0; made < 50; made++)
        {
            host.Clock.SetBeijing(2026, 11, 2 + (made / 5), 8 + (made % 5 * 2));
            var planned = new
            {
                enterpriseId = await clerk.NewEnterprise($"商州区第{made + 1}砖瓦有限公司"),
                element = "air",
                matter = "日常检查",
            };
            var task = (await lead.PostAsJsonAsync("/api/tasks", planned).Done()).Id();
            await lead.Take($"/api/tasks/{task}", "dispatch", new { lead = scene.Wang, second = scene.Li }).Done();
            await wang.Take($"/api/tasks/{task}", "accept").Done();
            var record = await scene.Arrived(wang, task);
            await scene.Filled(wang, record, found: false);
            await scene.Seal(wang, record).Done();
        }
        foreach (
            var (form, dayField, count) in new[] { ("行政处罚案件办理信息系统（示例）", "立案日期", 10), ("互联网+监管 行政检查行为（示例）", "检查日期", 60) }
        )
        {
            await lead.PostAsJsonAsync(
                    "/api/outside-systems",
                    new
                    {
                        form,
                        dayField,
                        workingDays = 7,
                        since = "2026-09-01",
                    }
                )
                .Done();
            var (open, texts) = (await Open(lead), new List<string>());
            open.Count.ShouldBe(count);
            foreach (var entry in open.Select(id => $"/api/outside-entries/{id}"))
            {
                var sheet = await lead.Look($"{entry}/sheet");
                texts.AddRange(sheet.Each("cells", "text").Where(text => text.Length > 0));
                await lead.Take(entry, "enter", new { outsideNumber = $"WB{texts.Count}", seen = sheet.Text("digest") }).Done();
            }
            (await Open(lead)).ShouldBeEmpty();
            var (characters, chinese) = (texts.Sum(text => text.Length), texts.Sum(text => text.Count(sign => sign > 0xFF)));
            output.WriteLine(
                $"{form}: {texts.Count} fields of {characters} characters; {texts.Count * KeysToCopy} keys to copy; "
                    + $"to type, {characters + texts.Count} at one key a character and {characters + (2 * chinese) + texts.Count} at three for a Chinese one"
            );
        }
    }

    private async Task<List<string>> Open(HttpClient who)
    {
        await host.InScope(async all =>
        {
            await all.GetRequiredService<KeepEntries>().Run(default);
            return 0;
        });
        return (await who.Look("/api/outside-entries?state=open&size=200")).Each("items", "id");
    }
}
