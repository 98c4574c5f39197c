using System.Reflection;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Insight;
using Qingjian.Matters;
using Qingjian.Matters.Complaints;
using Qingjian.Monitoring;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Credit;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Search;

/// <summary>A search whose index does not fit it still answers rightly, and is very slow in a large installation.</summary>
[Trait("run", "quick")]
public sealed class SearchIndexTests(PostgresHost host) : IClassFixture<PostgresHost>
{
    [Fact]
    public async Task Each_declared_search_index_is_used()
    {
        var used = await host.InScope(async services =>
        {
            var tables =
                from context in new[] { typeof(RegistryDb), typeof(MonitoringDb), typeof(MattersDb), typeof(InsightDb) }
                let db = (ModuleDb)services.GetRequiredService(context)
                from type in db.Model.GetEntityTypes()
                where type.ClrType.IsDefined(typeof(SearchIndexAttribute))
                select (Db: db, Type: type.ClrType, Index: $"{type.GetTableName()}_pairs");
            var plan = typeof(SearchIndexTests).GetMethod(nameof(Plan), BindingFlags.NonPublic | BindingFlags.Static)!;
            var names = new List<string>();
            foreach (var (db, type, index) in tables.DistinctBy(table => table.Type))
            {
                (await (Task<string>)plan.MakeGenericMethod(type).Invoke(null, [db])!).ShouldMatch($@"{index} .*\n\s*Index Cond: .*search_pairs");
                names.Add(index);
            }
            return names;
        });
        var made = await host.InScope(services =>
            services
                .GetRequiredService<PlatformDb>()
                .Database.SqlQuery<string>($"SELECT indexname::text FROM pg_indexes WHERE indexdef LIKE '%search_pairs%'")
                .ToListAsync()
        );
        used.ShouldBe(made, ignoreOrder: true);
    }

    [Fact]
    public async Task Lists_that_search_all_their_texts_have_them_all_in_the_index()
    {
        var queries = await host.InScope(services =>
            Task.FromResult<string[]>([
                ListComplaints.Definition.ApplyFilters(services.GetRequiredService<MattersDb>().Set<Complaint>(), new("扬尘")).ToQueryString(),
                ListRatings.Definition.ApplyFilters(services.GetRequiredService<RegistryDb>().Set<CreditRating>(), new("水泥")).ToQueryString(),
            ])
        );
        queries.ShouldAllBe(sql => sql.Contains("search_holds"));
    }

    private static async Task<string> Plan<T>(ModuleDb db)
        where T : class
    {
        var rows = db.Set<T>().IgnoreQueryFilters().BySearchIndex("扬尘");
        await using var session = await db.Database.BeginTransactionAsync();
        await db.Database.ExecuteSqlAsync($"SET LOCAL enable_seqscan = off");
        await using var command = rows.CreateDbCommand();
        command.CommandText = $"EXPLAIN {command.CommandText}";
        await using var steps = await command.ExecuteReaderAsync();
        var plan = new List<string>();
        while (await steps.ReadAsync())
            plan.Add(steps.GetString(0));
        return string.Join('\n', plan);
    }
}
