using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Fixtures.BothStores;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host;

/// <summary>Whatever the stories of this run asked of SQLite, PostgreSQL answered alike on the same rows.</summary>
[Trait("run", "quick")]
[Collection(nameof(LastOfAll))]
public sealed class SameAnswerTests(SqliteHost host, ITestOutputHelper output) : IClassFixture<SqliteHost>
{
    private const string OnPurpose = "differs on purpose";

    [FactOnBothStores]
    public void Both_stores_answered_every_query_alike()
    {
        output.WriteLine($"{Question.Asked.Count} queries ran on both stores, {Question.Asked.Count(each => each.Value)} of them with rows to compare");
        var differences = Question.Differences.Values.Where(each => !each.Contains(OnPurpose, StringComparison.Ordinal)).ToList();
        differences.AddRange(LentRows.Refusals.Values.OfType<string>());
        differences.Count.ShouldBe(0, string.Join("\n\n", differences));
    }

    [FactOnBothStores]
    public async Task Other_rows_another_order_and_what_only_sqlite_can_run_are_noticed()
    {
        (await host.As(Role.Enterprise, enterpriseId: "mill", name: "Ann")).Dispose();
        (await host.As(Role.EnforcementLead, name: "ANN")).Dispose();
        await host.InScope(async services =>
        {
            var db = services.GetRequiredService<SignInDb>();
            var (accounts, posts) = (db.Set<Account>().TagWith(OnPurpose), db.Set<Post>().TagWith(OnPurpose));
            await accounts.Where(account => EF.Functions.Like(account.DisplayName, "ann")).ToListAsync();
            await posts.OrderBy(post => post.EnterpriseId).ThenBy(post => post.Id).Select(post => post.Title).ToListAsync();
            await posts.CountAsync(post => EF.Functions.Glob(post.Title, "E*"));
            return await posts.OrderBy(post => post.Title).ThenBy(post => post.Id).ToListAsync();
        });
        Question
            .Differences.Values.Where(each => each.Contains(OnPurpose, StringComparison.Ordinal))
            .Select(each => each.Split('\n')[0].Split(" Either")[0].Split(" The ")[0])
            .ShouldBe(["SQLite answers 2 rows, PostgreSQL 0", "SQLite:     EnforcementLead", "PostgreSQL fails:"], ignoreOrder: true);
    }
}
