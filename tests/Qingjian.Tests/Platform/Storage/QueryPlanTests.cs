using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;
using Case = Qingjian.Cases.Ordinary.Case;

namespace Qingjian.Tests.Platform.Storage;

/// <summary>SQLite plans a query alike in an empty database and in one of ten years, so what would be slow there shows here.</summary>
[Trait("run", "quick")]
public sealed class QueryPlanTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static readonly Caller Officer = Caller.System with { Role = Role.EnforcementOfficer, Division = "6110" };

    [Fact]
    public async Task An_enterprise_finds_its_rows_without_going_through_those_of_all_others() =>
        (await Plan(Officer with { Role = Role.Enterprise, EnterpriseId = "own" }, cases => cases.Where(c => c.State == CaseState.Closed))).ShouldContain(
            "matters_case_of_enterprise"
        );

    [Fact]
    public async Task Tabs_are_counted_without_reading_a_row() =>
        (await Plan(Officer, cases => cases.GroupBy(c => c.State).Select(same => same.Count()))).ShouldContain("COVERING INDEX matters_case_counted");

    [Fact]
    public async Task The_first_page_of_a_tab_is_not_sorted_out_of_all_its_rows() =>
        (await Plan(Officer, cases => cases.Where(c => c.State == CaseState.Closed).OrderByDescending(c => c.CreatedAt).ThenBy(c => c.Id))).ShouldNotContain(
            "TEMP B-TREE"
        );

    [Fact]
    public async Task A_paper_is_found_by_its_check_code_without_reading_the_others() =>
        (await Plan<Paper>(Officer, papers => papers.WithCheckCode(new('a', 32)).OrderBy(paper => paper.Id).Take(1))).ShouldContain("platform_paper_digest");

    [Fact]
    public async Task The_latest_decisions_of_a_cause_are_not_sorted_out_of_all() =>
        (await Plan(Officer, cases => cases.Where(c => c.CauseCode == "V003" && c.Decision != null).OrderByDescending(c => c.FoundOn))).ShouldNotContain(
            "TEMP B-TREE"
        );

    [Fact]
    public async Task The_cases_against_some_firms_are_found_by_the_firms()
    {
        string[] firms = ["one", "other"];
        var plan = await Plan(Officer, cases => cases.Where(c => firms.Contains(c.EnterpriseId) && c.FirmCaseId == null));
        plan.ShouldContain("matters_case_of_enterprise");
    }

    private Task<string> Plan(Caller caller, Func<IQueryable<Case>, IQueryable> ask) => Plan<Case>(caller, ask);

    private Task<string> Plan<T>(Caller caller, Func<IQueryable<T>, IQueryable> ask)
        where T : class =>
        host.InScope(async services =>
        {
            services.GetRequiredService<CallerContext>().Current = caller;
            var db = services.GetRequiredService<MattersDb>();
            await db.Database.OpenConnectionAsync();
            await using var command = ask(db.Set<T>()).CreateDbCommand();
            command.CommandText = $"EXPLAIN QUERY PLAN {command.CommandText}";
            await using var steps = await command.ExecuteReaderAsync();
            var plan = new List<string>();
            while (await steps.ReadAsync())
                plan.Add(steps.GetString(3));
            return string.Join('\n', plan);
        });
}
