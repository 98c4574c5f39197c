using Qingjian.Insight.Counting;
using Qingjian.Insight.Evaluation;

namespace Qingjian.Insight.Portraits;

/// <summary>The area in which subjects are compared. It is read with the rights of a reader of the whole area, so that a portrait is the same for every
/// caller.</summary>
internal sealed class PeerArea(IServiceScopeFactory scopes, Extent extent) : IAsyncDisposable
{
    private readonly AsyncServiceScope reader = scopes.AsReaderOf(extent.Division, extent.Segment);

    public Extent Extent => extent;
    public GatherSitters Gather => reader.ServiceProvider.GetRequiredService<GatherSitters>();
    public MeasureSitters Measure => reader.ServiceProvider.GetRequiredService<MeasureSitters>();
    public Counter Counter => reader.ServiceProvider.GetRequiredService<Counter>();

    public ValueTask DisposeAsync() => reader.DisposeAsync();
}
