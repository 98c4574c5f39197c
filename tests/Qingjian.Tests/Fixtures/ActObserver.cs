using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Duplicates;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Tests.Fixtures;

/// <summary>Records, for every successful changing request that any test sends to a host, which entities got an audit record while it ran, and which entities
/// without a declared state machine changed their state.</summary>
internal sealed class ActObserver : IStartupFilter
{
    private sealed class Count
    {
        public ConcurrentBag<string> Records { get; } = [];
        public ConcurrentBag<string> Moved { get; } = [];
        public SecondSender? Sender { get; init; }
        public bool Over { get; set; }
    }

    private static readonly AsyncLocal<Count?> Here = new();
    private static readonly Lazy<DatabaseEvents> Listening = new(() => new(NoteSaving, CoreEventId.SaveChangesStarting, CoreEventId.SaveChangesCompleted));

    /// <summary>Entities audited by each successful call, by "METHOD pattern", over all hosts of the run.</summary>
    public static ConcurrentDictionary<string, ConcurrentBag<IReadOnlyCollection<string>>> Seen { get; } = new();

    /// <summary>Changing calls that moved an entity from state to state outside a state machine, as "METHOD pattern: entity".</summary>
    public static ConcurrentDictionary<string, bool> Undeclared { get; } = new();

    /// <summary>The kinds of paper that a request has issued, named by <see cref="NamePaper"/>.</summary>
    public static ConcurrentDictionary<string, bool> Papers { get; } = new();

    public static string NamePaper(string code) => $"issued {code}";

    public static ActObserver Start()
    {
        _ = Listening.Value;
        return new ActObserver();
    }

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app =>
        {
            app.Use(
                async (http, rest) =>
                {
                    var count = Here.Value = new Count { Sender = SecondSender.Prepare(http) };
                    await (count.Sender?.Run(http, rest) ?? rest(http));
                    count.Over = true;
                    if (SecondSender.IsCopy(http))
                    {
                        SecondSender.NoteCopy(http, count.Records);
                        return;
                    }
                    if (HttpMethods.IsGet(http.Request.Method) || http.Response.StatusCode is < 200 or > 299)
                        return;
                    if (http.GetEndpoint() is not RouteEndpoint endpoint)
                        return;
                    // A test that repeats a request with a key of its own gets the first answer.
                    if (count is { Sender: null, Records.IsEmpty: true } && http.Request.Headers.ContainsKey(RepeatedRequests.Header))
                        return;
                    var name = NameOf(http.Request.Method, endpoint);
                    if (count is { Sender: not null, Records.IsEmpty: false })
                        SecondSender.Wrote[name] = true;
                    Seen.GetOrAdd(name, _ => []).Add(count.Records);
                    foreach (var thing in count.Moved)
                        Undeclared[$"{name}: {thing}"] = true;
                }
            );
            next(app);
        };

    public static string NameOf(string method, RouteEndpoint endpoint) => $"{method} {endpoint.RoutePattern.RawText!.TrimEnd('/')}";

    private static void NoteSaving(EventData data)
    {
        if (Here.Value is not { Over: false } count || data is not DbContextEventData { Context: { } db })
            return;
        if (data.EventId == CoreEventId.SaveChangesCompleted)
        {
            if (db.ChangeTracker.Entries<SentRequest>().Any())
                count.Sender?.SendCopy();
            return;
        }
        foreach (var record in db.ChangeTracker.Entries<AuditRow>().Where(e => e.State == EntityState.Added))
            count.Records.Add($"{record.Entity.ObjectType} {record.Entity.ObjectId}");
        foreach (var paper in db.ChangeTracker.Entries<Paper>().Where(e => e.State == EntityState.Added))
            Papers[NamePaper(paper.Entity.Code)] = true;
        // An entity with a state machine cannot change its state in any other way: the commit refuses that.
        foreach (var row in db.ChangeTracker.Entries().Where(e => e.State == EntityState.Modified && e.Entity is not IStateful))
            if (
                row.Properties.Any(one =>
                    one is { IsModified: true, Metadata: { Name: "State", ClrType.IsEnum: true } } && !Equals(one.OriginalValue, one.CurrentValue)
                )
            )
                count.Moved.Add(row.Metadata.ClrType.Name);
    }
}
