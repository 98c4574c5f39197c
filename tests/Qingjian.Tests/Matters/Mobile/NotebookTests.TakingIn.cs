using System.Text.RegularExpressions;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Mobile;

// A visit that arrives when its task has moved on.
public abstract partial class NotebookTests
{
    [Fact]
    public async Task A_visit_that_the_task_no_longer_expects_waits_for_whoever_dispatches()
    {
        var outing = await Sent();
        var book = await Finished(outing);
        await Done(outing.Li.Officer.Take(outing.Task, "return", new { reason = "另有任务" }));

        (await book.Send()).Text("obstacle").ShouldContain("已退回");
        (await outing.Lead.Box("todo")).ShouldContain(book.Id);
        await Done(outing.Lead.Take(book.Path, "adopt", new { reason = "两人确已到场" }));

        (await outing.Record()).Text("state").ShouldBe("sealed");
        (await outing.Get(outing.Task)).Text("state").ShouldBe("feedback");
    }

    [Theory]
    [InlineData("sent", "")]
    [InlineData("carried", "支队长")]
    [InlineData("adopted", "支队长")]
    public async Task The_steps_of_a_visit_name_its_officer_and_who_took_them_in_for_him(string way, string takenInBy)
    {
        var outing = await Sent();
        var book = await Finished(outing);
        if (way == "adopted")
            await Done(outing.Li.Officer.Take(outing.Task, "return", new { reason = "另有任务" }));

        await (way == "carried" ? book.Send(carrier: outing.Lead) : book.Send());
        if (way == "adopted")
            await Done(outing.Lead.Take(book.Path, "adopt", new { reason = "两人确已到场" }));

        var steps = (await outing.Get(outing.Task)).GetProperty("steps").EnumerateArray().ToList();
        foreach (var word in new[] { "到达现场：王执法、李执法", "开始笔录", "封存", "反馈：" })
        {
            var step = steps.Single(each => each.Text("title").Contains(word, StringComparison.Ordinal));
            (step.Text("personName"), Regex.Match(step.Text("title"), "由(.+)代为录入$").Groups[1].Value).ShouldBe(("王执法", takenInBy), word);
        }
        var last = (await outing.Get(book.Path)).GetProperty("steps")[0];
        last.Text("personName").ShouldBe(way == "sent" ? "王执法" : "支队长");
        last.Text("title").ShouldNotContain("代为录入");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_visit_that_was_given_up_is_kept_and_makes_way_for_the_next(bool fileIsLate)
    {
        var outing = await Sent();
        var (mistake, next) = (await outing.Wang.Begin(outing.TaskId), await Finished(outing));
        mistake.Take("photo", TestNotebook.Picture());
        mistake.Add("abandoned", "点错了企业");
        await (fileIsLate ? mistake.SendNotes() : mistake.Send(submit: false));
        await mistake.Submit();

        (await next.Send()).Text("state").ShouldBe("filed");

        (await mistake.Send()).Text("state").ShouldBe("setAside");
        (await outing.Get(mistake.Path)).GetProperty("thing").Text("obstacle").ShouldContain("点错了企业");
        (await outing.Get(outing.Task)).Each("inspections", "state").ShouldBe(["discarded", "sealed"], ignoreOrder: true);
    }

    [Fact]
    public async Task A_visit_to_a_task_that_has_ended_stands_beside_it()
    {
        var outing = await Sent();
        var book = await Finished(outing);
        await Done(outing.Li.Officer.Take(outing.Task, "return", new { reason = "另有任务" }));
        await Done(outing.Lead.Take(outing.Task, "dismiss", new { reason = "重复" }));
        await book.Send();

        await Done(outing.Lead.Take(book.Path, "adopt", new { reason = "留作平行记录" }));

        var task = await outing.Get(outing.Task);
        task.Text("state").ShouldBe("dismissed");
        task.Each("inspections", "state").ShouldBe(["sealed"]);
    }
}
