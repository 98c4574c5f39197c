using Qingjian.Insight.Counting;
using Qingjian.Insight.Evaluation;

namespace Qingjian.Insight.Portraits;

/// <summary>The area in which sitters are compared, read as every reader of all of it would, so that a portrait is the same whoever asks.</summary>
internal sealed class PeerArea(IServiceScopeFactory scopes, Extent extent) : IAsyncDisposable
{
    private readonly AsyncServiceScope reader = scopes.AsReaderOf(extent.Division, extent.Segment);

    public Extent Extent => extent;
    public GatherSitters Gather => reader.ServiceProvider.GetRequiredService<GatherSitters>();
    public MeasureSitters Measure => reader.ServiceProvider.GetRequiredService<MeasureSitters>();
    public Counter Counter => reader.ServiceProvider.GetRequiredService<Counter>();

    public ValueTask DisposeAsync() => reader.DisposeAsync();
}
