using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Qingjian.Tests.Fixtures;

/// <summary>Hands the named events of Entity Framework, from every context of the process, to a handler. They are named because otherwise an event is made
/// of every command and every changed row.</summary>
internal sealed class DatabaseEvents : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>, IDisposable
{
    private readonly ConcurrentBag<IDisposable> subscriptions = [];
    private readonly Action<EventData> handle;
    private readonly string?[] names;

    public DatabaseEvents(Action<EventData> handle, params EventId[] events)
    {
        (this.handle, names) = (handle, Array.ConvertAll(events, each => each.Name));
        subscriptions.Add(DiagnosticListener.AllListeners.Subscribe(this));
    }

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == DbLoggerCategory.Name)
            subscriptions.Add(value.Subscribe(this, name => names.Contains(name)));
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        // An observer also gets the events that others have asked for.
        if (names.Contains(value.Key) && value.Value is EventData data)
            handle(data);
    }

    public void OnCompleted() { }

    public void OnError(Exception error) { }

    public void Dispose()
    {
        foreach (var subscription in subscriptions)
            subscription.Dispose();
    }
}
