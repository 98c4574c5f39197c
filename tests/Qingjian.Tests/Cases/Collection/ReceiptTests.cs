using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Collection.Ledger;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.SpotPenalties;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Collection;

/// <summary>One receipt pays one debt, by whichever way it comes.</summary>
public abstract class ReceiptTests(HostFixture host)
{
    [Fact]
    public async Task A_receipt_of_one_case_is_refused_on_another_by_form_list_correction_and_on_the_spot()
    {
        var (first, second) = (await MoneyStory.Served(host), await MoneyStory.Served(host));
        var (one, other) = (await Number(first), await Number(second));
        await first.Act(first.Officer, "payments", first.Payment(1000, receiptNo: "0070A"));
        await second.RefusedUnder(one, second.Officer, "payments", second.Payment(1000, receiptNo: "７０ａ"), "payment-twice");

        var list = $"缴款日期,缴款金额,票据号,决定书文号\n{second.Today():yyyy-MM-dd},1000,70A,{other}";
        MoneyStory.Said((await second.Officer.Upload(list))["rows"]![0]!).ShouldContain($"已经记入{one}");
        using var elsewhere = await host.As(Role.EnforcementOfficer, "611021");
        MoneyStory.Said((await elsewhere.Upload(list))["rows"]![0]!).ShouldContain("已经记入另一份决定");

        await second.Act(second.Officer, "payments", second.Payment(1000, receiptNo: "70A-2"));
        (await Correct(second, "receiptNo", "70A").Code()).ShouldBe("payment-twice");

        var spot = await CaseStory.Begin(host);
        await spot.CompleteAgency();
        await SummaryTests.Decide(spot, new { fine = 100, cash = new { ground = "small", receiptNo = "70A" } }).Barred("payment-twice", one);
    }

    [Fact]
    public async Task A_receipt_that_was_entered_on_the_wrong_case_is_free_once_that_is_corrected()
    {
        var (wrong, right) = (await MoneyStory.Served(host), await MoneyStory.Served(host));
        await wrong.Act(wrong.Officer, "payments", wrong.Payment(1000, receiptNo: "71"));
        var asked = await Correct(wrong, "receiptNo", "72").Done();
        if (asked.Text("state") == "waiting")
            await wrong.Leader.Take($"/api/corrections/{asked.Id()}", "approve").Done();
        await right.Refused(right.Officer, "payments", right.Payment(1000, receiptNo: "72"), "payment-twice");
        await right.Act(right.Officer, "payments", right.Payment(1000, receiptNo: "71"));
    }

    [Fact]
    public async Task Of_two_who_enter_one_receipt_at_once_one_books_it()
    {
        CaseStory[] stories = [await MoneyStory.Served(host), await MoneyStory.Served(host)];
        for (var round = 1; round <= 5; round++)
        {
            var receiptNo = $"R{round}";
            foreach (var story in stories)
                await story.Refresh();
            var answers = await Task.WhenAll(stories.Select(story => story.Try(story.Officer, "payments", story.Payment(1, receiptNo: receiptNo))));
            answers.Select(answer => (int)answer.StatusCode).Where(status => status >= 300).ShouldHaveSingleItem().ShouldBeOneOf(409, 422);
            (
                await host.InScope(services => services.GetRequiredService<MattersDb>().Set<FineReceipt>().CountAsync(each => each.ReceiptKey == receiptNo))
            ).ShouldBe(1);
        }
    }

    private static async Task<string> Number(CaseStory story) => $"{(await story.Read(story.Leader))["case"]!["decision"]!["number"]}";

    private static async Task<HttpResponseMessage> Correct(CaseStory story, string field, string value)
    {
        var file = (await story.Read(story.Officer))["case"]!;
        var values = new[] { new { key = $"payment.{file["decision"]!["paperId"]}.0.{field}", value } };
        return await story.Officer.PostAsJsonAsync(
            "/api/corrections",
            new
            {
                objectId = story.Case,
                version = file["version"]!.GetValue<long>(),
                purpose = "correct",
                values,
                reason = "记错",
            }
        );
    }
}

[Trait("run", "full")]
public sealed class ReceiptsOnSqlite(SqliteHost host) : ReceiptTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class ReceiptsOnPostgres(PostgresHost host) : ReceiptTests(host), IClassFixture<PostgresHost>;
