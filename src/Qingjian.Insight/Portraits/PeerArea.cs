using Qingjian.Insight.Counting;
using Qingjian.Insight.Evaluation;

namespace Qingjian.Insight.Portraits;

/// <summary>The area in which subjects are compared. It is read with the rights of a reader of the whole area, so that a portrait is the same for every
/// caller.</summary>
internal sealed class PeerArea(IServiceScopeFactory scopes, Extent extent) : IAsyncDisposable
{
    private readonly AsyncServiceScope readerScope = scopes.AsReaderOf(extent.Division, extent.Segment);

    public Extent Extent => extent;
    public ListSubjects Gather => readerScope.ServiceProvider.GetRequiredService<ListSubjects>();
    public MeasureSubjects Measure => readerScope.ServiceProvider.GetRequiredService<MeasureSubjects>();
    public Counter Counter => readerScope.ServiceProvider.GetRequiredService<Counter>();

    public ValueTask DisposeAsync() => readerScope.DisposeAsync();
}
