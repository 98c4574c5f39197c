using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Staffing;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Mobile;

public abstract partial class NotebookTests
{
    [Fact]
    public async Task Phones_that_were_enrolled_before_their_accounts_were_joined_record_and_sign_a_visit()
    {
        host.Clock.SetBeijing(2026, 11, 18, 9);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await host.As(Role.EnforcementOfficer, name: "王执法");
        using var li = await host.As(Role.EnforcementOfficer, name: "李执法");
        var (one, other) = (await TestPhone.Enrol(wang, host.Clock), await TestPhone.Enrol(li, host.Clock));
        await host.Join(one.PersonId, scene.Wang);
        await host.Join(other.PersonId, scene.Li);
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        await scene.Accepted(lead, wang, task);

        var (first, second) = (await one.Begin(task), await other.Begin(task, writes: false));
        first.Add("colleague", new { code = second.Vouch(first.Id), fileId = (string?)null });
        host.Clock.Advance(TimeSpan.FromMinutes(20));
        first.Take("photo", TestNotebook.Picture());
        first.Read(colleague: second.Vouch(first.Id));
        first.Signed("officer", scene.Wang);
        second.Signed("officer", scene.Li, sheet: first.SheetDigest);
        first.Signed("officer", scene.Li, second.Vouch(first.SheetDigest!));
        first.Signed("party", null);
        first.Add("closed", true);

        (await li.PutAsJsonAsync(first.Path, first.Cover).Code()).ShouldBe("phone-unknown");
        var standing = await first.Send();
        standing.Text("state").ShouldBe("filed", standing.ToString());
        (await second.Send()).Text("state").ShouldBe("filed");
    }

    [Fact]
    public async Task A_grid_worker_keeps_his_sent_and_waiting_reports_when_his_account_is_joined()
    {
        var it = await Passing();
        using var worker = await host.As(Role.GridWorker, "611002");
        var phone = await TestPhone.Enrol(worker, host.Clock);
        var (sent, waiting) = (await Yard(phone).Send(), Yard(phone, matter: "河边倒了一车炉渣"));

        await host.Join(phone.PersonId, it.Scene.Uncertified);

        string[] reported = [ClueOf(sent)[^32..], ClueOf(await waiting.Send())[^32..]];
        (await worker.Read("/api/clues")).Each("items", "id").ShouldBe(reported, ignoreOrder: true);
    }

    [Fact]
    public async Task A_notebook_that_began_to_arrive_under_a_wrong_joining_is_sent_to_its_end()
    {
        var it = await Passing();
        using var worker = await host.As(Role.GridWorker, "611002");
        var phone = await TestPhone.Enrol(worker, host.Clock);
        await host.Join(phone.PersonId, it.Scene.Expired);
        var book = Yard(phone);
        await book.SendNotes();

        await host.Part(it.Scene.Expired).Done();

        var sent = await book.Send();
        sent.Text("state").ShouldBe("reported");
        using var lead = await it.Scene.Lead();
        (await lead.Read(ClueOf(sent))).GetProperty("files").GetArrayLength().ShouldBe(1);
    }
}
